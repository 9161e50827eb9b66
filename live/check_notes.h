/* SPDX-License-Identifier: Apache-2.0 */
/* Names what a valid config does that its author may not expect (`musterd --check`). */
#ifndef MUSTER_LIVE_CHECK_NOTES_H
#define MUSTER_LIVE_CHECK_NOTES_H

#include "config/daemon/daemon_config.h"

/* Print a line for each. c may be a config that was refused. */
void muster_check_notes_print(const struct muster_live_config *c, FILE *out);

#endif
