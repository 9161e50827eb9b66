/* SPDX-License-Identifier: Apache-2.0 */
/* `muster shrink` turns a failing run into the smallest scenario that fails in the same way. */
#include "config/yaml/document_edit.h"
#include "config/yaml/inert_text.h"
#include "config/yaml/path_beside.h"
#include "reports/report.h"
#include "sim/campaign/finding_file.h"
#include "sim/document/document_parts.h"
#include "sim/document/search_keys.h"
#include "sim/musterd/incident/incident.h"
#include "sim/os/atomic_file.h"
#include "sim/runner/jobs.h"
#include "sim/scenario/stored/relocate.h"
#include "sim/shrink/failure_rate.h"
#include "sim/trace/trace.h"
#include "tools/muster/cli/options.h"
#include "tools/muster/cli/output_checks.h"
#include "tools/muster/cli/scenario_file.h"
#include "tools/muster/cli/search_progress.h"
#include "tools/muster/cli/standard_input.h"
#include "tools/muster/cli/trace_file.h"
#include "tools/muster/results/failure.h"
#include "tools/muster/results/repeat_run.h"
#include "tools/muster/run/run_real.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define TIME_DEFAULT (20 * MUSTER_SECOND)
#define TIME_PROGRAMS (300 * MUSTER_SECOND) /* whose runs are a thousand times slower */
#define RESERVE      10 /* a tenth of the time is kept for the last runs and the trace */
#define SAMPLING     3  /* with real programs, a third is kept for measuring the failure rate */

struct run_search {
    const struct muster_registry *registry;
    const char *program, *input, *property, *output;
    struct muster_shared_options shared;
    muster_dur time;
    bool seeded;
    uint64_t seed;
    struct muster_memory memory;
    struct muster_diagnostics *d;
    struct muster_sources sources;      /* until the scenario has them */
    const char *path;                   /* of the scenario: the input, or the path in the trace */
    const struct muster_doc *root;      /* the scenario with its includes merged */
    uint64_t seed_first, seed_last;     /* seeds to try until one fails */
    struct muster_shrink_outcome other; /* the first run that failed in another way … */
    uint64_t other_seed;                /* … and its seed */
    struct muster_shrink_pool pool;
    struct muster_scenario *scenario;
    struct muster_finding_file file;
};

#define OWN(kind, field) MUSTER_OPTION_INTO(kind, run_search, field)

static const struct muster_option options[] = {
    MUSTER_SEED_OPTION("shrink this seed [the first that fails, or the trace's]"),
    {"--property", "NAME", "preserve a failure of this property [the first that fails]",
     OWN(TEXT, property)},
    MUSTER_TIME_OPTIONS("stop with the best so far this long after a seed fails [20s; programs: "
                        "5m]"),
    MUSTER_JOBS_OPTION("use N workers, with the same result unless time runs out [CPUs, up to "
                       "16]"),
    {"--output", "FILE",
     "write the scenario here and a failure's trace beside it; - is standard output "
     "[NAME-shrunk.yaml]", "-o", OWN(TEXT, output), .path = MUSTER_PATH_FINDING},
    MUSTER_CHANGE_OPTIONS(""),
    MUSTER_CLOCK_OPTION(MUSTER_VIRTUAL_CLOCK_HELP),
    MUSTER_REAL_OPTION("run the real musterd and redis-server, in virtual time"),
    MUSTER_STRICT_OPTION("treat warnings about one run as failures"),
    {NULL, NULL, NULL},
};

/* ---- input ---- */

/* Read a trace, which contains its scenario and its seed. */
static int open_trace(struct run_search *x)
{
    struct muster_trace *t = muster_trace_file_verified(x->input, x->d);
    int code = 0;
    if (!t)
        return x->d->io ? MUSTER_EXIT_IO : MUSTER_EXIT_INVALID;
    if (!t->sources.first) {
        muster_options_say("'%s' is not the run of a scenario: 'muster shrink' needs a trace that "
                           "'muster run --trace-dir' wrote",
                           x->input);
        code = MUSTER_EXIT_INVALID;
    } else {
        x->path = muster_memory_copy(&x->memory, t->scenario, strlen(t->scenario));
        if (!muster_locations_restore(&x->sources, &t->sources, t->path, x->d))
            code = MUSTER_EXIT_IO;
        if (!x->seeded)
            x->seed = t->seed;
        x->seeded = true;
    }
    muster_trace_free(t);
    return code;
}

static int check_property(const struct muster_options *o, struct run_search *x,
                          const struct muster_scenario *s)
{
    static const char *const verdicts[] = {"expect", "no_crash", "no_livelock", "events_max",
                                           "strict"};
    size_t n = sizeof verdicts / sizeof *verdicts, registered = 0;
    while (x->registry->properties && x->registry->properties[registered])
        registered++;
    const char **names =
        muster_memory_take(&x->memory, (n + registered + s->property_count + 1) * sizeof *names);
    memcpy(names, verdicts, sizeof verdicts);
    for (size_t i = 0; i < registered; i++)
        names[n++] = x->registry->properties[i]->name;
    for (uint32_t i = 0; i < s->property_count; i++)
        names[n++] = s->properties[i].property->name;
    if (muster_word_is_one_of(x->property, names))
        return 0;
    const char *near = muster_suggest(x->property, names);
    if (near)
        return muster_options_usage(o, "unknown property '%s', did you mean '%s'?", x->property,
                                    near);
    return muster_options_usage(o, "unknown property '%s'; 'muster list --properties' names them",
                                x->property);
}

static muster_dur shortest_limit(const struct run_search *x)
{
    return x->shared.cpu_time ? muster_time_min(x->time, x->shared.cpu_time) : x->time;
}

/* Load the scenario once, to report every error in the file. */
static int open_scenario(const struct muster_options *o, struct run_search *x)
{
    bool trace =
        muster_input_is(x->input) ? muster_input_has_trace() : muster_ends_with(x->input, ".jsonl");
    if (trace && x->shared.process)
        return muster_options_usage(o, "'--process' needs a scenario, not a trace");
    int code = trace ? open_trace(x) : 0;
    if (code)
        return code;
    if (!trace)
        muster_input_add(&x->sources, x->input);
    x->path = x->path ? x->path : x->input;
    const struct muster_suite_item item = {x->path, x->shared.process, x->shared.changes[0]};
    const struct muster_suite_request request = {
        x->registry, .time = x->shared.clock, .search = muster_search_option(x->shared.strict)};
    struct muster_scenario *s = x->scenario =
        muster_suite_load_one(&item, &x->sources, &request, x->d);
    if (!s)
        return x->d->io ? MUSTER_EXIT_IO : MUSTER_EXIT_INVALID;
    if (x->time == 0)
        x->time =
            muster_host_of(s)->capabilities & MUSTER_HOST_SNAPSHOTS ? TIME_DEFAULT : TIME_PROGRAMS;
    if (!(muster_host_of(s)->capabilities & MUSTER_HOST_SNAPSHOTS))
        x->pool.sample_time = shortest_limit(x) / SAMPLING;
    if (muster_host_lacks(s, MUSTER_HOST_VIRTUAL_TIME) ||
        !muster_clock_applies(s, x->shared.clock) || muster_outputs_spare(o, s) != 0 ||
        (x->property && check_property(o, x, s) != 0))
        return MUSTER_EXIT_USAGE;
    if (x->shared.strict)
        muster_scenario_lint(s, x->d);
    x->seed_first = x->seeded ? x->seed : s->seed_first;
    x->seed_last = x->seeded ? x->seed : s->seed_last;
    const struct muster_doc *loaded = s->root;
    if (muster_host_prepare(s, x->d))
        x->root = muster_scenario_resolve(x->path, &s->sources, &x->memory, x->d);
    if (x->root && s->root != loaded) { /* it has the ids of its images now */
        const struct muster_doc_edit ids = {muster_doc_get(x->root, "cluster"),
                                            muster_doc_get(s->root, "cluster")};
        x->root = muster_doc_copy(x->root, &ids, 1, &x->memory);
    }
    return x->root ? 0 : MUSTER_EXIT_INVALID;
}

/* ---- a seed that fails ---- */

static bool is_failure(const void *goal, const struct muster_shrink_outcome *o)
{
    const struct run_search *x = goal;
    return muster_shrink_fails(o) && (!x->property || strcmp(x->property, o->property) == 0);
}

static const char *note_of(const struct muster_shrink_outcome *o)
{
    return muster_cause_traits(o->cause).note;
}

/* Explain why there is nothing to shrink. o: the result of `seed`, which passed or failed in
 * another way. */
static int explain_no_failure(const struct run_search *x, const struct muster_shrink_outcome *o,
                              uint64_t seed)
{
    const char *what = x->property ? x->property : "anything";
    muster_search_progress_clear();
    if (x->pool.failed)
        return MUSTER_EXIT_INTERNAL;
    if (muster_interrupted)
        return MUSTER_EXIT_INTERRUPTED;
    if (o->code != 0 && !muster_shrink_fails(o))
        muster_options_say("'%s' with seed %" PRIu64
                           " fails in a way that says nothing about the code: "
                           "%s%s: %s",
                           x->path, seed, o->property, note_of(o), o->text);
    else if (o->code != 0 && x->seeded)
        muster_options_say("'%s' with seed %" PRIu64 " violates %s, not %s", x->path, seed,
                           o->property, what);
    else if (o->code != 0)
        muster_options_say("'%s' never violates %s with seeds %" PRIu64 "..%" PRIu64
                           "; seed %" PRIu64 " violates %s",
                           x->path, what, x->seed_first, x->seed_last, seed, o->property);
    else if (x->seeded)
        muster_options_say("'%s' passes with seed %" PRIu64
                           ": there is nothing to shrink; leave out "
                           "'--seed' to search for one that fails",
                           x->path, x->seed_first);
    else
        muster_options_say(
            "'%s' passes with seeds %" PRIu64 "..%" PRIu64
            ": there is nothing to shrink; 'muster run %s --seeds 1..1000' tries more",
            x->path, x->seed_first, x->seed_last, x->path);
    return MUSTER_EXIT_USAGE;
}

/* Remember the first failure of a batch without the wanted one. A violated property is preferred to
 * a failure that says nothing about the code. */
static void keep_other_failure(struct run_search *x, uint64_t first, uint32_t count)
{
    for (uint32_t i = 0; i < count && !muster_shrink_fails(&x->other); i++) {
        const struct muster_shrink_outcome *o = &x->pool.outcomes[i];
        if (o->code == 0 || (x->other.code != 0 && !muster_shrink_fails(o)))
            continue;
        x->other = *o;
        x->other_seed = first + i;
    }
}

static int find_seed(struct run_search *x, const struct muster_shrink_ops *ops)
{
    struct muster_shrink_try tries[MUSTER_SHRINK_BATCH_MAX];
    struct muster_shrink_outcome o = {.loaded = false};
    uint64_t runs = 0;
    const char *text = x->file.text =
        muster_doc_yaml(muster_doc_with(x->root, "expect_failure", NULL, &x->memory), &x->memory);
    const size_t size = strlen(text);
    for (uint64_t first = x->seed_first;; first += MUSTER_SHRINK_BATCH_MAX) {
        uint32_t n = 0;
        for (; n < MUSTER_SHRINK_BATCH_MAX && x->seed_last - first >= n; n++)
            tries[n] = (struct muster_shrink_try){
                .text = text, .size = size, .seed = first + n, .limits = MUSTER_SHRINK_ANY};
        uint32_t found = ops->run(ops->cookie, tries, n, is_failure, x, &o, &runs);
        if (found < n) {
            x->file.failure.seed = x->seed = first + found;
            muster_run_result_fail(&x->file.failure, o.cause, o.property, o.text);
            x->file.failure.evidence = o.evidence;
            return 0;
        }
        if (!ops->over(ops->cookie) && !x->pool.outcomes[0].loaded) {
            muster_options_say("cannot shrink '%s': it no longer loads once its files are merged "
                               "into one; please report this",
                               x->path);
            return MUSTER_EXIT_INTERNAL;
        }
        keep_other_failure(x, first, n);
        if (ops->over(ops->cookie) || x->seed_last - first < MUSTER_SHRINK_BATCH_MAX)
            return explain_no_failure(x, &x->other, x->other_seed);
    }
}

/* ---- output ---- */

static const char *default_output(struct run_search *x)
{
    const struct muster_doc *name = muster_doc_get(x->root, "name");
    const char *stem = muster_path_name(x->path);
    bool named = name && name->text && *name->text && !strchr(name->text, '/');
    size_t size = named ? strlen(name->text) : strcspn(stem, ".");
    static const char end[] = "-shrunk.yaml";
    char *path = muster_memory_take(&x->memory, size + sizeof end);
    memcpy(path, named ? name->text : stem, size);
    memcpy(path + size, end, sizeof end);
    return path;
}

static int choose_output(struct run_search *x)
{
    if (x->output)
        return 0;
    x->output = default_output(x);
    if (access(x->output, F_OK) != 0 &&
        !muster_is_same_file(muster_finding_trace_path(x->output, &x->memory), x->input))
        return 0;
    muster_options_say(
        "'%s' exists already; name another file with '-o', or this one to replace it", x->output);
    return MUSTER_EXIT_IO;
}

static int write_incident(const struct run_search *x)
{
    if (strcmp(x->output, "-") == 0 ? fputs(x->file.shrunk.text, stdout) >= 0
                                    : muster_atomic_write(x->output, x->file.shrunk.text))
        return 0;
    muster_options_say("cannot write '%s': %s", x->output, strerror(errno));
    return MUSTER_EXIT_IO;
}

/* Write the trace of the result, and print a summary and its last events. */
static int print_result(struct run_search *x, muster_dur wall)
{
    const struct muster_shrink_result *r = &x->file.shrunk;
    bool standard = strcmp(x->output, "-") == 0;
    FILE *out = standard ? stderr : stdout;
    const char *trace = muster_finding_trace_path(x->output, &x->memory);
    struct muster_scenario *s = muster_finding_load(&x->file);
    struct muster_run_result run = {.seed = r->seed, .timed = true};
    run.failed_record = UINT64_MAX;
    snprintf(run.property, sizeof run.property, "%s", r->outcome.property);
    const struct muster_failure_request request = {.scenario = s,
                                                   .path = x->output,
                                                   .program = x->program};
    const struct muster_story_look look = {.width = muster_story_width(out)};
    struct muster_report_failure *f = s ? muster_failure_make(&run, &request) : NULL;
    muster_repeat_allow_experiments(muster_time_since(shortest_limit(x), wall));
    if (f)
        (void)muster_failure_repeat(f, r->seed, &request, standard ? NULL : trace, false, &look);
    fprintf(out, "%s  nodes %u -> %u, entries %u -> %u (%" PRIu64 " runs, %.1f s%s)\n", x->output,
            (unsigned)r->stats.nodes_before, (unsigned)r->stats.nodes,
            (unsigned)r->stats.entries_before, (unsigned)r->stats.entries, r->stats.runs,
            (double)wall / (double)MUSTER_SECOND, r->stats.complete ? "" : ", not finished");
    muster_inert_printf(out, "  %s%s: %s\n", r->outcome.property, note_of(&r->outcome),
                        x->file.failure.text);
    muster_inert_printf(out, "  signature: %s\n", r->outcome.signature);
    char rate[MUSTER_RATE_TEXT_SIZE];
    muster_rate_describe(&r->rate, rate);
    if (rate[0])
        fprintf(out, "  rate: %s\n", rate);
    if (r->needs_first_start)
        fputs("  " MUSTER_NEEDS_FIRST_START "\n", out);
    if (f && f->story[0])
        fprintf(out, "\n%s\n", f->story);
    if (f && !standard)
        fprintf(out, "  again:  %s\n", f->command);
    if (f && f->trace[0])
        fprintf(out, "  trace:  %s\n", f->trace);
    bool lost = !standard && !(f && f->trace[0]);
    if (lost && !f) /* otherwise it has been reported */
        muster_options_say("cannot write the trace '%s'", trace);
    muster_failure_free(f);
    muster_scenario_free(s);
    return lost ? MUSTER_EXIT_IO : 0;
}

/* ---- the command ---- */

static muster_dur search_time(const struct run_search *x, muster_dur budget)
{
    return budget - budget / RESERVE - (x->pool.sample_time ? budget / SAMPLING : 0);
}

static int run_search(struct run_search *x)
{
    const muster_time before = muster_runner_now();
    x->pool.registry = x->registry;
    x->pool.say = muster_options_say;
    x->pool.jobs = x->shared.jobs;
    x->pool.deadline = MUSTER_NEVER;
    muster_catch_interrupts();
    x->pool.on_run = muster_search_progress_shrink;
    const struct muster_shrink_ops *ops = muster_shrink_pool_open(&x->pool);
    if (!ops)
        return MUSTER_EXIT_INTERNAL;
    x->file = (struct muster_finding_file){.registry = x->registry,
                                           .program = x->program,
                                           .say = muster_options_say,
                                           .memory = &x->memory,
                                           .origin = x->scenario,
                                           .path = strcmp(x->output, "-") == 0 ? NULL : x->output};
    int code = find_seed(x, ops);
    muster_shrink_pool_close(&x->pool);
    if (code)
        return code;
    x->pool.is_punctual = x->pool.sample_time > 0 && (x->shared.time || x->shared.cpu_time);
    if (x->shared.cpu_time)
        x->pool.cpu_deadline = muster_jobs_cpu() + search_time(x, x->shared.cpu_time);
    if (x->shared.time || !x->shared.cpu_time)
        x->pool.deadline = muster_runner_now() + search_time(x, x->time);
    const enum muster_shrinking end = muster_finding_shrink(&x->file, &x->pool, x->path, NULL);
    muster_search_progress_clear();
    if (end == MUSTER_SHRINKING_FAILED)
        return explain_no_failure(x, &x->file.shrunk.outcome, x->seed);
    if (end == MUSTER_SHRUNK_DOES_NOT_REPEAT) {
        muster_options_say("the shrunk failure of %s does not repeat, so nothing was written: %s",
                           x->file.failure.property,
                           x->file.rerun.code ? x->file.rerun.text : "it passed when it was rerun");
        muster_inert_printf(stderr, "%s", x->file.rerun.difference);
        return MUSTER_REPORT_DIVERGED;
    }
    code = muster_finding_save(&x->file);
    if (!x->file.path)
        fputs(x->file.stored, stdout);
    if (code == 0)
        code = print_result(x, muster_runner_now() - before);
    if (!muster_interrupted)
        return code;
    muster_options_say("interrupted: this is the best so far");
    return code ? code : MUSTER_EXIT_INTERRUPTED;
}

/* The scenario of an incident passes. Returns -1 if this is none. */
static int shrink_incident(struct run_search *x)
{
    const struct muster_shrink_stats *s = &x->file.shrunk.stats;
    const struct muster_shrink_request request = {.root = x->root,
                                                  .seed = x->seed_first,
                                                  .registry = x->registry};
    if (x->property || muster_incident_shrink(&request, muster_runner_now() + x->time, &x->memory,
                                              &x->file.shrunk) != 0)
        return -1;
    const int code = write_incident(x);
    if (code == 0)
        fprintf(strcmp(x->output, "-") == 0 ? stderr : stdout,
                "%s  entries %u -> %u (%" PRIu64 " runs%s): the same leaders and recovery\n",
                x->output, (unsigned)s->entries_before, (unsigned)s->entries, s->runs,
                s->complete ? "" : ", not finished");
    return code;
}

static int read_arguments(struct muster_options *o, struct run_search *x)
{
    if (muster_search_options_read(o, x, &x->shared) != 0)
        return MUSTER_EXIT_USAGE;
    x->input = o->operand;
    x->seeded = x->shared.seeded;
    x->seed = x->shared.seed_first;
    x->time = x->shared.time ? x->shared.time : x->shared.cpu_time;
    return x->input ? muster_shared_options_start(o, &x->shared)
                    : muster_options_usage(o, "no scenario or trace given");
}

static int run(struct muster_options *o, const struct muster_registry *registry)
{
    struct muster_memory own = {0};
    struct run_search *x = muster_memory_take(&own, sizeof *x);
    x->registry = registry;
    x->program = o->argv[0];
    x->shared.jobs = muster_jobs_default();
    x->d = muster_memory_take(&own, sizeof *x->d);
    int code = read_arguments(o, x);
    if (code == 0)
        code = open_scenario(o, x);
    if (code == 0)
        code = choose_output(x);
    muster_diagnostics_print(x->d, stderr);
    if (code == 0 && x->shared.strict && x->d->warnings > 0) {
        muster_options_say("'--strict' does not shrink a scenario with warnings; fix them first");
        code = MUSTER_REPORT_UNMET;
    }
    *x->d = (struct muster_diagnostics){.count = 0};
    if (code == 0 && (code = shrink_incident(x)) < 0)
        code = run_search(x);
    muster_scenario_free(x->scenario);
    muster_sources_free(&x->sources);
    muster_memory_free(&x->memory);
    muster_memory_free(&own);
    return code;
}

const struct muster_command muster_command_shrink = {
    .name = "shrink",
    .operands = "SCENARIO|TRACE",
    .summary = "shrink a failure to a minimal scenario",
    .options = options,
    .run = run,
    .has_one_operand = true,
};
