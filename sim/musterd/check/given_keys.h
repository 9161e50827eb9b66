/* SPDX-License-Identifier: Apache-2.0 */
/* Tells a time that a scenario gives from one that follows from lease_ttl. A property may rely on
 * the first; the code that derives the second is under test. Not for others. */
#ifndef MUSTER_SIM_CHECK_GIVEN_KEYS_H
#define MUSTER_SIM_CHECK_GIVEN_KEYS_H

#include "sim/process.h"

/* Whether a config of the scenario has this key, or includes a file that may have it. */
bool muster_check_may_give(const struct muster_world *w, const char *key);

#endif
