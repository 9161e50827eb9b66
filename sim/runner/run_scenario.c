/* SPDX-License-Identifier: Apache-2.0 */
/* Runs one seed of a scenario. Some seeds are run twice to check that only the seed matters. */
#include "sim/hosts.h"
#include "sim/judge/all_runs/check_tally.h"
#include "sim/judge/all_runs/must_reach.h"
#include "sim/judge/recovery/recovery_wait.h"
#include "sim/judge/verdict.h"
#include "sim/runner/differing_call.h"
#include "sim/runner/run_cache.h"
#include "sim/runner/run_judge.h"
#include "sim/runner/run_scenario.h"
#include "sim/runner/scrambled_messages.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#define CHECKED_EVERY 20 /* every 20th seed is run twice */
#define POISON_FIRST  0  /* the cheapest, for most runs are carried out once */
#define POISON_SECOND 0x5a

muster_time muster_runner_now(void)
{
    struct timespec t;
    clock_gettime(CLOCK_MONOTONIC, &t);
    return (muster_time)t.tv_sec * MUSTER_SECOND + (muster_time)t.tv_nsec;
}

bool muster_runner_open(struct muster_runner *r)
{
    /* The low 32 bits of the address differ, too: Lua orders tables and functions as keys by them.
     */
    void *elsewhere = (void *)(uintptr_t)UINT64_C(0x310012345000);
    if (!r->first.base && muster_arena_map(&r->first, MUSTER_RUNNER_ARENA, NULL))
        return false;
    if (muster_arena_map(&r->second, MUSTER_RUNNER_ARENA, elsewhere) == 0)
        return true;
    muster_arena_unmap(&r->first);
    return false;
}

bool muster_runner_once(struct muster_arena *a, const struct muster_scenario *s, uint64_t seed,
                        muster_record_sink sink, void *cookie, struct muster_verdict *verdict)
{
    const struct muster_run_order order = {s, seed, a, NULL, POISON_FIRST, sink, cookie,
                                           .purpose = MUSTER_FOR_REPORT};
    return muster_judge_run(&order, verdict).world;
}

void muster_run_result_fail(struct muster_run_result *result, enum muster_failure_cause cause,
                            const char *property, const char *text)
{
    result->code = muster_more_severe(result->code, muster_cause_traits(cause).code);
    result->cause = cause;
    result->identity[0] = 0;
    result->evidence = (struct muster_evidence){0};
    snprintf(result->property, sizeof result->property, "%s", property);
    snprintf(result->text, sizeof result->text, "%s", text);
    muster_message_scramble(result->text, NULL);
}

void muster_run_result_set(struct muster_run_result *result, const struct muster_verdict *v)
{
    result->code = (int32_t)v->code;
    result->hash = v->hash;
    result->events = v->events;
    result->simulated = v->ended;
    result->expected_failure = v->expected_failure;
    result->numbers = v->numbers;
    result->mistakes = v->mistakes;
    for (uint32_t i = 0; i < MUSTER_EXERCISED_WORDS; i++)
        result->exercised |= v->judged[i] != 0;
    if (v->code == MUSTER_RUN_PASSED)
        return;
    result->timed = true;
    result->cannot_start = v->cannot_start;
    result->hung = v->cause == MUSTER_CAUSE_SUPERVISOR || v->cause == MUSTER_CAUSE_MACHINE;
    result->failed_at = v->failed_at;
    result->failed_record = v->failed_record;
    muster_run_result_fail(result, v->cause, v->property ? v->property : "internal", v->text);
    memcpy(result->identity, v->identity, sizeof result->identity);
    result->evidence = v->evidence;
    if (v->mark.source) {
        snprintf(result->file, sizeof result->file, "%s", v->mark.source->path);
        result->line = v->mark.line;
        result->column = v->mark.column;
    }
}

const struct muster_world *muster_run_seed(const struct muster_run_order *order,
                                           struct muster_verdict *verdict,
                                           struct muster_run_result *result)
{
    const struct muster_run_end end = muster_judge_run(order, verdict);
    if (!end.world) {
        char text[128];
        snprintf(text, sizeof text, "this scenario needs more than %zu MiB of memory",
                 MUSTER_RUNNER_ARENA >> 20);
        muster_run_result_fail(result, MUSTER_CAUSE_MEMORY, "memory", text);
        return NULL;
    }
    muster_run_result_set(result, verdict);
    result->hung |= judge_has_found(end.world, ROW_SPIN) && verdict->code != MUSTER_RUN_PASSED;
    if (end.is_cut_short)
        muster_run_result_fail(result, MUSTER_CAUSE_INTERNAL, "abandoned",
                               "it outlasted the time of the whole search; it may hang, or its "
                               "threads may compute while one is stalled");
    return end.world;
}

/* ---- a second run ---- */

static bool run_second(struct muster_runner *r, const struct muster_scenario *s, uint64_t seed,
                       bool is_kept, struct muster_verdict *verdict)
{
    const struct muster_run_order order = {s, seed, &r->second, .poison = POISON_SECOND,
                                           .sink = muster_run_log_compare, .cookie = &r->log,
                                           .purpose = MUSTER_FOR_REPEAT, .is_kept = is_kept,
                                           .usual = r->usual, .shortcuts = r->shortcuts};
    if (!muster_judge_run(&order, verdict).world)
        return false; /* the first run did not fit either */
    muster_run_log_end(&r->log, s);
    return true;
}

/* The log holds only a part of a long run. Repeat both runs for each further part. */
static void find_difference(struct muster_runner *r, const struct muster_scenario *s, uint64_t seed,
                            struct muster_run_result *result)
{
    struct muster_run_log *log = &r->log;
    struct muster_verdict v;
    while (!log->difference[0] && log->full && log->count > 0) {
        muster_run_log_begin(log, log->first + log->count);
        if (!muster_runner_once(&r->first, s, seed, muster_run_log_keep, log, &v) ||
            !run_second(r, s, seed, false, &v))
            return;
    }
    snprintf(result->difference, sizeof result->difference, "%s",
             log->difference[0] ? log->difference
                                : "the difference did not occur again when both runs were "
                                  "repeated\n");
}

void muster_runner_repeat(struct muster_runner *r, const struct muster_scenario *s, uint64_t seed,
                          struct muster_run_result *result)
{
    struct muster_verdict again;
    char text[256];
    if (result->hung)
        return;
    const bool is_kept = result->code != MUSTER_REPORT_PASSED || r->keeps_passes;
    if (!run_second(r, s, seed, is_kept, &again) || again.hash == result->hash)
        return;
    if (again.cause == MUSTER_CAUSE_MACHINE) {
        muster_run_result_set(result, &again);
        return;
    }
    snprintf(text, sizeof text,
             "%s, seed %" PRIu64 ": two runs give two hashes, %016" PRIx64 " and %016" PRIx64,
             s->name, seed, result->hash, again.hash);
    muster_run_result_fail(result, MUSTER_CAUSE_DIVERGED, "determinism", text);
    result->timed = false;
    result->file[0] = 0;
    const struct timespec began = r->log.began;
    find_difference(r, s, seed, result);
    muster_find_differing_call(&r->second, s, seed, began, result->difference);
}

bool muster_runner_confirms(const struct muster_scenario *s)
{
    return !(muster_host_of(s)->capabilities & MUSTER_HOST_REPLAY);
}

/* Real programs mostly get one seed, whose cost a repeat would double. */
bool muster_runner_is_due(const struct muster_scenario *s, uint64_t seed)
{
    return seed % CHECKED_EVERY == (muster_runner_confirms(s) ? 0 : 1);
}

/* ---- the run ---- */

/* The receivers of a run's records. */
struct audience {
    struct muster_trace_writer *writer; /* may be null */
    struct muster_coverage_watch watch; /* unused unless `seen` is set */
    struct muster_run_log *log;         /* may be null */
    const struct muster_runner *runner;
    bool flushes; /* real programs are slow, so an interrupt would lose much of the run */
};

static void on_record(void *cookie, const struct muster_world *w, const struct muster_record *r)
{
    struct audience *x = cookie;
    if (x->writer)
        muster_trace_record(x->writer, w, r);
    if (x->flushes)
        (void)muster_trace_writer_flush(x->writer); /* closing reports an error */
    if (x->runner->watch)
        x->runner->watch(x->runner->watch_cookie, w, r);
    if (x->watch.seen)
        muster_coverage_record(&x->watch, w, r);
    if (x->log)
        muster_run_log_keep(x->log, w, r);
}

static struct muster_trace_writer *open_trace(const struct muster_runner *r,
                                              const struct muster_scenario *s, const char *path,
                                              struct muster_run_result *result)
{
    char text[512];
    struct muster_trace_writer *writer = muster_trace_create_as(path, s, result->seed, r->compact);
    if (writer && r->trace_limit > 0)
        muster_trace_writer_limit(writer, r->trace_limit);
    if (writer)
        return writer;
    snprintf(text, sizeof text, "cannot create trace '%s': %s", path, strerror(errno));
    muster_run_result_fail(result, MUSTER_CAUSE_IO, "trace", text);
    return NULL;
}

/* error: of closing it. */
static void report_trace(int error, const char *path, struct muster_run_result *result)
{
    char text[512];
    if (error) {
        unlink(path); /* an incomplete trace looks like an interrupted run */
        snprintf(text, sizeof text, "cannot write trace '%s': %s", path, strerror(-error));
        muster_run_result_fail(result, MUSTER_CAUSE_IO, "trace", text);
    } else {
        snprintf(result->trace, sizeof result->trace, "%s", path);
    }
}

void muster_runner_run(struct muster_runner *r, const struct muster_scenario *s, uint64_t seed,
                       const char *trace, struct muster_run_result *result)
{
    const uint32_t scenario = result->scenario;
    struct muster_verdict v = {.code = MUSTER_RUN_INTERNAL};
    struct audience audience;
    memset(&audience, 0, sizeof audience);
    audience.runner = r;
    audience.flushes = trace && (muster_host_of(s)->open || r->may_crash);
    audience.watch.seen = r->coverage;
    const bool is_checked = r->check_all || (r->keeps_passes && muster_runner_confirms(s)) ||
                            (muster_runner_is_due(s, seed) && !r->checks_only_failures);
    audience.log = !r->check_none && (is_checked || muster_runner_confirms(s)) ? &r->log : NULL;
    muster_run_log_begin(&r->log, 1);
    memset(result, 0, sizeof *result);
    result->scenario = scenario;
    result->seed = seed;
    if (trace && !(audience.writer = open_trace(r, s, trace, result)))
        return;
    muster_time before = muster_runner_now();
    bool heard = trace || r->is_watched || r->coverage || audience.log;
    struct muster_arena *arena = r->start ? r->start->arena : &r->first;
    const struct muster_run_order order = {s, seed, arena, r->start, POISON_FIRST,
                                           .sink = heard ? on_record : NULL, .cookie = &audience,
                                           .purpose = r->purpose, .usual = r->usual};
    const bool ran = muster_run_seed(&order, &v, result);
    if (ran)
        result->unreached = muster_unreached(arena, s, &v);
    if (ran && r->coverage) /* other workers share it */
        muster_coverage_add_tried(r->coverage, muster_coverage_tried(arena, s));
    if (ran && r->tally)
        muster_check_tally_add(r->tally, arena);
    if (trace)
        report_trace(muster_trace_close(audience.writer, &v), trace, result);
    result->wall = muster_runner_now() - before;
    if (r->on_failure && result->code != MUSTER_REPORT_PASSED)
        r->on_failure(r->watch_cookie, result);
    if (ran && audience.log && (is_checked || v.code != MUSTER_RUN_PASSED) &&
        v.hash != r->known_hash)
        muster_runner_repeat(r, s, seed, result);
}

void muster_runner_trace(struct muster_runner *r, const struct muster_scenario *s, const char *path,
                         struct muster_run_result *result)
{
    struct muster_verdict v = {.code = MUSTER_RUN_INTERNAL};
    struct muster_trace_writer *writer = open_trace(r, s, path, result);
    if (!writer)
        return;
    struct muster_trace *cached = muster_cache_find_trace(s, result->seed);
    if (cached)
        muster_trace_append(writer, cached, 0, cached->count);
    else
        (void)muster_runner_once(&r->first, s, result->seed, muster_trace_record, writer, &v);
    report_trace(cached ? muster_trace_close_like(writer, cached) : muster_trace_close(writer, &v),
                 path, result);
    muster_trace_free(cached);
}
