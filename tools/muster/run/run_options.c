/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the options of `muster run`, and writes the result files that they name. */
#include "tools/muster/code_coverage.h"
#include "tools/muster/run/run_options.h"
#include "reports/coverage_report.h"
#include "sim/fuzz/plan.h"
#include "sim/runner/jobs.h"
#include "tools/muster/scenario_file.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum {
    OPT_SEED,
    OPT_SEEDS,
    OPT_JOBS,
    OPT_FILTER,
    OPT_FAIL_FAST,
    OPT_MAX_EVENTS,
    OPT_JUNIT,
    OPT_JSON,
    OPT_TRACE_DIR,
    OPT_TRACE_FAILURES,
    OPT_TRACE_COMPACT,
    OPT_CHECK,
    OPT_QUIET,
    OPT_NO_COLOR,
    OPT_GITHUB,
    OPT_COVERAGE,
    OPT_PROCESS,
    OPT_NAME,
    OPT_VERBOSE,
    OPT_LAST_FAILED,
    OPT_JUNIT_FILES,
    OPT_STATS,
    OPT_WITH,
    OPT_HTML,
    OPT_STRICT,
    OPT_REAL,
    OPT_TIME,
    OPT_LOGS,
    OPT_COLLECT,
    OPT_CODE_COVERAGE,
};

const struct muster_option muster_run_options[] = {
    [OPT_SEED] = {"--seed", "N", "run this seed only"},
    [OPT_SEEDS] = {"--seeds", "A..B", "run these seeds, inclusive [those of the file]"},
    [OPT_JOBS] = {"--jobs", "N",
                  "use N workers, with the same output in virtual time [CPUs, up to 16; more in "
                  "real time]", "-j"},
    [OPT_FILTER] = {"--filter", "TAG",
                    "select scenarios with this tag; repeat to match any of several"},
    [OPT_FAIL_FAST] = {"--fail-fast", NULL, "stop at the first failed run"},
    [OPT_MAX_EVENTS] = {"--max-events", "N",
                        "fail a run that takes more non-program events [events_max in the file]"},
    [OPT_JUNIT] = {"--junit", "FILE", "write JUnit XML; - is standard output"},
    [OPT_JSON] = {"--json", "FILE", "write JSON, with the hash of every run; - is standard output"},
    [OPT_TRACE_DIR] = {"--trace-dir", "DIR",
                       "write traces; in virtual time with more than 1000 runs, of failures and "
                       "first seeds only"},
    [OPT_TRACE_FAILURES] = {"--trace-failures", NULL, "write only failures to --trace-dir"},
    [OPT_TRACE_COMPACT] = {"--trace-compact", NULL,
                           "omit redundant data and clocks from virtual-time traces in "
                           "--trace-dir"},
    [OPT_CHECK] = {"--check-determinism", NULL,
                   "in virtual time, run every seed twice and compare [one in twenty]"},
    [OPT_QUIET] = {"--quiet", NULL, "print failures only", "-q"},
    [OPT_NO_COLOR] = {"--no-color", NULL, "disable colors, as NO_COLOR does"},
    [OPT_GITHUB] = {"--github", NULL, "print annotations for GitHub"},
    [OPT_COVERAGE] = {"--coverage", "FILE",
                      "print which rules fired under which fault in virtual time, and add that to "
                      "this file"},
    [OPT_PROCESS] = {"--process", "FILE.lua",
                     "run this script instead of the process that each scenario names"},
    [OPT_NAME] = {"--name", "TEXT",
                  "select scenarios with this text in their name or path; repeatable", "-k"},
    [OPT_VERBOSE] = {"--verbose", NULL, "summarize the first run of passing scenarios too", "-v"},
    [OPT_LAST_FAILED] = {"--last-failed", NULL,
                         "rerun what last failed without --clock, --real or a comparison, or else "
                         "all of PATH; without PATH, in this directory"},
    [OPT_JUNIT_FILES] = {"--junit-files", NULL,
                         "add the 'file' attribute to --junit test cases; Jenkins' xUnit plugin "
                         "rejects it"},
    [OPT_STATS] = {"--stats", NULL, "print p50, p99 and the worst seed of each statistic"},
    [OPT_WITH] = {"--with", "KEY=VALUE",
                  "override a config key; --with FILE overrides several, or the process and its "
                  "config; repeat to compare"},
    [OPT_HTML] = {"--html", "FILE", "write an HTML report with details of failed runs"},
    [OPT_STRICT] = {"--strict", NULL,
                    "fail a scenario with warnings, such as of a fault without "
                    "effect"},
    [OPT_REAL] = {"--real", NULL,
                  "run each scenario's first seed with musterd and redis-server; see --clock"},
    [OPT_TIME] = {"--clock", "CLOCK",
                  "run programs in 'virtual' or 'real' time [as in the file]", .former = "--time"},
    [OPT_LOGS] = {"--logs", NULL, "stream the programs' output and the faults, one run at a time"},
    [OPT_COLLECT] = {"--collect", "DIR",
                     "stop programs after each run, and save their `collect` mounts"},
    [OPT_CODE_COVERAGE] = MUSTER_CODE_COVERAGE_OPTION,
    {NULL, NULL, NULL},
};

static int read_seeds(const struct muster_options *o, int i, const char *value,
                      struct muster_run_request *r)
{
    bool good = i == OPT_SEED ? muster_options_number(value, 0, MUSTER_INTEGER_MAX, &r->seed_first)
                              : muster_options_range(value, &r->seed_first, &r->seed_last);
    if (r->seeded)
        return muster_options_usage(o, "give '--seed' or '--seeds', and only once");
    if (!good)
        return muster_options_invalid(o, i, value,
                                      i == OPT_SEED ? "expected a number, such as 7"
                                                    : "expected a range, such as 1..200");
    r->seeded = true;
    if (i == OPT_SEED)
        r->seed_last = r->seed_first;
    if (r->seed_last - r->seed_first >= MUSTER_SUITE_SEEDS_MAX)
        return muster_options_invalid(o, i, value, "expected at most 10,000,000 seeds");
    return 0;
}

static int read_change(const struct muster_options *o, const char *value,
                       struct muster_run_request *r)
{
    if (r->change_count == MUSTER_RUN_CHANGES_MAX)
        return muster_options_usage(o, "more than %d '--with'", MUSTER_RUN_CHANGES_MAX);
    if (!muster_scenario_is_assignment(value) && strcmp(value, MUSTER_SUITE_UNCHANGED) != 0 &&
        access(value, F_OK) != 0)
        return muster_options_invalid(o, OPT_WITH, value,
                                      "expected KEY=VALUE, such as lease_ttl=10s, a file with "
                                      "such keys, or '" MUSTER_SUITE_UNCHANGED "'");
    r->changes[r->change_count++] = value;
    return 0;
}

static int read_value(const struct muster_options *o, int i, const char *value,
                      struct muster_run_request *r)
{
    uint64_t number;
    switch (i) {
    case OPT_SEED:
    case OPT_SEEDS:
        return read_seeds(o, i, value, r);
    case OPT_JOBS:
        if (!muster_options_number(value, 1, MUSTER_JOBS_MAX, &number))
            return muster_options_invalid(o, i, value, "expected 1 to 256");
        r->jobs = (uint32_t)number;
        return 0;
    case OPT_FILTER:
        if (r->tag_count == MUSTER_SUITE_TAGS_MAX)
            return muster_options_usage(o, "too many '--filter'");
        r->tags[r->tag_count++] = value;
        return 0;
    case OPT_NAME:
        if (r->name_count == MUSTER_SUITE_TAGS_MAX)
            return muster_options_usage(o, "too many '--name'");
        r->names[r->name_count++] = value;
        return 0;
    case OPT_MAX_EVENTS:
        if (!muster_options_number(value, 1, MUSTER_INTEGER_MAX, &r->max_events))
            return muster_options_invalid(o, i, value, "expected a number from 1");
        return 0;
    case OPT_WITH:
        return read_change(o, value, r);
    case OPT_TIME:
        r->time = muster_time_option(value);
        return r->time ? 0 : muster_options_invalid(o, i, value, "expected 'virtual' or 'real'");
    case OPT_JUNIT:
        r->junit = value;
        return 0;
    case OPT_JSON:
        r->json = value;
        return 0;
    case OPT_HTML:
        r->html = value;
        return 0;
    case OPT_CODE_COVERAGE:
        return muster_code_coverage_start(value);
    case OPT_TRACE_DIR:
        r->trace_dir = value;
        return 0;
    case OPT_PROCESS:
        r->process = value;
        return 0;
    default:
        break;
    }
    r->coverage = i == OPT_COVERAGE ? value : r->coverage;
    r->collect = i == OPT_COLLECT ? value : r->collect;
    r->logs |= i == OPT_LOGS;
    r->stats |= i == OPT_STATS;
    r->fail_fast |= i == OPT_FAIL_FAST;
    r->check_all |= i == OPT_CHECK;
    r->quiet |= i == OPT_QUIET;
    r->verbose |= i == OPT_VERBOSE;
    r->last_failed |= i == OPT_LAST_FAILED;
    r->junit_files |= i == OPT_JUNIT_FILES;
    r->real |= i == OPT_REAL;
    r->strict |= i == OPT_STRICT;
    r->no_color |= i == OPT_NO_COLOR;
    r->github |= i == OPT_GITHUB;
    r->trace_compact |= i == OPT_TRACE_COMPACT;
    r->trace_failures |= i == OPT_TRACE_FAILURES;
    return 0;
}

/* Once, and not as a fault of every scenario. */
static int check_script(const char *path)
{
    struct stat s;
    int error = access(path, R_OK) != 0 || stat(path, &s) != 0 ? errno
                : S_ISDIR(s.st_mode)                           ? EISDIR
                                                               : 0;
    if (error)
        muster_options_say("cannot read '%s', which '--process' names: %s", path, strerror(error));
    return error ? MUSTER_EXIT_IO : 0;
}

static bool is_output(const char *path)
{
    return path && strcmp(path, "-") == 0;
}

bool muster_run_takes_output(const struct muster_run_request *r)
{
    return is_output(r->junit) || is_output(r->json) || is_output(r->html);
}

/* `--json scenarios/NAME.yaml`, with the name of the report forgotten, must not replace that
 * scenario. Returns 0, or an exit code after a message. */
static int check_result_files(struct muster_options *o, const struct muster_run_request *r)
{
    const char *const paths[] = {r->junit, r->json, r->html, r->coverage};
    for (size_t i = 0; i < sizeof paths / sizeof *paths; i++) {
        struct stat st;
        const char *path = paths[i];
        if (path && (muster_ends_with(path, ".yaml") || muster_ends_with(path, ".yml")) &&
            stat(path, &st) == 0 && st.st_size > 0 && muster_is_scenario_file(path, false))
            return muster_options_usage(o, "'%s' is a scenario: name another file for the report",
                                        path);
    }
    return 0;
}

int muster_run_read(struct muster_options *o, struct muster_run_request *r,
                    struct muster_suite *suite)
{
    const char *value;
    bool named = false;
    int i, error;
    /* First pass: check all options before searching any folder. */
    while ((i = muster_options_next(o, &value)) != MUSTER_OPTION_END) {
        if (i == MUSTER_OPTION_WRONG)
            return MUSTER_EXIT_USAGE;
        if (i == MUSTER_OPTION_OPERAND)
            named = true;
        else if ((error = read_value(o, i, value, r)))
            return error;
    }
    if (!named && !r->last_failed)
        return muster_options_usage(o, "no scenario given: name a file or a directory");
    if (r->trace_compact && !r->trace_dir)
        return muster_options_usage(o, "'--trace-compact' needs '--trace-dir DIR'");
    if (r->trace_failures && !r->trace_dir)
        return muster_options_usage(o, "'--trace-failures' needs '--trace-dir DIR'");
    if (r->logs && r->jobs > 1)
        return muster_options_usage(o, "'--logs' shows one run at a time; leave '--jobs' out");
    r->jobs = r->logs ? 1 : r->jobs;
    if (r->junit_files && !r->junit)
        return muster_options_usage(o, "'--junit-files' needs '--junit FILE'");
    if (r->coverage && r->fail_fast)
        return muster_options_usage(o, "'--coverage' needs every run; leave '--fail-fast' out");
    if (r->change_count > 1 && r->fail_fast)
        return muster_options_usage(o, "to compare needs every run; leave '--fail-fast' out");
    if (r->change_count > 1 && r->last_failed)
        return muster_options_usage(o, "to compare needs every run; leave '--last-failed' out");
    if (r->real && r->time && strcmp(r->time, MUSTER_TIME_VIRTUAL) == 0)
        r->time = MUSTER_TIME_DAEMONS;
    else if (r->real && (r->coverage || r->check_all || r->last_failed))
        return muster_options_usage(o, "'--coverage', '--check-determinism' and '--last-failed' "
                                       "need the simulator; leave '--real' out");
    if (is_output(r->junit) + is_output(r->json) + is_output(r->html) > 1)
        return muster_options_usage(o, "only one of '--junit', '--json' and '--html' can be '-'");
    if ((error = check_result_files(o, r)) || (r->process && (error = check_script(r->process))))
        return error;
    o->at = 2;
    o->operands_only = false;
    while ((i = muster_options_next(o, &value)) != MUSTER_OPTION_END) {
        if (i == MUSTER_OPTION_OPERAND)
            suite->code = muster_report_graver(suite->code, muster_paths_add(&suite->paths, value));
    }
    return 0;
}

int muster_run_write(const struct muster_run_request *r, const struct muster_report_suite *suite)
{
    int error = 0;
    if (r->junit) {
        FILE *out = muster_output_open(r->junit);
        if (out)
            muster_report_junit(out, suite);
        error = out ? muster_output_close(out, r->junit) : MUSTER_EXIT_IO;
    }
    if (r->json) {
        FILE *out = muster_output_open(r->json);
        if (out)
            muster_report_json(out, suite);
        error =
            muster_report_graver(error, out ? muster_output_close(out, r->json) : MUSTER_EXIT_IO);
    }
    return error;
}

bool muster_run_writes_files(const struct muster_run_request *r)
{
    return r->junit || r->json || r->html || r->trace_dir || r->coverage || r->collect;
}

bool muster_run_make_trace_dir(const char *dir)
{
    struct stat st;
    if (!dir)
        return true;
    if (mkdir(dir, 0777) != 0 && errno != EEXIST) {
        muster_options_say("cannot create directory '%s': %s", dir, strerror(errno));
        return false;
    }
    if (stat(dir, &st) == 0 && S_ISDIR(st.st_mode))
        return true;
    muster_options_say("cannot write traces to '%s': not a directory", dir);
    return false;
}

/* The notes of a user's process, if every scenario uses that process; else null. */
static const char *const *own_notes(const struct muster_suite *suite)
{
    static const char *const none[] = {NULL};
    const struct muster_process *own = NULL;
    for (uint32_t i = 0; i < suite->count; i++) {
        const struct muster_scenario *s = suite->at[i].scenario;
        if (s && (s->process == &muster_process_node || (own && s->process != own)))
            return NULL;
        own = s ? s->process : own;
    }
    return !own ? NULL : own->note_names ? own->note_names : none;
}

void muster_run_print_coverage(FILE *out, const struct muster_coverage *coverage,
                               const struct muster_suite *suite)
{
    muster_fault_set faults = 0;
    for (uint32_t i = 0; i < suite->count; i++)
        faults |= suite->at[i].scenario ? muster_plan_faults(suite->at[i].scenario) : 0;
    muster_coverage_table(out, coverage, own_notes(suite));
    muster_coverage_list_faults(out, "never tried:", faults & ~coverage->tried);
}
