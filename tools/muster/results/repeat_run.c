/* SPDX-License-Identifier: Apache-2.0 */
/* See repeat_run.h. */
#include "config/yaml/inert_text.h"
#include "reports/logs/baseline_run.h"
#include "reports/logs/excerpt.h"
#include "reports/story/blame.h"
#include "reports/story/clues.h"
#include "sim/campaign/finding_file.h"
#include "sim/hosts/command/command_process.h"
#include "sim/os/temporary_file.h"
#include "sim/runner/run_cache.h"
#include "sim/runner/run_costs.h"
#include "sim/runner/trace_run.h"
#include "sim/trace/joint_failure.h"
#include "tools/muster/cli/options.h"
#include "tools/muster/cli/trace_file.h"
#include "tools/muster/replay/replay_inspect.h"
#include "tools/muster/results/program_obstacles.h"
#include "tools/muster/results/repeat_run.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#define STORY_RECORDS_MAX 1000000 /* of a longer run without a trace file no story is told */
#define FINDING_TRACE_MIB 64
#define BLAME_TIME        (6 * MUSTER_SECOND) /* of the CPU, at least */

/* is_short: keep the trace in memory, and give up if it gets long. */
static struct muster_trace *temporary_trace(const struct muster_scenario *s, uint64_t seed,
                                            muster_time until, bool is_short)
{
    static struct muster_diagnostics ignored;
    struct muster_temporary_file file;
    if (!(is_short ? muster_temporary_file_open(&file) : muster_temporary_file_open_large(&file)))
        return NULL;
    struct muster_trace_run x = {file.path, true, until,
                                 .records_max = is_short ? STORY_RECORDS_MAX : 0,
                                 .wait = muster_experiment_wait_interruptibly};
    const bool has_ended = muster_trace_run(s, seed, &x);
    if (x.error && !is_short)
        muster_options_say("cannot write a temporary trace in $TMPDIR or /tmp: %s",
                           strerror(x.error));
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

static muster_dur blame_time = BLAME_TIME;

void muster_repeat_allow_experiments(muster_dur cpu)
{
    blame_time = muster_time_max(cpu, BLAME_TIME);
}

/* Draw the story of a trace, which may be null, and free the trace. Null: there is none. */
static char *draw_story(const struct muster_scenario *s, struct muster_trace *trace,
                        const struct muster_story_look *look,
                        const struct muster_run_source *source)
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
        const struct muster_run_cost seeds = muster_cost_of(MUSTER_FOR_SEED);
        muster_blame_files(s, (struct muster_blame_text){0}, trace,
                           seeds.cpu / muster_time_max(seeds.runs, 1), blame_time,
                           muster_options_say);
        const long before_clues = ftell(out);
        muster_certificate_hint_print(out, trace, s->date);
        muster_clues_print(out, trace);
        fputs(ftell(out) > before_clues ? "\n" : "", out);
        muster_story_print(out, story, look);
        if (!muster_clues_blame_dependency(trace))
            muster_disk_damage_print(out, trace);
        if (source)
            muster_disk_damage_print_copy(out, trace, source);
        muster_excerpt_print(out, story);
        muster_story_free(story);
        free(baseline);
        muster_replay_print_backtrace(out, trace, s);
        muster_program_obstacles_print(out, trace);
        (void)fclose(out);
    }
    muster_trace_free(trace);
    return text;
}

enum muster_trace_saving muster_repeat_save(const struct muster_scenario *s, uint64_t seed,
                                            const char *trace, bool compact)
{
    struct muster_trace_run x = {trace, compact, MUSTER_NEVER};
    struct muster_memory m = {0};
    /* Nobody has asked for the trace beside a finding, so its size is limited. */
    if (strcmp(trace, muster_finding_trace_path(s->path, &m)) == 0)
        x.limit = (uint64_t)FINDING_TRACE_MIB << 20;
    muster_memory_free(&m);
    if (!muster_trace_run(s, seed, &x)) {
        muster_options_say("cannot write the trace '%s': %s", trace, strerror(x.error));
        return MUSTER_TRACE_LOST;
    }
    if (!x.is_cut)
        return MUSTER_TRACE_SAVED;
    muster_options_say("note: '%s' stops at %d MiB, before the failure; `muster run %s` with "
                       "'--html' or '--trace-dir' shows the whole run",
                       trace, FINDING_TRACE_MIB, s->path);
    return MUSTER_TRACE_SHORTENED;
}

int muster_repeat_mark_failed(const struct muster_scenario *s, const char *trace, bool compact,
                              const struct muster_report_failure *f)
{
    static struct muster_diagnostics ignored;
    struct muster_trace *t = muster_trace_file_verified(trace, &ignored);
    if (!t)
        return 0; /* it has no last line */
    struct muster_memory m = {0};
    const char *fresh = muster_text_joined(trace, ".new", &m);
    struct muster_trace_writer *w = muster_trace_create_as(fresh, s, t->seed, compact);
    int error = w ? 0 : errno;
    if (w) {
        muster_trace_append(w, t, 0, t->count);
        struct muster_trace failed = *t;
        (void)strcpy(failed.verdict, "unmet");
        failed.property = f->property;
        failed.text = f->text;
        failed.evidence = f->evidence;
        if (failed.evidence.reason == MUSTER_REASON_NONE)
            failed.evidence.reason = MUSTER_REASON_EXPECTATION;
        (void)strcpy(failed.evidence.detail, MUSTER_DETAIL_OF_ALL_SEEDS);
        failed.failed_at = t->count > 0 ? muster_trace_at(t, t->count - 1)->time : 0;
        failed.failed_record = t->count;
        error = -muster_trace_close_like(w, &failed);
    }
    if (!error && rename(fresh, trace) != 0)
        error = errno;
    if (error) {
        (void)remove(fresh);
        muster_options_say("cannot write the trace '%s': %s", trace, strerror(error));
    }
    muster_memory_free(&m);
    muster_trace_free(t);
    return error ? MUSTER_EXIT_IO : 0;
}

char *muster_repeat_story(const struct muster_scenario *s, uint64_t seed, const char *trace,
                          const struct muster_story_look *look,
                          const struct muster_run_source *source)
{
    static struct muster_diagnostics ignored;
    struct muster_trace *t = trace ? muster_trace_file_verified(trace, &ignored) : NULL;
    if (!t)
        t = temporary_trace(s, seed, MUSTER_NEVER, !muster_service_is_virtual(s));
    return draw_story(s, t, look, source);
}
