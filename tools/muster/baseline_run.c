/* SPDX-License-Identifier: Apache-2.0 */
/* See baseline_run.h. */
#include "tools/muster/baseline_run.h"

#include "sim/control.h"
#include "sim/hosts/lua/script.h"
#include "sim/runner/jobs.h"
#include "sim/runner/run_cache.h"
#include "sim/runner/run_judge.h"
#include "sim/runner/run_key.h"
#include "sim/runner/subprocess.h"
#include "sim/runner/watchdog.h"
#include "sim/world/redaction.h"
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

static _Noreturn void run_child(const struct muster_scenario *s, const struct muster_trace *t,
                                struct muster_wordings *baseline)
{
    struct muster_memory m = {0};
    struct muster_scenario calm = muster_without_faults(s, &m);
    struct muster_arena arena;
    struct muster_verdict v;
    const struct muster_run_order order = {&calm, t->seed, &arena, .sink = on_record,
                                           .cookie = baseline, .purpose = MUSTER_FOR_CONTROL,
                                           .skipped = UINT32_MAX};
    calm.recovery = MUSTER_RECOVERY_UNSTATED;
    calm.duration = muster_time_min(s->duration, muster_trace_at(t, t->count - 1)->time + MARGIN);
    muster_watchdog_shorten();
    const bool ran = muster_arena_map(&arena, MUSTER_RUNNER_ARENA, NULL) == 0 &&
                     muster_judge_run(&order, &v).world;
    muster_memory_free(&m);
    exit(ran && v.code != MUSTER_RUN_INTERNAL && !baseline->is_full ? 0 : 1);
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
    struct muster_wordings *shared = muster_subprocess_share(sizeof *shared), *result = NULL;
    const uint64_t key = muster_hash_mix(muster_run_key(s, t->seed), "wordings", 0);
    const bool is_known = shared && muster_cache_find(key, shared, sizeof *shared);
    const pid_t pid = shared && !is_known ? muster_subprocess_fork(true) : -1;
    if (pid == 0)
        run_child(s, t, shared);
    if (is_known || (pid > 0 && muster_wait_unless_interrupted(pid) == 0)) {
        result = memcpy(muster_memory_need(sizeof *result), shared, sizeof *result);
        muster_cache_add(key, shared, sizeof *shared);
    }
    muster_subprocess_unshare(shared, sizeof *shared);
    return result;
}
