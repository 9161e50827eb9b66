/* SPDX-License-Identifier: Apache-2.0 */
/* The last rule, for an input of a search. Such an input may ask more of a system than its scenario
 * does: a longer run, a burst of requests, or items that outlive a wipe of Redis. A failure that
 * follows from this alone says nothing about the system, so the input is not judged. It neither
 * passes nor fails, and keeps the result of its run. */
#ifndef MUSTER_SIM_JUDGE_INPUT_RULES_H
#define MUSTER_SIM_JUDGE_INPUT_RULES_H

#include "sim/cause.h"
#include "trace/reasons.h"

/* Why a search has not judged an input. */
enum muster_unjudged : int32_t {
    MUSTER_JUDGED,
    MUSTER_UNJUDGED_COST,
    MUSTER_UNJUDGED_FLOOD,
    MUSTER_UNJUDGED_UNPREPARED,
    MUSTER_UNJUDGED_SIGN,
    MUSTER_UNJUDGED_WIPE,
    MUSTER_UNJUDGED_SIZE,
    MUSTER_UNJUDGED_LENGTH,
    MUSTER_UNJUDGED_BURST,
    MUSTER_UNJUDGED_DOUBT, /* it has not failed, but a rule has abstained (rule.h) */
    MUSTER_UNJUDGED_KINDS,
    MUSTER_UNJUDGED_ASK, /* the decision needs `control` */
};

/* What a search has asked for, and how its run has failed. */
struct input_facts {
    bool is_generated; /* it has a plan for real programs, as opposed to a file that stands alone */
    bool is_baseline;
    bool is_stretched, has_burst, has_large_write;
    bool has_wipe, has_unasked_wipe; /* of Redis; the latter is not listed in `fuzz.often` */
    bool reads_one_item;             /* its `workload.read` uses $ID */
    bool is_under_suspicion;         /* the run was overdue, or its history was already invalid */
    uint8_t shortcuts;               /* that the run has taken: enum muster_shortcut */
    enum muster_failure_cause cause;
    enum muster_reason reason;
    bool is_excusable; /* see trace/reasons.h */
    /* What the same input does without the faults that the search has added. */
    enum : uint8_t { CONTROL_UNKNOWN, CONTROL_DIFFERS, CONTROL_FAILS_ALIKE } control;
};

/* A reason for not judging an input. */
struct muster_unjudged_kind {
    const char *name;
    enum muster_reason reason; /* that the failure must have; MUSTER_REASON_NONE: any */
    bool (*applies)(const struct input_facts *f); /* null: the reason suffices */
    const char *prefix;      /* of its files in OUT/unshrunk */
    const char *consequence; /* a clause about the scenario; null: each input gets its own note */
    bool needs_control;      /* to fail alike */
    bool fails_strict;       /* the input looked like a bug, and nothing explains it */
};
extern const struct muster_unjudged_kind muster_unjudged_kinds[MUSTER_UNJUDGED_KINDS];

/* For an input that has failed: the first kind that applies, else MUSTER_JUDGED. */
enum muster_unjudged judge_input(const struct input_facts *f);
/* Whether a failure may turn out not to be judged, so that it must hide no other. */
bool judge_may_abstain(const struct input_facts *f);

#endif
