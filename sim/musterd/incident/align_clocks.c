/* SPDX-License-Identifier: Apache-2.0 */
/* Puts all lives on one time axis.
 *
 * Lease clocks count from each machine's boot and drift; wall clocks may be hours apart. But a
 * heartbeat is written before it is read. So each heartbeat that one life wrote and another read
 * limits the offset between their clocks, from below or from above. The wall clocks give a first
 * guess, which stands as long as it keeps within these bounds. */
#include "sim/musterd/incident/evidence.h"

#include <assert.h>
#include <stdlib.h>

#define WINDOW 64 /* bounds that share one offset, at most */

/* ---- segments ---- */

static int compare_times(muster_time a, muster_time b)
{
    return a < b ? -1 : a > b;
}

static int compare_segments(const void *a, const void *b)
{
    const struct life *x = a, *y = b;
    if (x->member != y->member)
        return x->member < y->member ? -1 : 1;
    return x->wall != y->wall ? compare_times(x->wall, y->wall) : compare_times(y->end, x->end);
}

/* A segment begins at the last input of the one before. */
static bool continues(const struct life *earlier, const struct life *later)
{
    return earlier->member == later->member && !later->boot &&
           later->begin == earlier->end + earlier->jumped;
}

static bool repeats(const struct life *earlier, const struct life *later)
{
    return earlier->member == later->member && earlier->incarnation == later->incarnation &&
           earlier->begin == later->begin && earlier->wall == later->wall;
}

static void append_segment(struct evidence *e, struct life *l, const struct life *segment)
{
    for (size_t i = 0; i < segment->seen.count; i++) {
        struct sighting *s = LIST_ADD(&l->seen);
        *s = segment->seen.at[i];
        s->at -= l->jumped;
        s->since -= l->jumped;
    }
    l->end = segment->end - l->jumped;
    l->shutdown = l->shutdown > 0 ? l->shutdown : muster_time_since(segment->shutdown, l->jumped);
    l->jumped += segment->jumped;
    l->stopped = segment->stopped;
    l->has_state |= segment->has_state;
    l->incarnation = l->incarnation != 0 ? l->incarnation : segment->incarnation;
    if (segment->config != l->config)
        evidence_remark(e, evidence_text(e,
                                         "%s reloaded its config; in the scenario it keeps the one "
                                         "that it started with.",
                                         e->names[l->member]));
}

/* Append the segment that continues a life, and mark it for removal. False: there is none. */
static bool absorb_next(struct evidence *e, struct life *l)
{
    for (size_t i = 0; i < e->lives.count; i++) {
        struct life *other = &e->lives.at[i];
        if (other == l || !continues(l, other))
            continue;
        append_segment(e, l, other);
        other->member = MUSTER_NOBODY;
        return true;
    }
    return false;
}

static void join_segments(struct evidence *e)
{
    struct life *all = e->lives.at;
    size_t kept = 0;
    qsort(all, e->lives.count, sizeof *all, compare_segments);
    for (size_t i = e->lives.count - 1; i > 0; i--)
        if (repeats(&all[i - 1], &all[i]))
            all[i].member = MUSTER_NOBODY;
    for (size_t i = 0; i < e->lives.count; i++)
        while (all[i].member != MUSTER_NOBODY && absorb_next(e, &all[i]))
            continue;
    for (size_t i = 0; i < e->lives.count; i++) {
        if (all[i].member == MUSTER_NOBODY)
            free(all[i].seen.at);
        else
            all[kept++] = all[i];
    }
    e->lives.count = kept;
}

/* ---- bounds ---- */

struct heartbeat {
    uint64_t sequence;
    muster_time at;
};

struct placement {
    bool is_placed; /* the times of the life are those of the axis */
    LIST_OF(struct heartbeat) wrote;
};

/* An offset is what must be added to a life's clock to get the time of the axis. */
struct bound {
    muster_time at; /* on the life's clock */
    int64_t offset;
    bool is_upper;
};

struct aligner {
    struct evidence *e;
    struct placement *placement; /* by life */
    LIST_OF(struct bound) bounds;
    int64_t wall_error[MUSTER_MEMBERS_MAX]; /* how far each wall clock is ahead of the axis */
};

static int compare_heartbeats(const void *a, const void *b)
{
    const struct heartbeat *x = a, *y = b;
    return compare_times(x->sequence, y->sequence);
}

static void list_heartbeats(const struct life *l, struct placement *p)
{
    p->wrote.count = 0;
    for (size_t i = 0; i < l->seen.count; i++)
        if (l->seen.at[i].kind == SEEN_WROTE)
            *LIST_ADD(&p->wrote) =
                (struct heartbeat){l->seen.at[i].heartbeat.sequence, l->seen.at[i].at};
}

/* Add a bound for each heartbeat of `writer` that `reader` has seen. One of the two is placed. */
static void add_bounds(struct aligner *a, size_t writer, size_t reader)
{
    const struct life *r = &a->e->lives.at[reader];
    const struct placement *w = &a->placement[writer];
    for (size_t i = 0; i < r->seen.count && w->wrote.count > 0; i++) {
        const struct sighting *s = &r->seen.at[i];
        if (s->kind != SEEN_READ || s->heartbeat.incarnation != a->e->lives.at[writer].incarnation)
            continue;
        const struct heartbeat key = {.sequence = s->heartbeat.sequence};
        const struct heartbeat *h =
            bsearch(&key, w->wrote.at, w->wrote.count, sizeof key, compare_heartbeats);
        if (h && w->is_placed)
            *LIST_ADD(&a->bounds) = (struct bound){s->at, (int64_t)(h->at - s->at), false};
        else if (h)
            *LIST_ADD(&a->bounds) = (struct bound){h->at, (int64_t)(s->at - h->at), true};
    }
}

static int compare_bounds(const void *a, const void *b)
{
    const struct bound *x = a, *y = b;
    if (x->at != y->at)
        return compare_times(x->at, y->at);
    return x->offset != y->offset ? (x->offset < y->offset ? -1 : 1) : x->is_upper - y->is_upper;
}

static void collect_bounds(struct aligner *a, size_t life)
{
    a->bounds.count = 0;
    for (size_t i = 0; i < a->e->lives.count; i++) {
        if (!a->placement[i].is_placed)
            continue;
        add_bounds(a, i, life);
        add_bounds(a, life, i);
    }
    if (a->bounds.count > 0)
        qsort(a->bounds.at, a->bounds.count, sizeof *a->bounds.at, compare_bounds);
}

/* The offset for the bounds from *next on, as many as agree: the present one if it fits. *next
 * moves behind them. */
static int64_t fit_offset(const struct aligner *a, size_t *next, int64_t offset)
{
    int64_t low = INT64_MIN, high = INT64_MAX;
    for (const size_t end = *next + WINDOW; *next < end && *next < a->bounds.count; ++*next) {
        const struct bound *b = &a->bounds.at[*next];
        if (b->is_upper ? b->offset < low : b->offset > high)
            break;
        if (b->is_upper && b->offset < high)
            high = b->offset;
        else if (!b->is_upper && b->offset > low)
            low = b->offset;
    }
    if (low <= offset && offset <= high)
        return offset;
    if (low == INT64_MIN || high == INT64_MAX)
        return low == INT64_MIN ? high : low;
    return low / 2 + high / 2;
}

static muster_dur distance(int64_t a, int64_t b)
{
    return a < b ? (uint64_t)b - (uint64_t)a : (uint64_t)a - (uint64_t)b;
}

/* moved: how far the offset of a life has changed from its beginning to its end. */
static void remark_on_drift(const struct aligner *a, size_t life, muster_dur moved)
{
    struct evidence *e = a->e;
    const struct life *l = &e->lives.at[life];
    const struct muster_config *c = evidence_config(e, (uint32_t)life);
    if (moved > 2 * c->poll_every + (l->end - l->begin) / MUSTER_PPM * 2 * c->max_clock_drift_ppm)
        evidence_remark(e,
                        evidence_text(e,
                                      "The lease clock of %s moves against those of the others "
                                      "by more than max_clock_drift_ppm allows, or stands still; "
                                      "in the scenario the clocks agree.",
                                      e->names[l->member]));
}

/* Move a life onto the axis, within the bounds that were collected for it. Its sightings keep their
 * order. */
static void place(struct aligner *a, size_t life)
{
    struct life *l = &a->e->lives.at[life];
    const uint64_t by_wall = l->wall - l->begin;
    size_t next = 0;
    const int64_t first =
        fit_offset(a, &next, (int64_t)(by_wall - (uint64_t)a->wall_error[l->member]));
    int64_t offset = first;
    a->wall_error[l->member] = (int64_t)(by_wall - (uint64_t)offset);
    muster_time last = l->begin += (uint64_t)offset;
    for (size_t i = 0; i < l->seen.count; i++) {
        struct sighting *s = &l->seen.at[i];
        const muster_dur length = muster_time_since(s->at, s->since);
        while (next < a->bounds.count && a->bounds.at[next].at <= s->at)
            offset = fit_offset(a, &next, offset);
        s->at += (uint64_t)offset;
        if (s->kind != SEEN_LED) /* a lease ends before its member notices */
            last = s->at = muster_time_max(s->at, last);
        s->since = muster_time_since(s->at, length);
    }
    l->end = muster_time_max(l->end + (uint64_t)offset, last);
    l->shutdown += l->shutdown > 0 ? (uint64_t)offset : 0;
    remark_on_drift(a, life, distance(first, offset));
    a->placement[life].is_placed = true;
    list_heartbeats(l, &a->placement[life]);
}

/* Place every life that shares heartbeats with one that is placed, also through others. */
static void place_connected(struct aligner *a)
{
    for (bool more = true; more;) {
        more = false;
        for (size_t i = 0; i < a->e->lives.count; i++) {
            if (a->placement[i].is_placed)
                continue;
            collect_bounds(a, i);
            if (a->bounds.count > 0)
                place(a, i);
            more |= a->bounds.count > 0;
        }
    }
}

/* The longest life that is not placed; the count if there is none. */
static size_t longest_unplaced(const struct aligner *a)
{
    const struct life *all = a->e->lives.at;
    size_t best = a->e->lives.count;
    for (size_t i = 0; i < a->e->lives.count; i++)
        if (!a->placement[i].is_placed &&
            (best == a->e->lives.count ||
             all[i].end - all[i].begin > all[best].end - all[best].begin))
            best = i;
    return best;
}

static void remark_on_wall_clocks(const struct aligner *a)
{
    struct evidence *e = a->e;
    for (uint32_t i = 0; i < e->members; i++) {
        const int64_t error = a->wall_error[i];
        const muster_dur length = distance(error, 0);
        if (length > evidence_config(e, 0)->poll_every)
            evidence_remark(e, evidence_text(e,
                                             "The wall clock of %s is %s %s that of %s; the "
                                             "heartbeats that they read of each other tell.",
                                             e->names[i], evidence_duration(e, length),
                                             error < 0 ? "behind" : "ahead of",
                                             e->names[e->clock_member]));
    }
}

static void place_all(struct evidence *e)
{
    struct aligner a = {.e = e};
    a.placement = muster_memory_take(&e->memory, e->lives.count * sizeof *a.placement);
    for (size_t i = 0; i < e->lives.count; i++)
        list_heartbeats(&e->lives.at[i], &a.placement[i]);
    e->clock_member = e->lives.at[longest_unplaced(&a)].member;
    for (size_t i; (i = longest_unplaced(&a)) < e->lives.count;) {
        a.bounds.count = 0;
        place(&a, i);
        place_connected(&a);
    }
    remark_on_wall_clocks(&a);
    for (size_t i = 0; i < e->lives.count; i++)
        free(a.placement[i].wrote.at);
    free(a.bounds.at);
}

/* ---- one list ---- */

static int compare_lives(const void *a, const void *b)
{
    const struct life *x = a, *y = b;
    return x->begin != y->begin ? compare_times(x->begin, y->begin) : compare_segments(a, b);
}

struct numbered_sighting {
    const struct sighting *sighting;
    size_t number;
};

static int compare_sightings(const void *a, const void *b)
{
    const struct numbered_sighting *x = a, *y = b;
    const int by_time = compare_times(x->sighting->at, y->sighting->at);
    return by_time != 0 ? by_time : compare_times(x->number, y->number);
}

static void merge_sightings(struct evidence *e)
{
    LIST_OF(struct numbered_sighting) order = {0};
    for (size_t i = 0; i < e->lives.count; i++) {
        for (size_t k = 0; k < e->lives.at[i].seen.count; k++) {
            const struct numbered_sighting one = {&e->lives.at[i].seen.at[k], order.count};
            e->lives.at[i].seen.at[k].life = (uint32_t)i;
            *LIST_ADD(&order) = one;
        }
    }
    if (order.count > 0)
        qsort(order.at, order.count, sizeof *order.at, compare_sightings);
    for (size_t i = 0; i < order.count; i++)
        *LIST_ADD(&e->seen) = *order.at[i].sighting;
    free(order.at);
    for (size_t i = 0; i < e->lives.count; i++) {
        free(e->lives.at[i].seen.at);
        memset(&e->lives.at[i].seen, 0, sizeof e->lives.at[i].seen);
    }
}

void evidence_align(struct evidence *e)
{
    assert(e->lives.count > 0);
    join_segments(e);
    place_all(e);
    qsort(e->lives.at, e->lives.count, sizeof *e->lives.at, compare_lives);
    merge_sightings(e);
    e->begin = e->lives.at[0].begin;
    for (size_t i = 0; i < e->lives.count; i++)
        e->end = muster_time_max(e->end, e->lives.at[i].end);
}
