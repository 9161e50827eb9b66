/* SPDX-License-Identifier: Apache-2.0 */
/* The daemon: an instance (live/instance.h) in a process of its own, with signals and a service
 * manager. */
#ifndef MUSTER_LIVE_DAEMON_H
#define MUSTER_LIVE_DAEMON_H

#include "config/daemon/daemon_config.h"

/* Exit codes besides 0, as in sysexits.h. */
#define MUSTER_DAEMON_INTERNAL 70
#define MUSTER_DAEMON_IO       74

/* Take over what belongs to the whole process: ignore SIGPIPE and SIGXFSZ, and set jansson's
 * allocator. The two functions below do this first. */
void muster_daemon_own_process(void);

/* Run until the member has stopped. SIGTERM and SIGINT make it drain and release the lease; a
 * second signal ends it at once. SIGHUP reloads the config (live/reload.h), SIGUSR1 opens the log
 * file again. log_fd: where the JSON log goes without a file. Returns an exit code: 0 after an
 * orderly stop; MUSTER_DAEMON_IO, after a line in the log, if the state folder, the recording or
 * the log file cannot be used. */
int muster_daemon_run(const struct muster_live_config *config, int log_fd);

/* Check that everything the config names can be used: the state folder, Redis, the health file, the
 * commands. Prints one line each to `out`. Returns 0, or MUSTER_DAEMON_IO if something cannot be
 * used. Creates the state folder if it does not exist, and changes nothing else. */
int muster_daemon_check(const struct muster_live_config *config, FILE *out);

#endif
