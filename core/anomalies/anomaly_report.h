/* SPDX-License-Identifier: Apache-2.0 */
/* The text of MUSTER_VERB_ANOMALY (core/port.h), parsed. */
#ifndef MUSTER_CORE_ANOMALIES_ANOMALY_REPORT_H
#define MUSTER_CORE_ANOMALIES_ANOMALY_REPORT_H

#include "core/health/member_status.h"

#define MUSTER_ANOMALY_UNKNOWN "unknown_anomaly" /* has the policy of all types without one */

struct muster_anomaly_report {
    struct muster_bytes type;
    struct muster_bytes metadata;                      /* as it came */
    uint32_t severity_ppm, confidence_ppm, recurrence; /* or MUSTER_NOT_REPORTED */
    bool stands;
};

/* Accepts any bytes, and returns spans of them. A number that is malformed is not reported, and
 * such a type is MUSTER_ANOMALY_UNKNOWN. */
struct muster_anomaly_report muster_anomaly_parse(struct muster_bytes text);

bool muster_anomaly_is_type(struct muster_bytes text);
bool muster_anomaly_is_metadata(struct muster_bytes text);

#endif
