/* SPDX-License-Identifier: Apache-2.0 */
/* Latencies and chances: drawn from the seed, or chosen while the world is steered (steering.h).
 * One mechanism with world_inside.h, programs.h and entry_effects.h. */
#ifndef MUSTER_SIM_WORLD_DRAWS_H
#define MUSTER_SIM_WORLD_DRAWS_H

#include "sim/world/world_inside.h"

/* steering.c: the least or the greatest value of a latency, as the present step says. */
muster_dur world_steered_draw(struct muster_world *w, muster_dur least, muster_dur greatest);

static inline muster_dur latency_greatest(const struct muster_latency *l)
{
    return l->max + (l->tail_ppm > 0 ? l->tail_max : 0);
}

/* Draw how long something takes. */
static inline muster_dur world_draw(struct muster_world *w, const struct muster_latency *l,
                                    struct muster_random *r)
{
    if (__builtin_expect(w->steering.on, 0))
        return world_steered_draw(w, l->min, latency_greatest(l));
    muster_dur d = muster_random_between(r, l->min, l->max);
    if (muster_random_chance(r, l->tail_ppm))
        d += muster_random_below(r, l->tail_max + 1);
    return d;
}

/* Draw whether something happens. In a steered world only what is certain does. */
static inline bool world_chance(const struct muster_world *w, struct muster_random *r, uint32_t ppm)
{
    return ppm > 0 && (w->steering.on ? ppm >= MUSTER_PPM : muster_random_chance(r, ppm));
}

#endif
