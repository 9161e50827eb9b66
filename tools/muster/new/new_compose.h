/* SPDX-License-Identifier: Apache-2.0 */
/* `muster new --compose`. Both functions return an exit code, and print errors and warnings. */
#ifndef MUSTER_TOOLS_NEW_COMPOSE_H
#define MUSTER_TOOLS_NEW_COMPOSE_H

#include "sim/scenario.h"
#include "tools/muster/new/new_client.h"

/* Convert a Compose file to a scenario that will be stored at `path`. The caller frees *text. */
int muster_new_compose(const char *file, const char *path, struct muster_new_client client,
                       char **text);
/* Load the result, which may exceed a limit of scenarios. */
int muster_new_compose_check(const char *path, const char *text,
                             const struct muster_registry *registry);

#endif
