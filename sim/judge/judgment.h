/* SPDX-License-Identifier: Apache-2.0 */
/* The state of the judge for one run. Private to sim/judge. judgment.h, verdict.c,
 * end_of_properties.c and hidden_failures.c are one mechanism. */
#ifndef MUSTER_SIM_JUDGE_JUDGMENT_H
#define MUSTER_SIM_JUDGE_JUDGMENT_H

#include "sim/judge/verdict.h"
#include "sim/world/world_inside.h"

struct judgment {
    /* judgment_of resets these when a run first needs them. */
    struct judgment_state {
        uint32_t failed;             /* a bit for each row that has an `outcome` */
        enum judge_row next_question; /* the rows before it need no further answer */
        const struct muster_question *answers[MUSTER_TOPICS];
        struct muster_memory memory; /* of the questions */
        bool has_ended_checks;       /* the expectations and properties */
        bool is_expected;
        uint32_t second_violation; /* as in struct judge_result, like the next two */
        char caveat[400], identity[128];
    } state;
    struct world_failure outcome[JUDGE_ROWS]; /* that of ROW_RUN is the world's `failure` */
    struct muster_verdict verdict;
};

struct judgment *judgment_of(struct muster_world *w);
/* Give a row its outcome, unless it has one. *f is copied. */
void judgment_keep(struct muster_world *w, enum judge_row row, const struct world_failure *f);

#endif
