/* SPDX-License-Identifier: Apache-2.0 */
/* What the log of a `daemon` group says about recovery (command_daemon.h): it becomes events, a
 * condition of `recovery`, and the input of native_deployment.h. Elections are matched by the
 * `leads` that the key implies. Other nodes are ignored. */
#ifndef MUSTER_SIM_HOSTS_NATIVE_WATCH_NATIVE_DAEMON_H
#define MUSTER_SIM_HOSTS_NATIVE_WATCH_NATIVE_DAEMON_H

#include "sim/hosts/native/native_run.h"

/* Take a line of the node's own program. */
void native_daemon_read(struct native_node *n, const char *line);
/* Report what is left to do: a missing leader, or work of its policy. */
void native_daemon_check_recovery(const struct native_node *n, struct recovery_status *status);
/* Whether the run waits for daemons that have not finished a recovery, or cannot know that yet.
 * Until they have, a client may reach a server that they are about to depose. */
bool native_daemons_are_recovering(const struct native_run *run);

#endif
