/* SPDX-License-Identifier: Apache-2.0 */
/* What the files of reports/story share while a story is made. Private to them. */
#ifndef MUSTER_REPORTS_STORY_TELLER_H
#define MUSTER_REPORTS_STORY_TELLER_H

#include "config/document.h"
#include "reports/story/story.h"

#define NONE SIZE_MAX

/* A timeline entry that fired. */
struct fault {
    size_t record;
    uint64_t index;                  /* of the entry in the timeline */
    muster_time from, to;            /* equal: it does not last */
    const struct muster_doc *entry;  /* the entry as it is written in the scenario; may be null */
    const char *verb;                /* its key, such as "crash"; empty: unknown */
    const struct muster_doc *value;  /* what stands behind it */
    struct muster_member_set struck; /* processes, as far as a set has room for them */
    const char *words;
    bool is_active; /* at the end of the run */
};

/* A member's claim to lead. */
struct leadership {
    uint32_t process;
    size_t record;
    uint64_t epoch;
    muster_time from;
    muster_time to;      /* when it gave the lead up, crashed, or its lease ran out */
    muster_time ends;    /* the end of its lease; MUSTER_NEVER: it leads until it says otherwise */
    muster_time renewed; /* when the lease last became longer */
    size_t last_renewal; /* the record of that */
    size_t lost;         /* the record that ended it; NONE: none did */
    muster_dur length;   /* of the lease when it began; 0: it has none */
};

/* An action, from its preparation to its end. */
struct job {
    uint32_t process;
    uint64_t intent, action, subject;
    size_t record;
    muster_time from, to; /* to: MUSTER_NEVER while it has not ended */
    uint64_t result;
    bool ran; /* its target began it */
};

/* An action that did not start. */
struct refusal {
    uint32_t process;
    uint64_t action, subject, result;
    size_t record;
    muster_time until; /* when the reason ends; 0: unknown */
};

/* A mapping that was read from the text of a record. */
struct document {
    struct document *next;
    struct muster_bytes text;
    struct muster_document parsed;
};

struct teller {
    struct muster_story *story;
    const struct muster_trace *trace;
    struct muster_memory *memory;
    struct muster_words words;
    struct muster_sources texts; /* of the mappings in records */
    struct document *documents;  /* … that were read */
    struct fault *fault;
    struct leadership *lead;
    struct job *job;
    struct refusal *refusal;
    size_t fault_count, lead_count, job_count, refusal_count, spans_room;
    muster_time up_since[MUSTER_PROCESSES_MAX]; /* MUSTER_NEVER: down */
};

/* The time of a record, by its index. */
muster_time time_of_record(const struct teller *t, size_t record);
/* A text that lives as long as the story. */
const char *tell(struct teller *t, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* A time or length, short: "25.1 s", "12 ms", "3 min". */
const char *tell_time(struct teller *t, muster_time at);
const char *tell_length(struct teller *t, muster_dur length);
const char *member_name(const struct teller *t, uint64_t member);
/* A member, or the store: an end of a link. */
const char *end_name(const struct teller *t, uint64_t end);
const char *action_name(const struct teller *t, uint64_t action);
/* Add a span, and return it. more: may be null. */
struct muster_span *add_span(struct teller *t, enum muster_span_kind kind, uint32_t lane,
                             muster_time from, muster_time to, size_t record, const char *words);
/* Until when a leader did its work: a paused one keeps its lease, but counts as none, as in
 * sim/numbers.h. */
muster_time worked_until(const struct teller *t, const struct leadership *x);
/* Room for one more element of an array, zeroed. The array moves when it is full. */
void *grow(struct muster_memory *m, void **array, size_t *count, size_t size);

/* The fault that a record tells of, or is a consequence of; null: none. */
struct fault *fault_of(const struct teller *t, const struct muster_record *r);

/* follow.c: find faults, leaderships, actions, and what became of each member, and add the spans.
 */
void follow_records(struct teller *t);
/* partitions.c: take each partition and heal record, add the spans after those of an instant, and
 * finally mark the faults that are still active. The state lives as long as the story. */
struct partitions *partitions_create(struct teller *t);
void partitions_record(struct partitions *f, const struct muster_record *r);
void partitions_update(struct partitions *f, muster_time now, size_t record);
void partitions_finish(const struct partitions *f);
/* fault_words.c: read the text of a timeline entry; say in words what it did. */
void read_entry(struct teller *t, struct fault *f, struct muster_bytes text);
const char *fault_words(struct teller *t, const struct fault *f);
/* Whether it is `store: WHAT`, and whether it crashes or restarts a replica. x may be null. */
bool is_store_fault(const struct fault *x, const char *what);
bool hits_replica(const struct fault *x);
/* What an enum muster_disk_fault does to one disk: "is full". */
const char *disk_fault_words(uint64_t fault);
/* A mapping in YAML, such as "{at: 5s, crash: n1}" or a scenario; null if it is none. */
const struct muster_doc *read_mapping(struct teller *t, struct muster_bytes text);
/* sentences.c: the result of an action in words. */
const char *result_words(uint64_t result);
/* Why a leadership has ended, for an enum muster_lost; null if there are no words for it. */
const char *lost_words(uint64_t reason);
/* How a count of votes has ended, for an enum muster_outcome. */
const char *vote_words(uint64_t outcome);
/* Whether a `health` record shows nothing wrong. */
bool is_good_health(const struct muster_record *r);
/* client_operations.c: find them; describe one by its record, as in "read k1 → 3". */
void find_operations(struct teller *t);
const char *operation_words(struct teller *t, const struct muster_record *r, const char **ret_key);
/* "answered by n2": the servers that a program heard from during an operation. May be empty. */
const char *operation_peers(struct teller *t, const struct muster_story_operation *x);
/* activity_words.c: describe a network, file or process record. */
void append_activity(struct teller *t, struct muster_text *text, const struct muster_record *r);
/* spans.c: add the lanes, and the spans of faults, leaders and actions. */
void add_spans(struct teller *t);
/* run_phases.c: after follow_records. */
void find_phases(struct teller *t);
/* r: the record of an operation's beginning or end. */
bool is_final_operation(const struct muster_record *r);
/* decision_records.c: go through the decisions of a run in order, without repetitions. The next one
 * is the index of a record from `from` on, or MUSTER_NO_RECORD. */
struct decisions {
    struct muster_kinds kinds;
    uint64_t circuit, mode, phase; /* as last decided */
    muster_time refused_at;        /* 1 + when a phase was last refused */
};
void decisions_begin(struct decisions *d);
size_t decisions_next(struct decisions *d, const struct teller *t, size_t from);
/* follow.c: whether a record only repeats that its process leads, and so begins no leadership. */
bool repeats_claim(const struct teller *t, const struct muster_record *r);
/* recovery_steps.c: fill the remaining steps with the first actions, or of a failure the last. */
void add_recovery_steps(struct teller *t, bool failed);
/* missed_decisions.c: add the steps for a failed expectation about an action, with the title and
 * the reason, or for one about a mode. */
void explain_action(struct teller *t, const char *action);
void explain_decision(struct teller *t);
/* causes.c: add a step, or return the one that the record has. */
struct muster_step *add_step(struct teller *t, size_t record, const char *words, const char *more);
struct muster_step *add_record_step(struct teller *t, size_t record);
struct muster_step *add_lead_step(struct teller *t, const struct leadership *x, const char *more);
/* Further words on a fault: how long it lasted, or that the store forgot everything. */
const char *fault_more(struct teller *t, const struct fault *f);
/* The title, the reason, and the steps. */
void explain_run(struct teller *t);

#endif
