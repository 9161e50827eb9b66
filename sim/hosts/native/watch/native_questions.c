/* SPDX-License-Identifier: Apache-2.0 */
/* The checks that need another run, and their questions (sim/judge/question.h). A check returns
 * when it meets an open question, and is called again from its start once that is settled. */
#include "sim/hosts/native/watch/native_loops.h"
#include "sim/hosts/native/load/native_preparation.h"
#include "sim/hosts/native/load/native_workload.h"
#include "sim/judge/inquiry.h"

const struct muster_question *native_ask(struct native_run *run, const struct muster_question *q)
{
    return muster_ask(&run->questions, &run->memory, q);
}

static void judge_requests(struct native_run *run)
{
    request_damage_judge(&(struct muster_inquiry){run->world, run->scenario, &run->memory,
                                                  &run->questions, run->items.missing > 0});
}

struct muster_question *native_next_question(struct native_run *run)
{
    static void (*const checks[])(struct native_run *run) = {
        native_preparation_judge, native_items_judge, judge_requests,
        native_loops_judge, native_lasting_damage_judge};
    run->questions.open = NULL;
    for (; run->questions.checks < sizeof checks / sizeof *checks; run->questions.checks++) {
        checks[run->questions.checks](run);
        if (run->questions.open)
            break;
    }
    return run->questions.open;
}
