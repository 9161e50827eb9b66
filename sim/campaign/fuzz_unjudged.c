/* SPDX-License-Identifier: Apache-2.0 */
/* Describes an input to the judge, and learns from one that was not judged: see input_rules.h. */
#include "sim/campaign/fuzz.h"
#include "sim/document/mentioned_variables.h"
#include "sim/fuzz/services.h"
#include "sim/history/workload.h"
#include "sim/runner/run_judge.h"
#include "sim/shrink/symptom.h"

#include <inttypes.h>

#define SHORTER 4 /* divides a stretch that the system does not survive without faults */

static muster_fault_set kinds_of(const struct muster_plan *p)
{
    muster_fault_set kinds = 0;
    for (uint32_t i = 0; i < p->count; i++)
        kinds |= muster_fault_only(p->entry[i].fault);
    return kinds;
}

struct input_facts muster_fuzz_facts_of(const struct muster_fuzz *x, uint32_t input,
                                        const struct muster_scenario *s,
                                        const struct muster_run_result *r)
{
    const struct muster_plan_frame *f = &x->frames[x->frame_of[input]];
    const struct muster_plan *p = &x->plans[input];
    struct input_facts facts = {
        .is_generated = f->real_programs && !x->text[input],
        .is_baseline = x->learns,
        .is_under_suspicion = x->seen[input].stage != MUSTER_STAGE_RUNNING,
        .reads_one_item = s->workload && s->workload->read &&
                          service_mentions_variable(s->workload->read, "ID"),
        .shortcuts = x->seen[input].shortcuts,
        .cause = r->cause,
        .reason = r->evidence.reason,
        .is_excusable = muster_evidence_is_excusable(&r->evidence, r->code == MUSTER_REPORT_UNMET)};
    if (!facts.is_generated)
        return facts;
    const muster_fault_set wipes = kinds_of(p) & MUSTER_STORE_WIPES;
    facts.is_stretched = plan_is_stretched(p, f);
    facts.has_burst = plan_has_burst(p);
    facts.has_large_write = plan_largest_write(p) > 0;
    facts.has_wipe = wipes != 0;
    facts.has_unasked_wipe = wipes != 0 && muster_faults_unasked(f->scenario, wipes);
    return facts;
}

static bool has_finished(int32_t code, const struct muster_evidence *e)
{
    return code == MUSTER_REPORT_VIOLATED && muster_evidence_has_finished(e);
}

/* Whether the input has the same failure without the faults that the search has added. */
static bool fails_without_faults(struct muster_fuzz *x, uint32_t input,
                                 const struct muster_scenario *s,
                                 const struct muster_run_result *result)
{
    static struct muster_shrink_outcome o;
    char own[MUSTER_SYMPTOM_SIZE], usual[MUSTER_SYMPTOM_SIZE];
    memset(&o, 0, sizeof o);
    muster_judge_control(s, muster_fuzz_own_entries(&x->frames[x->frame_of[input]]), s->seed_first,
                         &x->runner.first, &o);
    if (o.code == MUSTER_RUN_PASSED)
        return false;
    if (plan_largest_write(&x->plans[input]) > 0)
        return true; /* the system does not take that write, whatever the faults make of it */
    /* A run ends with the first program that finishes. Which of several that is may vary. */
    if (has_finished(result->code, &result->evidence) && has_finished(o.code, &o.evidence) &&
        o.failed_at <= result->failed_at + MUSTER_SECOND)
        return true;
    /* A check may end with the same line whatever it has found. */
    if (result->evidence.reason == MUSTER_REASON_COMMAND_FAILED &&
        !muster_identity_is_whole(result->identity) && result->evidence.count != o.evidence.count)
        return false;
    muster_symptom_write(s, MUSTER_FAILURE_OF(result), own);
    muster_symptom_write(s, MUSTER_FAILURE_OF(&o), usual);
    return strcmp(own, usual) == 0;
}

void muster_fuzz_judge_input(struct muster_fuzz *x, uint32_t input, const struct muster_scenario *s,
                             struct muster_run_result *r)
{
    struct input_facts facts = muster_fuzz_facts_of(x, input, s, r);
    r->unjudged = r->code == MUSTER_REPORT_PASSED ? MUSTER_JUDGED : judge_input(&facts);
    if (r->unjudged != MUSTER_UNJUDGED_ASK)
        return;
    facts.control = fails_without_faults(x, input, s, r) ? CONTROL_FAILS_ALIKE : CONTROL_DIFFERS;
    r->unjudged = judge_input(&facts);
}

void muster_fuzz_learn_unjudged(struct muster_fuzz *x, uint32_t input)
{
    struct muster_fuzz_baseline *b = &x->baselines[x->frame_of[input]];
    const struct muster_fuzz_observations *seen = &x->seen[input];
    const struct muster_run_result *result = &x->results[input];
    const enum muster_unjudged why = result->unjudged ? result->unjudged : MUSTER_UNJUDGED_DOUBT;
    const char *text = result->unjudged ? result->text : seen->demands.verdict;
    const struct muster_unjudged_kind *kind = &muster_unjudged_kinds[why];
    struct muster_fuzz_unjudged *all = &x->unjudged[why];
    const struct muster_stretch tried = x->plans[input].stretch;
    muster_dur limit = b->observed.stretch_max;
    struct muster_memory m = {0};
    const char *path = x->draws ? muster_fuzz_save_input(x, input, kind->prefix, &m)
                                : x->sources[input].path;
    if (all->count++ == 0) {
        all->frame = x->frame_of[input];
        snprintf(all->text, sizeof all->text, "%s", text);
        snprintf(all->path, sizeof all->path, "%s", path ? path : "");
    }
    if (!kind->consequence && result->unjudged) /* the others share a warning */
        x->say("note: input %" PRIu64 " was checked only in part: %s%s%s", x->plans[input].seed,
               result->text, path ? "; see " : "", path ? path : "");
    else if (kind->consequence && !(b->noted_unjudged >> why & 1))
        x->say("note: %s %s: %s", x->plans[input].name, kind->consequence, result->text);
    muster_memory_free(&m);
    b->noted_unjudged |= (uint16_t)(1U << why);
    if (result->unjudged == MUSTER_UNJUDGED_COST)
        limit = muster_time_since(seen->stopped_at, tried.at) / 2;
    else if (result->unjudged == MUSTER_UNJUDGED_LENGTH)
        limit = tried.by / SHORTER;
    b->observed.stretch_max = muster_time_min(b->observed.stretch_max, limit);
    const uint32_t size = plan_largest_write(&x->plans[input]);
    if (why == MUSTER_UNJUDGED_SIZE && (!b->observed.failed_size || size < b->observed.failed_size))
        b->observed.failed_size = size;
    b->observed.fails_in_bursts |= result->unjudged == MUSTER_UNJUDGED_BURST;
}
