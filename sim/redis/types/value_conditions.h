/* SPDX-License-Identifier: Apache-2.0 */
/* Conditions on the value of a string, for SET and DELEX (Redis 8.4) and DELIFEQ (Valkey 9). */
#ifndef MUSTER_SIM_REDIS_TYPES_VALUE_CONDITIONS_H
#define MUSTER_SIM_REDIS_TYPES_VALUE_CONDITIONS_H

#include "sim/redis/call.h"

/* Evaluate argument i (IFEQ, IFNE, IFDEQ or IFDNE) and the next one for string entry n, which is 0
 * if the key is missing. Returns the text of an error, or null. */
const char *muster_condition_test(const struct muster_call *c, uint32_t i, uint32_t n,
                                  bool *ret_holds);

#endif
