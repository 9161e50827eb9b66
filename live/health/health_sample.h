/* SPDX-License-Identifier: Apache-2.0 */
/* Turns a series of probe results into a health sample (docs/musterd/health.md). */
#ifndef MUSTER_LIVE_HEALTH_SAMPLE_H
#define MUSTER_LIVE_HEALTH_SAMPLE_H

#include "live/health/health_json.h"

/* Zeroed before the first result. */
struct muster_health_sample {
    char text[MUSTER_LIVE_HEALTH_TEXT_ROOM]; /* core/health/health.h; empty: no sample yet */
    struct muster_live_anomalies anomalies;
    char why[512];     /* what is not understood in the body; empty: nothing */
    char error[256];   /* why the last probe has failed; empty: it has passed */
    uint32_t failures; /* in a row */
};

/* Add a result. error: empty if the probe has passed; a body that says FAILED or is broken JSON
 * fails it all the same. Fewer failures than `threshold` only turn a HEALTHY system into a DEGRADED
 * one, and drop its numbers. */
void muster_health_sample_add(struct muster_health_sample *s, const char *error,
                              struct muster_bytes body, uint32_t threshold);
/* Make the numbers unknown. A reader takes those of a sample for new. */
void muster_health_sample_drop_numbers(struct muster_health_sample *s);

#endif
