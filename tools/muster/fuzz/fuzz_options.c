/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the options of `muster fuzz`. */
#include "tools/muster/fuzz/fuzz_command.h"

#include "tools/muster/code_coverage.h"
#include "tools/muster/run/run_real.h"
#include "tools/muster/scenario_file.h"

#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define TIME_DEFAULT (60 * MUSTER_SECOND)

enum {
    OPT_NODES,
    OPT_STOCK,
    OPT_SEEDS,
    OPT_RUNS,
    OPT_TIME,
    OPT_CPU_TIME,
    OPT_FIRST,
    OPT_UNGUIDED,
    OPT_SKIP_STRATEGY,
    OPT_NO_BRANCHES,
    OPT_JOBS,
    OPT_CORPUS,
    OPT_OUT,
    OPT_SHRINK,
    OPT_SHARD,
    OPT_MERGE,
    OPT_KNOWN,
    OPT_JSON, /* these three are in the order of `report` */
    OPT_JUNIT,
    OPT_HTML,
    OPT_COVERAGE,
    OPT_LEFT_OUT,
    OPT_STRICT,
    OPT_QUIET,
    OPT_CLOCK,
    OPT_REAL,
    OPT_CODE_COVERAGE,
};

const struct muster_option muster_fuzz_options[] = {
    [OPT_NODES] = {"--nodes", "N", "without a scenario: musterd nodes in most configs [3]"},
    [OPT_STOCK] = {"--stock", "NAME,…",
                   "use these built-in configs if no scenario is given; 'none': random configs "
                   "only [all]"},
    [OPT_SEEDS] = {"--seeds", "A..B", "run these inputs, inclusive [1.., or where --corpus ended]"},
    [OPT_RUNS] = {"--runs", "N", "run N inputs"},
    [OPT_TIME] = {"--time", "T",
                  "run for this long, such as 10m [without another limit, 60s; up to 10m for "
                  "slow programs]"},
    [OPT_CPU_TIME] = {"--cpu-time", "T", "run for this much CPU time of all workers and programs"},
    [OPT_FIRST] = {"--fail-fast", NULL,
                   "stop at the first failure, and shrink it", .former = "--first"},
    [OPT_UNGUIDED] = {"--unguided", NULL,
                      "use purely random faults, without learning or mutation, for comparison"},
    [OPT_SKIP_STRATEGY] = {"--skip-strategy", "NAME",
                           "switch off a search strategy, to measure what it adds; repeatable"},
    [OPT_NO_BRANCHES] = {"--no-branches", NULL, "do nothing; accepted for compatibility"},
    [OPT_JOBS] = {"--jobs", "N",
                  "use N workers, with equal findings for equal --runs unless shrinking times out "
                  "[CPUs, up to 32]", "-j"},
    [OPT_CORPUS] = {"--corpus", "DIR", "load this corpus, and add inputs that reach new coverage"},
    [OPT_OUT] = {"--output", "DIR",
                 "write findings and their traces here [findings]", "-o"},
    [OPT_SHRINK] = {"--shrink-time", "T",
                    "shrink a finding at most this long, plus half to test it; 0 disables [up to "
                    "2000 runs]"},
    [OPT_SHARD] = {"--shard", "I/N", "run only every N-th input, starting with the I-th"},
    [OPT_MERGE] = {"--merge", "DIR",
                   "run the inputs in this directory, too, and keep what is new; repeatable"},
    [OPT_KNOWN] = {"--known", "PATH",
                   "pass despite failures like this finding, or those in this directory; "
                   "repeatable"},
    [OPT_JSON] = {"--json", "FILE", "write the totals and findings as JSON; - is standard output"},
    [OPT_JUNIT] = {"--junit", "FILE", "write JUnit XML with a test case for each finding"},
    [OPT_HTML] = {"--html", "FILE", "write an HTML report with traces of the findings"},
    [OPT_COVERAGE] = {"--coverage", "FILE", "add the coverage reached to this file"},
    [OPT_LEFT_OUT] = {"--left-out", NULL,
                      "first list the faults that each scenario never gets, and why"},
    [OPT_STRICT] = {"--strict", NULL, "fail on warnings; one about a single run is a finding"},
    [OPT_QUIET] = {"--quiet", NULL, "print only findings and the campaign's warnings", "-q"},
    [OPT_CLOCK] = {"--clock", "CLOCK", "run programs in 'virtual' time [as in the file]"},
    [OPT_REAL] = {"--real", NULL, "run the real musterd and redis-server, in virtual time"},
    [OPT_CODE_COVERAGE] = MUSTER_CODE_COVERAGE_OPTION,
    {NULL, NULL, NULL},
};

static bool read_shard(const char *value, struct muster_fuzz_request *r)
{
    char first[16];
    uint64_t i, n;
    const char *slash = strchr(value, '/');
    size_t size = slash ? (size_t)(slash - value) : sizeof first;
    if (size >= sizeof first)
        return false;
    memcpy(first, value, size);
    first[size] = 0;
    if (!muster_options_number(slash + 1, 1, MUSTER_SHARDS_MAX, &n) ||
        !muster_options_number(first, 1, n, &i))
        return false;
    r->shard = (uint32_t)i - 1;
    r->shards = (uint32_t)n;
    r->is_shard = true;
    return true;
}

static int skip_strategy(const struct muster_options *o, const char *name, uint64_t *skipped)
{
    char expected[1024];
    struct muster_text t = muster_text_in(expected, sizeof expected);
    for (uint32_t i = MUSTER_STRATEGY_FIRST_ROW; i <= MUSTER_STRATEGY_AVOIDANCE; i++) {
        if (strcmp(name, muster_strategy_name(i)) == 0) {
            *skipped |= UINT64_C(1) << i;
            return 0;
        }
        muster_text_add(&t, t.length > 0 ? ", " : "expected one of ");
        muster_text_add(&t, muster_strategy_name(i));
    }
    return muster_options_invalid(o, OPT_SKIP_STRATEGY, name, expected);
}

/* An option that cannot be invalid. */
static void take_value(int i, const char *value, struct muster_fuzz_command *c)
{
    struct muster_fuzz_request *r = &c->campaign.request;
    if (i == OPT_MERGE)
        muster_code_coverage_accumulate();
    if (i == OPT_STOCK)
        c->stock = value;
    if (i == OPT_CORPUS)
        r->corpus = value;
    if (i == OPT_OUT)
        r->out = value;
    if (i == OPT_COVERAGE)
        c->coverage = value;
    if (i >= OPT_JSON && i <= OPT_HTML)
        c->report[i - OPT_JSON] = value;
    if (i == OPT_REAL)
        c->time = MUSTER_TIME_DAEMONS;
    r->unguided |= i == OPT_UNGUIDED;
    c->lists_left_out |= i == OPT_LEFT_OUT;
    c->strict |= i == OPT_STRICT;
    c->quiet |= i == OPT_QUIET;
    r->stops_at_first |= i == OPT_FIRST;
}

static int read_value(const struct muster_options *o, int i, const char *value,
                      struct muster_fuzz_command *c)
{
    struct muster_fuzz_request *r = &c->campaign.request;
    uint64_t number;
    switch (i) {
    case OPT_NODES:
        if (!muster_options_number(value, 1, MUSTER_MEMBERS_MAX, &number))
            return muster_options_invalid(o, i, value, "expected 1 to 256");
        c->nodes = (uint32_t)number;
        return 0;
    case OPT_SEEDS:
        if (!muster_options_range(value, &r->first, &r->last))
            return muster_options_invalid(o, i, value, "expected a range, such as 1..100000");
        r->seeded = true;
        return 0;
    case OPT_RUNS:
        return muster_options_number(value, 0, MUSTER_INTEGER_MAX, &r->runs)
                   ? 0
                   : muster_options_invalid(o, i, value, "expected a number");
    case OPT_CLOCK:
        return muster_require_virtual_time(o, value, &c->time);
    case OPT_TIME:
        if (muster_time_option(value)) /* an older spelling of --clock */
            return muster_require_virtual_time(o, value, &c->time);
        return muster_options_time(value, &r->time) && r->time > 0
                   ? 0
                   : muster_options_invalid(o, i, value, "expected a duration, such as 60s");
    case OPT_CPU_TIME:
        return muster_options_time(value, &r->cpu_time) && r->cpu_time > 0
                   ? 0
                   : muster_options_invalid(o, i, value, "expected a duration, such as 90s");
    case OPT_JOBS:
        if (!muster_options_number(value, 1, MUSTER_JOBS_MAX, &number))
            return muster_options_invalid(o, i, value, "expected 1 to 256");
        r->jobs = (uint32_t)number;
        return 0;
    case OPT_SHRINK:
        r->shrinks = muster_options_time(value, &r->shrink_time) && r->shrink_time > 0;
        return r->shrinks || strcmp(value, "0") == 0
                   ? 0
                   : muster_options_invalid(o, i, value, "expected a duration, such as 20s, or 0");
    case OPT_SKIP_STRATEGY:
        return skip_strategy(o, value, &r->skipped);
    case OPT_CODE_COVERAGE:
        return muster_code_coverage_start(value);
    case OPT_SHARD:
        muster_code_coverage_accumulate();
        return read_shard(value, r)
                   ? 0
                   : muster_options_invalid(o, i, value, "expected I/N, such as 2/8");
    default:
        take_value(i, value, c);
        return 0;
    }
}

/* Add the inputs in a folder, which may be empty or not exist yet. */
static int add_inputs(struct muster_paths *paths, const char *folder)
{
    struct stat st;
    return stat(folder, &st) == 0 ? muster_paths_add_some(paths, folder) : 0;
}

static int check_request(const struct muster_options *o, struct muster_fuzz_request *r, bool runs)
{
    if (r->corpus && strcmp(r->corpus, r->out) == 0)
        return muster_options_usage(o, "'--corpus' and '-o' must be different directories");
    if (strlen(r->out) > MUSTER_FUZZ_FOLDER_MAX)
        return muster_options_usage(o, "the path after '-o' can have %d bytes",
                                    MUSTER_FUZZ_FOLDER_MAX);
    if (r->shard > r->last - r->first)
        return muster_options_usage(
            o, "this shard has no input; widen '--seeds', or use fewer shards");
    if (runs && r->runs == 0) { /* run only the inputs of --corpus and --merge */
        r->first = 1;
        r->last = 0;
    }
    r->is_default_time = !r->seeded && !runs && r->time == 0 && r->cpu_time == 0;
    if (r->is_default_time)
        r->time = TIME_DEFAULT;
    return 0;
}

static int check_reports(const struct muster_options *o, struct muster_fuzz_command *c)
{
    for (uint32_t i = 0; i < MUSTER_FUZZ_REPORTS; i++) {
        const char *path = c->report[i];
        if (!path)
            continue;
        if (muster_ends_with(path, ".yaml") || muster_ends_with(path, ".yml"))
            return muster_options_usage(
                o, "'%s' looks like a scenario: name another file for the report", path);
        for (uint32_t k = 0; k < i; k++)
            if (c->report[k] && strcmp(c->report[k], path) == 0)
                return muster_options_usage(o, "only one report can go to '%s'", path);
        c->reports_to_stdout |= strcmp(path, "-") == 0;
    }
    return 0;
}

/* A directory of known findings may be empty. */
static int add_known(struct muster_paths *paths, const char *path)
{
    struct stat st;
    return stat(path, &st) == 0 && S_ISDIR(st.st_mode) ? muster_paths_add_some(paths, path)
                                                       : muster_paths_add(paths, path);
}

int muster_fuzz_read(struct muster_options *o, struct muster_fuzz_command *c)
{
    struct muster_fuzz_request *r = &c->campaign.request;
    const char *value;
    bool named = false, runs = false;
    int i, error = 0;
    *r = (struct muster_fuzz_request){
        .first = 1, .last = MUSTER_INTEGER_MAX, .shards = 1, .shrinks = true, .out = "findings"};
    while ((i = muster_options_next(o, &value)) != MUSTER_OPTION_END) {
        if (i == MUSTER_OPTION_WRONG)
            return MUSTER_EXIT_USAGE;
        named |= i == MUSTER_OPTION_OPERAND;
        runs |= i == OPT_RUNS;
        if (i >= 0 && (error = read_value(o, i, value, c)))
            return error;
    }
    if (!named && c->time)
        return muster_options_usage(o, "'--real' and '--clock virtual' need a scenario");
    if (named && (c->nodes > 0 || c->stock))
        return muster_options_usage(o, "'--nodes' and '--stock' are for runs without a scenario");
    if ((error = check_request(o, r, runs)) || (error = check_reports(o, c)))
        return error;
    c->nodes = c->nodes ? c->nodes : 3;
    if (r->corpus)
        error = add_inputs(&c->merge, r->corpus);
    if (r->is_shard)
        error = muster_report_graver(error, add_inputs(&c->merge, r->out));
    o->at = 2;
    o->operands_only = false;
    while ((i = muster_options_next(o, &value)) != MUSTER_OPTION_END) {
        int failed = i == OPT_MERGE               ? muster_fuzz_add_merged(c, value)
                     : i == OPT_KNOWN             ? add_known(&c->known.paths, value)
                     : i == MUSTER_OPTION_OPERAND ? muster_paths_add(&c->suite.paths, value)
                                                  : 0;
        error = muster_report_graver(error, failed);
    }
    muster_fuzz_put_shrunk_first(&c->merge);
    return error;
}
