/* SPDX-License-Identifier: Apache-2.0 */
/* See explore_crashes.h. */
#include "tools/muster/explore/explore_crashes.h"

#include "config/yaml/inert_text.h"
#include "reports/printed_text.h"
#include "sim/hosts/command/command_process.h"
#include "sim/judge/recovery/recovery_wait.h"
#include "sim/search/crash_points.h"
#include "sim/shrink/known_finding.h"

#include <errno.h>
#include <limits.h>
#include <string.h>
#include <unistd.h>

#define LISTED_MAX MUSTER_EXPLORE_FINDINGS_MAX /* failing points, and findings */
#define DOWNTIME   (100 * MUSTER_MILLISECOND)

struct crash_explorer {
    struct muster_explore_options options;
    const struct muster_scenario *scenario;
    const char *program;
    const struct muster_registry *registry;
    bool *is_selected; /* by node */
    struct muster_memory memory;
    struct muster_crash_search *search;
    struct muster_explore_results *results;
    muster_time shown_at, expect_until;
};

static void show_progress(void *cookie, const struct muster_crash_totals *t)
{
    struct crash_explorer *x = cookie;
    const bool is_terminal = isatty(STDERR_FILENO);
    muster_printed_flush(stdout);
    if (is_terminal || muster_runner_now() - x->shown_at >= 10 * MUSTER_SECOND) {
        x->shown_at = muster_runner_now();
        fprintf(stderr, "%u of %u crash points tried, %u failed%c", t->done, t->points, t->failed,
                is_terminal ? '\r' : '\n');
    }
}

static void print_story(const struct crash_explorer *x, uint32_t point, const char *path)
{
    const struct muster_run_result run = *muster_crash_failure(x->search, point);
    struct muster_scenario *s = muster_crash_scenario(x->search, point);
    muster_inert_printf(stdout, "\nFAILED  %s%s: %s\n", run.property,
                        muster_cause_traits(run.cause).note, run.text);
    muster_explore_add_finding(x->results, &run, s, path, x->program);
    muster_scenario_free(s);
}

static int save_finding(struct crash_explorer *x, uint32_t point)
{
    const struct muster_doc *own, *input = muster_crash_input(x->search, point, &own);
    struct muster_finding_file file = {.registry = x->registry,
                                       .program = x->program,
                                       .memory = &x->memory,
                                       .origin = x->scenario,
                                       .failure = *muster_crash_failure(x->search, point)};
    return muster_explore_keep(x->results, &file, input, own, x->options.output, NULL);
}

/* Saves the earliest point of each distinct failure. Returns the exit code. */
static int save_findings(struct crash_explorer *x)
{
    struct muster_failure_key keys[LISTED_MAX + 1];
    uint32_t count = 0;
    int code = 0;
    for (uint32_t point = 1; point <= muster_crash_search_totals(x->search)->points; point++) {
        const struct muster_run_result *run = muster_crash_failure(x->search, point);
        uint32_t i = 0;
        if (!run)
            continue;
        code = muster_more_severe(code, run->code);
        muster_failure_key_make(x->scenario, MUSTER_FAILURE_OF(run), &keys[count]);
        while (strcmp(keys[i].symptom, keys[count].symptom) != 0)
            i++;
        if (i == count && count < LISTED_MAX) {
            code = muster_more_severe(code, save_finding(x, point));
            count++;
        }
    }
    return code;
}

static int judge_checks(struct crash_explorer *x, const struct muster_crash_totals *t)
{
    struct muster_check_runs runs = {.scope = MUSTER_CHECKS_OF_CRASH_POINTS,
                                     .count = t->runs.all,
                                     .is_complete = t->done == t->points && t->failed == 0,
                                     .has_failed = t->failed > 0,
                                     .is_idle = t->runs.idle == t->runs.all};
    for (uint32_t i = 0; i < x->scenario->property_count; i++)
        runs.exercised[i] = t->runs.exercised[i];
    runs.has_late_crashes =
        t->points > 0 && muster_crash_operation(x->search, t->points)->time > x->expect_until;
    if (t->runs.idle > 0)
        printf("in %u of %u runs a property was not exercised; a longer workload would help\n",
               t->runs.idle, t->runs.all);
    return muster_explore_judge(x->results, &runs, x->options.input, x->program);
}

static int report(struct crash_explorer *x)
{
    const struct muster_crash_totals *t = muster_crash_search_totals(x->search);
    const uint32_t total = t->points;
    int code = save_findings(x);
    char time[32];
    x->results->crashes = *t;
    muster_explore_add_mistakes(x->results, &t->mistakes);
    printf("\n%u crash point%s, %u fail%s\n", t->done, t->done == 1 ? "" : "s", t->failed,
           t->failed == 1 ? "s" : "");
    for (uint32_t point = 1, listed = 0; point <= total; point++) {
        const struct muster_crash_operation *p = muster_crash_operation(x->search, point);
        const struct muster_run_result *run = muster_crash_failure(x->search, point);
        if (!run || ++listed > LISTED_MAX)
            continue;
        muster_report_instant(p->time, time, sizeof time);
        muster_inert_printf(stdout, "  %s  %s  %s %s: %s\n", time, x->scenario->names[p->node],
                            muster_event_type(p->kind)->name, p->path, run->property);
    }
    if (t->failed > LISTED_MAX)
        printf("  and %u more\n", t->failed - LISTED_MAX);
    code = muster_more_severe(code, judge_checks(x, t));
    if (t->done < total)
        printf("not exhausted: %u were not tried\n", total - t->done);
    if (muster_interrupted && code == 0)
        return MUSTER_EXIT_INTERRUPTED;
    return code ? code : t->done < total ? MUSTER_REPORT_UNMET : 0;
}

static int search(struct crash_explorer *x, const struct muster_options *o,
                  const struct muster_crash_options *bound)
{
    char from[32], until[32];
    muster_report_instant(x->options.bound.from, from, sizeof from);
    muster_report_instant(x->options.bound.until, until, sizeof until);
    printf("%s: a power failure and a kill after each file operation from %s to %s\n",
           x->scenario->name, from, until);
    x->search = muster_crash_search_open(bound);
    if (!x->search)
        return MUSTER_EXIT_INTERNAL;
    if (muster_interrupted)
        return MUSTER_EXIT_INTERRUPTED;
    if (muster_crash_failure(x->search, 0)) {
        print_story(x, 0, x->options.input);
        printf("\nthe scenario fails without an added crash\n");
        return muster_crash_failure(x->search, 0)->code;
    }
    if (x->results->written.failure.code != 0 && !x->scenario->expect_failure)
        return judge_checks(x, &(struct muster_crash_totals){0});
    const uint32_t points = muster_crash_search_totals(x->search)->points;
    if (points > MUSTER_CRASH_POINTS_MAX)
        return muster_options_usage(o, "%u crash points are more than %d; narrow them with "
                                       "'--from' and '--until'", points, MUSTER_CRASH_POINTS_MAX);
    if (points == 0) {
        printf("nothing was tested: there is no file operation in that time\n");
        return MUSTER_REPORT_UNMET;
    }
    const bool has_run = muster_crash_search_run(x->search);
    if (isatty(STDERR_FILENO))
        fputs("\033[K", stderr);
    return has_run ? report(x) : MUSTER_EXIT_INTERNAL;
}

static int fit_options(struct crash_explorer *x, const struct muster_options *o)
{
    const struct muster_scenario *s = x->scenario;
    struct muster_bound *b = &x->options.bound;
    const char *name = x->options.node;
    const muster_dur downtime = x->options.has_lengths ? b->length[0] : DOWNTIME;
    bool has_node = false;
    if (x->options.for_models)
        return muster_options_usage(o, "'%s' applies only to models", x->options.for_models);
    if (s->disk_model == MUSTER_MODEL_DURABLE)
        return muster_options_usage(o, "a crash loses nothing here; add 'disk: {model: linux}'");
    if (x->options.has_lengths && b->length_count != 1)
        return muster_options_usage(o, "'--for' needs one time, for which a node stays down");
    for (uint32_t p = 0; p < s->members; p++) {
        const uint32_t group = muster_group_of(s, p);
        x->is_selected[p] = !name || strcmp(name, s->names[p]) == 0 ||
                            (group < s->group_count && strcmp(name, s->groups[group].name) == 0);
        has_node |= x->is_selected[p];
    }
    if (!has_node)
        return muster_options_usage(o, "there is no node or group '%s'", name);
    /* A late crash needs a run that waits for recovery. */
    const bool waits = s->recovery == MUSTER_RECOVERY_REQUIRED;
    x->expect_until = b->until == MUSTER_NEVER ? s->duration / 5 * 4 : b->until;
    b->until = b->until == MUSTER_NEVER && waits ? s->duration : x->expect_until;
    if (waits ? downtime > recovery_wait_limit(s)
              : muster_time_add(b->until, downtime) >= s->duration)
        return muster_options_usage(o, "a node needs time to recover; lower '--until' or '--for'");
    b->length_count = 0;
    const int code = muster_explore_options_fit(o, s, &x->options);
    b->length[0] = downtime;
    return code;
}

int muster_explore_crash_points(const struct muster_options *o,
                                const struct muster_explore_options *options,
                                const struct muster_registry *registry, struct muster_scenario *s,
                                struct muster_explore_results *results)
{
    struct crash_explorer x = {.options = *options, .scenario = s, .program = o->argv[0],
                               .results = results, .shown_at = muster_runner_now()};
    x.registry = registry;
    x.is_selected = muster_memory_take(&x.memory, s->members * sizeof *x.is_selected);
    int code = fit_options(&x, o);
    if (code == 0)
        code = muster_explore_begin(results, &x.options, s, registry);
    const struct muster_crash_options bound = {
        .scenario = s,
        .path = options->input,
        .registry = registry,
        .is_selected = x.is_selected,
        .seed = x.options.seed,
        .from = x.options.bound.from,
        .until = x.options.bound.until,
        .expect_until = x.expect_until,
        .tally = results->written.tally,
        .downtime = x.options.bound.length[0],
        .deadline = muster_time_add(muster_runner_now(), options->shared.time),
        .cpu_deadline = options->shared.cpu_time,
        .workers = options->shared.jobs,
        .say = muster_options_say,
        .progress = show_progress,
        .cookie = &x};
    if (code == 0)
        code = search(&x, o, &bound);
    muster_crash_search_close(x.search);
    muster_memory_free(&x.memory);
    return code;
}
