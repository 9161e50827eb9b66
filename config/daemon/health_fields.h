/* SPDX-License-Identifier: Apache-2.0 */
/* One mechanism with daemon_config.h: loads `health`, which names a file or a probe. */
#ifndef MUSTER_CONFIG_DAEMON_HEALTH_FIELDS_H
#define MUSTER_CONFIG_DAEMON_HEALTH_FIELDS_H

#include "config/daemon/daemon_config.h"

/* Fill c->health and c->health_options from the mapping; c->core is loaded. Relative paths start at
 * `folder`. Errors go to d. */
void muster_health_fields_load(struct muster_live_config *c, const struct muster_doc *health,
                               const char *folder, struct muster_diagnostics *d);

#endif
