/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the files that a script requires, before it runs, so that traces and findings can embed
 * them. */
#ifndef MUSTER_SIM_SCENARIO_SCRIPT_MODULES_H
#define MUSTER_SIM_SCENARIO_SCRIPT_MODULES_H

#include "config/yaml/memory.h"
#include "sim/hosts.h"

/* The modules in `embedded` (`cluster.modules`; may be null), and the files beside `path` that they
 * or the script name in quotes after `require`, recursively. Files are added to *sources. Missing
 * ones are skipped, because the call may never run. The list lives in *m. */
const struct muster_script_module *muster_script_modules(const char *script, const char *path,
                                                         const struct muster_doc *embedded,
                                                         struct muster_sources *sources,
                                                         struct muster_memory *m);

#endif
