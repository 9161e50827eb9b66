/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the latest run with each kind of rollback, and tries other continuations of the rarest. */
#include "sim/fuzz/adaptive.h"
#include "sim/runner/fuzz.h"

#define CONTINUATIONS 24 /* of one run */
#define RARE          64 /* a rollback in more than one of so many runs is routine */

void muster_fuzz_keep_near_misses(struct muster_fuzz *x, uint32_t input)
{
    const struct muster_plan *p = &x->plans[input];
    for (uint32_t kind = 0; kind < MUSTER_ROLLBACK_KINDS; kind++) {
        struct muster_fuzz_near_miss *miss = &x->near_misses[kind];
        const muster_time at = x->told[input].rollbacks.at[kind];
        const bool is_inherited = p->change_count > 0 && at <= p->change[p->change_count - 1].at;
        if (at == 0 || at + MUSTER_MILLISECOND >= p->calm || is_inherited)
            continue;
        if (!miss->plan)
            miss->plan = muster_memory_need(sizeof *miss->plan);
        muster_plan_copy(miss->plan, p);
        miss->frame = x->frame_of[input];
        miss->at = at;
        miss->runs++;
        miss->tries_left = CONTINUATIONS;
    }
}

bool muster_fuzz_continue_near_miss(struct muster_fuzz *x, uint32_t input, uint64_t seed)
{
    const uint32_t frame = x->frame_of[input];
    struct muster_fuzz_near_miss *rarest = NULL;
    for (uint32_t kind = 0; kind < MUSTER_ROLLBACK_KINDS; kind++) {
        struct muster_fuzz_near_miss *miss = &x->near_misses[kind];
        if (miss->tries_left > 0 && miss->frame == frame && (!rarest || miss->runs < rarest->runs))
            rarest = miss;
    }
    if (!rarest || rarest->runs * RARE > x->turns[frame].runs)
        return false;
    rarest->tries_left--;
    muster_plan_branch(&x->plans[input], &x->frames[frame], rarest->plan, rarest->at, seed);
    return true;
}
