/* SPDX-License-Identifier: Apache-2.0 */
/* The story of a run, told from its trace: who led when, which faults struck whom, and why the run
 * failed. The terminal (story_lines.h) and the HTML report only show it; they interpret no records.
 *
 * All texts are plain and for people. Times are true time, as in the trace.
 */
#ifndef MUSTER_REPORTS_STORY_STORY_H
#define MUSTER_REPORTS_STORY_STORY_H

#include "config/yaml/memory.h"
#include "sim/trace/trace.h"

/* What a span of time shows. A row: identifier, name in the JSON of a report. */
#define MUSTER_SPANS(X)                                                                            \
    X(LEADS, "leads")                                                                              \
    X(ALSO_LEADS, "also_leads") /* while another member leads, too */                              \
    X(WOULD_LEAD, "would_lead") /* behind the end of a failed run, where a lease goes on */        \
    X(UP, "up")                                                                                    \
    X(DOWN, "down")                                                                                \
    X(PAUSED, "paused")                                                                            \
    X(SLOW, "slow")                                                                                \
    X(CUT_OFF, "cut_off")                                                                          \
    X(ILL, "ill")                                                                                  \
    X(FAULT, "fault")                                                                              \
    X(STORE_DOWN, "store_down")                                                                    \
    X(STORE_EMPTY, "store_empty")                                                                  \
    X(STORE_ERRORS, "store_errors")                                                                \
    X(STORE_SLOW, "store_slow")                                                                    \
    X(STORE_KNOWS, "store_knows") /* which member the store names as the leader */                 \
    X(NOBODY_LEADS, "nobody_leads")                                                                \
    X(ACTION, "action")                                                                            \
    X(ACTION_FAILED, "action_failed")                                                              \
    X(ACTION_NEVER_RAN, "action_never_ran")                                                        \
    X(ACTION_BLOCKED, "action_blocked")

enum muster_span_kind {
#define X(id, name) MUSTER_SPAN_##id,
    MUSTER_SPANS(X)
#undef X
        MUSTER_SPAN_COUNT
};

struct muster_span {
    enum muster_span_kind kind;
    uint32_t lane;
    muster_time from, to;
    size_t record;            /* index of the record that begins it */
    const char *words, *more; /* more: may be empty */
};

/* The lanes: faults, store, members, and actions if there are any. */
enum muster_lane_kind {
    MUSTER_LANE_FAULTS_KIND,
    MUSTER_LANE_STORE_KIND,
    MUSTER_LANE_MEMBER_KIND,
    MUSTER_LANE_ACTIONS_KIND,
};
struct muster_lane {
    enum muster_lane_kind kind;
    const char *name;
};
#define MUSTER_LANE_FAULTS           0
#define MUSTER_LANE_STORE            1
#define MUSTER_LANE_OF_MEMBER(index) (2 + (uint32_t)(index))

/* One of the few events that explain the run. */
struct muster_step {
    size_t record;
    muster_time unrecorded_at; /* when it happened after that record, without its own; else 0 */
    uint32_t lane;
    const char *words, *more; /* more: may be empty */
    bool hot;                 /* here it went wrong */
    bool is_evidence;         /* the failure consists of it; other steps are context */
};
#define MUSTER_STEPS_MAX  7  /* of faults, elections and evidence */
#define MUSTER_STEPS_ROOM 14 /* with those of recovery */

/* A client operation. */
struct muster_story_operation {
    uint64_t id, client;
    uint32_t lane;
    size_t invoked, ended; /* records; equal if it has not ended */
    uint16_t outcome;      /* the kind of the last of them */
    bool conflicts;        /* it is one of those that make the history invalid … */
    bool is_culprit;       /* … and its own result is impossible */
    const char *words, *key;
};

/* How much a record matters, for lists that show only a part of them. */
enum muster_weight { MUSTER_TRAFFIC, MUSTER_DETAIL, MUSTER_NOTABLE, MUSTER_HEADLINE };
struct muster_told {
    char words[512];
    uint32_t lane;
    enum muster_weight weight;
    bool repeats_fault; /* the fault that caused it has the same words, such as "n1 crashes" */
};

/* The weight of a kind of record. */
enum muster_weight muster_story_weight(uint16_t kind);
/* The kinds of records that have at least this weight. */
struct muster_kinds muster_story_kinds(enum muster_weight least);

enum muster_run_phase {
    MUSTER_RUN_START_UP,
    MUSTER_RUN_FAULTS,
    MUSTER_RUN_RECOVERY,
    MUSTER_RUN_FINAL_CHECKS,
    MUSTER_RUN_PHASES,
};
extern const char *const muster_run_phase_names[MUSTER_RUN_PHASES];

enum muster_mood { MUSTER_MOOD_PLAIN, MUSTER_MOOD_GOOD, MUSTER_MOOD_BAD };

struct muster_story {
    const struct muster_trace *trace;
    enum muster_mood mood;
    const char *title, *why; /* why: may be empty */
    const char *topic;       /* the title without the names of nodes; null: it has none */
    muster_time began, ended;
    muster_time shown; /* at or after `ended`: until then leases go on that were valid at the end */
    muster_time phase_begins[MUSTER_RUN_PHASES]; /* MUSTER_NEVER: the run has no such phase */
    struct muster_lane *lane;
    uint32_t lane_count;
    struct muster_span *span; /* ordered by lane, then by time */
    size_t span_count;
    struct muster_step step[MUSTER_STEPS_ROOM]; /* ordered by time */
    uint32_t step_count;
    size_t steps_left_out; /* how many more faults and elections came behind them */
    size_t recovery_left_out; /* actions and decisions that have no step */
    /* Ordered by id. Of a long history, only those in and near the conflict, or the last ones. */
    struct muster_story_operation *operation;
    size_t operation_count, operations_in_all;
    const char *const *message_names; /* of the process, for muster_story_told; the caller's part */
    const struct muster_wordings *baseline; /* reports/logs/wording.h, or null; likewise */
    struct teller *teller; /* private */
    struct muster_memory memory;
};

static inline bool muster_trace_has_programs(const struct muster_trace *t)
{
    return t->process && strcmp(t->process, "command") == 0;
}

/* Tell the story of a verified trace, which must outlive it. Free it with muster_story_free. Its
 * memory grows with the faults, elections and actions of the run, not with its records. */
struct muster_story *muster_story_tell(const struct muster_trace *t);
/* A record in words, by its index. Asks the trace for that record, and for its cause. */
void muster_story_told(const struct muster_story *s, size_t record, struct muster_told *ret);
/* Write the type and the first `most` bytes of the message in an out.send or in.message record. */
void muster_story_message(const struct muster_story *s, const struct muster_record *r, size_t most,
                          struct muster_text *text);
/* Whether the run has any phase after its start-up, and when a phase that it has ends. */
bool muster_story_has_phases(const struct muster_story *s);
muster_time muster_story_phase_end(const struct muster_story *s, enum muster_run_phase phase);
muster_time muster_step_time(const struct muster_story *s, const struct muster_step *step);
void muster_story_free(struct muster_story *s);

#endif
