/* SPDX-License-Identifier: Apache-2.0 */
/* The metrics that the AstraGuard package had, under its names, so that its dashboards and alert
 * rules go on working. */
#ifndef MUSTER_LIVE_ADMIN_LEGACY_METRICS_H
#define MUSTER_LIVE_ADMIN_LEGACY_METRICS_H

#include "live/admin/admin_snapshot.h"
#include "live/admin/exposition.h"

void admin_write_legacy_metrics(struct exposition *e, const struct admin_snapshot *s);

#endif
