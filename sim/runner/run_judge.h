/* SPDX-License-Identifier: Apache-2.0 */
/* Gets the verdicts of runs, for every command. A run only simulates, and ends with open questions
 * (sim/judge/question.h). This module decides which of them need another run, carries that out,
 * and remembers what it has learned (run_cache.h).
 *
 * sim/judge/input_rules.h then decides whether the input of a search passes, fails or is not
 * judged.
 *
 * The rule is that a command simulates a scenario and seed at most twice. So the second run of a
 * failure keeps all that later steps need: its trace, and the shrinker's view of it.
 *
 * run_judge.h, run_scenario.h, jobs.h and snapshots.h are one mechanism. */
#ifndef MUSTER_SIM_RUNNER_JUDGE_H
#define MUSTER_SIM_RUNNER_JUDGE_H

#include "sim/run/run_order.h"
#include "sim/shrink/search.h"

/* Call this before the first fork. Without it, verdicts are the same, but nothing is remembered. */
void muster_judge_open(void);

/* Carry out an order under the watchdog, settle its questions, and finish its world. *v is only
 * set if the result has a world. */
struct muster_run_end muster_judge_run(const struct muster_run_order *order,
                                       struct muster_verdict *v);

/* Whether the run in progress confirms a failure, so that it must not rely on earlier commands. */
bool muster_judge_is_confirming(void);

/* Carry out the order of a control (control_run.h): answer its question, or without one remember
 * whether it passes. False, and *v is not set, if the machine could not complete the run. */
bool muster_judge_answer(const struct muster_run_order *order, struct muster_verdict *v);

/* Whether the outcome of a try is known already. s: the try, loaded. Fills *o, except for what
 * loading has set. */
bool muster_judge_recall(const struct muster_scenario *s, const struct muster_shrink_try *t,
                         struct muster_shrink_outcome *o);
/* Record that a run of *s would pass, because the same simulation has ended with *v. */
void muster_judge_remember_pass(const struct muster_scenario *s, uint64_t seed,
                                const struct muster_verdict *v);
/* Forget the answers to questions about these programs, because a snapshot of them has gone wrong.
 */
void muster_judge_distrust(const struct muster_scenario *s);
/* The outcome of a scenario without the faults that a search has added to the timeline `own`,
 * which may be null. It is recalled, or else simulated from scratch. *o is as in `recall`. */
void muster_judge_control(const struct muster_scenario *s, const struct muster_doc *own,
                          uint64_t seed, struct muster_arena *a, struct muster_shrink_outcome *o);

#endif
