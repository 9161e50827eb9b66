/* SPDX-License-Identifier: Apache-2.0 */
/* See baseline_run.h. */
#include "reports/logs/baseline_run.h"

#include "sim/control.h"
#include "sim/hosts/lua/script.h"
#include "sim/runner/experiment.h"
#include "sim/runner/run_cache.h"
#include "sim/runner/run_key.h"
#include "sim/runner/watchdog.h"
#include "sim/secrets/redaction.h"
#include "sim/world/scenario_hash.h"

#include <stdlib.h>

#define MARGIN (10 * MUSTER_SECOND) /* beyond the end of the run with faults */

static void on_record(void *baseline, const struct muster_world *w, const struct muster_record *r)
{
    const struct muster_scenario *s = muster_world_scenario(w);
    struct muster_memory m = {0};
    if (r->kind != MUSTER_LOG_LINE)
        return;
    /* As in the trace. */
    const struct muster_bytes line = muster_redact_record(s->redaction, NULL, r, &m).data;
    (void)muster_wordings_add(baseline, muster_line_wording(line, s->names, s->members));
    muster_memory_free(&m);
}

static void run_briefly(void *, struct muster_run_order *order,
                        struct muster_run_result *result)
{
    muster_watchdog_shorten();
    if (!muster_run_seed(order, &(struct muster_verdict){0}, result))
        result->code = MUSTER_REPORT_INTERNAL;
}

/* Adds to an empty set. Returns whether the run has ended, and all its wordings fit. */
static bool collect(const struct muster_scenario *s, const struct muster_trace *t,
                    struct muster_wordings *all)
{
    struct muster_scenario brief = *s;
    brief.recovery = MUSTER_RECOVERY_UNSTATED;
    brief.duration = muster_time_min(s->duration, muster_trace_at(t, t->count - 1)->time + MARGIN);
    struct muster_run_result result;
    const struct muster_experiment e = {&brief, t->seed, MUSTER_FOR_CONTROL,
                                        .shortcuts = MUSTER_NO_OTHER_RUNS,
                                        .options.without_faults = true,
                                        .observer = {on_record, all, sizeof *all, run_briefly},
                                        .wait = muster_experiment_wait_interruptibly,
                                        .is_quiet = true};
    return muster_experiment_run(&e, &result) == MUSTER_JOBS_DONE && !all->is_full &&
           result.cause != MUSTER_CAUSE_CRASH && result.code != MUSTER_REPORT_INTERNAL;
}

struct muster_wordings *muster_baseline_run(const struct muster_scenario *s,
                                            const struct muster_trace *t)
{
    const struct muster_kinds fired = muster_kinds_of(MUSTER_EVENT_FIRED);
    const struct muster_kinds lines = muster_kinds_of(MUSTER_LOG_LINE);
    const bool prints = muster_service_is_virtual(s) ||
                        (muster_process_is_script(s->process) &&
                         muster_trace_find(t, &lines, 0) != MUSTER_NO_RECORD);
    if (!prints || !muster_has_faults(s) || muster_trace_find(t, &fired, 0) == MUSTER_NO_RECORD)
        return NULL;
    struct muster_wordings *all = memset(muster_memory_need(sizeof *all), 0, sizeof *all);
    const uint64_t key = muster_hash_mix(muster_run_key(s, t->seed), "wordings", 0);
    if (!muster_cache_find(key, all, sizeof *all) && !collect(s, t, all)) {
        free(all);
        return NULL;
    }
    muster_cache_add(key, all, sizeof *all);
    return all;
}
