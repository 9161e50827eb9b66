/* SPDX-License-Identifier: Apache-2.0 */
/* The judge alone decides whether a run passes. The world and the hosts report facts, each row of
 * rows.h has an outcome, and the highest of those is the verdict of muster_world_finish. What a
 * search demands in addition, it writes into the scenario (sim/document/search_keys.h). */
#ifndef MUSTER_SIM_JUDGE_VERDICT_H
#define MUSTER_SIM_JUDGE_VERDICT_H

#include "sim/judge/rows.h"

/* For a new world. Returns false if its arena is full. */
bool judge_create(struct muster_world *w);

/* ---- for hosts ---- */

/* Evaluate the rows of a stage from STAGE_NODE_STOPS to STAGE_CLOSED. node: for the first three. */
void judge_programs(struct muster_world *w, enum judge_stage stage,
                    const struct program_facts *programs, const struct node_facts *node);
/* Report that the simulation itself has gone wrong, even if the run has failed already.
 * cause: MUSTER_CAUSE_MACHINE or MUSTER_CAUSE_SUPERVISOR. */
void judge_report_trouble(struct muster_world *w, enum muster_failure_cause cause,
                          const char *text);
/* The worst failure so far; null if there is none. */
const struct world_failure *judge_failure(const struct muster_world *w);
/* Give that failure, which must exist, a better text. quote: is appended to the one in its
 * evidence; may be null. */
void judge_explain(struct muster_world *w, const char *text, const char *quote);
/* End a run with the verdict of another, which has simulated it. *v is copied. */
void judge_adopt(struct muster_world *w, const struct muster_verdict *v);

/* ---- for a finished run ---- */

const struct muster_verdict *judge_verdict(const struct muster_world *w);
/* Whether a row has not passed, even if another gives the verdict. */
bool judge_has_found(const struct muster_world *w, enum judge_row row);
/* Why a rule could not decide (judge_abstain in rule.h); empty if none has said so. */
const char *judge_abstention(const struct muster_world *w);

#endif
