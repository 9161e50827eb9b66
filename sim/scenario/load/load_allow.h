/* SPDX-License-Identifier: Apache-2.0 */
/* Loads the key `allow` (sim/judge/allowed.h), and checks `recurs`, which demands more instead. */
#ifndef MUSTER_SIM_SCENARIO_LOAD_LOAD_ALLOW_H
#define MUSTER_SIM_SCENARIO_LOAD_LOAD_ALLOW_H

#include "sim/scenario/load/scenario_inside.h"

extern const struct muster_field muster_allow_fields[];

/* After the cluster, and before the workload. */
void load_allow(struct loader *l, const struct muster_doc *root);
void load_recurs(struct loader *l, const struct muster_doc *root);

#endif
