/* SPDX-License-Identifier: Apache-2.0 */
/* The first scenario of a deployment, for `muster new --daemon`. */
#ifndef MUSTER_TOOLS_MUSTER_NEW_NEW_DEPLOYMENT_H
#define MUSTER_TOOLS_MUSTER_NEW_NEW_DEPLOYMENT_H

#include "tools/muster/new/new_program.h"

/* The text to store at `path`, which the caller frees; null after an error. daemon: the path of
 * musterd's config, or a command line with "--config PATH". service: a null-terminated command that
 * runs beside each daemon, or null; with is_embedded, it has the member inside. This simulates the
 * deployment, and prints what is missing on standard error. */
char *muster_new_deployment(const char *path, const char *daemon, char *const *service,
                            bool is_embedded, struct muster_new_client client,
                            const struct muster_registry *registry);

#endif
