/* SPDX-License-Identifier: Apache-2.0 */
/* A virtual clock with offset, drift and steps. It converts true time to its reading, with exact
 * integers: reading = base_reading + elapsed + elapsed * drift / 10^6. */
#ifndef MUSTER_SIM_WORLD_MACHINES_VIRTUAL_CLOCK_H
#define MUSTER_SIM_WORLD_MACHINES_VIRTUAL_CLOCK_H

#include "core/types.h"

#include <assert.h>

struct muster_clock {
    muster_time base_true, base_reading;
    int32_t drift_ppm;
};

#define MUSTER_DRIFT_MAX_PPM 900000 /* from a tenth to nearly twice the true speed */

/* elapsed * drift / 10^6, rounded towards 0, without overflow. */
static inline int64_t muster_clock_gain(uint64_t elapsed, int32_t drift_ppm)
{
    if (elapsed <= INT64_MAX / MUSTER_PPM) /* 2.5 hours */
        return (int64_t)elapsed * drift_ppm / (int64_t)MUSTER_PPM;
    int64_t whole = (int64_t)(elapsed / MUSTER_PPM) * drift_ppm;
    int64_t rest = (int64_t)(elapsed % MUSTER_PPM) * drift_ppm / (int64_t)MUSTER_PPM;
    return whole + rest;
}

static inline muster_time muster_clock_read(const struct muster_clock *c, muster_time t)
{
    assert(t >= c->base_true);
    uint64_t elapsed = t - c->base_true;
    if (c->drift_ppm == 0)
        return c->base_reading + elapsed;
    return c->base_reading + elapsed + (uint64_t)muster_clock_gain(elapsed, c->drift_ppm);
}

/* The part of muster_clock_when for a clock with drift and a reading in the future. */
muster_time muster_clock_when_drifting(const struct muster_clock *c, muster_time reading);
/* The first true time at which the clock reads at least `reading`; MUSTER_NEVER stays
 * MUSTER_NEVER. */
static inline muster_time muster_clock_when(const struct muster_clock *c, muster_time reading)
{
    if (reading == MUSTER_NEVER)
        return MUSTER_NEVER;
    if (reading <= c->base_reading)
        return c->base_true;
    if (c->drift_ppm == 0)
        return c->base_true + (reading - c->base_reading);
    return muster_clock_when_drifting(c, reading);
}
/* Change the clock at true time t. step: added to the reading, which does not fall below 0.
 * drift_ppm: from now on. */
void muster_clock_change(struct muster_clock *c, muster_time t, int64_t step, int32_t drift_ppm);

#endif
