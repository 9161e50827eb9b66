/* SPDX-License-Identifier: Apache-2.0 */
/* Takes compiled conditions apart. An operand is named by the index of its last step. */
#ifndef MUSTER_CONFIG_NODE_CONDITION_OPERANDS_H
#define MUSTER_CONFIG_NODE_CONDITION_OPERANDS_H

#include "core/anomalies/condition_inside.h"

/* The index of an operand's first step. */
uint32_t muster_condition_operand_start(const struct muster_condition *c, uint32_t last);
struct muster_condition muster_condition_operand(const struct muster_condition *c, uint32_t last);

/* What is certain wherever a condition is tested. */
struct muster_condition_place {
    uint32_t step;           /* MUSTER_FACT_UNKNOWN: any */
    uint64_t may_fail;       /* the actions that can have failed */
    uint32_t least_severity; /* in ppm; 0: the severity may also be unknown */
};

/* The first operand that no facts make true in this place, which may be the whole condition.
 * MUSTER_NAME_NONE if there is none, or if the condition has too many cases to tell. */
uint32_t muster_condition_find_impossible(const struct muster_condition *c,
                                          struct muster_condition_place place);

#endif
