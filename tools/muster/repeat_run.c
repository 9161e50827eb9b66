/* SPDX-License-Identifier: Apache-2.0 */
/* Repeats a run in a child process, to write its trace and to draw its story. */
#include "tools/muster/program_obstacles.h"
#include "config/yaml/inert_text.h"
#include "reports/logs/excerpt.h"
#include "reports/story/clues.h"
#include "sim/hosts/command/command_process.h"
#include "sim/runner/finding_file.h"
#include "tools/muster/repeat_run.h"
#include "sim/runner/jobs.h"
#include "sim/runner/run_cache.h"
#include "sim/runner/subprocess.h"
#include "sim/runner/temporary_file.h"
#include "sim/runner/watchdog.h"
#include "tools/muster/baseline_run.h"
#include "tools/muster/disk_damage.h"
#include "tools/muster/options.h"
#include "tools/muster/replay/replay_inspect.h"
#include "tools/muster/trace_file.h"

#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#define STORY_RECORDS_MAX 1000000 /* of a longer run without a trace file no story is told */
#define FINDING_TRACE_MIB 64
#define EXIT_CUT          99 /* of a child whose trace has reached its limit */

struct repetition {
    const struct muster_scenario *scenario;
    struct muster_trace_writer *writer; /* may be null */
    const char *trace;                  /* path of the trace */
    bool in_memory;                     /* it is no file: keep it short */
    bool compact;
    muster_time until; /* the first record after this time is the last */
    uint64_t limit;    /* in bytes; 0: none */
};

/* Delete a trace that could not be written: half a trace looks like a run that was cut off. */
static void drop_trace(struct repetition *x)
{
    muster_trace_writer_close(x->writer, NULL);
    x->writer = NULL;
    if (!x->in_memory)
        unlink(x->trace);
    else if (truncate(x->trace, 0) != 0)
        exit(1); /* its story would end early */
}

/* Every record is written at once, so that it survives a crash of the code under test. */
static void on_record(void *cookie, const struct muster_world *w, const struct muster_record *r)
{
    struct repetition *x = cookie;
    if (!x->writer)
        return;
    const bool is_cut = x->limit > 0 && muster_trace_writer_size(x->writer) >= x->limit;
    muster_trace_record(x->writer, w, r);
    if (muster_trace_writer_flush(x->writer) != 0 ||
        (x->in_memory && r->number > STORY_RECORDS_MAX))
        drop_trace(x);
    if (is_cut || r->time > x->until)
        _exit(is_cut ? EXIT_CUT : 0); /* guards clean up, as after an interrupt */
}

/* Only the records are taken, because the header names the scenario's files. */
static _Noreturn void copy_and_exit(struct repetition *x, const struct muster_trace *cached)
{
    if (x->in_memory && cached->count > STORY_RECORDS_MAX) {
        drop_trace(x);
        exit(0);
    }
    muster_trace_append(x->writer, cached, 0, cached->count);
    const bool is_cut = x->limit > 0 && muster_trace_writer_size(x->writer) >= x->limit;
    if (muster_trace_close_like(x->writer, cached) != 0)
        unlink(x->trace);
    exit(is_cut ? EXIT_CUT : 0);
}

static _Noreturn void run_child(struct repetition *x, uint64_t seed)
{
    struct muster_arena arena;
    struct muster_verdict v;
    muster_watchdog_shorten(); /* a run that hangs now has hung before */
    x->writer = muster_trace_create_as(x->trace, x->scenario, seed, x->compact);
    if (x->writer && x->limit > 0)
        muster_trace_writer_limit(x->writer, x->limit);
    const struct muster_trace *cached =
        x->writer && x->until == MUSTER_NEVER ? muster_cache_find_trace(x->scenario, seed) : NULL;
    if (cached)
        copy_and_exit(x, cached);
    if (muster_arena_map(&arena, MUSTER_RUNNER_ARENA, NULL) == 0 &&
        muster_runner_once(&arena, x->scenario, seed, on_record, x, &v) && x->writer &&
        muster_trace_close(x->writer, &v) != 0)
        unlink(x->trace);
    exit(0);
}

_Noreturn void muster_repeat_in_child(const struct muster_scenario *s, uint64_t seed,
                                      const char *trace, muster_time until)
{
    struct repetition x = {.scenario = s, .trace = trace, .compact = true, .until = until};
    run_child(&x, seed);
}

static pid_t start_repetition(struct repetition x, uint64_t seed)
{
    const pid_t pid = muster_subprocess_fork(true); /* its messages were printed the first time */
    if (pid == 0)
        run_child(&x, seed);
    return pid;
}

/* is_short: keep the trace in memory, and give up if it gets long. */
static struct muster_trace *temporary_trace(const struct muster_scenario *s, uint64_t seed,
                                            muster_time until, bool is_short)
{
    static struct muster_diagnostics ignored;
    struct muster_temporary_file file;
    if (!(is_short ? muster_temporary_file_open(&file) : muster_temporary_file_open_large(&file)))
        return NULL;
    const struct repetition x = {
        .scenario = s, .trace = file.path, .in_memory = is_short, .compact = true, .until = until};
    const bool has_ended = muster_wait_unless_interrupted(start_repetition(x, seed)) != -1;
    if (has_ended && until == MUSTER_NEVER && muster_cache_reserve_trace(s) > 0)
        muster_cache_add_trace(s, seed, &file); /* a report may follow the story */
    struct muster_trace *t = has_ended ? muster_trace_file_verified(file.path, &ignored) : NULL;
    muster_temporary_file_close(&file);
    return t;
}

struct muster_trace *muster_repeat_trace(const struct muster_scenario *s, uint64_t seed,
                                         muster_time until)
{
    return temporary_trace(s, seed, until, false);
}

/* Draw the story of a trace, which may be null, and free the trace. Null: there is none. */
static char *draw_story(const struct muster_scenario *s, struct muster_trace *trace,
                        const struct muster_story_look *look)
{
    char *text = NULL;
    size_t size;
    FILE *out = trace && trace->count > 0 ? open_memstream(&text, &size) : NULL;
    if (out) {
        struct muster_story *story = muster_story_tell(trace);
        struct muster_wordings *baseline = trace->property ? muster_baseline_run(s, trace) : NULL;
        story->baseline = baseline;
        if (trace->property && trace->text && s->expect_failure &&
            strcmp(trace->property, s->expect_failure->name) == 0)
            muster_inert_printf(out, "    the expected failure: %s\n\n", trace->text);
        muster_clues_print(out, trace);
        muster_story_print(out, story, look);
        if (!muster_clues_blame_dependency(trace))
            muster_disk_damage_print(out, trace);
        muster_excerpt_print(out, story);
        muster_story_free(story);
        free(baseline);
        muster_replay_print_backtrace(out, trace, s);
        muster_program_obstacles_print(out, trace, s->date);
        (void)fclose(out);
    }
    muster_trace_free(trace);
    return text;
}

/* Nobody has asked for the trace beside a finding, so its size is limited. False if it was cut. */
static bool write_trace(struct repetition x, uint64_t seed)
{
    struct muster_memory m = {0};
    if (strcmp(x.trace, muster_finding_trace_path(x.scenario->path, &m)) == 0)
        x.limit = (uint64_t)FINDING_TRACE_MIB << 20;
    muster_memory_free(&m);
    const int status = muster_subprocess_wait(start_repetition(x, seed));
    if (x.limit == 0 || !WIFEXITED(status) || WEXITSTATUS(status) != EXIT_CUT)
        return true;
    muster_options_say("note: '%s' stops at %d MiB, before the failure; `muster run %s` with "
                       "'--html' or '--trace-dir' shows the whole run",
                       x.trace, FINDING_TRACE_MIB, x.scenario->path);
    return false;
}

char *muster_repeat_story(const struct muster_scenario *s, uint64_t seed, const char *trace,
                          const struct muster_story_look *look)
{
    static struct muster_diagnostics ignored;
    struct muster_trace *t = trace ? muster_trace_file_verified(trace, &ignored) : NULL;
    return draw_story(
        s, t ? t : temporary_trace(s, seed, MUSTER_NEVER, !muster_service_is_virtual(s)), look);
}

char *muster_repeat_run(const struct muster_scenario *s, uint64_t seed, const char *trace,
                        bool compact, const struct muster_story_look *look)
{
    const struct repetition x = {
        .scenario = s, .trace = trace, .compact = compact, .until = MUSTER_NEVER};
    if (trace && !write_trace(x, seed))
        trace = NULL;
    return look ? muster_repeat_story(s, seed, trace, look) : NULL;
}
