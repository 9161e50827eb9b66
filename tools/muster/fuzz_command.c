/* SPDX-License-Identifier: Apache-2.0 */
/* `muster fuzz`: prepares a campaign (sim/runner/fuzz.h), and prints its progress and results. */
#include "tools/muster/fuzz_command.h"

#include "config/yaml/inert_text.h"
#include "reports/coverage_report.h"
#include "sim/runner/outside_state.h"
#include "tools/muster/failure.h"
#include "tools/muster/found_warnings.h"
#include "tools/muster/repeat_run.h"

#include <errno.h>
#include <inttypes.h>
#include <limits.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#define PROGRESS_EVERY (200 * MUSTER_MILLISECOND)

static void show_progress(const struct muster_fuzz *x, const struct muster_fuzz_finding *shrinking)
{
    static muster_time shown;
    if (shrinking) {
        fprintf(stderr, "\r\033[K%" PRIu64 " runs; making %s smaller", x->runs,
                shrinking->property);
        return;
    }
    muster_time now = muster_runner_now();
    if (now - shown < PROGRESS_EVERY)
        return;
    shown = now;
    uint64_t ms = (now - x->started) / MUSTER_MILLISECOND + 1;
    fprintf(stderr,
            "\r\033[K%" PRIu64 " runs, %" PRIu64 "/s, %" PRIu64 " events/s, %u cells, %" PRIu64
            " kept, "
            "%" PRIu64 " failed (%u ways)",
            x->runs, x->runs * 1000 / ms, x->events / ms * 1000, (unsigned)x->cells, x->kept_count,
            x->failed, (unsigned)x->ways);
}

/* Write the trace of a finding beside it. */
static void write_trace(const struct muster_fuzz *x, const struct muster_fuzz_finding *f,
                        const char *text, uint64_t seed)
{
    static struct muster_diagnostics d;
    char trace[PATH_MAX];
    snprintf(trace, sizeof trace, "%.*s.jsonl", (int)strlen(f->path) - 5, f->path);
    memset(&d, 0, sizeof d);
    struct muster_scenario *s = muster_fuzz_load_text(x, f->path, text, &d);
    if (s)
        free(muster_repeat_run(s, seed, trace, false, NULL));
    muster_scenario_free(s);
}

static bool is_only_counted(const struct muster_fuzz_finding *f)
{
    return !f->same && !f->path[0];
}

/* Print one line for all findings of a property that were not shrunk, at the first of them. */
static void print_counted(const struct muster_fuzz *x, uint32_t first)
{
    const char *property = x->findings[first].property;
    uint32_t ways = 0, kept = 0;
    for (uint32_t i = 0; i < x->finding_count; i++) {
        if (!is_only_counted(&x->findings[i]) || strcmp(x->findings[i].property, property) != 0)
            continue;
        if (i < first)
            return;
        ways++;
        kept += x->findings[i].is_set_aside;
    }
    printf("%u more %s of %s, ", (unsigned)ways, ways == 1 ? "way" : "ways", property);
    if (kept == ways)
        muster_inert_printf(stdout, "in %s/unshrunk\n", x->request.out);
    else
        puts("not written");
}

static void print_finding(const struct muster_fuzz *x, const struct muster_fuzz_finding *f)
{
    char label[sizeof f->property + 32];
    snprintf(label, sizeof label, "%s%s", f->property, muster_failure_kind_note(f->kind));
    printf("%-24s  %6" PRIu64 " %-5s  ", label, f->count, f->count == 1 ? "time" : "times");
    if (f->unrepeatable) {
        printf("not repeatable: %s\n    it fails like this only after other runs in the same "
               "process: the code under test\n    keeps state outside of its block, such as a "
               "static variable\n",
               f->path);
        return;
    }
    muster_failure_print_run(stdout, x->program, f->path);
    puts(f->code == MUSTER_REPORT_DIVERGED ? " --check-determinism" : "");
    for (const char *line = f->difference; *line;) {
        const size_t length = strcspn(line, "\n");
        muster_inert_printf(stdout, "    %.*s\n", (int)length, line);
        line += length + (line[length] != 0);
    }
}

static void print_findings(const struct muster_fuzz *x)
{
    for (uint32_t i = 0; i < x->finding_count; i++)
        if (x->findings[i].path[0])
            print_finding(x, &x->findings[i]);
    for (uint32_t i = 0; i < x->finding_count; i++)
        if (is_only_counted(&x->findings[i]))
            print_counted(x, i);
}

/* Print the properties that a scenario names and no run has checked: they could not fail. */
static void print_unjudged(struct muster_fuzz_command *c)
{
    for (uint32_t i = 0; i < c->suite.count; i++) {
        const struct muster_scenario *s = c->suite.at[i].scenario;
        for (uint32_t k = 0; s && !s->expect_failure && k < s->property_count; k++) {
            const struct muster_property *p = s->properties[k].property;
            const uint32_t key = muster_fuzz_property_key(p);
            if (s->properties[k].named && muster_fuzz_add_judged(&c->campaign, key)) /* only once */
                printf("%s was never put to the test\n", p->name);
        }
    }
}

/* A campaign does not pass if the runs of one of its scenarios could not have failed. */
static void check_exercised(struct muster_fuzz_command *c)
{
    struct muster_fuzz *x = &c->campaign;
    if (x->invalid >= x->runs)
        x->code = muster_report_graver(x->code, MUSTER_EXIT_INVALID);
    for (uint32_t i = 0; c->suite.count > 0 && i < x->frame_count; i++) {
        if (x->turns[i].runs == 0) {
            printf("%s got no run; raise '--runs' or '--time'\n", x->frames[i].name);
        } else if (!x->turns[i].exercised) {
            printf("FAILED  %s%s: no run checked a property under `always` or `eventually`\n",
                   x->frames[i].name, muster_failure_kind_note(MUSTER_FAILURE_NOT_EXERCISED));
            x->code = muster_report_graver(x->code, MUSTER_REPORT_UNMET);
        }
    }
}

static void print_summary(struct muster_fuzz_command *c, enum muster_jobs_end end)
{
    struct muster_fuzz *x = &c->campaign;
    char wall[32], simulated[32];
    muster_dur took = muster_runner_now() - x->started;
    muster_report_duration(took, wall, sizeof wall);
    muster_report_duration(x->simulated, simulated, sizeof simulated);
    if (x->progress)
        fputs("\r\033[K", stderr);
    muster_mistakes_print(&x->mistakes);
    if (x->runner.goals && !(x->request.stops_at_first && x->failed > 0))
        muster_goals_print(x->runner.goals);
    print_findings(x);
    if (x->runs > 0 && !(x->request.stops_at_first && x->failed > 0))
        print_unjudged(c);
    if (x->runs > 0 && x->failed == 0 && end == MUSTER_JOBS_DONE)
        check_exercised(c);
    if (x->runs > 0 && !c->quiet)
        muster_fuzz_print_excluded(c);
    if (c->quiet && x->finding_count == 0 && end == MUSTER_JOBS_DONE)
        return;
    if (x->failed == 0)
        muster_fuzz_print_untried(c);
    printf("%s%" PRIu64 " %s, %s in %s, %u cells, %" PRIu64 " kept: %" PRIu64 " failed in %u %s\n",
           end == MUSTER_JOBS_INTERRUPTED ? "interrupted after " : "", x->runs,
           x->runs == 1 ? "run" : "runs", simulated, wall, (unsigned)x->cells, x->kept_count,
           x->failed, (unsigned)x->ways, x->ways == 1 ? "way" : "ways");
    if (x->invalid > 0)
        printf("%" PRIu64 " inputs were not valid scenarios\n", x->invalid);
}

/* ---- before and after ---- */

/* Create a folder and its parents where they are missing, and check that it is writable. */
static int make_folder(const char *path)
{
    struct stat st;
    char part[PATH_MAX];
    for (const char *slash = strchr(path + 1, '/'); slash; slash = strchr(slash + 1, '/')) {
        snprintf(part, sizeof part, "%.*s", (int)(slash - path), path);
        (void)mkdir(part, 0777);
    }
    errno = 0;
    if (mkdir(path, 0777) != 0 && (stat(path, &st) != 0 || !S_ISDIR(st.st_mode))) {
        muster_options_say("cannot create folder '%s': %s", path, strerror(errno));
        return MUSTER_EXIT_IO;
    }
    if (access(path, W_OK | X_OK) == 0)
        return 0;
    muster_options_say("cannot write into folder '%s': %s", path, strerror(errno));
    return MUSTER_EXIT_IO;
}

/* Check before hours of work that all outputs can be written. */
static int prepare_outputs(struct muster_fuzz_command *c)
{
    struct muster_fuzz *x = &c->campaign;
    int code = 0;
    if (x->request.corpus)
        code = make_folder(x->request.corpus);
    if (x->request.out)
        code = muster_report_graver(code, make_folder(x->request.out));
    if (c->coverage) {
        struct muster_coverage *none = calloc(1, sizeof *none);
        code = muster_report_graver(code, none ? muster_coverage_save(c->coverage, none)
                                               : MUSTER_EXIT_INTERNAL);
        free(none);
    }
    return code;
}

/* Findings may not be repeatable with such state, so say it before the work. One scenario is
 * enough: a program wraps one library. */
static void look_for_outside_state(const struct muster_fuzz_command *c)
{
    struct muster_outside_state found;
    if (c->suite.count == 0)
        return;
    muster_outside_state_find(c->suite.at[0].scenario, &found);
    if (found.statics[0])
        muster_options_say("warning: %s", found.statics);
    if (found.heap[0])
        muster_options_say("warning: %s", found.heap);
}

static int start_campaign(struct muster_fuzz_command *c)
{
    struct muster_fuzz *x = &c->campaign;
    const struct muster_suite_request request = {.registry = x->registry, .time = c->time};
    if (c->suite.paths.count > 0)
        muster_suite_load(&c->suite, &request);
    c->campaign.runner.goals = muster_subprocess_share(sizeof(struct muster_goals));
    int code = c->suite.code ? c->suite.code : muster_fuzz_make_frames(c);
    if (code || (code = prepare_outputs(c)))
        return code;
    look_for_outside_state(c);
    x->progress = !c->quiet && isatty(STDERR_FILENO) ? show_progress : NULL;
    muster_catch_interrupts();
    enum muster_jobs_end end = muster_fuzz_campaign(x, c->merge.at, c->merge.count);
    if (c->coverage) /* before the summary, whose reader may have gone */
        x->code = muster_report_graver(x->code, muster_coverage_save(c->coverage, &x->coverage));
    print_summary(c, end);
    if (end == MUSTER_JOBS_FAILED)
        x->code = MUSTER_EXIT_INTERNAL;
    return end == MUSTER_JOBS_INTERRUPTED && x->code == 0 ? MUSTER_EXIT_INTERRUPTED : x->code;
}

static int run(struct muster_options *o, const struct muster_registry *registry)
{
    struct muster_fuzz_command *c = calloc(1, sizeof *c);
    if (!c)
        muster_memory_short();
    c->campaign.registry = registry;
    c->campaign.program = o->argv[0];
    c->campaign.say = muster_options_say;
    c->campaign.found = write_trace;
    int code = muster_fuzz_read(o, c);
    if (code == 0)
        code = start_campaign(c);
    muster_subprocess_unshare(c->campaign.runner.goals, sizeof(struct muster_goals));
    muster_fuzz_free_frames(c);
    muster_paths_free(&c->merge);
    muster_suite_free(&c->suite);
    free(c);
    return code;
}

const struct muster_command muster_command_fuzz = {
    .name = "fuzz",
    .operands = "[SCENARIO…]",
    .summary = "search for failures with random scenarios, guided by coverage",
    .options = muster_fuzz_options,
    .run = run,
};
