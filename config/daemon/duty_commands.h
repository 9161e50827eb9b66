/* SPDX-License-Identifier: Apache-2.0 */
/* The commands of `while_leading` and `on_change` in a member's file, or on the command line of
 * muster-lead. */
#ifndef MUSTER_CONFIG_DAEMON_DUTY_COMMANDS_H
#define MUSTER_CONFIG_DAEMON_DUTY_COMMANDS_H

#include "config/document.h"
#include "config/yaml/memory.h"

/* The file as muster-lead reads it: `while_leading` is the command line's program, `on_exit` is
 * `once` unless it is `restart`, and the log has only warnings unless the file gives a level. The
 * result lives in *m. */
const struct muster_doc *muster_live_duty_for_lead(const struct muster_doc *root,
                                                   char *const *program, struct muster_memory *m);

/* The command under a key that the core's config has accepted; it ends with null, and lives in *m.
 * A relative program with a slash starts at `folder`, which is empty or ends with a slash. */
char **muster_live_duty_command(const struct muster_doc *list, const char *folder,
                                struct muster_memory *m);

#endif
