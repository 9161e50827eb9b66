/* SPDX-License-Identifier: Apache-2.0 */
/* Property: two holders of a lease overlap for no longer than `leads.overlap`, and only if a fault
 * explains it. Without one, they get just the time that a handover needs to show in both logs. */
#include "sim/hosts/command/command_process.h"

#include "sim/judge/recovery/recovery_wait.h"
#include "sim/world.h"
#include "sim/world/observe/goals.h"
#include "sim/world/timeline/explaining_faults.h"
#include "sim/world/timeline/faults_end.h"
#include "trace/failure_evidence.h"

#include <inttypes.h>

#define NOTE(id) (MUSTER_EVENT_NOTE + MUSTER_NOTE_##id)

#define HANDOVER (250 * MUSTER_MILLISECOND)

struct holder {
    bool leads, is_paused;
    bool is_explained;     /* its `overlap` is, by a fault */
    muster_time elected_at;
    uint64_t election;     /* its number; a later one shows that this holder's lease has ended */
    muster_time runs_from; /* after stalls and faults that slow it down */
    muster_dur slowdown;   /* as of `counted_until` */
    muster_dur overlap;    /* with all its successors together */
};

struct overlaps {
    uint64_t elections;
    bool has_seen_resignation;
    muster_time counted_until;
    muster_time watched_from; /* when the run would have ended otherwise; 0: not yet */
    struct holder holder[];   /* the state of explaining_faults.h follows */
};

static size_t size(const struct muster_world *w)
{
    return sizeof(struct overlaps) + muster_world_members(w) * sizeof(struct holder) +
           explaining_faults_size(w);
}

static void *calls_of(struct overlaps *x, const struct muster_world *w)
{
    return &x->holder[muster_world_members(w)];
}

/* 0 if the node has no lease, as with `overlap: any`. */
static muster_dur limit_of(const struct muster_world *w, uint32_t p)
{
    const muster_dur overlap = muster_service_config_of(w, p)->leads.overlap;
    return overlap == MUSTER_NEVER ? 0 : overlap;
}

static bool is_active(const struct holder *h)
{
    return h->leads && !h->is_paused;
}

/* A rival that was elected later and leads as well, or MUSTER_NOBODY. An active one comes first. */
static uint32_t find_successor(const struct overlaps *x, struct muster_world *w, uint32_t p)
{
    uint32_t found = MUSTER_NOBODY;
    for (uint32_t q = 0; q < muster_world_members(w) && x->holder[p].leads; q++) {
        const struct holder *h = &x->holder[q];
        if (h->leads && h->election > x->holder[p].election && service_are_rivals(w, p, q) &&
            (found == MUSTER_NOBODY || is_active(h)))
            found = q;
    }
    return found;
}

/* A node that is slowed down cannot keep to a time limit. Its last delay outlasts the fault. */
static void excuse_slowdowns(struct overlaps *x, const struct muster_world *w)
{
    for (uint32_t p = 0; p < muster_world_members(w); p++) {
        struct holder *h = &x->holder[p];
        const muster_dur rest = h->slowdown == MUSTER_NEVER ? 0 : h->slowdown;
        if (h->slowdown > 0)
            h->runs_from = muster_time_max(h->runs_from, muster_world_now(w) + rest);
        h->slowdown = world_slowdown(w, p);
    }
}

static bool has_wrong_clock(const struct muster_scenario *s)
{
    for (const struct muster_clock_config *c = s->clock; c < s->clock + s->members; c++)
        if (c->offset != 0 || c->drift_ppm != 0 || c->wall_offset != 0)
            return true;
    return false;
}

/* For an overlap that no fault explains. Wrong clocks and a lossy network are endless faults. */
static muster_dur handover_of(const struct muster_world *w, uint32_t p)
{
    const muster_dur grace = muster_service_config_of(w, p)->leads.grace;
    const muster_dur round_trip = explaining_faults_round_trip(w);
    if (round_trip == MUSTER_NEVER || has_wrong_clock(muster_world_scenario(w)))
        return MUSTER_NEVER;
    return (grace > 0 ? grace : HANDOVER) + round_trip;
}

/* Returns whether the overlap of p with its successor q has time left. A fault just before p's term
 * may have delayed the news of its election. */
static bool judge_overlap(struct overlaps *x, struct muster_world *w, uint32_t p, uint32_t q)
{
    struct holder *h = &x->holder[p];
    const char *holder = muster_world_name(w, p), *successor = muster_world_name(w, q);
    const uint64_t ms = (h->overlap + MUSTER_MILLISECOND - 1) / MUSTER_MILLISECOND;
    const char *doubt =
        x->has_seen_resignation ? "" : "; no node has stopped leading yet, so check `leads.until`";
    h->is_explained = h->is_explained ||
                      explaining_faults_exist(calls_of(x, w), w, p, q,
                                              muster_time_since(h->elected_at, limit_of(w, p)));
    if (h->overlap > limit_of(w, p))
        muster_violated_with(w, EVIDENCE(TWO_LEADERS, .detail = "overlap"),
                             "%s and its successor %s have both led for longer than "
                             "`leads.overlap`: %" PRIu64 " ms in all%s", holder, successor, ms,
                             doubt);
    else if (!h->is_explained && h->overlap > handover_of(w, p))
        muster_violated_with(w, EVIDENCE(TWO_LEADERS, .detail = "unexplained"),
                             "%s and its successor %s have both led for %" PRIu64 " ms, and no "
                             "fault explains why %s has lost its lease%s. If it only reports a "
                             "release late, allow that with `leads: {grace: %" PRIu64 "ms}`",
                             holder, successor, ms, holder, doubt,
                             limit_of(w, p) / MUSTER_MILLISECOND);
    else
        return true;
    return false;
}

/* Count the time since the last call. Returns whether some overlap has time left. */
static bool judge_overlaps(struct overlaps *x, struct muster_world *w)
{
    const muster_time now = muster_world_now(w), previous = x->counted_until;
    bool is_open = false;
    x->counted_until = muster_time_max(now, previous);
    excuse_slowdowns(x, w);
    for (uint32_t p = 0; p < muster_world_members(w); p++) {
        struct holder *h = &x->holder[p];
        const uint32_t q = find_successor(x, w, p);
        if (q == MUSTER_NOBODY || !is_active(h) || !is_active(&x->holder[q]))
            continue;
        const muster_time both_run = muster_time_max(h->runs_from, x->holder[q].runs_from);
        if (h->slowdown > 0 || x->holder[q].slowdown > 0)
            muster_remark(w, false, "`leads.overlap` does not count while a leader is slowed down");
        h->overlap += muster_time_since(now, muster_time_max(previous, both_run));
        if (!judge_overlap(x, w, p, q))
            return false;
        is_open = true;
    }
    return is_open;
}

/* An overlap that is open at the end gets its time. Healthy nodes may begin new ones for ever. */
static bool keeps_watching(struct muster_world *w)
{
    struct overlaps *x = muster_shared(w);
    muster_dur longest = 0;
    if (x->watched_from == 0)
        x->watched_from = muster_world_now(w);
    for (uint32_t p = 0; p < muster_world_members(w); p++)
        longest = muster_time_max(longest, limit_of(w, p));
    return judge_overlaps(x, w) && muster_world_now(w) <= x->watched_from + longest;
}

/* A holder that leads alone may have a valid lease, which any fault can take from it again. */
static void see_fault(struct overlaps *x, struct muster_world *w)
{
    for (uint32_t p = 0; p < muster_world_members(w); p++)
        if (find_successor(x, w, p) == MUSTER_NOBODY)
            x->holder[p].overlap = 0;
}

static void see(void *self, struct muster_world *w, const struct muster_record *r)
{
    struct overlaps *x = self;
    (void)judge_overlaps(x, w);
    explaining_faults_see(calls_of(x, w), w, r);
    if (r->kind == MUSTER_EVENT_FIRED)
        see_fault(x, w);
    if (r->process >= muster_world_members(w))
        return;
    struct holder *h = &x->holder[r->process];
    if (r->kind == MUSTER_EVENT_PAUSE || r->kind == MUSTER_EVENT_RESUME) {
        h->is_paused = r->kind == MUSTER_EVENT_PAUSE;
    } else if (r->kind == MUSTER_EVENT_THREAD_STALLED) {
        h->runs_from = muster_time_max(h->runs_from, r->time + r->thread_stalled.delay);
    } else if (r->kind == NOTE(LEADER_ELECTED) && !h->leads && limit_of(w, r->process) > 0) {
        h->leads = true;
        h->election = ++x->elections;
        h->elected_at = r->time;
        h->overlap = 0;
        h->is_explained = false;
        muster_judged(w);
        recovery_wait_watch(w, keeps_watching);
    } else if (r->kind == NOTE(LEADER_LOST)) {
        h->leads = false;
        x->has_seen_resignation = true;
    } else if (r->kind == MUSTER_EVENT_CRASH || r->kind == NOTE(STOPPED)) {
        h->leads = h->is_paused = false;
    }
}

static void judge_at_end(void *self, struct muster_world *w)
{
    (void)judge_overlaps(self, w);
}

const struct muster_property muster_service_brief_overlap = {
    .name = "brief_overlap",
    .traits = MUSTER_HOLDS_IN_SHORTER_RUN | MUSTER_HOLDS_IN_LONGER_RUN,
    .rule = "no two nodes lead together for longer than `leads.overlap`",
    .explain = "A lease can expire before its holder notices, so every lease breaks `one_leader`. "
               "A correct holder gives up at its next renewal, or when it has failed to renew for "
               "too long. Its overlaps with all successors add up. No time is counted while "
               "either node is paused, stalled or slow, or has a slow disk. It does run during a "
               "partition. If no fault has touched the holder or what it depends on, the lease "
               "was granted twice, and only `leads.grace` is allowed.",
    .class = MUSTER_SAFETY,
    .size = size,
    .see = see,
    .end = judge_at_end,
};
