/* SPDX-License-Identifier: Apache-2.0 */
/* Searches seed and tie-breaks: see reproduce.h. */
#include "sim/musterd/incident/reproduce.h"

#include <stdlib.h>

#define SEEDS_MAX       200
#define SEEDS_ENOUGH    5  /* complete ones, to choose the one whose times fit best */
#define GUIDED_MAX      24 /* seeds that are tried with tie-breaks */
#define GUIDED_ENOUGH   3
#define STEERING_MAX    6 /* tries for one election */
#define EVENTS_OF_SEEDS UINT64_C(10000000)
#define EVENTS_MAX      UINT64_C(40000000)

struct search {
    const struct sketch *k;
    const struct findings *f;
    const struct muster_registry *registry;
    struct trials trials;
    struct muster_diagnostic error; /* of the last draft that did not load */
    uint32_t error_entry;           /* 1 + the entry that the error is in; 0: it is in none */
    struct reproduction *best;
    muster_dur best_error;
    bool has_best;
    uint32_t matched_by_seed[SEEDS_MAX + 1]; /* 1 + elections that it gets right; 0: not tried */
};

#define TO_THE_END UINT32_MAX

/* The number of entries up to a line of a draft. */
static uint32_t count_entries(const char *text, uint32_t lines)
{
    uint32_t entries = 0;
    for (; lines > 0 && *text; lines--, text += strcspn(text, "\n") + 1)
        entries += strncmp(text, DRAFT_ENTRY, strlen(DRAFT_ENTRY)) == 0 ||
                   strncmp(text, DRAFT_TRIGGERED, strlen(DRAFT_TRIGGERED)) == 0;
    return entries;
}

/* expected: a run is given up at the first election that is not among so many of the incident. */
static struct muster_scenario *load_draft(struct search *x, const struct draft *d, size_t expected)
{
    char *text = NULL;
    size_t size;
    FILE *out = open_memstream(&text, &size);
    if (!out)
        muster_memory_short();
    fputs("version: 2\n", out);
    draft_write(x->k, d, false, out);
    if (expected != TO_THE_END)
        draft_write_leaders(x->k, expected, out);
    if (fclose(out) != 0)
        muster_memory_short();
    struct muster_scenario *s = trial_load(text, x->registry, &x->error);
    x->error_entry = s ? 0 : count_entries(text, x->error.mark.line);
    free(text);
    return s;
}

/* Null if the draft does not load. */
static const struct trial_outcome *run_draft(struct search *x, const struct draft *d,
                                             size_t expected)
{
    struct muster_scenario *s = load_draft(x, d, expected);
    const struct trial_outcome *o = s ? trial_run(&x->trials, s, d->seed) : NULL;
    muster_scenario_free(s);
    return o;
}

/* Let a draft go on to a time of the evidence, and for long enough that a late election or action
 * is seen. */
static void set_horizon(const struct search *x, struct draft *d, muster_time horizon)
{
    const struct muster_config *c = findings_config(x->f);
    d->horizon = horizon;
    d->duration = draft_time(x->k, d, muster_time_min(horizon, x->f->end)) + 2 * c->lease_ttl +
                  (x->f->runs.count > 0 ? c->recovery.poll_interval : 0) + x->f->time_to_retry;
}

/* Members are told all kinds of things, and refuse some; a scenario with these does not load.
 * They become remarks. */
static void drop_refused_entries(struct search *x, struct draft *d)
{
    struct findings *f = x->k->f;
    set_horizon(x, d, MUSTER_NEVER);
    struct muster_scenario *s;
    while (!(s = load_draft(x, d, TO_THE_END)) && x->error_entry > 0) {
        struct finding *one = &f->timeline.at[x->error_entry - 1];
        evidence_remark(f->e,
                        evidence_text(f->e, "A scenario cannot say what happened at %s: %s.",
                                      evidence_time(f->e, one->at, false),
                                      evidence_quote(f->e, muster_text_bytes(x->error.text))));
        memmove(one, one + 1, (f->timeline.count-- - x->error_entry) * sizeof *one);
    }
    muster_scenario_free(s);
}

/* ---- how well a run fits ---- */

/* How far an election of a run is from the recorded one. The first leader of a cluster that was
 * running has no recorded time. */
static muster_dur time_error(const struct search *x, const struct draft *d,
                             const struct trial_outcome *o, uint32_t i)
{
    const muster_time recorded = draft_time(x->k, d, x->f->elections.at[i].at);
    if (i == 0 && !x->f->from_start)
        return 0;
    return muster_time_max(recorded, o->election[i].at) -
           muster_time_min(recorded, o->election[i].at);
}

/* An election that is more than a lease away is another one, whoever wins it. A crash that waits
 * for an action moves it by the decision's place in the poll_interval. */
static bool is_in_time(const struct search *x, const struct draft *d, const struct trial_outcome *o,
                       uint32_t i)
{
    const struct muster_config *c = findings_config(x->f);
    const muster_dur lease = c->wire == MUSTER_WIRE_NATIVE ? c->lease_ttl : MUSTER_ASTRA_LOCK_TTL;
    const muster_dur moved = x->f->time_to_retry > 0 ? c->recovery.poll_interval : 0;
    return i < o->elections && time_error(x, d, o, i) <= lease + moved;
}

static uint32_t count_matched(const struct search *x, const struct draft *d,
                              const struct trial_outcome *o)
{
    uint32_t i = 0;
    while (i < x->f->elections.count && is_in_time(x, d, o, i) &&
           o->election[i].member == x->f->elections.at[i].member)
        i++;
    return i;
}

/* The scenario ends with the incident, or just after its last election or action if that is late.
 * After an interrupted action it goes on, so that a fixed policy can retry it and do the rest. */
static muster_dur final_duration(const struct search *x, const struct draft *d,
                                 const struct trial_outcome *o, uint32_t matched,
                                 muster_time recovered)
{
    const muster_time last =
        muster_time_max(matched > 0 ? o->election[matched - 1].at : 0, recovered);
    return muster_time_max(draft_time(x->k, d, x->f->end), last) + x->f->time_to_retry +
           2 * MUSTER_MILLISECOND;
}

/* Keep a draft if it is the best so far: more elections right, then more of the recovery, then
 * fewer tie-breaks, then nearer to the recorded times. Returns whether it is complete. */
static bool consider(struct search *x, const struct draft *d, const struct trial_outcome *o)
{
    struct reproduction *best = x->best;
    const uint32_t matched = count_matched(x, d, o);
    const struct goal_fit recovery = recovery_goal_fit(&x->k->goal, o);
    const muster_dur duration = final_duration(x, d, o, matched, recovery.reached);
    const bool has_elections = matched == x->f->elections.count &&
                               (o->elections == matched || o->election[matched].at > duration);
    const bool is_complete = has_elections && recovery.missing == 0;
    muster_dur error = 0;
    for (uint32_t i = 0; i < matched; i++)
        error += time_error(x, d, o, i);
    const uint64_t rank[] = {!has_elections, UINT32_MAX - matched, recovery.missing, d->tie_breaks,
                             error};
    const uint64_t old[] = {!best->has_elections, UINT32_MAX - best->matched,
                            best->recovery.missing, best->draft.tie_breaks, x->best_error};
    size_t i = 0;
    while (i + 1 < sizeof rank / sizeof *rank && rank[i] == old[i])
        i++;
    if (x->has_best && rank[i] >= old[i])
        return is_complete;
    best->draft = *d;
    best->draft.duration = duration;
    best->outcome = *o;
    best->matched = matched;
    best->has_elections = has_elections;
    best->recovery = recovery;
    best->is_complete = is_complete;
    x->best_error = error;
    x->has_best = true;
    return is_complete;
}

/* ---- seeds ---- */

static void try_seeds(struct search *x, struct draft *d)
{
    struct reproduction *r = x->best;
    set_horizon(x, d, MUSTER_NEVER);
    struct muster_scenario *s = load_draft(x, d, x->f->elections.count);
    for (d->seed = 1; s && d->seed <= SEEDS_MAX && r->seeds_complete < SEEDS_ENOUGH &&
                      x->trials.events < EVENTS_OF_SEEDS;
         d->seed++) {
        const struct trial_outcome *o = trial_run(&x->trials, s, d->seed);
        x->matched_by_seed[d->seed] = 1 + count_matched(x, d, o);
        r->seeds_complete += consider(x, d, o);
        r->seeds_tried++;
    }
    muster_scenario_free(s);
}

/* ---- one election after the other ---- */

/* Pause the wrong winner of an election from just before it campaigns. If it wins again, it has to
 * wait for longer. first: the first tie-break of this election. */
static bool keep_back(const struct search *x, struct draft *d, uint32_t first,
                      const struct trial_election *wrong, uint16_t winner)
{
    const struct muster_config *c = findings_config(x->f);
    for (uint32_t i = first; i < d->tie_breaks; i++) {
        if (d->tie_break[i].rival == wrong->member) {
            d->tie_break[i].length += c->poll_every;
            return true;
        }
    }
    const muster_time at = muster_time_since(wrong->campaign, MUSTER_MILLISECOND);
    if (d->tie_breaks == DRAFT_TIE_BREAKS_MAX ||
        (d->tie_breaks > 0 && at < d->tie_break[d->tie_breaks - 1].at))
        return false;
    d->tie_break[d->tie_breaks++] =
        (struct tie_break){at, c->jitter + c->poll_every / 2, wrong->member, winner};
    return true;
}

/* The first time after an election at which a fault begins or ends. */
static muster_time next_moment(const struct findings *f, muster_time after)
{
    muster_time next = MUSTER_NEVER;
    for (size_t i = 0; i < f->timeline.count; i++) {
        const struct finding *one = &f->timeline.at[i];
        next = one->at > after ? muster_time_min(next, one->at) : next;
        next = one->until > after ? muster_time_min(next, one->until) : next;
    }
    return next;
}

/* What followed an election in the recordings must follow it in the simulator, too. */
static void delay_what_follows(const struct search *x, struct draft *d, uint32_t i,
                               muster_time elected)
{
    const muster_time recorded = x->f->elections.at[i].at, next = next_moment(x->f, recorded);
    if (next == MUSTER_NEVER || x->f->elections.at[i].earlier)
        return;
    const muster_time from = draft_time(x->k, d, recorded), to = draft_time(x->k, d, next);
    const muster_dur more = muster_time_since(elected, time_between(from, to));
    for (; i < x->f->elections.count; i++)
        d->delay[i] += more;
}

/* Make election i go to the recorded leader, with the entries that come before it. */
static bool steer_election(struct search *x, struct draft *d, uint32_t i)
{
    const struct election *recorded = &x->f->elections.at[i];
    const uint32_t first = d->tie_breaks;
    set_horizon(x, d, recorded->at + 1);
    for (uint32_t tries = 0; tries < STEERING_MAX && x->trials.events < EVENTS_MAX; tries++) {
        const struct trial_outcome *o = run_draft(x, d, i);
        if (!o || count_matched(x, d, o) < i || !is_in_time(x, d, o, i))
            break;
        if (o->election[i].member == recorded->member) {
            delay_what_follows(x, d, i, o->election[i].at);
            return true;
        }
        if (!keep_back(x, d, first, &o->election[i], recorded->member))
            break;
    }
    d->tie_breaks = first;
    return false;
}

/* Take the seed that gets the most elections right by itself; 0: none is left. */
static uint64_t take_best_seed(struct search *x)
{
    uint64_t best = 0;
    for (uint64_t seed = 1; seed <= SEEDS_MAX; seed++)
        best = x->matched_by_seed[seed] > x->matched_by_seed[best] ? seed : best;
    x->matched_by_seed[best] = 0;
    return best;
}

static void try_tie_breaks(struct search *x, struct draft *d)
{
    uint32_t complete = 0;
    for (uint32_t tries = 0; tries < GUIDED_MAX && complete < GUIDED_ENOUGH; tries++) {
        const uint64_t seed = take_best_seed(x);
        if (seed == 0 || x->trials.events >= EVENTS_MAX)
            return;
        *d = (struct draft){.seed = seed, .is_lenient = true};
        for (uint32_t i = 0; i < x->f->elections.count && steer_election(x, d, i);)
            i++;
        set_horizon(x, d, MUSTER_NEVER);
        const struct trial_outcome *o = run_draft(x, d, x->f->elections.count);
        complete += o && consider(x, d, o);
    }
}

/* ---- the last touches ---- */

static bool is_same_run(const struct trial_outcome *a, const struct trial_outcome *b)
{
    for (uint32_t i = 0; i < a->elections && i < b->elections; i++)
        if (a->election[i].member != b->election[i].member ||
            a->election[i].at != b->election[i].at)
            return false;
    return a->elections == b->elections && a->steps == b->steps && a->passed == b->passed;
}

static bool hits_leader(const struct findings *f, const struct finding *one)
{
    uint16_t leader = MUSTER_NOBODY;
    for (size_t i = 0; i < f->elections.count && f->elections.at[i].at <= one->at; i++)
        leader = f->elections.at[i].member;
    for (size_t i = 0; i < f->leaderless.count && f->knows_leaderless; i++)
        if (f->leaderless.at[i].from + findings_config(f)->poll_every < one->at &&
            one->at < f->leaderless.at[i].to)
            return false;
    return leader != MUSTER_NOBODY && leader == one->member && strchr(one->what, '@');
}

/* Write `leader` for a victim that leads, where that changes nothing in this run. Then the fault
 * or command hits the leader with other seeds and settings, too. */
static void name_roles(struct search *x)
{
    struct reproduction *r = x->best;
    for (size_t i = 0; i < x->f->timeline.count && x->trials.events < 2 * EVENTS_MAX; i++) {
        if (!hits_leader(x->f, &x->f->timeline.at[i]))
            continue;
        r->draft.by_role[i] = true;
        const struct trial_outcome *o = run_draft(x, &r->draft, TO_THE_END);
        r->draft.by_role[i] = o && is_same_run(o, &r->outcome);
    }
}

/* An entry that changes nothing in this run, or that `muster lint` warns of, was seen all the same:
 * it stays, as optional. */
static void mark_optional(struct search *x)
{
    struct reproduction *r = x->best;
    struct muster_scenario *s = load_draft(x, &r->draft, TO_THE_END);
    if (!s)
        return;
    struct muster_diagnostics *d = muster_memory_take(&x->f->e->memory, sizeof *d);
    muster_scenario_lint(s, d);
    for (uint32_t i = 0; i < s->entry_count; i++) {
        const uint8_t deeds = r->outcome.deeds[i];
        bool is_idle = !(deeds & MUSTER_ENTRY_ACTED) && s->timeline[i].at < r->outcome.ended;
        for (uint32_t k = 0; k < d->count; k++)
            is_idle |= d->at[k].mark.line == s->timeline[i].mark.line;
        r->draft.is_optional[i] = is_idle;
    }
    muster_scenario_free(s);
}

static void rerun_best(struct search *x)
{
    const struct trial_outcome *o = run_draft(x, &x->best->draft, TO_THE_END);
    if (o)
        x->best->outcome = *o;
}

static void finish(struct search *x)
{
    rerun_best(x); /* with its final duration */
    mark_optional(x);
    x->best->draft.is_lenient = false;
    rerun_best(x);
    name_roles(x);
}

const char *reproduce(const struct sketch *k, const struct muster_registry *registry,
                      struct reproduction *ret)
{
    struct search x = {.k = k, .f = k->f, .registry = registry, .best = ret};
    struct draft *d = muster_memory_take(&k->f->e->memory, sizeof *d);
    const char *why = NULL;
    memset(ret, 0, sizeof *ret);
    d->is_lenient = true;
    drop_refused_entries(&x, d);
    try_seeds(&x, d);
    if (x.has_best && !ret->is_complete)
        try_tie_breaks(&x, d);
    if (x.has_best)
        finish(&x);
    else
        why = evidence_text(k->f->e, "a scenario cannot say what the recordings show: %s",
                            x.error.text);
    if (x.trials.error)
        why = evidence_text(k->f->e, "cannot start a process: %s", strerror(x.trials.error));
    return why;
}
