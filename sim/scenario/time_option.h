/* SPDX-License-Identifier: Apache-2.0 */
/* The options `--clock` and `--real`. Each is an empty source of a scenario, so that traces carry
 * it. Stored traces fix the names, which have the older spelling `--time`. */
#ifndef MUSTER_SIM_SCENARIO_TIME_OPTION_H
#define MUSTER_SIM_SCENARIO_TIME_OPTION_H

#include "config/document.h"
#include "config/yaml/memory.h"

#define MUSTER_TIME_REAL    "--time real"
#define MUSTER_TIME_VIRTUAL "--time virtual"
#define MUSTER_TIME_DAEMONS "--real --time virtual"

/* One of the first two for a value of `--clock`; null if it is neither "real" nor "virtual". */
const char *muster_time_option(const char *value);
/* Add one of the three, or null for none, before the scenario at `path` is loaded. Returns false,
 * with an error in *d, if that cannot be read. */
bool muster_time_option_add(const char *option, const char *path, struct muster_sources *sources,
                            struct muster_diagnostics *d);
/* The one that was added last; null: none. */
const char *muster_time_option_of(const struct muster_sources *sources);
/* Set the key that it stands for, if the scenario's process has one. The result lives in *m. */
const struct muster_doc *muster_time_option_apply(const struct muster_doc *root,
                                                  const struct muster_sources *sources,
                                                  struct muster_memory *m);

/* Whether `cluster.daemons` is true: the real musterd runs the scenario, in virtual time. */
struct muster_scenario;
bool muster_runs_daemons(const struct muster_scenario *s);
bool muster_cluster_has_daemons(const struct muster_doc *cluster);

#endif
