/* SPDX-License-Identifier: Apache-2.0 */
/* Log lines that say what recovery can do, and what its policy has left to do. A simulation of the
 * deployment reads them, too (sim/hosts/native/watch/native_daemon.h). */
#ifndef MUSTER_LIVE_LOG_RECOVERY_LOG_H
#define MUSTER_LIVE_LOG_RECOVERY_LOG_H

#include "config/daemon/daemon_config.h"
#include "live/log/log.h"

#define MUSTER_LIVE_WORK_ROOM 256

struct muster_node;

/* Log `actions_loaded`: the policy's actions, or else those with a command of their own. Then log
 * `health_action` if failed health starts one. */
void muster_live_log_actions(struct muster_live_log *log, const struct muster_live_config *c);
/* Take a record of the node, after its step. Logs `policy_work` when the node takes over, and when
 * that work differs from `last`, which the caller keeps between calls. */
void muster_live_log_work(struct muster_live_log *log, const struct muster_node *n,
                          const struct muster_record *r, char last[MUSTER_LIVE_WORK_ROOM]);

#endif
