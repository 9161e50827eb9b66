/* SPDX-License-Identifier: Apache-2.0 */
/* Only ten CPU seconds tell a spin from a long computation, so a command remembers each spin. */
#ifndef MUSTER_SIM_JUDGE_RECOVERY_SPINS_H
#define MUSTER_SIM_JUDGE_RECOVERY_SPINS_H

#include "sim/world.h"

/* After a fault, a thread in this group computes for long. Returns whether that is a spin that the
 * command has seen before. point: the hash of all system calls so far. */
bool spin_is_known(struct muster_world *w, const char *group, uint64_t point);

#endif
