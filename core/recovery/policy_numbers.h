/* SPDX-License-Identifier: Apache-2.0 */
/* The named numbers that a policy reads: the tokens "number.NAME=N" of a health text. */
#ifndef MUSTER_CORE_RECOVERY_POLICY_NUMBERS_H
#define MUSTER_CORE_RECOVERY_POLICY_NUMBERS_H

#include "core/recovery/policy.h"

#define MUSTER_NUMBER_PREFIX "number."

/* Fill one entry for each of p->numbers, from any bytes. A malformed value is unknown. */
void muster_policy_read_numbers(const struct muster_policy *p, struct muster_bytes health,
                                struct muster_health_number *ret_numbers);
/* Reduce a health text to the tokens of the policy's known numbers. */
void muster_policy_filter_numbers(const struct muster_policy *p, struct muster_bytes health,
                                  char ret_text[MUSTER_NUMBERS_TEXT_MAX]);

#endif
