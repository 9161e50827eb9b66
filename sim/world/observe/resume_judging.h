/* SPDX-License-Identifier: Apache-2.0 */
/* For a property that a process calls back between two records. */
#ifndef MUSTER_SIM_WORLD_OBSERVE_RESUME_JUDGING_H
#define MUSTER_SIM_WORLD_OBSERVE_RESUME_JUDGING_H

#include "sim/process.h"

/* Make p the property being judged, until the next record. The run must have it. */
void world_resume_judging(struct muster_world *w, const struct muster_property *p);

#endif
