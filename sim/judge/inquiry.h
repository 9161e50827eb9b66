/* SPDX-License-Identifier: Apache-2.0 */
/* What a check gets once a run has ended: the world, the host's facts, and the answers so far. */
#ifndef MUSTER_SIM_JUDGE_INQUIRY_H
#define MUSTER_SIM_JUDGE_INQUIRY_H

#include "config/yaml/memory.h"
#include "sim/judge/question.h"

struct muster_inquiry {
    struct muster_world *world;
    const struct muster_scenario *scenario;
    struct muster_memory *memory; /* lives until the last question is settled */
    struct muster_questions *questions;
    bool has_lost_items;
};

/* Returns the settled question on that topic. Null: it is open, and the check must return. *q is
 * copied, with its data, which is zeroed if it is null. */
const struct muster_question *muster_ask(struct muster_questions *all, struct muster_memory *m,
                                         const struct muster_question *q);

/* request_damage.c: violate `recovery` if the faults are why requests still fail. */
void request_damage_judge(const struct muster_inquiry *run);

#endif
