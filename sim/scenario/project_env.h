/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the .env files that the programs of a scenario may load. */
#ifndef MUSTER_SIM_SCENARIO_PROJECT_ENV_H
#define MUSTER_SIM_SCENARIO_PROJECT_ENV_H

#include "config/yaml/document_edit.h"

/* The variables of all files named `.env*` in the programs' working directories, in the directories
 * directly below those, and in those above them within a Git checkout. The result is a mapping in
 * *m, in which a name may repeat; a malformed line has the empty name. A file that cannot be read
 * is passed over. root: a scenario that runs programs. */
const struct muster_doc *muster_project_env(const struct muster_doc *root, struct muster_memory *m);

#endif
