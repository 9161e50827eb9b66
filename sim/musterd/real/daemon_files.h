/* SPDX-License-Identifier: Apache-2.0 */
/* The files that a musterd of a run reads. It runs in its member's folder, which lies in the run's;
 * all paths in the files are relative, so none needs quotes. */
#ifndef MUSTER_REAL_DAEMON_FILES_H
#define MUSTER_REAL_DAEMON_FILES_H

#include "sim/hosts/real/real_run.h"

/* In the member's folder. */
#define DAEMON_CONFIG "musterd.yaml"
#define DAEMON_STATE  "state"
/* In the run's folder; the first two are links to the programs. */
#define DAEMON_MUSTER  "muster"
#define DAEMON_FENCE   "muster-fence"
#define DAEMON_TARGETS "targets.socket"
#define DAEMON_PROGRAMS "programs.socket"

/* The config that the member is to start with. may_found: it may found the cluster. */
void write_daemon_config(struct real_run *run, uint32_t p, bool may_found);
/* The health file, from a text of core/health/health.h. */
void write_daemon_health(struct real_run *run, uint32_t p, const char *text);

/* The index of the target that runs an action, as in muster_outside_target. */
uint32_t target_of_action(const struct muster_scenario *s, struct muster_bytes action);

#endif
