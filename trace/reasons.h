/* SPDX-License-Identifier: Apache-2.0 */
/* Why a run failed, as data. Reports choose their words and records from this, never from the
 * failure message. It is in the last line of a trace, and not part of the run hash. */
#ifndef MUSTER_TRACE_REASONS_H
#define MUSTER_TRACE_REASONS_H

#include <stdint.h>

/* A row: identifier, name in traces. The comment lists the records. */
#define MUSTER_REASONS(X)                                                                          \
    X(NONE, "") /* the property's name says it all, or the trace is older */                       \
    X(NO_LEADER, "no_leader")                                                                      \
    X(WRONG_LEADER, "wrong_leader")                                                                \
    X(EVENT_COUNT, "event_count")   /* the one too many, if any; subject: the event */             \
    X(ACTION_COUNT, "action_count") /* likewise; subject: the action */                            \
    X(JOB_REPEATED, "job_repeated") /* both times */                                               \
    X(STALE_LEADER, "stale_leader") /* its election, its successor's, and its resumption */               \
    X(WRONG_DECISION, "wrong_decision") /* a mode, or the cluster's breaker */

enum muster_reason {
#define X(id, name) MUSTER_REASON_##id,
    MUSTER_REASONS(X)
#undef X
        MUSTER_REASON_COUNT
};

#define MUSTER_EVIDENCE_MAX 4

struct muster_evidence {
    enum muster_reason reason;
    uint64_t record[MUSTER_EVIDENCE_MAX]; /* record numbers, up to the first 0 */
    char subject[64];                     /* may be empty */
};

static inline const char *muster_reason_name(enum muster_reason reason)
{
#define X(id, name) name,
    static const char *const names[] = {MUSTER_REASONS(X)};
#undef X
    return names[reason];
}

#endif
