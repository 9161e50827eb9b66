/* SPDX-License-Identifier: Apache-2.0 */
/* `muster run` for scenarios over real processes: see run_real.h. */
#include "tools/muster/run/run_real.h"

#include "reports/logs/excerpt.h"
#include "sim/document/document_parts.h"
#include "sim/hosts/command/command_process.h"
#include "sim/runner/jobs.h"
#include "sim/system.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define WHY_ROOM     256
#define SERVICES     4  /* runs for each processor: programs need time to start */
#define DAEMONS      16 /* the same of musterd */
#define LATE_NOTABLE (200 * MUSTER_MILLISECOND)
#define NO_PROGRAMS                                                                                \
    "this program runs no real processes; use `muster` on Linux, and for a custom daemon the "     \
    "scenario from `muster new --daemon`"

static const struct muster_real_runner *runner;

void muster_real_runs_use(const struct muster_real_runner *r)
{
    runner = r;
}

bool muster_host_lacks(const struct muster_scenario *s, enum muster_host_capability needed)
{
    const bool lacks = !(muster_host_of(s)->capabilities & needed);
    char why[WHY_ROOM];
    if (!lacks && muster_runs_daemons(s) && !runner->can_play(s, why, sizeof why)) {
        muster_options_say("%s cannot be run: %s", s->path, why);
        return true;
    }
    if (lacks && needed == MUSTER_HOST_SNAPSHOTS)
        muster_options_say("%s runs real programs, whose state cannot be copied; use `muster fuzz` "
                           "with `time: virtual`%s",
                           s->path,
                           muster_runs_daemons(s) ? "" : ", or `--clock virtual` for crash points");
    else if (lacks && muster_service_is_virtual(s))
        muster_options_say("%s: %s", s->path, NO_PROGRAMS);
    else if (lacks)
        muster_options_say("%s runs real programs in real time, which does not repeat; add "
                           "`time: virtual` to `cluster.config`, or use `--clock virtual`",
                           s->path);
    return lacks;
}

bool muster_clock_applies(const struct muster_scenario *s, const char *clock)
{
    const bool has_daemons = s->process == muster_default_system->process;
    if (!clock || strcmp(clock, MUSTER_TIME_VIRTUAL) == 0 || has_daemons)
        return true;
    if (strcmp(clock, MUSTER_TIME_DAEMONS) == 0)
        muster_options_say("%s is skipped: '--real' runs musterd, which it does not use", s->path);
    else if (!muster_doc_runs_programs(s->root))
        muster_options_say("%s is skipped: its members exist only in the simulator", s->path);
    else
        return true;
    return false;
}

/* ---- before the runs ---- */

static const char *keep(struct muster_real_runs *x, const char *text)
{
    return muster_memory_copy(&x->memory, text, strlen(text));
}

static bool open_folder(struct muster_real_runs *x, char why[WHY_ROOM])
{
    if (x->folder.path[0])
        return true;
    fflush(stdout);
    const int error = runner->open(&x->folder);
    if (error) {
        x->folder.path[0] = 0;
        snprintf(why, WHY_ROOM, "cannot create a directory in $TMPDIR or /tmp: %s",
                 strerror(-error));
    }
    return !error;
}

void muster_real_runs_add(struct muster_real_runs *x, const struct muster_run_request *request,
                          const struct muster_suite_entry *e, struct muster_report_scenario *s)
{
    char why[WHY_ROOM] = NO_PROGRAMS, traces[PATH_MAX + 64];
    const bool is_service = !(muster_host_of(e->scenario)->capabilities & MUSTER_HOST_VIRTUAL_TIME);
    const bool wants_real = request->shared.clock && strcmp(request->shared.clock,
                                                            MUSTER_TIME_REAL) == 0;
    const bool has_daemons = muster_runs_daemons(e->scenario);
    const bool is_virtual =
        has_daemons || (request->shared.clock && !wants_real && muster_host_of(e->scenario)->open);
    if (is_virtual && (!has_daemons || runner->can_play(e->scenario, why, sizeof why)))
        return;
    if (!is_service && !has_daemons && !request->shared.real && !wants_real)
        return;
    x->request = request;
    const bool can_play = runner && runner->can_play(e->scenario, why, sizeof why);
    if (can_play && open_folder(x, why)) {
        if (!e->trace_name)
            muster_memory_short();
        snprintf(traces, sizeof traces, "%s/%s",
                 request->trace_dir ? request->trace_dir : x->folder.path, e->trace_name);
        s->real_traces = keep(x, traces);
        if (x->played++ == 0 && (request->check_all || request->coverage || request->cobertura ||
                                 request->trace_compact))
            muster_options_say("'--check-determinism', '--coverage' and '--trace-compact' have no "
                               "effect on real-time scenarios, such as %s", e->path);
    } else if (can_play || (is_service && !e->change) || (has_daemons && !request->shared.real)) {
        /* It was written for real processes. */
        s->broken = can_play ? MUSTER_REPORT_IO : MUSTER_REPORT_INVALID;
        muster_options_say("%s cannot be run: %s", e->path, why);
        s->problem = keep(x, why);
    } else {
        s->not_played = keep(x, why);
        x->skipped++;
    }
}

uint32_t muster_real_runs_jobs(const struct muster_real_runs *x)
{
    if (x->played == 0)
        return muster_jobs_default();
    const uint32_t jobs = muster_jobs_default() * (x->request->shared.real ? DAEMONS : SERVICES);
    return jobs < MUSTER_JOBS_MAX ? jobs : MUSTER_JOBS_MAX;
}

/* ---- a run ---- */

static void trace_path(char path[PATH_MAX], const struct muster_report_scenario *s, uint64_t seed)
{
    snprintf(path, PATH_MAX, "%s-%" PRIu64 ".jsonl", s->real_traces, seed);
}

/* Whether somebody will read the trace of a run that has passed. */
static bool is_trace_wanted(const struct muster_run_request *r, bool is_first)
{
    if (r->trace_dir)
        return !r->trace_failures;
    return r->shared.html || (r->verbose && is_first);
}

/* Add to the reason of a failure what else may have caused it. */
static void add_hints(struct muster_run_result *result, const struct muster_real_result *real)
{
    char late[32];
    size_t used = strlen(result->text);
    if (real->unmatched[0])
        snprintf(result->text + used, sizeof result->text - used, "\n%s", real->unmatched);
    if (real->late < LATE_NOTABLE)
        return;
    used = strlen(result->text);
    muster_report_duration(real->late, late, sizeof late);
    snprintf(result->text + used, sizeof result->text - used,
             "\nthe machine was busy: it kept muster itself waiting for %s, and maybe members, too",
             late);
}

void muster_real_runs_play(const struct muster_real_runs *x, const struct muster_scenario *scenario,
                           const struct muster_report_scenario *s, uint64_t seed,
                           struct muster_check_tally *tally, struct muster_run_result *result)
{
    char path[PATH_MAX];
    struct muster_real_result real;
    const struct muster_real_request request = {scenario, seed,  &x->folder, path,
                                                tally, x->watch, x->watch_cookie};
    const muster_time before = muster_runner_now();
    trace_path(path, s, seed);
    runner->run(&request, &real);
    *result = (struct muster_run_result){.scenario = result->scenario, .seed = seed};
    muster_run_result_set(result, &real.verdict);
    result->wall = muster_runner_now() - before;
    result->timed = result->timed && result->code != MUSTER_REPORT_INTERNAL;
    result->hung = result->code == MUSTER_REPORT_INTERNAL; /* other seeds would fare no better */
    if (result->code == MUSTER_REPORT_PASSED && !is_trace_wanted(x->request, seed == s->seed_first))
        unlink(path);
    else if (x->request->trace_dir && access(path, R_OK) == 0)
        snprintf(result->trace, sizeof result->trace, "%.*s", (int)sizeof result->trace - 1, path);
    if (result->code != MUSTER_REPORT_PASSED)
        add_hints(result, &real);
}

/* ---- after the runs ---- */

int muster_real_runs_close(struct muster_real_runs *x, uint32_t scenarios)
{
    if (x->folder.path[0])
        runner->close(&x->folder);
    muster_memory_free(&x->memory);
    if (x->skipped == 0 || x->skipped < scenarios)
        return 0;
    muster_options_say("real processes can run none of these scenarios");
    return MUSTER_EXIT_USAGE;
}

struct muster_trace *muster_real_trace(const struct muster_report_scenario *s, uint64_t seed)
{
    char path[PATH_MAX];
    struct muster_diagnostics *ignored = calloc(1, sizeof *ignored);
    trace_path(path, s, seed);
    struct muster_trace *t = ignored ? muster_trace_read(path, ignored) : NULL;
    free(ignored);
    return t;
}

char *muster_real_story(const struct muster_report_scenario *s, uint64_t seed,
                        const struct muster_story_look *look)
{
    char *text = NULL;
    size_t size;
    struct muster_trace *t = muster_real_trace(s, seed);
    FILE *out = t && t->count > 0 ? open_memstream(&text, &size) : NULL;
    if (out) {
        struct muster_story *story = muster_story_tell(t);
        muster_story_print(out, story, look);
        muster_excerpt_print(out, story);
        muster_story_free(story);
        (void)fclose(out);
    }
    muster_trace_free(t);
    return text;
}
