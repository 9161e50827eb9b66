/* SPDX-License-Identifier: Apache-2.0 */
/* Some inputs ask more of a system than its scenario does: a longer run, a burst of requests, or
 * items that outlive a wipe of Redis. A failure that follows from this alone is no finding, but
 * its input is saved and reported. */
#include "sim/fuzz/services.h"
#include "sim/runner/fuzz.h"
#include "sim/runner/run_judge.h"
#include "sim/world/preparation.h"

#include <inttypes.h>

#define SHORTER 4 /* divides a stretch that the system does not survive without faults */

static muster_fault_set kinds_of(const struct muster_plan *p)
{
    muster_fault_set kinds = 0;
    for (uint32_t i = 0; i < p->count; i++)
        kinds |= muster_fault_only(p->entry[i].fault);
    return kinds;
}

static bool has_finished(int32_t code, const struct muster_evidence *e)
{
    return code == MUSTER_REPORT_VIOLATED && muster_evidence_has_finished(e);
}

static bool is_excusable(const struct muster_run_result *result)
{
    return muster_evidence_is_excusable(&result->evidence, result->code == MUSTER_REPORT_UNMET);
}

bool muster_fuzz_may_excuse(const struct muster_fuzz *x, uint32_t input,
                            const struct muster_run_result *result)
{
    const struct muster_plan_frame *f = &x->frames[x->frame_of[input]];
    const struct muster_plan *p = &x->plans[input];
    return f->real_programs && is_excusable(result) &&
           (plan_is_stretched(p, f) || plan_has_burst(p) || (kinds_of(p) & MUSTER_STORE_WIPES));
}

bool muster_fuzz_fails_without_faults(struct muster_fuzz *x, const struct muster_plan_frame *f,
                                      const struct muster_scenario *s,
                                      const struct muster_run_result *result)
{
    static struct muster_shrink_outcome o;
    char own[MUSTER_SYMPTOM_SIZE], usual[MUSTER_SYMPTOM_SIZE];
    if (!is_excusable(result))
        return false;
    memset(&o, 0, sizeof o);
    muster_judge_control(s, muster_fuzz_own_entries(f), s->seed_first, &x->runner.first, &o);
    if (o.code == MUSTER_RUN_PASSED)
        return false;
    /* A run ends with the first program that finishes. Which of several that is may vary. */
    if (has_finished(result->code, &result->evidence) && has_finished(o.code, &o.evidence) &&
        o.failed_at <= result->failed_at + MUSTER_SECOND)
        return true;
    muster_symptom_write(s, MUSTER_FAILURE_OF(result), own);
    muster_symptom_write(s, MUSTER_FAILURE_OF(&o), usual);
    return strcmp(own, usual) == 0;
}

static enum muster_fuzz_excuse find_excuse(struct muster_fuzz *x, uint32_t input,
                                           const struct muster_scenario *s,
                                           const struct muster_run_result *result)
{
    const struct muster_plan_frame *f = &x->frames[x->frame_of[input]];
    const struct muster_plan *p = &x->plans[input];
    if (x->told[input].stopped_at > 0)
        return MUSTER_EXCUSE_COST;
    if (x->told[input].is_flooded) /* one that is overdue may never have recovered */
        return x->told[input].stage == MUSTER_STAGE_RUNNING ? MUSTER_EXCUSE_FLOOD
                                                            : MUSTER_EXCUSE_NONE;
    if (x->text[input] || !f->real_programs || result->code == MUSTER_REPORT_PASSED ||
        result->code > MUSTER_REPORT_UNMET)
        return MUSTER_EXCUSE_NONE;
    if (strcmp(result->property, MUSTER_UNPREPARED) == 0 && !x->learns)
        return MUSTER_EXCUSE_UNPREPARED;
    if (result->evidence.reason == MUSTER_REASON_LOST_ITEMS &&
        muster_faults_unasked(f->scenario, kinds_of(p) & MUSTER_STORE_WIPES))
        return MUSTER_EXCUSE_WIPE;
    if (plan_is_stretched(p, f) && !x->told[input].gave_up_early &&
        muster_fuzz_fails_without_faults(x, f, s, result))
        return MUSTER_EXCUSE_LENGTH;
    /* The host's control run has sent the same writes one after another, and missed some too. */
    return result->cannot_start && plan_has_burst(p) ? MUSTER_EXCUSE_BURST : MUSTER_EXCUSE_NONE;
}

void muster_fuzz_excuse(struct muster_fuzz *x, uint32_t input, const struct muster_scenario *s,
                        struct muster_run_result *result)
{
    struct muster_fuzz_told *told = &x->told[input];
    told->excuse = find_excuse(x, input, s, result);
    if (told->excuse == MUSTER_EXCUSE_NONE)
        return;
    memcpy(told->excused, result->text, sizeof told->excused);
    told->exercised = false;
    memset(told->judged, 0, sizeof told->judged);
    *result = (struct muster_run_result){.scenario = result->scenario,
                                         .seed = result->seed,
                                         .events = result->events,
                                         .simulated = result->simulated};
}

const struct muster_excuse_kind muster_excuse_kinds[MUSTER_EXCUSES] = {
    [MUSTER_EXCUSE_COST] = {"cost", "excused",
                            "gets shorter outages, because a long run was stopped"},
    [MUSTER_EXCUSE_LENGTH] = {"length", "excused",
                              "gets shorter outages, because a long run fails without faults"},
    [MUSTER_EXCUSE_BURST] = {"burst", "excused",
                             "gets no more bursts of requests, because as many writes fail one "
                             "after another"},
    [MUSTER_EXCUSE_WIPE] = {"wipe", "excused",
                            "loses items when Redis is wiped, which counts only if `fuzz.often` "
                            "lists that fault"},
    /* Either may be a bug, or else a legitimate retry loop or a flaw of the test. */
    [MUSTER_EXCUSE_UNPREPARED] = {"unprepared", "unprepared"},
    [MUSTER_EXCUSE_FLOOD] = {"flood", "flood"},
};

void muster_fuzz_learn_excuse(struct muster_fuzz *x, uint32_t input)
{
    struct muster_fuzz_baseline *b = &x->baselines[x->frame_of[input]];
    const struct muster_fuzz_told *told = &x->told[input];
    const struct muster_excuse_kind *kind = &muster_excuse_kinds[told->excuse];
    struct muster_fuzz_excused *all = &x->excused[told->excuse];
    const struct muster_stretch tried = x->plans[input].stretch;
    muster_dur limit = b->observed.stretch_max;
    struct muster_memory m = {0};
    assert(told->excuse != MUSTER_EXCUSE_NONE);
    const char *path = x->draws ? muster_fuzz_save_input(x, input, kind->prefix, &m)
                                : x->sources[input].path;
    if (all->count++ == 0) {
        all->frame = x->frame_of[input];
        memcpy(all->text, told->excused, sizeof all->text);
        snprintf(all->path, sizeof all->path, "%s", path ? path : "");
    }
    if (!kind->consequence)
        x->say("note: input %" PRIu64 " was checked only in part: %s%s%s", x->plans[input].seed,
               told->excused, path ? "; see " : "", path ? path : "");
    else if (!(b->noted_excuses >> told->excuse & 1))
        x->say("note: %s %s: %s", x->plans[input].name, kind->consequence, told->excused);
    muster_memory_free(&m);
    b->noted_excuses |= (uint8_t)(1U << told->excuse);
    if (told->excuse == MUSTER_EXCUSE_COST)
        limit = muster_time_since(told->stopped_at, tried.at) / 2;
    else if (told->excuse == MUSTER_EXCUSE_LENGTH)
        limit = tried.by / SHORTER;
    b->observed.stretch_max = muster_time_min(b->observed.stretch_max, limit);
    b->observed.fails_in_bursts |= told->excuse == MUSTER_EXCUSE_BURST;
}
