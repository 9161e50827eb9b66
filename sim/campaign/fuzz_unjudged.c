/* SPDX-License-Identifier: Apache-2.0 */
/* Describes an input to the judge, and learns from one that was not judged: see judgment.h. */
#include "sim/fuzz/services.h"
#include "sim/campaign/fuzz.h"

#include <inttypes.h>

#define SHORTER 4 /* divides a stretch that the system does not survive without faults */

static muster_fault_set kinds_of(const struct muster_plan *p)
{
    muster_fault_set kinds = 0;
    for (uint32_t i = 0; i < p->count; i++)
        kinds |= muster_fault_only(p->entry[i].fault);
    return kinds;
}

struct muster_input_traits muster_fuzz_traits_of(struct muster_fuzz *x, uint32_t input,
                                                 const struct muster_scenario *s)
{
    const struct muster_plan_frame *f = &x->frames[x->frame_of[input]];
    const struct muster_plan *p = &x->plans[input];
    struct muster_input_traits traits = {
        .is_generated = f->real_programs && !x->text[input],
        .is_baseline = x->learns,
        .is_under_suspicion = x->seen[input].stage != MUSTER_STAGE_RUNNING,
        .gave_up_early = x->seen[input].gave_up_early,
        .scenario = s,
        .arena = &x->runner.first};
    if (!traits.is_generated)
        return traits;
    const muster_fault_set wipes = kinds_of(p) & MUSTER_STORE_WIPES;
    traits.own_entries = muster_fuzz_own_entries(f);
    traits.is_stretched = plan_is_stretched(p, f);
    traits.has_burst = plan_has_burst(p);
    traits.has_wipe = wipes != 0;
    traits.has_unasked_wipe = wipes != 0 && muster_faults_unasked(f->scenario, wipes);
    return traits;
}

void muster_fuzz_learn_unjudged(struct muster_fuzz *x, uint32_t input)
{
    struct muster_fuzz_baseline *b = &x->baselines[x->frame_of[input]];
    const struct muster_fuzz_observations *seen = &x->seen[input];
    const struct muster_run_result *result = &x->results[input];
    const struct muster_unjudged_kind *kind = &muster_unjudged_kinds[result->unjudged];
    struct muster_fuzz_unjudged *all = &x->unjudged[result->unjudged];
    const struct muster_stretch tried = x->plans[input].stretch;
    muster_dur limit = b->observed.stretch_max;
    struct muster_memory m = {0};
    assert(result->unjudged);
    const char *path = x->draws ? muster_fuzz_save_input(x, input, kind->prefix, &m)
                                : x->sources[input].path;
    if (all->count++ == 0) {
        all->frame = x->frame_of[input];
        memcpy(all->text, result->text, sizeof all->text);
        snprintf(all->path, sizeof all->path, "%s", path ? path : "");
    }
    if (!kind->consequence)
        x->say("note: input %" PRIu64 " was checked only in part: %s%s%s", x->plans[input].seed,
               result->text, path ? "; see " : "", path ? path : "");
    else if (!(b->noted_unjudged >> result->unjudged & 1))
        x->say("note: %s %s: %s", x->plans[input].name, kind->consequence, result->text);
    muster_memory_free(&m);
    b->noted_unjudged |= (uint8_t)(1U << result->unjudged);
    if (result->unjudged == MUSTER_UNJUDGED_COST)
        limit = muster_time_since(seen->stopped_at, tried.at) / 2;
    else if (result->unjudged == MUSTER_UNJUDGED_LENGTH)
        limit = tried.by / SHORTER;
    b->observed.stretch_max = muster_time_min(b->observed.stretch_max, limit);
    b->observed.fails_in_bursts |= result->unjudged == MUSTER_UNJUDGED_BURST;
}
