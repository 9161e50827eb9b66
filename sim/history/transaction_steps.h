/* SPDX-License-Identifier: Apache-2.0 */
/* The value of a list-append transaction, in canonical JSON (notation.h):
 *     [["append",KEY,ITEM],["r",KEY,[ITEM,...]]]
 * A read has null instead of the list until it completes, and may keep it for an empty list. */
#ifndef MUSTER_SIM_HISTORY_TRANSACTION_STEPS_H
#define MUSTER_SIM_HISTORY_TRANSACTION_STEPS_H

#include "core/base/text.h"

/* The bytes point into the transaction's value. */
struct transaction_step {
    bool appends;
    struct muster_bytes key, value;
};

/* *cursor starts at the opening bracket. False at the end, and at an invalid step. */
bool transaction_next_step(const char **cursor, struct transaction_step *ret);
/* Returns null, or a constant that says what is wrong. `result` may be null. */
const char *transaction_validate(const char *value, const char *result);
/* Append "append 7 to 1, read 2 as [...,5,6]". Long lists and transactions are abbreviated. */
void transaction_describe(const char *value, bool has_results, struct muster_text *t);

#endif
