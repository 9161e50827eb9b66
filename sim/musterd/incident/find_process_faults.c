/* SPDX-License-Identifier: Apache-2.0 */
/* Finds crashes, stops, restarts, twins and pauses. A member's own recording tells them exactly.
 * Where it is missing, the heartbeats that the others read of the member tell them roughly. */
#include "sim/musterd/incident/findings.h"

#include <stdlib.h>

#define SLOW_STALLS 4 /* so many stalls in a row are one slow process */

/* One process of a member, from its first sign of life to its last. */
struct incarnation {
    uint64_t id, sequence; /* sequence: of its newest heartbeat */
    muster_time begin, end;
    muster_time heard;               /* when that heartbeat was written, or first read */
    const struct life *first, *last; /* what is recorded of it; null: nothing */
};

struct history {
    struct findings *f;
    uint16_t member;
    const char *name;
    uint32_t config; /* that the scenario's member has by now */
    LIST_OF(struct incarnation) all;
};

/* For how long within a span other members were in touch with Redis. */
static muster_dur time_observed(const struct history *h, struct span span)
{
    const struct evidence *e = h->f->e;
    const struct muster_config *c = findings_config(h->f);
    muster_time last = span.from;
    muster_dur observed = 0;
    for (size_t i = evidence_find(e, span.from); i < e->seen.count; i++) {
        const struct sighting *s = &e->seen.at[i];
        if (s->at > span.to)
            break;
        if (s->kind != SEEN_ANSWER || s->member == h->member)
            continue;
        if (s->answer.how == ANSWER_OK && s->at - last <= c->heartbeat_every + c->poll_every)
            observed += s->at - last;
        last = s->at;
    }
    return observed;
}

static bool is_missed(const struct history *h, struct span span)
{
    const muster_dur limit = findings_silence_limit(h->f);
    return span.to > muster_time_add(span.from, limit) && time_observed(h, span) > limit;
}

static struct finding *add_absence(struct history *h, enum finding_kind kind, struct span when,
                                   const char *what, const char *why)
{
    struct finding *one = findings_add(h->f, kind, when, what, why);
    one->member = h->member;
    one->side_effect = SIDE_AWAY;
    return one;
}

/* ---- signs of life ---- */

static struct incarnation *incarnation_of(struct history *h, uint64_t id, muster_time at)
{
    for (size_t i = h->all.count; i > 0 && id != 0; i--)
        if (h->all.at[i - 1].id == id)
            return &h->all.at[i - 1];
    struct incarnation *one = LIST_ADD(&h->all);
    *one = (struct incarnation){.id = id, .begin = at, .end = at};
    return one;
}

static void add_lives(struct history *h)
{
    struct evidence *e = h->f->e;
    for (size_t i = 0; i < e->lives.count; i++) {
        const struct life *l = &e->lives.at[i];
        if (l->member != h->member)
            continue;
        struct incarnation *one = incarnation_of(h, l->incarnation, l->begin);
        if (one->last && l->begin > h->f->begin && one->end < h->f->end)
            evidence_remark(e, evidence_text(e, "The recording of %s has a gap %s.", h->name,
                                             findings_span_text(h->f, (struct span){one->end,
                                                                                    l->begin})));
        one->first = one->first ? one->first : l;
        one->last = l;
        one->end = l->end;
    }
}

/* A member that is cut off goes on numbering its heartbeats; one that is paused does not. */
static void explain_silence(struct history *h, const struct incarnation *one,
                            const struct sighting *next)
{
    struct evidence *e = h->f->e;
    const struct span silence = {one->heard, next->at};
    if (one->heard == 0 || !is_missed(h, silence) ||
        evidence_life_at(e, h->member, time_between(silence.from, silence.to)))
        return;
    const uint64_t unheard = next->heartbeat.sequence - one->sequence - 1;
    const uint64_t due = (silence.to - silence.from) / findings_config(h->f)->heartbeat_every;
    const bool stood_still = unheard <= due / 3;
    const char *why = evidence_text(
        e,
        "%s is not recorded. The others read no heartbeat of it %s, and their numbers show that "
        "it %s.",
        h->name, findings_span_text(h->f, silence),
        stood_still ? "sent hardly any" : "went on sending them");
    if (stood_still)
        add_absence(h, FOUND_LASTING, silence, "pause: @", why);
    else
        findings_add(h->f, FOUND_LASTING, silence, "partition: [[@], [store]]", why)->member =
            h->member;
}

static void add_heartbeats(struct history *h)
{
    const struct evidence *e = h->f->e;
    for (size_t i = 0; i < e->seen.count; i++) {
        const struct sighting *s = &e->seen.at[i];
        if ((s->kind != SEEN_WROTE && s->kind != SEEN_READ) || s->heartbeat.member != h->member)
            continue;
        struct incarnation *one = incarnation_of(h, s->heartbeat.incarnation, s->at);
        if (s->heartbeat.sequence <= one->sequence)
            continue;
        if (s->kind == SEEN_READ)
            explain_silence(h, one, s);
        one->sequence = s->heartbeat.sequence;
        one->heard = s->at;
        if (!one->first || !one->first->boot)
            one->begin = muster_time_min(one->begin, s->at);
        if (!one->last || !one->last->stopped)
            one->end = muster_time_max(one->end, s->at);
    }
}

static int compare_incarnations(const void *a, const void *b)
{
    const struct incarnation *x = a, *y = b;
    return x->begin < y->begin ? -1 : x->begin > y->begin;
}

/* ---- starts and ends ---- */

static bool is_start_recorded(const struct incarnation *one)
{
    return one->first && one->first->boot;
}

/* The keys by which a restart gives the member the config of an incarnation; empty: it has it. */
static const char *change_config(struct history *h, const struct incarnation *one)
{
    struct findings *f = h->f;
    if (!one->first || one->first->config == h->config)
        return "";
    size_t i = 0;
    while (i < f->other_configs.count && f->other_configs.at[i] != one->first->config)
        i++;
    if (i == MUSTER_CONFIGS_MAX && one->first->config != f->config) {
        evidence_remark(f->e, "The members ran with more different configs than a scenario can "
                              "have; the later ones are left out.");
        return "";
    }
    h->config = one->first->config;
    if (h->config == f->config)
        return ", config: first";
    if (i == f->other_configs.count)
        *LIST_ADD(&f->other_configs) = h->config;
    return evidence_text(f->e, ", config: config%zu", i + 2);
}

/* The member was down or had another config when the incident began. Every member of a scenario
 * starts at 0, so it has to crash at once. */
static void add_first_start(struct history *h, const struct incarnation *one)
{
    struct findings *f = h->f;
    const muster_dur usual = findings_config(f)->lease_ttl / 3;
    const struct span before = {f->begin, one ? one->begin : MUSTER_NEVER};
    const bool is_late = one && is_start_recorded(one) && f->from_start
                             ? one->begin > f->begin + usual
                             : is_missed(h, before);
    const char *config = one ? change_config(h, one) : "";
    if (!is_late && !*config) {
        if (one && is_start_recorded(one) && f->from_start)
            f->start_spread = muster_time_max(f->start_spread, one->begin - f->begin);
        return;
    }
    const char *why = is_late ? evidence_text(f->e, "There is no sign of %s %s.", h->name,
                                              findings_span_text(f, before))
                              : evidence_text(f->e, "%s has a config of its own.", h->name);
    const bool founds = f->from_start || !is_late;
    struct finding *down =
        add_absence(h, founds ? FOUND_STATE : FOUND_LASTING,
                    is_late ? before : (struct span){f->begin, f->begin}, "crash: @", why);
    down->is_setup = founds;

    down->what = evidence_text(f->e, "crash: %s", h->name);
    down->kind = *config ? FOUND_STATE : down->kind;
    if (one && down->kind == FOUND_STATE)
        findings_add_instant(f, is_late ? one->begin : f->begin,
                             evidence_text(f->e, "restart: %s%s%s", h->name, config,
                                           founds ? ", bootstrap: true" : ""),
                             evidence_text(f->e, "%s starts.", h->name))
            ->is_setup = !is_late;
}

/* True if others read a tombstone of the member about when its heartbeats ended. */
static bool left_tombstone(const struct history *h, muster_time end)
{
    const struct evidence *e = h->f->e;
    const muster_time until = end + findings_silence_limit(h->f);
    for (size_t i = evidence_find(e, end); i < e->seen.count && e->seen.at[i].at < until; i++) {
        const struct sighting *s = &e->seen.at[i];
        if (s->kind == SEEN_POLL && s->poll.is_released && s->poll.leader == h->member)
            return true;
    }
    return false;
}

static const char *explain_end(struct history *h, const struct incarnation *one, bool in_order)
{
    struct evidence *e = h->f->e;
    const char *end = evidence_time(e, one->end, false);
    if (one->last && one->last->stopped)
        return evidence_text(e, "%s is asked to shut down, and has done so at %s", h->name, end);
    if (one->last && one->last->end == one->end)
        return evidence_text(e, "The recording of %s breaks off at %s", h->name, end);
    /* A kill loses the records that were not yet written. */
    const char *missing = one->last
                              ? evidence_text(e, "The recording of %s breaks off at %s", h->name,
                                              evidence_time(e, one->last->end, false))
                              : evidence_text(e, "%s is not recorded", h->name);
    return evidence_text(e, "%s. The others read its last heartbeat at %s%s", missing, end,
                         in_order ? ", and that it gave up the lead" : "");
}

/* next: null if the member never comes back. */
static void add_end(struct history *h, const struct incarnation *one,
                    const struct incarnation *next)
{
    struct findings *f = h->f;
    const struct life *l = one->last && one->last->end == one->end ? one->last : NULL;
    const bool in_order = l ? l->stopped && l->shutdown > 0 : left_tombstone(h, one->end);
    const muster_time back_at =
        next ? muster_time_max(next->begin, one->end + MUSTER_MILLISECOND) : MUSTER_NEVER;
    /* It died before its next poll. */
    const muster_time died =
        time_between(one->end, muster_time_min(back_at, one->end + findings_config(f)->poll_every));
    const struct span down = {l && in_order ? l->shutdown : died, back_at};
    if (!next && !(l && l->stopped) && !is_missed(h, down))
        return; /* the recordings end here */
    const bool restarts = next && is_start_recorded(next);
    const char *config = next && down.to > f->begin ? change_config(h, next) : "";
    const char *back = next ? evidence_text(f->e, "; %s at %s",
                                            restarts ? "it starts again" : "a new process is there",
                                            evidence_time(f->e, next->begin, false))
                            : "; it does not come back";
    const char *crash = restarts && next->first->has_predecessor ? "crash: @, disk: cached"
                                                                 : "crash: @";
    struct finding *added =
        add_absence(h, *config ? FOUND_STATE : FOUND_LASTING, down, in_order ? "stop: @" : crash,
                    evidence_text(f->e, "%s%s.", explain_end(h, one, in_order), back));
    added->is_crash = !in_order;
    if (*config) {

        added->what = evidence_text(f->e, "%s: %s", in_order ? "stop" : "crash", h->name);
        findings_add_instant(f, down.to, evidence_text(f->e, "restart: %s%s", h->name, config),
                             evidence_text(f->e, "%s starts with another config.", h->name));
    }
    if (restarts && next->first->blank_disk && l && l->has_state)
        findings_add_instant(f, time_between(died, down.to),
                             evidence_text(f->e, "disk: lost, on: %s", h->name),
                             evidence_text(f->e, "%s finds no voter state when it starts.",
                                           h->name))
            ->breaks = MUSTER_ASSUME_DURABLE;
}

static void add_twin(struct history *h, const struct incarnation *twin)
{
    struct evidence *e = h->f->e;
    findings_add_instant(h->f, twin->begin, evidence_text(e, "twin: %s", h->name),
                         evidence_text(e, "A second process with the name %s runs %s.", h->name,
                                       findings_span_text(h->f,
                                                          (struct span){twin->begin, twin->end})))
        ->breaks = MUSTER_ASSUME_UNIQUE;
}

static void add_starts_and_ends(struct history *h)
{
    const muster_dur overlap = 2 * findings_config(h->f)->poll_every;
    const struct incarnation *one = NULL;
    for (size_t i = 0; i < h->all.count; i++) {
        const struct incarnation *next = &h->all.at[i];
        const bool is_left_over = h->f->from_start && !next->first && next->end == next->begin;
        if (next->end < h->f->begin || is_left_over)
            continue;
        if (one && next->begin + overlap < one->end) {
            add_twin(h, next);
            continue;
        }
        if (one)
            add_end(h, one, next);
        else
            add_first_start(h, next);
        one = next;
    }
    if (one)
        add_end(h, one, NULL);
    else
        add_first_start(h, NULL);
}

/* ---- stalls ---- */

static void add_pause(struct history *h, const struct sighting *s)
{
    struct evidence *e = h->f->e;
    const muster_time due = muster_time_max(muster_time_since(s->at, s->stall.late), s->since);
    add_absence(h, FOUND_LASTING, (struct span){time_between(s->since, due), s->at}, "pause: @",
                evidence_text(e, "%s takes no input %s, and is then %s late.", h->name,
                              findings_span_text(h->f, (struct span){s->since, s->at}),
                              evidence_duration(e, s->stall.late)));
}

static void add_stalls(struct history *h, const struct sighting *const *row, size_t count)
{
    struct evidence *e = h->f->e;
    muster_dur late = 0;
    for (size_t i = 0; i < count; i++) {
        late += row[i]->stall.late;
        if (count < SLOW_STALLS)
            add_pause(h, row[i]);
    }
    if (count < SLOW_STALLS)
        return;
    const struct span when = {row[0]->since, row[count - 1]->at};
    const char *by = evidence_duration(e, late / count);
    struct finding *slow =
        findings_add(h->f, FOUND_LASTING, when, evidence_text(e, "slow: @, by: %s", by),
                     evidence_text(e, "%s is late %zu times in a row %s, by %s on average.",
                                   h->name, count, findings_span_text(h->f, when), by));
    slow->member = h->member;
    slow->side_effect = SIDE_SLOW;
}

static void add_clock_jump(struct history *h, const struct sighting *s)
{
    struct evidence *e = h->f->e;
    const char *by = evidence_duration(e, s->jump.by);
    struct finding *one = findings_add_instant(
        h->f, time_between(s->since, s->at), evidence_text(e, "clock: @, step: +%s", by),
        evidence_text(e, "At %s the lease clock of %s has gone %s further than its wall clock.",
                      evidence_time(e, s->at, false), h->name, by));
    one->member = h->member;
    one->breaks = MUSTER_ASSUME_DRIFT;
}

/* Whether the member got replies between two stalls, and each took at least `delay`. Late replies
 * can keep a slow process so busy that it misses no deadline for a while. */
static bool stays_slow(const struct evidence *e, const struct sighting *earlier,
                       const struct sighting *later, muster_dur delay)
{
    bool has_reply = false;
    for (size_t i = evidence_find(e, earlier->at); &e->seen.at[i] < later; i++) {
        const struct sighting *s = &e->seen.at[i];
        if (s->kind != SEEN_ANSWER || s->member != later->member)
            continue;
        if (s->at - s->since < delay)
            return false;
        has_reply = true;
    }
    return has_reply;
}

/* A slow process misses deadline after deadline, by about the same short time. */
static bool is_same_delay(const struct findings *f, const struct sighting *earlier,
                          const struct sighting *later)
{
    const muster_dur shorter = muster_time_min(earlier->stall.late, later->stall.late);
    const muster_dur longer = muster_time_max(earlier->stall.late, later->stall.late);
    return longer < 2 * shorter && longer < findings_config(f)->renew_every &&
           (later->since < earlier->at + 2 * findings_silence_limit(f) ||
            stays_slow(f->e, earlier, later, shorter));
}

static void find_stalls(struct history *h)
{
    const struct evidence *e = h->f->e;
    LIST_OF(const struct sighting *) row = {0};
    for (size_t i = 0; i < e->seen.count; i++) {
        const struct sighting *s = &e->seen.at[i];
        if (s->member == h->member && s->kind == SEEN_CLOCK_JUMP)
            add_clock_jump(h, s);
        if (s->member != h->member || s->kind != SEEN_STALL)
            continue;
        const struct sighting *last = row.count > 0 ? row.at[row.count - 1] : NULL;
        if (last && !is_same_delay(h->f, last, s)) {
            add_stalls(h, row.at, row.count);
            row.count = 0;
        }
        *LIST_ADD(&row) = s;
    }
    add_stalls(h, row.at, row.count);
    free((void *)row.at);
}

/* ---- all members ---- */

/* Members that are shut down together, or whose files are copied one after the other, end at about
 * the same time. That is no part of the incident. */
static void leave_out_last_ends(struct findings *f)
{
    const struct evidence *e = f->e;
    const muster_time near = muster_time_since(e->end, findings_config(f)->lease_ttl);
    const muster_time elected =
        f->elections.count > 0 ? f->elections.at[f->elections.count - 1].at : f->begin;
    for (size_t i = 0; i < e->lives.count; i++) {
        const struct life *l = &e->lives.at[i];
        const muster_time end = l->shutdown > 0 ? l->shutdown : l->end;
        if (end > near && end > elected && !evidence_life_at(e, l->member, l->end + 1))
            f->end = muster_time_min(f->end, end);
    }
}

static bool shows_heartbeats(const struct evidence *e)
{
    for (size_t i = 0; i < e->seen.count; i++)
        if (e->seen.at[i].kind == SEEN_WROTE)
            return true;
    return false;
}

static void find_of_member(struct findings *f, uint16_t member)
{
    struct evidence *e = f->e;
    struct history h = {.f = f, .member = member, .name = e->names[member], .config = f->config};
    add_lives(&h);
    const bool is_recorded = h.all.count > 0, is_seen = is_recorded || shows_heartbeats(e);
    if (!is_recorded)
        evidence_remark(e,
                        evidence_text(e, "There is no recording of %s. %s", h.name,
                                      is_seen ? "Its faults are guessed from what the others read "
                                                "in Redis; short ones, its health and its orders "
                                                "are missing."
                                              : "In the scenario nothing happens to it."));
    add_heartbeats(&h);
    if (h.all.count > 0)
        qsort(h.all.at, h.all.count, sizeof *h.all.at, compare_incarnations);
    if (is_seen)
        add_starts_and_ends(&h);
    find_stalls(&h);
    free(h.all.at);
}

void find_process_faults(struct findings *f)
{
    leave_out_last_ends(f);
    for (uint32_t member = 0; member < f->e->members; member++)
        find_of_member(f, (uint16_t)member);
}
