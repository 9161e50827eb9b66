/* SPDX-License-Identifier: Apache-2.0 */
/* Finds who was elected, and when nobody led. Where a leader's own recording is missing, the polls
 * of the others show its record, and a majority that has promised it. */
#include "sim/musterd/incident/findings.h"

#include <stdlib.h>

static bool is_listed(const struct findings *f, uint16_t member, uint64_t attempt)
{
    for (size_t i = f->elections.count; i > 0; i--)
        if (f->elections.at[i - 1].member == member && f->elections.at[i - 1].attempt == attempt)
            return true;
    return false;
}

static const struct sighting *first_poll(const struct evidence *e)
{
    for (size_t i = 0; i < e->seen.count; i++)
        if (e->seen.at[i].kind == SEEN_POLL)
            return &e->seen.at[i];
    return NULL;
}

/* True if the leader record of a poll is renewed later: else it is left from a cluster that was
 * stopped. */
static bool is_renewed(const struct evidence *e, const struct sighting *poll)
{
    if (!poll || poll->poll.attempt == 0 || poll->poll.is_released)
        return false;
    for (const struct sighting *s = poll; s < e->seen.at + e->seen.count; s++)
        if (s->kind == SEEN_POLL && s->poll.attempt == poll->poll.attempt &&
            s->poll.counter > poll->poll.counter)
            return true;
    return false;
}

/* True if all lives that the evidence begins with are recorded from their start. */
static bool begins_with_starts(const struct findings *f)
{
    const struct evidence *e = f->e;
    for (size_t i = 0; i < e->lives.count; i++)
        if (!e->lives.at[i].boot && e->lives.at[i].begin < e->begin + findings_silence_limit(f))
            return false;
    return true;
}

/* A candidate that dies before it reads the promises leaves what looks like a leader's record. */
static bool was_recorded_lately(const struct findings *f, uint16_t member, muster_time t)
{
    const struct span lately = {muster_time_since(t, findings_config(f)->lease_ttl), t};
    for (size_t i = 0; i < f->e->lives.count; i++) {
        const struct life *l = &f->e->lives.at[i];
        if (l->member == member && spans_overlap(lately, (struct span){l->begin, l->end}))
            return true;
    }
    return false;
}

static void add_hearsay(struct findings *f, const struct sighting *s, const struct sighting *first)
{
    const bool was_there = s->poll.attempt == first->poll.attempt;
    if (s->poll.attempt == 0 || s->poll.is_released || !s->poll.has_majority ||
        (was_there && f->from_start) || is_listed(f, s->poll.leader, s->poll.attempt) ||
        was_recorded_lately(f, s->poll.leader, s->at))
        return;
    *LIST_ADD(&f->elections) =
        (struct election){s->at, s->poll.attempt, s->poll.leader, was_there, true};
}

/* Of the elections before the incident only the last one stays. */
static void clip_elections(struct findings *f)
{
    size_t kept = 0;
    for (size_t i = 0; i < f->elections.count && f->elections.at[i].at <= f->end; i++) {
        struct election one = f->elections.at[i];
        one.earlier = !f->from_start && (one.at < f->begin || (one.earlier && i == 0));
        one.at = one.earlier ? f->begin : one.at;
        kept = one.earlier ? 0 : kept;
        f->elections.at[kept++] = one;
    }
    f->elections.count = kept;
}

void find_elections(struct findings *f)
{
    struct evidence *e = f->e;
    const struct sighting *first = first_poll(e);
    f->from_start = begins_with_starts(f) && !is_renewed(e, first);
    for (size_t i = 0; i < e->seen.count; i++) {
        const struct sighting *s = &e->seen.at[i];
        if (s->kind == SEEN_POLL)
            add_hearsay(f, s, first);
        else if (s->kind == SEEN_ELECTED &&
                 !(s->elected.earlier && is_listed(f, s->member, s->elected.attempt)))
            *LIST_ADD(&f->elections) =
                (struct election){s->at, s->elected.attempt, s->member, s->elected.earlier, false};
    }
    f->from_start = f->from_start && f->begin <= e->begin;
    clip_elections(f);
    if (!f->from_start && (f->elections.count == 0 || !f->elections.at[0].earlier))
        evidence_remark(e, "Nobody leads when the recordings begin, and they do not show why; the "
                           "scenario begins with a healthy cluster.");
}

/* ---- a leader that is not recorded gives up ---- */

static bool has_fault_near(const struct findings *f, muster_time t)
{
    const struct muster_config *c = findings_config(f);
    const struct span near = {muster_time_since(t, 2 * c->lease_ttl), t + c->heartbeat_every};
    for (size_t i = 0; i < f->timeline.count; i++) {
        const struct finding *one = &f->timeline.at[i];
        if (spans_overlap(near, (struct span){one->at,
                                              one->until == MUSTER_NEVER ? one->at : one->until}))
            return true;
    }
    return false;
}

void find_unrecorded_step_downs(struct findings *f)
{
    struct evidence *e = f->e;
    uint64_t last = 0;
    for (size_t i = 0; i < e->seen.count; i++) {
        const struct sighting *s = &e->seen.at[i];
        if (s->kind != SEEN_POLL || !s->poll.is_released || s->poll.attempt == last)
            continue;
        last = s->poll.attempt;
        if (!is_listed(f, s->poll.leader, last) || evidence_life_at(e, s->poll.leader, s->at) ||
            has_fault_near(f, s->at))
            continue;
        findings_add_instant(f, s->since, "step_down: @",
                             evidence_text(e,
                                           "%s is not recorded. At %s %s reads that it has given "
                                           "up the lead, and its heartbeats go on.",
                                           e->names[s->poll.leader], evidence_time(e, s->at, false),
                                           e->names[s->member]))
            ->member = s->poll.leader;
    }
}

/* ---- times without a leader ---- */

static int compare_spans(const void *a, const void *b)
{
    const struct span *x = a, *y = b;
    return x->from < y->from ? -1 : x->from > y->from;
}

/* As in sim/numbers.h, a paused leader does not count. */
void find_leaderless_times(struct findings *f)
{
    const struct evidence *e = f->e;
    LIST_OF(struct span) led = {0};
    for (size_t i = 0; i < e->seen.count; i++) {
        const struct sighting *s = &e->seen.at[i];
        for (struct span rest = {s->since, s->at}; s->kind == SEEN_LED && rest.from < rest.to;) {
            const struct finding *pause = findings_with(f, SIDE_AWAY, s->member, rest);
            *LIST_ADD(&led) = (struct span){rest.from, pause ? pause->at : rest.to};
            rest.from = pause ? muster_time_add(pause->until, 1) : rest.to;
        }
    }
    f->knows_leaderless = led.count > 0;
    for (size_t i = 0; i < f->elections.count; i++)
        f->knows_leaderless &= !f->elections.at[i].is_hearsay;
    *LIST_ADD(&led) = (struct span){MUSTER_NEVER, MUSTER_NEVER};
    qsort(led.at, led.count, sizeof *led.at, compare_spans);
    muster_time until = muster_time_max(led.at[0].to, f->begin);
    for (size_t i = 1; i < led.count && until < f->end; i++) {
        if (led.at[i].from > until)
            *LIST_ADD(&f->leaderless) =
                (struct span){until, muster_time_min(led.at[i].from, f->end)};
        until = muster_time_max(until, led.at[i].to);
    }
    free(led.at);
}
