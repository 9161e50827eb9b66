/* SPDX-License-Identifier: Apache-2.0 */
/* Members that are programs of the user's (`process: command`). */
#ifndef MUSTER_REAL_SERVICE_H
#define MUSTER_REAL_SERVICE_H

#include "real/real_run.h"

extern const struct member_kind service_members;

#endif
