/* SPDX-License-Identifier: Apache-2.0 */
/* See trace_run.h. */
#include "sim/runner/trace_run.h"

#include "sim/runner/run_cache.h"
#include "sim/runner/run_judge.h"
#include "sim/runner/watchdog.h"

#include <errno.h>
#include <stdlib.h>
#include <unistd.h>

static struct muster_trace_writer *writer; /* in the child; null: it could not be created */

/* Delete a trace that could not be written: half a trace looks like a run that was cut off. */
static _Noreturn void give_up(struct muster_trace_run *x, int error)
{
    x->error = error;
    if (writer)
        (void)unlink(x->path);
    _exit(0); /* guards clean up, as after an interrupt */
}

static void check_size(struct muster_trace_run *x, uint64_t records)
{
    if (x->records_max > 0 && records > x->records_max)
        give_up(x, EFBIG);
    x->is_cut = x->limit > 0 && muster_trace_writer_size(writer) >= x->limit;
}

static void on_record(void *cookie, const struct muster_world *w, const struct muster_record *r)
{
    struct muster_trace_run *x = cookie;
    check_size(x, r->number);
    muster_trace_record(writer, w, r);
    const int error = muster_trace_writer_flush(writer);
    if (error)
        give_up(x, -error);
    if (x->is_cut || r->time > x->until)
        _exit(0);
}

static void write_trace(void *data, struct muster_run_order *order,
                        struct muster_run_result *)
{
    struct muster_trace_run *x = data;
    struct muster_verdict v;
    muster_watchdog_shorten(); /* a run that hangs now has hung before */
    x->error = 0;
    writer = muster_trace_create_as(x->path, order->scenario, order->seed, x->compact);
    if (!writer)
        give_up(x, errno);
    if (x->limit > 0)
        muster_trace_writer_limit(writer, x->limit);
    const struct muster_trace *cached =
        x->until == MUSTER_NEVER ? muster_cache_find_trace(order->scenario, order->seed) : NULL;
    if (cached) { /* only its records are taken, because the header names the scenario's files */
        check_size(x, cached->count);
        muster_trace_append(writer, cached, 0, cached->count);
        check_size(x, cached->count);
    }
    const int error = cached                              ? -muster_trace_close_like(writer, cached)
                      : muster_judge_run(order, &v).world ? -muster_trace_close(writer, &v)
                                                          : ENOMEM;
    if (error)
        give_up(x, error);
    exit(0); /* so that a coverage build writes its counts */
}

bool muster_trace_run(const struct muster_scenario *s, uint64_t seed, struct muster_trace_run *x)
{
    const struct muster_experiment e = {s, seed, MUSTER_FOR_REPORT,
                                        .observer = {on_record, x, sizeof *x, write_trace},
                                        .wait = x->wait, .cookie = x->cookie, .is_quiet = true};
    x->error = ENOMEM; /* unless the child gets as far as its observer */
    const enum muster_jobs_end end = muster_experiment_run(&e, NULL);
    if (end != MUSTER_JOBS_DONE)
        x->error = end == MUSTER_JOBS_FAILED ? errno : 0;
    return end == MUSTER_JOBS_DONE && x->error == 0;
}
