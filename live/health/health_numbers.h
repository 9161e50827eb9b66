/* SPDX-License-Identifier: Apache-2.0 */
/* Compares the named numbers of a health sample with those that the policy reads. */
#ifndef MUSTER_LIVE_HEALTH_NUMBERS_H
#define MUSTER_LIVE_HEALTH_NUMBERS_H

#include "core/base/text.h"
#include "core/recovery/policy.h"

/* If a health text lacks a number that the policy reads, and has one that it does not read, append
 * both names to the string in `why`. Either alone is normal. p may be null. */
void muster_health_check_numbers(const struct muster_policy *p, const char *health, char *why,
                                 size_t size);

#endif
