/* SPDX-License-Identifier: Apache-2.0 */
/* Shows the cron jobs in the ledger (core/recovery/claimed_periods.h). */
#ifndef MUSTER_LIVE_ADMIN_JOB_ANSWERS_H
#define MUSTER_LIVE_ADMIN_JOB_ANSWERS_H

#include "live/admin/admin_snapshot.h"
#include "live/admin/exposition.h"

#include <jansson.h>

/* The list of /jobs, or JSON's null if the member does not know it. The caller releases it. */
json_t *admin_jobs_json(const struct admin_snapshot *s);
void admin_write_job_metrics(struct exposition *e, const struct admin_snapshot *s);

#endif
