/* SPDX-License-Identifier: Apache-2.0 */
/* See run_order.h. */
#include "sim/run/run_order.h"

#include "sim/judge/recovery/recovery_wait.h"
#include "sim/world/world_inside.h"

#define SLICE MUSTER_MILLISECOND /* of virtual time, between looks at the real clock */

const struct muster_arena *muster_world_arena(const struct muster_world *w)
{
    return w->arena;
}

uint8_t muster_world_shortcuts(const struct muster_world *w)
{
    return w->shortcuts_taken;
}

/* What these runs find is reported only after another run has confirmed it. */
static bool may_presume(enum muster_purpose purpose)
{
    return purpose == MUSTER_FOR_INPUT || purpose == MUSTER_FOR_SHRINKING ||
           purpose == MUSTER_FOR_RATE;
}

struct muster_run_end muster_run_execute(const struct muster_run_order *order,
                                         muster_time (*real_clock)(void))
{
    assert(real_clock || !order->patience);
    struct muster_world *w =
        muster_world_start(order->arena, order->poison, order->scenario, order->seed, order->start,
                           order->sink, order->cookie);
    if (w) {
        w->question = order->question;
        w->shortcuts = order->shortcuts | (may_presume(order->purpose) ? MUSTER_PRESUMED_SPINS : 0);
    }
    if (w && w->recovery) {
        w->flood.baseline = order->baseline;
        w->recovery->usual = order->usual;
        w->spin = (struct spin_memory){order->is_known_spin, order->purpose == MUSTER_FOR_REPEAT};
    }
    const muster_time last = order->until ? order->until : MUSTER_NEVER;
    /* Computing takes no virtual time, so a run can last for hours. */
    const muster_time deadline = order->patience ? real_clock() + order->patience : 0;
    for (muster_time slice = SLICE; w; slice += SLICE) {
        const muster_time until = deadline ? muster_time_min(slice, last) : last;
        if (!muster_world_run(w, until))
            break;
        if (until == order->until || (deadline && real_clock() > deadline) ||
            (order->is_enough && order->is_enough(order->cookie, until)))
            return (struct muster_run_end){w, .is_cut_short = true};
    }
    return (struct muster_run_end){w};
}
