/* SPDX-License-Identifier: Apache-2.0 */
/* Converts between true time and the reading of a clock. */
#include "sim/world/machines/virtual_clock.h"

#include <assert.h>

muster_time muster_clock_when_drifting(const struct muster_clock *c, muster_time reading)
{
    uint64_t ahead = reading - c->base_reading;
    /* Estimate by the inverse rate, then correct to the exact value. */
    int64_t rate = (int64_t)MUSTER_PPM + c->drift_ppm;
    uint64_t guess = ahead < UINT64_MAX / MUSTER_PPM
                         ? ahead * MUSTER_PPM / (uint64_t)rate
                         : ahead / (uint64_t)rate * MUSTER_PPM +
                               ahead % (uint64_t)rate * MUSTER_PPM / (uint64_t)rate;
    muster_time t = c->base_true + guess;
    while (muster_clock_read(c, t) < reading)
        t++;
    while (t > c->base_true && muster_clock_read(c, t - 1) >= reading)
        t--;
    return t;
}

void muster_clock_change(struct muster_clock *c, muster_time t, int64_t step, int32_t drift_ppm)
{
    assert(drift_ppm > -MUSTER_DRIFT_MAX_PPM && drift_ppm < MUSTER_DRIFT_MAX_PPM);
    muster_time reading = muster_clock_read(c, t);
    if (step < 0 && (uint64_t)-step > reading)
        reading = 0;
    else
        reading += (uint64_t)step;
    c->base_true = t;
    c->base_reading = reading;
    c->drift_ppm = drift_ppm;
}
