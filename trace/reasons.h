/* SPDX-License-Identifier: Apache-2.0 */
/* Why a run failed, as data. The evidence is set where a failure arises, and travels with it into
 * results, traces and findings. Verdicts, grouping, shrinking and reports go by it, and only print
 * the message. It is not part of the run hash. */
#ifndef MUSTER_TRACE_REASONS_H
#define MUSTER_TRACE_REASONS_H

#include <stdbool.h>
#include <stdint.h>

/* Whether a failure is left unjudged if a longer run has it without faults, too (judgment.h). */
enum muster_excusable {
    MUSTER_EXCUSABLE_NEVER,
    MUSTER_EXCUSABLE_IF_UNMET,    /* unless it violates a safety property */
    MUSTER_EXCUSABLE_IF_FINISHED, /* if the program has exited with status 0 */
    MUSTER_EXCUSABLE_ALWAYS,
};

/* A row: identifier, stored name, enum muster_excusable, and whether the subject is only an
 * example, which does not tell failures apart. Stored names must not change. */
#define MUSTER_REASONS(X)                                                                          \
    X(NONE, "", IF_UNMET, false) /* no check has failed, or the trace is older */                  \
    X(NO_LEADER, "no_leader", IF_UNMET, false)                                                     \
    X(WRONG_LEADER, "wrong_leader", IF_UNMET, false)                                               \
    X(EVENT_COUNT, "event_count", IF_UNMET, false) /* subject: the event */                        \
    X(ACTION_COUNT, "action_count", IF_UNMET, false) /* subject: the action */                     \
    X(JOB_REPEATED, "job_repeated", NEVER, true) /* records: both times */                         \
    X(STALE_LEADER, "stale_leader", NEVER, false) /* records: two elections, its resumption */     \
    X(WRONG_DECISION, "wrong_decision", IF_UNMET, false) /* a mode, or the breaker */              \
    X(EXPECTATION, "expectation", IF_UNMET, false) /* any other entry of `expect` */               \
    X(VIOLATED, "violated", IF_UNMET, false) /* quote: the property's own message */               \
    X(WARNING, "warning", IF_UNMET, false) /* under `strict` */                                    \
    X(SCRIPT_ERROR, "script_error", NEVER, false)                                                  \
    X(CRASHED, "crashed", NEVER, false) /* simulated C code */                                     \
    X(LIVELOCK, "livelock", NEVER, false)                                                          \
    X(EXITED, "exited", IF_FINISHED, false) /* by itself, also through a signal */                 \
    X(UNCAUGHT_ERROR, "uncaught_error", NEVER, false) /* with a restart; subject: the error */     \
    X(CRASH_LOOP, "crash_loop", IF_FINISHED, false)                                                \
    X(CANNOT_RUN, "cannot_run", NEVER, false) /* a program's launch has failed */                  \
    X(NOT_READY, "not_ready", IF_UNMET, false)                                                     \
    X(NOT_STOPPED, "not_stopped", NEVER, false)                                                    \
    X(DEADLOCK, "deadlock", NEVER, false)                                                          \
    X(BUSY_LOOP, "busy_loop", IF_UNMET, false)                                                     \
    X(ASSERTION, "assertion", NEVER, false)                                                        \
    X(INVALID_OUTPUT, "invalid_output", IF_UNMET, false)                                           \
    X(FORBIDDEN_EVENT, "forbidden_event", NEVER, false) /* subject: the event */                   \
    X(TWO_LEADERS, "two_leaders", NEVER, false)                                                    \
    X(LATE_JOB, "late_job", NEVER, false)                                                          \
    X(STALE_EFFECT, "stale_effect", NEVER, false)                                                  \
    X(COMMAND_FAILED, "command_failed", IF_UNMET, false) /* subject: the command */                \
    X(REQUESTS_FAIL, "requests_fail", IF_UNMET, false)                                             \
    X(FAILED_READ, "failed_read", IF_UNMET, false) /* a final operation */                         \
    X(UNUSABLE_READ, "unusable_read", IF_UNMET, false) /* it fails without faults */               \
    X(LOST_ITEMS, "lost_items", ALWAYS, true) /* subject: one of them, as JSON */                  \
    X(DUPLICATE_ITEMS, "duplicate_items", ALWAYS, true) /* subject: one of them, as JSON */        \
    X(ANOMALY, "anomaly", IF_UNMET, false) /* any other in a history */                            \
    X(NO_PROGRESS, "no_progress", IF_UNMET, false)                                                 \
    X(NOT_REPAIRED, "not_repaired", IF_UNMET, false)                                               \
    X(UNPREPARED, "unprepared", IF_UNMET, false)                                                   \
    X(LASTING_DAMAGE, "lasting_damage", NEVER, false) /* it has its own controls */                \
    X(BROKEN_INVARIANT, "broken_invariant", NEVER, false) /* a workload command says so */         \
    X(NEVER_WORKS, "never_works", IF_UNMET, false) /* a service or a load, without faults */       \
    X(CANNOT_JUDGE, "cannot_judge", NEVER, false) /* a check cannot run, or cannot fail */         \
    X(UNSUPPORTED, "unsupported", NEVER, false) /* subject: what the simulation lacks */           \
    X(TOO_BUSY, "too_busy", NEVER, false) /* a search has stopped the run, like the next */        \
    X(FLOOD, "flood", NEVER, false)                                                                \
    X(BLOCKED_MEMBER, "blocked_member", NEVER, false) /* subject: an action that ran meanwhile */

enum muster_reason {
#define X(id, name, excusable, has_example) MUSTER_REASON_##id,
    MUSTER_REASONS(X)
#undef X
        MUSTER_REASON_COUNT
};

#define MUSTER_EVIDENCE_MAX 4

/* It has no pointers. Any string may be empty. */
struct muster_evidence {
    enum muster_reason reason;
    uint64_t record[MUSTER_EVIDENCE_MAX]; /* for reports to show, up to the first 0 */
    char subject[256];                    /* what the failure is about; see the reason's row */
    char detail[48]; /* a fixed word that tells apart the cases of a reason, such as "timeout" */
    char node[72];   /* the name of the node that failed */
    bool has_status;
    int32_t status;  /* of the process that ended, as waitpid gives it */
    uint64_t count;  /* of an expectation, or a hash of a command's lines; it is not stored */
    char quote[512]; /* the words of the program, or of the user's check */
    bool is_derived; /* at load, from the message of an old trace; it is not written again */
};

struct muster_reason_traits {
    const char *name;
    enum muster_excusable excusable;
    bool has_example;
};

static inline struct muster_reason_traits muster_reason_traits(enum muster_reason reason)
{
#define X(id, name, excusable, has_example) {name, MUSTER_EXCUSABLE_##excusable, has_example},
    static const struct muster_reason_traits all[] = {MUSTER_REASONS(X)};
#undef X
    return all[reason];
}

static inline const char *muster_reason_name(enum muster_reason reason)
{
    return muster_reason_traits(reason).name;
}

#endif
