/* SPDX-License-Identifier: Apache-2.0 */
/* `muster explore` tries every run of a scenario within a bound. */
#include "config/yaml/document_write.h"
#include "config/yaml/inert_text.h"
#include "reports/printed_text.h"
#include "reports/report.h"
#include "sim/document/document_parts.h"
#include "sim/document/search_keys.h"
#include "sim/explore/state_digest.h"
#include "sim/explore/symmetry.h"
#include "sim/hosts.h"
#include "sim/judge/all_runs/must_reach.h"
#include "sim/runner/jobs.h"
#include "sim/runner/watchdog.h"
#include "sim/scenario/stored/migration.h"
#include "sim/scenario/time_option.h"
#include "sim/system.h"
#include "tools/muster/cli/output_checks.h"
#include "tools/muster/cli/paths.h"
#include "tools/muster/cli/standard_input.h"
#include "tools/muster/explore/explore_crashes.h"
#include "tools/muster/explore/explore_options.h"
#include "tools/muster/explore/explore_progress.h"
#include "tools/muster/results/result_files.h"
#include "tools/muster/run/run_real.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define SHOW_EVERY  MUSTER_SECOND         /* on a terminal */
#define PRINT_EVERY (60 * MUSTER_SECOND)  /* elsewhere */
#define SAVE_EVERY  (600 * MUSTER_SECOND) /* in case the machine goes down */
#define CPU_STEP    (50 * MUSTER_MILLISECOND) /* at least, between checks of --cpu-time */
#define TABLE_HEAD  4096                  /* bytes beside `--memory`, so that all of it is used */

struct explorer {
    struct muster_explore_options options;
    const struct muster_registry *registry;
    const char *program;
    struct muster_memory memory;
    struct muster_scenario *model; /* as it is written */
    struct muster_diagnostics *d;
    const char *text; /* of the scenario that is explored */
    struct muster_scenario *scenario;
    struct muster_walk_setup setup;
    struct muster_exploration search;
    struct muster_explore_pool *pool;
    struct muster_search_identity identity;
    struct muster_explore_results results;
    bool terminal; /* standard error is one */
    bool is_resumed;
    bool suggested; /* `--runs` */
};

/* ---- input ---- */

static void print_diagnostics(const struct explorer *x)
{
    muster_diagnostics_print(x->d, stderr);
    muster_printed_diagnostics(x->d);
}

static struct muster_scenario *load_text(struct explorer *x, const char *path, const char *text)
{
    struct muster_sources sources = {.sealed = true};
    muster_source_add(&sources, path, text, strlen(text));
    struct muster_scenario *s = muster_scenario_load(path, &sources, x->registry, x->d);
    print_diagnostics(x);
    *x->d = (struct muster_diagnostics){.count = 0};
    muster_sources_free(&sources);
    return s;
}

static const char *write_text(struct explorer *x, const struct muster_doc *root, const char *head)
{
    size_t size;
    return muster_document_write(root, &(struct muster_document_style){.head = head}, &x->memory,
                                 &size);
}

/* The search looks for the violation that `expect_failure` names: list it under `always`. */
static const struct muster_doc *with_expected(const struct muster_doc *root,
                                              const struct muster_property *expected,
                                              struct muster_memory *m)
{
    if (!expected || expected->class != MUSTER_SAFETY)
        return root;
    const struct muster_doc *old = muster_doc_get(root, "always");
    struct muster_doc *always = muster_doc_collection(MUSTER_NODE_SEQUENCE, m);
    for (const struct muster_doc *one = old ? old->first : NULL; one; one = one->next) {
        if (strcmp(one->text, expected->name) == 0)
            return root;
        muster_doc_append(always, NULL, one, m);
    }
    muster_doc_append_text(always, NULL, expected->name, m);
    struct muster_doc *copy = muster_doc_without(root, (const char *const[]){"always", NULL}, m);
    muster_doc_append(copy, "always", always, m);
    return copy;
}

static int fit_to_model(struct muster_explore_options *x, const struct muster_options *o,
                        const struct muster_scenario *s)
{
    if (muster_host_lacks(s, MUSTER_HOST_SNAPSHOTS))
        return MUSTER_EXIT_USAGE;
    if (x->node)
        return muster_options_usage(o, "'--node' applies only to unmodified programs");
    if (!x->has_faults && (x->has_kinds || x->has_lengths))
        return muster_options_usage(o, "'%s' needs a number of faults, as in '--faults 1'",
                                    x->has_kinds ? "--kinds" : "--for");
    return muster_explore_options_fit(o, s, x);
}

/* search: see search_keys.h; may be null. */
static struct muster_scenario *load_input(struct explorer *x, const char *search,
                                          struct muster_sources *sources)
{
    const struct muster_shared_options *o = &x->options.shared;
    const struct muster_suite_item item = {x->options.input, o->process, o->changes[0]};
    const struct muster_suite_request request = {x->registry, .time = o->clock, .search = search};
    muster_input_add(sources, item.path);
    return muster_suite_load_one(&item, sources, &request, x->d);
}

/* Only programs must recover: the runs of a model are cut short, and have permanent faults. */
static int open_program(struct explorer *x)
{
    struct muster_sources sources = {0};
    x->scenario = load_input(x, muster_search_option(x->options.shared.strict), &sources);
    if (!x->scenario)
        print_diagnostics(x);
    muster_sources_free(&sources);
    return x->scenario ? 0 : MUSTER_EXIT_INVALID;
}

static const char *explored_text(struct explorer *x, const struct muster_doc *root)
{
    root = with_expected(root, x->model->expect_failure, &x->memory);
    return write_text(x, muster_explored_scenario(root, x->options.seed, &x->memory), NULL);
}

/* Load the file, and then the scenario that is made of it: a counterexample has that text. */
static int open_scenario(struct explorer *x, const struct muster_options *o)
{
    struct muster_sources sources = {0};
    const char *path = x->options.input;
    muster_watchdog_load(path);
    struct muster_scenario *s = load_input(x, NULL, &sources);
    muster_watchdog_end();
    if (s && x->options.shared.strict)
        muster_scenario_lint(s, x->d);
    muster_warnings_add(&x->results.warnings, x->d);
    print_diagnostics(x);
    int code = x->d->io ? MUSTER_EXIT_IO : MUSTER_EXIT_INVALID;
    *x->d = (struct muster_diagnostics){.count = 0};
    muster_sources_free(&sources);
    if (!s)
        return code;
    if (muster_host_of(s)->alter_disk) {
        muster_scenario_free(s);
        return open_program(x);
    }
    code = fit_to_model(&x->options, o, s);
    const struct muster_doc *root =
        code ? NULL : muster_scenario_resolve(path, &s->sources, &x->memory, x->d);
    x->model = s;
    if (root) {
        x->text = explored_text(x, root);
        x->scenario = load_text(x, path, x->text);
    }
    return code ? code : x->scenario ? 0 : MUSTER_EXIT_INVALID;
}

static int prepare_search(struct explorer *x)
{
    const struct muster_explore_options *o = &x->options;
    if (o->merges && muster_digester_knows(x->scenario->process)) {
        void *table = muster_subprocess_share(o->memory + TABLE_HEAD);
        if (!table) {
            muster_options_say("cannot get %zu MiB for the table of states; lower '--memory'",
                               o->memory >> 20);
            return MUSTER_EXIT_INTERNAL;
        }
        x->search.seen = muster_seen_create(table, o->memory + TABLE_HEAD);
    }
    x->setup = (struct muster_walk_setup){.scenario = x->scenario,
                                          .seed = o->seed,
                                          .bound = o->bound,
                                          .seen = x->search.seen,
                                          .draws = o->draws};
    if (o->draws > 0) /* one round: its runs have any number of faults */
        x->search.totals.faults = o->faults;
    if (!o->progress)
        return 0;
    assert(x->model);
    const struct muster_doc *written =
        muster_scenario_as_written(x->model->path, &x->model->sources, &x->memory);
    muster_search_identify(&x->identity, o, written ? explored_text(x, written) : x->text);
    const int code = muster_exploration_load(&x->search, &x->identity, o->progress);
    if (code || access(o->progress, F_OK) == 0)
        return code;
    return muster_exploration_save(&x->search, &x->identity, o->progress); /* fail early */
}

/* ---- output ---- */

static const char *plural(uint64_t n)
{
    return n == 1 ? "" : "s";
}

static void print_faults(const struct muster_explore_options *o)
{
    const struct muster_bound *b = &o->bound;
    const char *before = ": ";
    char time[32];
    if (o->faults == 0) {
        printf("  no faults but those of the timeline\n");
        return;
    }
    printf("  up to %u fault%s", (unsigned)o->faults, plural(o->faults));
    for (uint32_t i = 0; muster_explore_kinds[i]; i++) {
        if (b->kinds >> i & 1) {
            printf("%s%s", before, muster_explore_kinds[i]);
            before = ", ";
        }
    }
    if (b->kinds != MUSTER_BOUND_LOSS) {
        printf("; for ");
        for (uint32_t i = 0; i < b->length_count; i++) {
            muster_report_instant(b->length[i], time, sizeof time);
            printf("%s%s", time, i + 1 < b->length_count ? ", " : " or for ");
        }
        printf("good");
    }
    printf("\n");
}

static void print_merging(const struct explorer *x)
{
    const struct muster_explore_options *o = &x->options;
    const struct muster_process *process = x->scenario->process;
    const char *obstacle = muster_symmetry_obstacle(x->scenario);
    if (o->draws > 0)
        printf("  up to %" PRIu64 " sampled run%s\n", o->draws, plural(o->draws));
    else if (!muster_digester_knows(process))
        printf("  states are not merged: the process '%s' has no `digest`\n", process->name);
    else if (o->merges && !o->bound.keeps_names && process->digest_renamed)
        printf("  members are %s%s\n", obstacle ? "not exchanged: " : "exchanged for each other",
               obstacle ? obstacle : "");
}

/* Few properties judge a process of the user's by default, and not the one that most users want. */
static void print_judged(const struct muster_scenario *s)
{
    bool any = false;
    for (uint32_t i = 0; i < s->property_count; i++) {
        if (s->properties[i].named && !(s->properties[i].property->assumes & ~s->assumptions)) {
            printf("%s%s", any ? ", " : "  checked besides the default properties: ",
                   s->properties[i].property->name);
            any = true;
        }
    }
    if (any)
        printf("\n");
    else if (!muster_system_of(s)->checks_leaders)
        printf("  two leaders are NOT looked for; that needs `always: [one_leader]`\n");
}

static void print_bound(const struct explorer *x)
{
    const struct muster_explore_options *o = &x->options;
    const struct muster_scenario *s = x->scenario;
    char from[32], until[32];
    muster_report_instant(o->bound.from, from, sizeof from);
    muster_report_instant(o->bound.until, until, sizeof until);
    printf("%s: %u node%s, seed %" PRIu64 ", from %s to %s\n", s->name, (unsigned)s->members,
           plural(s->members), o->seed, from, until);
    print_faults(o);
    if (o->bound.late == MUSTER_LATE_ANY)
        printf("  each latency takes its least or its greatest value\n");
    else if (o->bound.late == 0)
        printf("  each latency takes its least value\n");
    else
        printf("  latencies take their least value, up to %u of a run their greatest\n",
               (unsigned)o->bound.late);
    print_judged(s);
    print_merging(x);
    printf("\n%6s %13s %13s %13s %7s %9s %9s\n", "faults", "states", "merged", "skipped", "depth",
           "states/s", "time");
}

static double per_second(uint64_t states, muster_dur wall)
{
    return (double)states * (double)MUSTER_SECOND / (double)(wall + 1);
}

/* A line of the table, without its end. */
static void print_round(FILE *out, const struct muster_exploration_totals *t)
{
    char wall[32];
    muster_report_duration(t->wall, wall, sizeof wall);
    fprintf(out, "%6" PRIu64 " %13" PRIu64 " %13" PRIu64 " %13" PRIu64 " %7" PRIu64 " %9.0f %9s",
            t->faults, t->counts.states, t->counts.merged, t->counts.skipped, t->counts.depth,
            per_second(t->counts.states, t->wall), wall);
}

/* Whether the estimate is an hour or more. After many states, 0 % means too little to measure. */
static bool takes_hours(const struct muster_exploration *search)
{
    const double done = muster_exploration_done(search);
    return search->totals.counts.states >= 1000 &&
           (double)search->totals.wall * (1 - done) >= done * 3600 * MUSTER_SECOND;
}

static void suggest_drawing(struct explorer *x)
{
    if (x->suggested || x->options.draws > 0 || !takes_hours(&x->search))
        return;
    x->suggested = true;
    if (x->terminal)
        fputs("\r\033[K", stderr);
    printf("this may take hours or more: sample it with '--runs 100000', or lower '--until'\n");
    muster_printed_flush(stdout);
}

static void print_estimate(FILE *out, const struct muster_exploration *search)
{
    const double done = muster_exploration_done(search), year = 365.0 * 86400 * MUSTER_SECOND;
    const double rest = done > 0 ? (double)search->totals.wall * (1 - done) / done : 0;
    char time[32];
    fprintf(out, "  %.*f %%", done < 0.1 ? 1 : 0, 100 * done);
    if (done <= 0)
        return;
    muster_report_duration((muster_dur)(rest < year ? rest : 0), time, sizeof time);
    fprintf(out, ", %s more", rest < year ? time : "years");
}

static void show_progress(const struct explorer *x)
{
    FILE *out = x->terminal ? stderr : stdout;
    fputs(x->terminal ? "\r\033[K\033[?7l" : "", out); /* a line that wraps cannot be replaced */
    print_round(out, &x->search.totals);
    if (x->options.draws == 0)
        print_estimate(out, &x->search);
    fputs(x->terminal ? "\033[?7h" : "\n", out);
    muster_printed_flush(out);
}

static void finish_line(const struct explorer *x, enum muster_explore_end end)
{
    if (x->terminal)
        fputs("\r\033[K", stderr);
    print_round(stdout, &x->search.totals);
    if (end == MUSTER_EXPLORE_PAUSED && x->options.draws == 0)
        print_estimate(stdout, &x->search);
    printf("\n");
    muster_printed_flush(stdout);
}

static void print_table_note(const struct explorer *x)
{
    if (x->search.seen && x->search.seen->overflowed)
        printf("the table of states is full, so some were explored again; '--memory' gives it "
               "more\n");
}

static int judge_checks(struct explorer *x, bool is_complete)
{
    const uint64_t *exercised = x->search.totals.counts.exercised;
    struct muster_check_runs runs = {.scope = MUSTER_CHECKS_OF_ORDERS,
                                     .count = x->model->seed_last - x->model->seed_first + 1,
                                     .is_complete = is_complete,
                                     .is_idle = !muster_exercised_any(exercised, x->scenario),
                                     .is_resumed = x->is_resumed};
    for (uint32_t i = 0; i < x->model->property_count; i++) {
        const uint32_t own =
            muster_scenario_property_index(x->scenario, x->model->properties[i].property->name);
        runs.exercised[i] =
            own < x->scenario->property_count && muster_exercised_has(exercised, own);
    }
    return muster_explore_judge(&x->results, &runs, x->options.input, x->program);
}

static int report_exhausted(const struct explorer *x)
{
    const struct muster_exploration_totals *t = &x->search.totals;
    char wall[32];
    if (t->states_before == 0) {
        muster_printed_flush(stdout);
        muster_options_say("nothing happens between '--from' and '--until'; widen the window");
        return MUSTER_EXIT_USAGE;
    }
    muster_report_duration(t->wall_before, wall, sizeof wall);
    printf("\nexhausted: no safety property is violated within this bound (%" PRIu64
           " states in %s)\n",
           t->states_before, wall);
    print_table_note(x);
    return 0;
}

static int report_stopped(const struct explorer *x)
{
    const uint64_t faults = x->search.totals.faults;
    printf("\nnot exhausted: nothing is violated so far");
    if (faults > 0)
        printf("; '--faults %" PRIu64 "' is exhausted", faults - 1);
    if (x->options.progress)
        printf("\nthe same command resumes from '%s'\n", x->options.progress);
    else
        printf("\nwith '--progress FILE' a search can be continued\n");
    print_table_note(x);
    return muster_interrupted ? MUSTER_EXIT_INTERRUPTED : MUSTER_REPORT_UNMET;
}

static int report_drawn(const struct explorer *x)
{
    const uint64_t runs = x->search.totals.counts.runs;
    printf("\nnot exhausted: nothing is violated in %" PRIu64 " sampled run%s\n", runs,
           plural(runs));
    return muster_interrupted ? MUSTER_EXIT_INTERRUPTED : MUSTER_REPORT_UNMET;
}

/* ---- a counterexample ---- */

static int report_finding(struct explorer *x)
{
    const struct muster_order_found *order;
    struct muster_finding_file file = {.registry = x->registry,
                                       .program = x->program,
                                       .memory = &x->memory,
                                       .origin = x->model,
                                       .failure = *muster_explore_pool_finding(x->pool, &order)};
    const bool is_early = file.failure.timed && file.failure.failed_at < x->options.bound.from;
    char remark[128];
    file.failure.seed = x->options.seed;
    snprintf(remark, sizeof remark, "names the order in %u step%s%s", (unsigned)order->count,
             plural(order->count),
             is_early ? "\n  the scenario fails by itself, before '--from'" : "");
    return muster_explore_keep(&x->results, &file,
                               muster_order_scenario(&x->setup, order, &x->memory),
                               muster_doc_get(x->scenario->root, "timeline"), x->options.output,
                               remark);
}

/* ---- the search ---- */

static int save_progress(const struct explorer *x)
{
    const char *path = x->options.progress;
    return path ? muster_exploration_save(&x->search, &x->identity, path) : 0;
}

static uint64_t all_states(const struct muster_exploration *search)
{
    return search->totals.states_before + search->totals.counts.states;
}

static muster_dur cpu_left(const struct explorer *x)
{
    return muster_time_since(x->options.shared.cpu_time,
                             muster_jobs_cpu() + muster_explore_pool_cpu(x->pool));
}

/* Work on the present round until it ends, or until the deadline or so many states in all. */
static enum muster_explore_end run_round(struct explorer *x, muster_time deadline, uint64_t states)
{
    muster_time save_at = muster_runner_now() + SAVE_EVERY;
    if (x->search.trail_count == 0)
        muster_exploration_add(&x->search,
                               &(struct muster_trail){.faults = (uint32_t)x->search.totals.faults});
    const muster_dur period = x->terminal ? SHOW_EVERY : PRINT_EVERY;
    for (muster_time show_at = muster_runner_now() + period;;) {
        /* The workers cannot use up the CPU time before this. */
        const muster_time pause_at =
            muster_time_add(muster_runner_now() + CPU_STEP, cpu_left(x) / x->options.shared.jobs);
        const struct muster_explore_limits limits = {
            muster_time_min(muster_time_min(deadline, show_at), pause_at),
            muster_time_since(states, all_states(&x->search))};
        const enum muster_explore_end end = muster_explore_pool_run(x->pool, &x->search, &limits);
        const muster_time now = muster_runner_now();
        if (end != MUSTER_EXPLORE_PAUSED || muster_interrupted || now >= deadline ||
            all_states(&x->search) >= states || cpu_left(x) == 0)
            return end;
        if (now < show_at)
            continue;
        show_at = now + period;
        suggest_drawing(x);
        show_progress(x);
        if (now >= save_at) {
            (void)save_progress(x); /* after its message the search is still worth going on */
            save_at = muster_runner_now() + SAVE_EVERY;
        }
    }
}

static void begin_next_round(struct muster_exploration_totals *t)
{
    const struct muster_walk_counts last = t->counts;
    *t = (struct muster_exploration_totals){.faults = t->faults + 1,
                                            .expected_weight = t->counts.open_weight,
                                            .states_before = t->states_before + t->counts.states,
                                            .wall_before = t->wall_before + t->wall};
    memcpy(t->counts.exercised, last.exercised, sizeof last.exercised);
    t->counts.mistakes = last.mistakes;
}

/* A round for each number of faults, so that a counterexample has as few as possible. */
static int run_rounds(struct explorer *x)
{
    const muster_time deadline = muster_time_add(muster_runner_now(), x->options.shared.time);
    const uint64_t states = muster_time_add(all_states(&x->search), x->options.states);
    enum muster_explore_end end = MUSTER_EXPLORE_DONE;
    x->pool = muster_explore_pool_open(&x->setup, x->options.shared.jobs, muster_options_say);
    if (!x->pool)
        return MUSTER_EXIT_INTERNAL;
    muster_catch_interrupts();
    print_bound(x);
    muster_printed_flush(stdout);
    while (end == MUSTER_EXPLORE_DONE && x->search.totals.faults <= x->options.faults) {
        end = run_round(x, deadline, states);
        finish_line(x, end);
        if (end == MUSTER_EXPLORE_PAUSED)
            suggest_drawing(x);
        if (x->options.draws > 0)
            break;
        if (end == MUSTER_EXPLORE_DONE)
            begin_next_round(&x->search.totals);
    }
    muster_explore_add_mistakes(&x->results, &x->search.totals.counts.mistakes);
    if (end == MUSTER_EXPLORE_BROKEN)
        return MUSTER_EXIT_INTERNAL;
    if (end == MUSTER_EXPLORE_FOUND)
        return report_finding(x);
    const int code = x->options.draws > 0 ? 0 : save_progress(x);
    const int failure =
        judge_checks(x, end == MUSTER_EXPLORE_DONE && x->search.totals.states_before > 0);
    if (failure)
        return muster_more_severe(code, failure);
    if (x->options.draws > 0)
        return report_drawn(x);
    if (code)
        x->options.progress = NULL;
    const int verdict = end == MUSTER_EXPLORE_DONE ? report_exhausted(x) : report_stopped(x);
    return code ? code : verdict;
}

static int explore_model(struct explorer *x)
{
    int code = prepare_search(x);
    if (code == 0)
        code = muster_explore_begin(&x->results, &x->options, x->model, x->registry);
    x->setup.tally = x->results.written.tally;
    x->is_resumed = all_states(&x->search) > 0;
    return code ? code : run_rounds(x);
}

static int run(struct muster_options *o, const struct muster_registry *registry)
{
    struct explorer x = {.registry = registry,
                         .program = o->argv[0],
                         .terminal = isatty(STDERR_FILENO)};
    int code = muster_explore_options_read(o, &x.options);
    if (code)
        return code;
    x.d = muster_memory_take(&x.memory, sizeof *x.d);
    x.results.shared = &x.options.shared;
    x.results.reserved_output = muster_results_reserve_output(&x.options.shared);
    muster_printed_begin(stdout, MUSTER_PRINTED_SUMMARY, true); /* until it concludes */
    code = open_scenario(&x, o);
    if (code == 0)
        code = muster_outputs_spare(o, x.model ? x.model : x.scenario);
    if (code == 0)
        code = muster_host_of(x.scenario)->alter_disk
                   ? muster_explore_crash_points(o, &x.options, registry, x.scenario, &x.results)
                   : explore_model(&x);
    code = muster_explore_conclude(&x.results, &x.options, registry, x.scenario, code);
    muster_explore_pool_close(x.pool);
    muster_subprocess_unshare(x.search.seen, x.options.memory + TABLE_HEAD);
    muster_exploration_free(&x.search);
    muster_scenario_free(x.scenario);
    muster_scenario_free(x.model);
    muster_memory_free(&x.memory);
    return code;
}

const struct muster_command muster_command_explore = {
    .name = "explore",
    .operands = "SCENARIO",
    .summary = "try all event orders of a model, or all crash points of a program",
    .options = muster_explore_option_list,
    .run = run,
    .has_one_operand = true,
    MUSTER_COMMON_OPTIONS("--from", "--until", "--faults", "--node", "--time", "--output",
                          "--jobs"),
};
