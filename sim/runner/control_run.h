/* SPDX-License-Identifier: Apache-2.0 */
/* Carries out the run that answers a question (sim/judge/question.h), in another process. It begins
 * where the asking run has begun: at a snapshot of the same time, or from scratch. This and
 * run_judge.h are one mechanism. */
#ifndef MUSTER_SIM_RUNNER_CONTROL_RUN_H
#define MUSTER_SIM_RUNNER_CONTROL_RUN_H

#include "sim/runner/run_costs.h"

struct muster_control_reply {
    struct muster_simulation run; /* zero if there was none */
    enum muster_answer answer;
    char problem[sizeof((struct muster_question *)0)->problem];
    char data[]; /* of the question's size */
};

/* Run *s, which derives from the scenario of `asker`, to answer *q. If that is null, only remember
 * whether *s passes. *reply must be in shared memory; its answer stays as it is if the run cannot
 * be completed. The CPU time is charged to the controls. */
void muster_control_run(const struct muster_run_order *asker, const struct muster_scenario *s,
                        struct muster_question *q, struct muster_control_reply *reply);

#endif
