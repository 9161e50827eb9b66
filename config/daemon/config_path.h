/* SPDX-License-Identifier: Apache-2.0 */
/* Paths in the daemon's config file. */
#ifndef MUSTER_CONFIG_DAEMON_CONFIG_PATH_H
#define MUSTER_CONFIG_DAEMON_CONFIG_PATH_H

#include "config/document.h"

/* Read a path into `size` bytes. A relative one starts at `folder`: that of the config file with
 * its slash, or empty. Without a node, or after a complaint, `path` stays as it is. */
void muster_live_path_load(const struct muster_doc *node, const char *folder, char *path,
                           size_t size, struct muster_diagnostics *d);

#endif
