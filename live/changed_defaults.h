/* SPDX-License-Identifier: Apache-2.0 */
/* Names the defaults of the previous release that no longer hold for a config (`musterd --check`).
 */
#ifndef MUSTER_LIVE_CHANGED_DEFAULTS_H
#define MUSTER_LIVE_CHANGED_DEFAULTS_H

#include "config/daemon/daemon_config.h"

/* Prints a line for each. The config may have been refused, so that one run names everything. */
void muster_changed_defaults_print(const struct muster_live_config *c, FILE *out);

#endif
