/* SPDX-License-Identifier: Apache-2.0 */
/* Tells an operator when the core cannot keep a command's reason as it was given. The command is
 * carried out all the same: a long comment must not hold up a pause or a recovery action. */
#ifndef MUSTER_LIVE_LOG_REASON_LIMIT_H
#define MUSTER_LIVE_LOG_REASON_LIMIT_H

#include <stdint.h>

/* text: the command's, as the core gets it. Returns a static warning; null: nothing is lost. */
const char *muster_live_reason_warning(uint64_t verb, const char *text);

#endif
