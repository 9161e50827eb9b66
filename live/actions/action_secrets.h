/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the `params` of an action out of the log, if its command prints them. Any value may have
 * come from a secret variable, so all are masked. */
#ifndef MUSTER_LIVE_ACTION_SECRETS_H
#define MUSTER_LIVE_ACTION_SECRETS_H

#include "core/types.h"

/* Replace by asterisks each value of `params`, and each word of a value, unless it is very short.
 * params: JSON, or any other text, which is then one value. size: at most MUSTER_LIVE_TAIL_MAX
 * (asserted). A value may also be cut off at the start of an output of that size. */
void muster_live_mask_params(const char *params, char *output, size_t size);

#endif
