/* SPDX-License-Identifier: Apache-2.0 */
/* The part of the loader that reads `prepare`. Errors go to the loader. */
#ifndef MUSTER_SIM_SCENARIO_LOAD_LOAD_PREPARE_H
#define MUSTER_SIM_SCENARIO_LOAD_LOAD_PREPARE_H

#include "sim/scenario/load/scenario_inside.h"

extern const struct muster_field muster_prepare_fields[];

/* Call this after the cluster, `fuzz` and `stretch` are loaded, and before the workload. It also
 * sets the default of `fuzz.until`. */
void load_prepare(struct loader *l, const struct muster_doc *root);

#endif
