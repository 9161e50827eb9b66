/* SPDX-License-Identifier: Apache-2.0 */
/* The metrics, in the text format of Prometheus (docs/musterd/musterctl.md). */
#ifndef MUSTER_LIVE_ADMIN_METRICS_H
#define MUSTER_LIVE_ADMIN_METRICS_H

#include "live/admin/admin_snapshot.h"

#define ADMIN_METRICS_TYPE  "text/plain; version=0.0.4; charset=utf-8"
#define ADMIN_HTTP_STATUSES 600

/* What the server counts itself. */
struct admin_http_counts {
    uint32_t connections;                  /* open ones */
    uint64_t answers[ADMIN_HTTP_STATUSES]; /* by status */
};

/* Returns the text for free(). Null if memory is short. http may be null. */
char *admin_metrics_text(const struct admin_snapshot *s, const struct admin_http_counts *http);

#endif
