/* SPDX-License-Identifier: Apache-2.0 */
/* Decides which runs of real programs may end before their duration, and when.
 *
 * From that time on, the run waits for recovery and makes its final checks. The input itself keeps
 * its duration, so findings and the corpus are not affected.
 *
 * A check that fails in such a run may only need more time, so the input then runs again at its
 * full length. */
#include "sim/campaign/fuzz.h"

#include "sim/hosts.h"
#include "sim/world/named_random.h"

/* Some damage shows only late, so these inputs keep their full length: */
#define FULL_FIRST  16
#define FULL_ONE_IN 4
/* If more early ends than one in so many give no verdict, the scenario needs its duration. */
#define REPEATED_ONE_IN 8

#define FULL_WAIT_ONE_IN 8 /* inputs, once a hang has been seen */

/* Whether a check judges the whole run at its end, and so may rely on its length. */
static bool needs_whole_run(const struct muster_property *p)
{
    return p->end && !(p->traits & MUSTER_HOLDS_IN_SHORTER_RUN);
}

static bool scenario_allows(const struct muster_scenario *s)
{
    const struct muster_doc *config = muster_doc_get(muster_doc_get(s->root, "cluster"), "config");
    if (muster_doc_get(config, "check") || muster_doc_get(config, "include"))
        return false; /* a program may judge the whole trace */
    for (uint32_t i = 0; i < s->property_count; i++)
        if (needs_whole_run(s->properties[i].property))
            return false;
    return muster_host_of(s)->check_recovery && s->recovery == MUSTER_RECOVERY_REQUIRED &&
           !s->workload && s->fuzz.until == 0;
}

static muster_time end_of_own_entry(const struct muster_scenario *s, const struct muster_entry *e)
{
    const muster_time waits_until = e->until > 0 ? e->until : s->duration;
    return (e->when ? waits_until : e->at + e->spread) + e->delay + (e->count - 1) * e->every +
           e->lasts;
}

/* No generated fault outlasts `calm`, when whatever is still down restarts. */
static muster_time end_of_fault(const struct muster_plan *p, const struct muster_plan_entry *e)
{
    const muster_fault_set needs_restart =
        FAULT(STOP) | FAULT(STORE_CRASH) | (e->lasts == 0 ? TAKES_DOWN : 0);
    if (needs_restart >> e->fault & 1 || (e->when.event && e->when.until == 0))
        return p->calm;
    return (e->when.event ? e->when.until : e->when.at) + e->when.then +
           muster_time_since(e->count, 1) * e->every + e->lasts;
}

/* How long a run is watched after its last fault: beyond every known timeout, but no longer than
 * after a fault that lasts until `calm`. */
static muster_dur grace_period(const struct muster_plan *p, const struct muster_baseline *b)
{
    const muster_dur quiet = p->duration - p->calm;
    const muster_dur timeout = muster_durations_longest(&b->timeouts);
    return muster_time_min(muster_time_max(timeout + timeout / 4, quiet / 2), quiet);
}

muster_time muster_fuzz_early_end(const struct muster_fuzz *x, uint32_t input)
{
    const struct muster_fuzz_baseline *b = &x->baselines[x->frame_of[input]];
    const struct muster_scenario *s = x->frames[x->frame_of[input]].scenario;
    const struct muster_plan *p = &x->plans[input];
    struct muster_random coin = muster_random_named(p->seed, "full length", 0);
    if (!b->guide || x->target || x->orders[input].is_checked || b->made <= FULL_FIRST ||
        one_in(&coin, FULL_ONE_IN) || b->profile.has_host_checks || !scenario_allows(s) ||
        p->stretch.by > 0 || b->repeated_in_full > 1 + b->ended_early / REPEATED_ONE_IN)
        return 0;
    muster_time end = muster_time_max(b->profile.last_novelty, plan_steady(p, &b->observed));
    for (uint32_t i = 0; i < s->entry_count; i++)
        end = muster_time_max(end, end_of_own_entry(s, &s->timeline[i]));
    for (uint32_t i = 0; i < p->count; i++)
        end = muster_time_max(end, end_of_fault(p, &p->entry[i]));
    end += grace_period(p, &b->observed);
    return end < p->duration ? end : 0;
}

/* ---- hangs that are findings already ---- */

/* A run from a snapshot sees an old list of findings, so only the order can tell of those. A known
 * finding does not change, but excuses only some inputs. This bit tells the two apart. */
#define KNOWN_BIT 2U

static uint32_t hash_of(const char *symptom)
{
    return muster_crc32c(0, symptom, strlen(symptom)) | 1;
}

/* Some inputs wait in full, and so can show that the symptom has a second cause. */
void muster_fuzz_list_hangs(struct muster_fuzz *x, uint32_t input)
{
    struct muster_fuzz_order *order = &x->orders[input];
    struct muster_random coin = muster_random_named(x->plans[input].seed, "full wait", 0);
    memset(order->hangs, 0, sizeof order->hangs);
    if (!x->frames[x->frame_of[input]].real_programs || order->is_checked ||
        one_in(&coin, FULL_WAIT_ONE_IN))
        return;
    uint32_t count = 0;
    for (uint32_t i = 0; i < x->known_count && count < MUSTER_FUZZ_HANGS_MAX; i++)
        if (x->known[i].still_fails && x->known[i].key.cause == MUSTER_CAUSE_UNMET)
            order->hangs[count++] = hash_of(x->known[i].key.symptom) ^ KNOWN_BIT;
    for (uint32_t i = 0; i < x->finding_count && count < MUSTER_FUZZ_HANGS_MAX; i++)
        if (x->findings[i].frame == x->frame_of[input] &&
            x->findings[i].cause == MUSTER_CAUSE_UNMET)
            order->hangs[count++] = hash_of(x->findings[i].symptom);
}

bool muster_fuzz_is_listed_hang(const struct muster_fuzz *x, uint32_t input,
                                const struct muster_scenario *s,
                                const struct muster_run_result *result)
{
    char symptom[MUSTER_SYMPTOM_SIZE];
    muster_symptom_write(s, MUSTER_FAILURE_OF(result), symptom);
    const uint32_t *hangs = x->orders[input].hangs;
    const uint32_t hash = hash_of(symptom);
    for (uint32_t i = 0; i < MUSTER_FUZZ_HANGS_MAX; i++)
        if (hangs[i] == hash ||
            (hangs[i] == (hash ^ KNOWN_BIT) && !muster_fuzz_is_new(x, input, s, result)))
            return true;
    return false;
}
