/* SPDX-License-Identifier: Apache-2.0 */
/* The cron jobs in the ledger, as JSON and as metrics: see job_answers.h. */
#include "live/admin/job_answers.h"

#include "live/admin/json_values.h"

#include <inttypes.h>

static json_t *job_json(const struct muster_claimed_period *e, muster_time now)
{
    char key[sizeof "ffffffffffffffff"];
    const uint64_t merged = muster_period_merged_jobs(e);
    (void)snprintf(key, sizeof key, "%012" PRIx64, e->job);
    return json_pack("{ss so so so so}", "key", key, "name", admin_json_text(e->name),
                     "period_seconds", admin_json_count(e->length, e->length != 0),
                     "kept_seconds", admin_json_seconds(e->until - now), "merged_jobs",
                     admin_json_count(merged, merged != 0));
}

json_t *admin_jobs_json(const struct admin_snapshot *s)
{
    if (!s->knows_jobs)
        return json_null();
    json_t *list = json_array();
    for (uint32_t i = 0; i < s->jobs.count; i++)
        if (muster_periods_takes_place(&s->jobs, i, s->report.now))
            (void)json_array_append_new(list, job_json(&s->jobs.at[i], s->report.now));
    return list;
}

void admin_write_job_metrics(struct exposition *e, const struct admin_snapshot *s)
{
    uint32_t used = 0;
    for (uint32_t i = 0; s->knows_jobs && i < s->jobs.count; i++)
        used += muster_periods_takes_place(&s->jobs, i, s->report.now);
    exposition_family(e, "muster_once_ledger_fill_ratio", "gauge",
                      "The share of the ledger's places that cron jobs take. Only on the leader.");
    if (s->knows_jobs)
        exposition_sample(e, NULL, (double)used / MUSTER_PERIODS_MAX);
}
