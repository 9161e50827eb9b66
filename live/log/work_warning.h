/* SPDX-License-Identifier: Apache-2.0 */
/* Work items ignore what restricts recovery actions. An operator may not expect that. */
#ifndef MUSTER_LIVE_LOG_WORK_WARNING_H
#define MUSTER_LIVE_LOG_WORK_WARNING_H

#include "core/node/node_report.h"

/* A constant sentence about the restriction that an item with this action bypasses on this member;
 * null if there is none. */
const char *muster_work_warning(const struct muster_config *config,
                                const struct muster_node_report *r, struct muster_bytes action);

#endif
