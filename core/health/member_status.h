/* SPDX-License-Identifier: Apache-2.0 */
/* A member's health and anomalies, as the leader knows them. Clocks differ between machines, so all
 * times are ages, in ns. */
#ifndef MUSTER_CORE_HEALTH_MEMBER_STATUS_H
#define MUSTER_CORE_HEALTH_MEMBER_STATUS_H

#include "core/config.h"
#include "core/health/health.h"

#ifdef __cplusplus
extern "C" {
#endif

#define MUSTER_ANOMALIES_MAX 16         /* active at a time, on one member */
#define MUSTER_NOT_REPORTED  UINT32_MAX /* a severity or confidence that the report left out */

#define MUSTER_HEALTH_NUMBERS_MAX 8 /* that a policy reads */
#define MUSTER_NUMBERS_TEXT_MAX   (MUSTER_HEALTH_NUMBERS_MAX * 64)

/* A named number of a health sample. */
struct muster_health_number {
    bool known;     /* false: the member is silent, or its sample has no valid value */
    uint64_t value; /* up to MUSTER_INTEGER_MAX; 0 unless known */
};

enum muster_member_health {
    MUSTER_IS_UNKNOWN, /* its health source gives no usable answer, or it is too early to tell */
    MUSTER_IS_HEALTHY,
    MUSTER_IS_DEGRADED, /* the system or a component is DEGRADED, and nothing is FAILED */
    MUSTER_IS_FAILED,   /* the system or a component is FAILED, as after a failed probe */
    MUSTER_IS_SILENT,   /* its daemon is down or cut off */
};

/* An anomaly is active until `anomaly_active_seconds` after its last report, unless it is
 * withdrawn. */
struct muster_active_anomaly {
    char type[MUSTER_NAME_MAX + 1];
    char metadata[MUSTER_METADATA_MAX + 1]; /* a JSON object, or empty */
    uint32_t severity_ppm, confidence_ppm;  /* or MUSTER_NOT_REPORTED */
    uint32_t recurrence;                    /* occurrences within the recurrence window */
    muster_dur active_for;                  /* since the first report */
    muster_dur reported_ago;                /* since the last one */
    uint64_t report_id;                     /* changes with every report */
    uint64_t occurrence_id;                 /* stays the same while the anomaly only persists */
};

struct muster_member_status {
    enum muster_member_health status;
    muster_dur status_for;       /* how long the observing daemon has seen that status */
    struct muster_health health; /* all unknown if the member is silent */
    uint32_t anomaly_count;
    struct muster_active_anomaly anomaly[MUSTER_ANOMALIES_MAX];
    char numbers[MUSTER_NUMBERS_TEXT_MAX]; /* the sample's tokens that its policy reads */
    muster_dur published_ago;              /* at most; MUSTER_NEVER: it has no fresh record */
};

#ifdef __cplusplus
}
#endif

#endif
