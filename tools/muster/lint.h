/* SPDX-License-Identifier: Apache-2.0 */
/* Checks the configs among the files for `muster lint`. */
#ifndef MUSTER_TOOLS_LINT_H
#define MUSTER_TOOLS_LINT_H

#include "core/config.h"
#include "tools/muster/cli/paths.h"

#include <stdint.h>

struct muster_lint_count {
    uint32_t files, invalid, unreadable;
    int code; /* the most serious exit code */
};

/* Check the configs among the paths and remove them from the list. Top-level keys tell configs from
 * scenarios. Errors are printed on standard error; verbose: the times of each valid config, on
 * standard output. */
struct muster_lint_count muster_lint_configs(struct muster_paths *paths, bool verbose);

/* Print the times of a member's lease, given or derived. name: of the config in its file; null: it
 * has none. */
void muster_lint_tell_times(const char *path, const char *name, const struct muster_config *c);

#endif
