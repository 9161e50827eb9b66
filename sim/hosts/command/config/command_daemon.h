/* SPDX-License-Identifier: Apache-2.0 */
/* The key `daemon` of a group, whose nodes then run musterd, a custom daemon or, with `embedded`,
 * an application with a member inside, as it is deployed. Each gets a small config file beside the
 * user's, which includes that one and replaces what only the real site has: the member's name,
 * Redis, the state directory and the log file. */
#ifndef MUSTER_SIM_HOSTS_COMMAND_CONFIG_COMMAND_DAEMON_H
#define MUSTER_SIM_HOSTS_COMMAND_CONFIG_COMMAND_DAEMON_H

#include "config/document.h"
#include "config/yaml/memory.h"
#include "sim/hosts/command/command_process.h"

/* The keys of a group with those that `daemon` implies beneath them; without that key, or after a
 * complaint, `keys` itself. The result lives in *m. */
const struct muster_doc *service_daemon_keys(const struct muster_doc *keys, struct muster_memory *m,
                                             struct muster_diagnostics *d);
/* Whether a group, by its own keys, is a daemon that restarts as under the shipped systemd unit. */
bool service_daemon_follows_unit(const struct muster_doc *keys);
/* Whether `restart_after` starts a program again that has ended with this wait status. */
bool service_restarts_after(const struct muster_service_config *c, int status);
/* The path of that small file, for the path of the user's. It lives in *m. */
const char *service_daemon_config_path(const char *included, struct muster_memory *m);

#endif
