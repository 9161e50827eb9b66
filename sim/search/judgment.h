/* SPDX-License-Identifier: Apache-2.0 */
/* The last step of the judge (run_judge.h), for an input of a search. Such an input may ask more of
 * a system than its scenario does: a longer run, a burst of requests, or items that outlive a wipe
 * of Redis. A failure that follows from this alone says nothing about the system, so the input is
 * not judged. It neither passes nor fails, and keeps the result of its run. */
#ifndef MUSTER_SIM_SEARCH_JUDGMENT_H
#define MUSTER_SIM_SEARCH_JUDGMENT_H

#include "sim/runner/run_scenario.h"

/* What a search has asked for, and how far the run got. */
struct muster_input_traits {
    bool is_generated; /* it has a plan for real programs, as opposed to a file that stands alone */
    bool is_baseline;
    bool is_stretched, has_burst;
    bool has_wipe, has_unasked_wipe; /* of Redis; the latter is not listed in `fuzz.often` */
    bool is_under_suspicion;         /* the run was overdue, or its history was already invalid */
    bool gave_up_early;              /* so its failure is one that is established already */
    /* For its control, which runs without the faults that are not among `own_entries`: */
    const struct muster_scenario *scenario;
    const struct muster_doc *own_entries; /* may be null */
    struct muster_arena *arena;
};

/* A reason for not judging an input. */
struct muster_unjudged_kind {
    const char *name;
    enum muster_reason reason; /* that the failure must have; MUSTER_REASON_NONE: any */
    bool (*applies)(const struct muster_input_traits *input, const struct muster_run_result *r);
    const char *prefix;      /* of its files in OUT/unshrunk */
    const char *consequence; /* a clause about the scenario; null: each input gets its own note */
};
extern const struct muster_unjudged_kind muster_unjudged_kinds[MUSTER_UNJUDGED_KINDS];

/* Set result->unjudged, in a worker. This may take a control run. */
void muster_judge_input(const struct muster_input_traits *input, struct muster_run_result *result);
/* Whether a failure may turn out not to be judged, so that it must hide no other. */
bool muster_judge_may_abstain(const struct muster_input_traits *input,
                              const struct muster_run_result *result);

#endif
