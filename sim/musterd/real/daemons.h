/* SPDX-License-Identifier: Apache-2.0 */
/* Members that are musterd: `muster run --real`. The programs are those beside this one. */
#ifndef MUSTER_REAL_DAEMONS_H
#define MUSTER_REAL_DAEMONS_H

#include "sim/hosts/real/real_run.h"

extern const struct member_kind daemon_members;

/* daemon_limits.c: functions of that table. */
const char *why_not_daemons(const struct muster_scenario *s);
bool daemon_needs_simulator(const struct muster_scenario *s, const struct muster_property *p);

#endif
