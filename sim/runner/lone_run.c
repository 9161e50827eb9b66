/* SPDX-License-Identifier: Apache-2.0 */
/* Experiments that run a seed as `muster run` would: see jobs.h. */
#include "sim/runner/experiment.h"
#include "sim/runner/run_cache.h"
#include "sim/runner/watchdog.h"

#include <stdlib.h>

struct lone_run {
    const struct muster_run_result *earlier; /* may be null */
    const char *trace;                       /* may be null */
    uint64_t trace_limit, known_hash;        /* as in struct muster_runner */
};

static void run_seed(void *data, struct muster_run_order *order, struct muster_run_result *result)
{
    const struct lone_run *x = data;
    const enum muster_failure_cause cause = x->earlier ? x->earlier->cause : MUSTER_CAUSE_NONE;
    struct muster_runner runner = {*order->arena,
                                   .check_all = cause == MUSTER_CAUSE_DIVERGED,
                                   .check_none = cause != MUSTER_CAUSE_DIVERGED && !x->known_hash,
                                   .checks_only_failures = true,
                                   .known_hash = x->known_hash,
                                   .may_crash = cause == MUSTER_CAUSE_CRASH,
                                   .trace_limit = x->trace_limit,
                                   .purpose = order->purpose,
                                   .compact = true};
    if (x->earlier && x->earlier->hung)
        muster_watchdog_shorten();
    if (!muster_runner_open(&runner))
        muster_memory_short();
    muster_runner_run(&runner, order->scenario, order->seed, x->trace, result);
    free(runner.log.bytes);
    result->trace[0] = 0;
}

enum muster_jobs_end muster_run_alone(const struct muster_scenario *s, uint64_t seed,
                                      const struct muster_run_result *earlier,
                                      muster_message_sink say, void (*tick)(void *cookie),
                                      void *cookie, struct muster_run_result *result)
{
    struct lone_run x = {earlier};
    const struct muster_experiment e = {s, seed, MUSTER_FOR_REPORT,
                                        .observer = {NULL, &x, sizeof x, run_seed},
                                        .say = say, .tick = tick, .cookie = cookie};
    return muster_experiment_run(&e, result);
}

static enum muster_jobs_end run_last(const struct muster_scenario *s, uint64_t seed,
                                     struct lone_run x, const char *trace, muster_message_sink say,
                                     struct muster_run_result *result)
{
    x.trace = trace;
    const struct muster_experiment e = {s, seed, MUSTER_FOR_REPORT,
                                        .observer = {NULL, &x, sizeof x, run_seed}, .say = say};
    return muster_experiment_run(&e, result);
}

/* The file is the parent's, so that the trace survives a crash of the code under test. */
enum muster_jobs_end muster_run_last(const struct muster_scenario *s, uint64_t seed,
                                     const struct muster_run_result *earlier,
                                     muster_message_sink say, struct muster_run_result *result)
{
    struct muster_temporary_file file;
    struct lone_run x = {earlier, NULL, muster_cache_reserve_trace(s),
                         muster_runner_confirms(s) ? earlier->hash : 0};
    if (x.trace_limit == 0 || !muster_temporary_file_open_large(&file))
        return run_last(s, seed, x, NULL, say, result);
    const enum muster_jobs_end end = run_last(s, seed, x, file.path, say, result);
    const bool is_lost = end == MUSTER_JOBS_DONE && result->cause == MUSTER_CAUSE_IO;
    if (end == MUSTER_JOBS_DONE && !is_lost)
        muster_cache_add_trace(s, seed, &file);
    muster_temporary_file_close(&file);
    /* A full disk must not change the verdict. */
    return is_lost ? run_last(s, seed, x, NULL, say, result) : end;
}
