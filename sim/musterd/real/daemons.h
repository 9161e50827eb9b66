/* SPDX-License-Identifier: Apache-2.0 */
/* Members that are musterd: `muster run --real`. The programs are those beside this one. */
#ifndef MUSTER_REAL_DAEMONS_H
#define MUSTER_REAL_DAEMONS_H

#include "sim/hosts/real/real_run.h"

extern const struct member_kind daemon_members;

#endif
