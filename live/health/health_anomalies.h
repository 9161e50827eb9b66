/* SPDX-License-Identifier: Apache-2.0 */
/* Anomalies in the health file, and when the process is told of them.
 *
 *   "anomalies": [{"anomaly_type": "power_fault", "severity_score": 0.92, "confidence": 0.9,
 *                  "recurrence_count": 2, "metadata": {"bus": 2}}]
 *
 * The file lists the anomalies that are active; the process wants events (MUSTER_VERB_ANOMALY). So
 * each anomaly in the file is reported at every reading, in one of two ways:
 *   - as new, if the last reading did not list its type, if its recurrence_count has risen, or if
 *     it has been active for as long as the process keeps a report: a fault that nobody repairs
 *     counts again;
 *   - as standing, otherwise. The anomaly stays active, the process sees whether an action has
 *     helped, and counts no recurrence.
 * A reading that fails says nothing about any anomaly. But once the file is stale, the anomalies
 * that it has listed are withdrawn (MUSTER_VERB_ANOMALY_OVER).
 */
#ifndef MUSTER_LIVE_HEALTH_ANOMALIES_H
#define MUSTER_LIVE_HEALTH_ANOMALIES_H

#include "core/base/text.h"
#include "core/config.h"

#define MUSTER_LIVE_ANOMALIES_MAX    16 /* the core's own limit */
#define MUSTER_LIVE_ANOMALY_TEXT_MAX (170 + MUSTER_METADATA_MAX)
#define MUSTER_LIVE_NOT_SAID         UINT32_MAX

/* One entry. A number that is missing or malformed is MUSTER_LIVE_NOT_SAID. */
struct muster_live_anomaly {
    char type[MUSTER_NAME_MAX + 1];
    uint32_t severity_ppm, confidence_ppm, recurrence;
    char metadata[MUSTER_METADATA_MAX + 1]; /* a JSON object; empty: none */
};

/* The anomalies of one reading. Each type is listed once. */
struct muster_live_anomalies {
    uint32_t count;
    struct muster_live_anomaly at[MUSTER_LIVE_ANOMALIES_MAX];
};

/* The anomalies of the last reading, and when each was last reported as new. */
struct muster_live_told {
    struct muster_live_anomalies last;
    muster_time at[MUSTER_LIVE_ANOMALIES_MAX];
    /* Those that may still be active, from any reading, and until when. The newest come first. */
    struct muster_live_anomalies active;
    muster_time until[MUSTER_LIVE_ANOMALIES_MAX];
};

/* Decide for each anomaly in *found whether it is new (ret_comes) or standing, and remember that in
 * *told. again: an anomaly that has been standing for this long is reported as new once more. */
void muster_live_anomalies_compare(struct muster_live_told *told,
                                   const struct muster_live_anomalies *found, muster_time now,
                                   muster_dur again, bool ret_comes[MUSTER_LIVE_ANOMALIES_MAX]);
/* Write the text of MUSTER_VERB_ANOMALY: at most MUSTER_LIVE_ANOMALY_TEXT_MAX bytes. comes: it is
 * new. */
void muster_live_anomaly_text(const struct muster_live_anomaly *a, bool comes,
                              struct muster_text *t);

#endif
