/* SPDX-License-Identifier: Apache-2.0 */
/* Counts what a member does, for the metrics: from its records, and from the changes between two of
 * its reports. Plain data; all 0 at the start. Times are those of the lease clock. */
#ifndef MUSTER_LIVE_ADMIN_COUNTERS_H
#define MUSTER_LIVE_ADMIN_COUNTERS_H

#include "core/anomalies/condition.h"
#include "core/node/node_report.h"
#include "core/recovery/intents.h"
#include "trace/record.h"

/* Names from outside become labels, so their number is bounded. */
#define ADMIN_COMPONENTS_MAX    64 /* further ones are left out */
#define ADMIN_COMPONENT_ROOM    64 /* bytes of a name; a longer one is left out */
#define ADMIN_ANOMALY_TYPES_MAX 32 /* further ones count as one */
#define ADMIN_BUCKETS           7

enum admin_histogram_kind {
    ADMIN_RECOVERY_TIME, /* from the start of an action to its success */
    ADMIN_FAILOVER_TIME, /* from the last sign of a leader until the next one is known */
    ADMIN_DECISION_TIME, /* from the decision for an action until the voters have stored it */
    ADMIN_RENEWAL_DELAY, /* by which a renewal was sent later than it was due */
    ADMIN_HISTOGRAMS
};

/* The upper bounds of the buckets, in ms. */
extern const uint32_t admin_bucket_bounds_ms[ADMIN_HISTOGRAMS][ADMIN_BUCKETS];

struct admin_histogram {
    uint64_t at_most[ADMIN_BUCKETS], count;
    muster_dur sum;
};

struct admin_circuit_counts {
    bool is_tripped; /* it has opened, and has not closed since */
    uint64_t recoveries;
};

struct admin_action_counts {
    uint64_t started, attempts_succeeded, attempts_failed;
    uint64_t results[MUSTER_RESULT_COUNT]; /* ends, and refusals that were logged */
    struct admin_circuit_counts circuit;
};

struct admin_component {
    char name[ADMIN_COMPONENT_ROOM];
    enum muster_system_status status; /* UNKNOWN: also if the last sample did not have it */
    enum muster_system_status known;  /* the last status that was not UNKNOWN */
    uint64_t failures, degradations;
};

struct admin_anomaly_counts {
    char type[MUSTER_NAME_MAX + 1];
    uint64_t by_level[MUSTER_LEVEL_COUNT + 1]; /* the last: the severity is unknown */
};

struct admin_counters {
    uint64_t notes[MUSTER_NOTE_COUNT];
    uint64_t leaderships_lost[MUSTER_LOST_COUNT];
    uint64_t work_results[MUSTER_RESULT_COUNT];
    bool has_first_epoch; /* it has campaigned without any epoch from its disk or Redis */
    uint64_t store_requests, store_failures, disk_failures;
    struct admin_histogram histograms[ADMIN_HISTOGRAMS];
    struct admin_action_counts actions[MUSTER_ACTIONS_MAX];

    /* The circuit of the health file. */
    enum muster_circuit_state circuit_state;
    uint64_t circuit_trips;
    struct admin_circuit_counts circuit;

    uint32_t component_count, anomaly_count;
    struct admin_component components[ADMIN_COMPONENTS_MAX];
    struct admin_anomaly_counts anomalies[ADMIN_ANOMALY_TYPES_MAX + 1];

    /* The last leadership that the member has known. */
    uint64_t epoch, leader_changes;
    char leader[MUSTER_NODE_NAME_MAX + 1];
    muster_time leader_since;
    muster_time leaderless_since; /* 0: that leadership lasts, or there was none */

    /* The newest decision that the member has applied; epoch 0: none. */
    struct muster_agreement applied;
    muster_time applied_at;

    /* Since when this daemon has seen the policy's state hold unfinished work without a break: of
     * the cluster, then of each member. 0: it holds none. */
    muster_time unfinished_since[1 + MUSTER_MEMBERS_MAX];
    struct muster_policy_state policy_state; /* that these were last derived from */

    /* What later records are measured against. */
    muster_dur renew_every;
    muster_time renewed_until; /* 0: this leadership has had no renewal */
    uint64_t renewal;
    struct admin_open_intent {
        uint64_t intent; /* 0: a free place */
        uint32_t action;
        muster_time since; /* when it was prepared, later when it started */
    } intents[MUSTER_RUNS_MAX];
};

void admin_count_record(struct admin_counters *c, const struct muster_record *r);
/* Call it with a new report after the member has handled inputs. */
void admin_count_changes(struct admin_counters *c, const struct muster_node_report *r);

#endif
