/* SPDX-License-Identifier: Apache-2.0 */
/* The conductor of a run: moves the scenario's world along with the real time, and does to real
 * processes what happens in it. */
#ifndef MUSTER_REAL_CONDUCTOR_H
#define MUSTER_REAL_CONDUCTOR_H

#include "sim/hosts/real/real.h"

/* Play the run in `folder`, which it creates. Needs a process of its own below a guard (guard.h):
 * it leaves memory, descriptors, files and processes behind. */
void conduct(const struct muster_real_request *request, const char *folder,
             struct muster_real_result *result);

#endif
