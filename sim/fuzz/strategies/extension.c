/* SPDX-License-Identifier: Apache-2.0 */
/* Adds faults to a plan of the corpus. Mostly its seed is kept, so that the run repeats up to the
 * event at which a new fault strikes. */
#include "sim/fuzz/strategy.h"

static void remove_one(struct muster_plan *p, struct muster_random *r)
{
    const uint32_t i = below(r, p->count);
    plan_remove_entries(p, i, i + 1);
}

bool strategy_extension(const struct muster_strategy_turn *t)
{
    struct muster_plan *p = t->plan;
    const struct muster_plan_frame *f = t->frame;
    struct muster_random random = plan_generator(t->seed), *r = &random;
    const struct muster_fuzz_kept *from = draw_kept(t, r);
    if (!from)
        return false;
    plan_inherit(p, from->plan, t->seed);
    if (from->events->count == 0 || one_in(r, 4)) {
        p->keeps_seed = false;
        p->change_count = 0;
    }
    for (uint32_t left = 1 + below(r, 2); left > 0; left--) {
        if (p->count >= f->bounds.high)
            remove_one(p, r);
        const uint32_t fault = draw_kind(plan_relevant(p, f), r);
        if (!p->keeps_seed || fault == MUSTER_FAULT_RESTART) {
            plan_add_triggered(p, f, fault, r);
            continue;
        }
        struct muster_sampled_event event = *muster_sample_pick(from->events, r);
        event.at += draw_lag(f, r);
        (void)plan_add_after(p, f, fault, event, r);
    }
    return true;
}
