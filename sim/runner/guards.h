/* SPDX-License-Identifier: Apache-2.0 */
/* The checks that every run makes without a property: by the event loop, by the workers, and by
 * running a seed twice. */
#ifndef MUSTER_SIM_RUNNER_GUARDS_H
#define MUSTER_SIM_RUNNER_GUARDS_H

#include "sim/process.h"

#define MUSTER_GUARDS 4
extern const struct muster_property muster_guards[MUSTER_GUARDS];

#endif
