/* SPDX-License-Identifier: Apache-2.0 */
/* Requires `runs_on` of the actions that a daemon can start for another member. No default suits
 * both a restart, which belongs on the failed machine, and a power switch, which does not. */
#ifndef MUSTER_CONFIG_DAEMON_ACTION_PLACES_H
#define MUSTER_CONFIG_DAEMON_ACTION_PLACES_H

#include "config/daemon/port_configs.h"
#include "config/document.h"
#include "core/config.h"

/* x: the actions that can run; members: their number; root: the whole file. Complains with this
 * severity of each such action without `runs_on`, which then runs on the leader.
 *
 * A health report with failed components starts safe_mode under any config. If nothing in the file
 * shows that safe_mode is meant to run, it gets `runs_on: self` instead of a complaint. */
void muster_action_places_settle(struct muster_config *c,
                                 const struct muster_live_executor_config *x, uint32_t members,
                                 const struct muster_doc *root, enum muster_severity severity,
                                 struct muster_diagnostics *d);

#endif
