/* SPDX-License-Identifier: Apache-2.0 */
/* Analyzes conditions for coverage: their operands, their truth when only some facts are known,
 * and the values at which that changes. */
#ifndef MUSTER_SIM_MUSTERD_COVERAGE_CONDITION_PARTS_H
#define MUSTER_SIM_MUSTERD_COVERAGE_CONDITION_PARTS_H

#include "config/node/condition_operands.h"

#define CONDITION_PARTS_MAX MUSTER_CONDITION_TOKENS_MAX
#define FACT_VALUES_MAX     256

/* Sets of variables have a bit for each. These are in the records of every step. */
#define VARIABLE(name) (1U << MUSTER_VARIABLE_##name)
#define RECORDED       (VARIABLE(SEVERITY) | VARIABLE(RECURRENCE) | VARIABLE(STEP))

enum truth { TRUTH_FALSE, TRUTH_UNKNOWN, TRUTH_TRUE };

/* The truth of a condition if only these variables are known, and no failure or active type. */
enum truth condition_truth(const struct muster_condition *c,
                           const struct muster_condition_facts *facts, uint32_t known);

/* An operand of `and` or `or`. It decides if the condition would have had the other result without
 * it. A whole condition is a part too, which decides if it is true. */
struct condition_part {
    uint32_t last; /* of its steps */
    bool value;    /* with which it decides: true in `or`, false in `and` */
    bool result;   /* of the condition then; `not` turns it around */
};

struct condition_parts {
    struct condition_part at[CONDITION_PARTS_MAX];
    uint32_t count;
};

/* List the operands at every depth, from the left. The whole condition comes first, unless it is
 * `always` or an `or`. */
void condition_split(const struct muster_condition *c, struct condition_parts *ret);
/* values: of muster_condition_values. */
bool condition_part_decides(const struct muster_condition *c, struct condition_part part,
                            uint64_t values);

/* Distinct values in the order in which they were added, in millionths. */
struct fact_values {
    uint64_t at[FACT_VALUES_MAX];
    uint32_t count;
    bool is_incomplete; /* other values may give another result */
};

/* Add a value and its neighbours at this distance, as far as they are between least and most. */
void fact_values_add(struct fact_values *v, uint64_t value, uint64_t distance, uint64_t least,
                     uint64_t most);
/* The same for each number with which a condition compares a variable. */
void fact_values_of(struct fact_values *v, const struct muster_condition *c,
                    enum muster_variable variable, uint64_t distance, uint64_t least,
                    uint64_t most);
/* A bit for the operand of each step of this kind: FAILED or ACTIVE. */
uint64_t condition_operands(const struct muster_condition *c, enum muster_condition_kind kind);

#endif
