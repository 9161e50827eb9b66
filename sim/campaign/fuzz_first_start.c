/* SPDX-License-Identifier: Apache-2.0 */
/* Lets the written run of a scenario leave the snapshot for its inputs.
 *
 * A keeper starts the baseline, whose world the inputs can share, and freezes it when `prepare` is
 * done, or else each `setup`. The written run goes on from there. That keeper was forked before the
 * campaign had learned anything, so the runs of its inputs take that from shared memory. */
#include "sim/campaign/fuzz.h"

#include "sim/hosts.h"
#include "sim/runner/snapshots.h"

#define SLICE MUSTER_MILLISECOND

struct muster_fuzz_lessons {
    struct muster_fuzz_baseline baseline;
    struct muster_plan_frame frame;
    struct muster_plan base;
    muster_dur run_cost;
};

muster_time muster_fuzz_first_snapshot(const struct muster_scenario *s,
                                       const struct muster_first_start *start,
                                       const struct muster_run_profile *profile)
{
    return s->steps ? start->faults_from : profile->setups.done;
}

/* ---- in the parent ---- */

void muster_fuzz_open_first_start(struct muster_fuzz *x)
{
    const struct muster_plan_frame *f = &x->frames[0];
    if (x->frame_count > 1 || x->lessons || !muster_host_of(f->scenario)->freeze ||
        f->bounds.surroundings || f->bounds.choice_count > 0 || f->scenario->entry_count > 0 ||
        (!f->scenario->steps && muster_setup_count(f->scenario) == 0))
        return;
    x->lessons = muster_subprocess_share(sizeof *x->lessons);
    if (x->lessons && !muster_snapshots_open_first(x->registry, x->say))
        muster_fuzz_close_first_start(x);
}

void muster_fuzz_share_lessons(const struct muster_fuzz *x)
{
    struct muster_fuzz_lessons *to = x->lessons;
    if (!to)
        return;
    to->baseline = x->baselines[0];
    to->frame = x->frames[0];
    to->base = *x->frames[0].base;
    to->run_cost = x->run_cost;
}

void muster_fuzz_close_first_start(struct muster_fuzz *x)
{
    muster_subprocess_unshare(x->lessons, sizeof *x->lessons);
    x->lessons = NULL;
}

/* ---- in a worker ---- */

/* A world keeps what it was created with, so the baseline must have dropped no check. */
bool muster_fuzz_can_start_as_baseline(const struct muster_scenario *written,
                                       const struct muster_scenario *baseline)
{
    return written->recovery == baseline->recovery &&
           written->property_count == baseline->property_count &&
           written->assumptions == baseline->assumptions &&
           written->duration == baseline->duration && written->expect_count == 0 &&
           written->entry_count + baseline->entry_count == 0 && !written->expect_failure &&
           written->luck_count + written->change_count == 0 &&
           !muster_doc_get(written->root, "must_reach") &&
           !muster_doc_get(written->root, "stretch");
}

/* ---- in that keeper ---- */

/* The lines that the baseline has reached have lost their breakpoints, and the others have some.
 * An input would see other lines from there than from scratch. */
muster_time muster_fuzz_lead_first_start(struct muster_fuzz *x, struct muster_shared_start *start,
                                         bool *ret_is_private)
{
    const struct muster_first_start *seen = &x->seen[0].observed.first_start;
    const struct muster_run_profile *profile = &x->seen[0].profile;
    const struct muster_scenario *s = &start->scenario;
    start->watch = muster_fuzz_watch_baseline(x, &start->watch_cookie);
    for (muster_time until = SLICE; (s->steps ? seen->ended : profile->setups.done) == 0;
         until += SLICE)
        if (!muster_world_run(start->world, until))
            return 0;
    *ret_is_private = x->seen[0].has_lines && x->seen[0].lines.count > 0;
    return muster_fuzz_first_snapshot(s, seen, profile);
}

void muster_fuzz_take_lessons(struct muster_fuzz *x)
{
    const struct muster_fuzz_lessons *from = x->lessons;
    assert(from && x->learns);
    x->baselines[0] = from->baseline;
    x->frames[0] = from->frame;
    *x->frames[0].base = from->base;
    x->run_cost = from->run_cost;
    x->learns = false;
}
