/* SPDX-License-Identifier: Apache-2.0 */
/* One mechanism with node.h: shows operators the cron jobs in the ledger (node_work.c). */
#ifndef MUSTER_CORE_NODE_NODE_JOBS_H
#define MUSTER_CORE_NODE_NODE_JOBS_H

#include "core/node/node.h"
#include "core/recovery/claimed_periods.h"

/* The table, valid until the next input. Null unless this member leads and has read the ledger.
 * Call it as muster_node_report. */
const struct muster_claimed_periods *muster_node_periods(const struct muster_node *n,
                                                         muster_time now);

#endif
