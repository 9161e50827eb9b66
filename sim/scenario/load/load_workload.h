/* SPDX-License-Identifier: Apache-2.0 */
/* The loader's part for the `workload` section. */
#ifndef MUSTER_SIM_SCENARIO_LOAD_LOAD_WORKLOAD_H
#define MUSTER_SIM_SCENARIO_LOAD_LOAD_WORKLOAD_H

#include "sim/scenario/load/scenario_inside.h"

extern const struct muster_field muster_workload_fields[];

/* Call after the cluster is loaded, and before the properties. */
void load_workload(struct loader *l, const struct muster_doc *root);
/* The scenario with the text of its Lua model in it; `root` if it names no such file. */
const struct muster_doc *inline_model(const struct muster_doc *root, struct muster_sources *sources,
                                      struct muster_memory *m, struct muster_diagnostics *d);

#endif
