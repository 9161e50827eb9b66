/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the options of `muster test`. */
#include "tools/muster/test/test_command.h"

#include "sim/runner/nearby_stalls.h"

#include <string.h>

#define USUAL_SEEDS    100
#define USUAL_CPU_TIME (60 * MUSTER_SECOND)
#define TIME_MAX       (86400 * MUSTER_SECOND)

enum {
    OPT_SEEDS,
    OPT_CPU_TIME,
    OPT_SEED,
    OPT_MAX_STALL,
    OPT_TIMEOUT,
    OPT_KEEP_GOING,
    OPT_JOBS,
    OPT_OUT,
    OPT_JUNIT,
    OPT_JSON,
};

const struct muster_option test_options[] = {
    [OPT_SEEDS] = {"--seeds", "A..B", "search these seeds [1..100, for up to 1m of CPU time]"},
    [OPT_CPU_TIME] = {"--cpu-time", "T", "search for this much CPU time"},
    [OPT_SEED] = {"--seed", "N", "run only this seed, and show its output; 1 has no stalls"},
    [OPT_MAX_STALL] = {"--max-stall", "T", "stall a thread for at most this long; 0: never [10ms]"},
    [OPT_TIMEOUT] = {"--timeout", "T",
                     "fail a run after this much virtual time [1h; in the search, 2m plus four "
                     "times as long as the first run]"},
    [OPT_KEEP_GOING] = {"--keep-going", NULL, "go on with other Go or Rust tests after a finding"},
    [OPT_JOBS] = {"--jobs", "N", "use N worker processes [CPUs, up to 16]", "-j"},
    [OPT_OUT] = {"--output", "DIR", "write findings here [findings]", "-o"},
    [OPT_JUNIT] = {"--junit", "FILE", "write JUnit XML with a test case for each run"},
    [OPT_JSON] = {"--json", "FILE", "write the runs as JSON"},
    {NULL, NULL, NULL},
};

static const char *read_time(const char *value, muster_dur least, muster_dur *time)
{
    return muster_options_time(value, time) && *time >= least && *time <= TIME_MAX
               ? NULL
               : "expected a duration of up to 24h, such as 50ms or 10m";
}

/* Returns what was expected instead, or null. */
static const char *read_option(struct test_request *r, int i, const char *value)
{
    uint64_t jobs;
    switch (i) {
    case OPT_SEEDS:
        return muster_options_range(value, &r->seed_first, &r->seed_last) && r->seed_first > 0 &&
                       r->seed_last <= MUSTER_INTEGER_MAX
                   ? NULL
                   : "expected a range from 1 on, such as 1..50";
    case OPT_SEED:
        r->is_one_seed = muster_options_number(value, 1, MUSTER_INTEGER_MAX, &r->seed_first);
        return r->is_one_seed ? NULL : "expected a number from 1 on, such as 7";
    case OPT_CPU_TIME:
        return read_time(value, 1, &r->cpu_time);
    case OPT_MAX_STALL:
        return read_time(value, 0, &r->max_stall);
    case OPT_TIMEOUT:
        return read_time(value, MUSTER_MILLISECOND, &r->timeout);
    case OPT_KEEP_GOING:
        r->keeps_going = true;
        return NULL;
    case OPT_JOBS:
        if (!muster_options_number(value, 1, MUSTER_JOBS_MAX, &jobs))
            return "expected 1 to 256";
        r->jobs = (uint32_t)jobs;
        return NULL;
    default:
        *(i == OPT_OUT ? &r->findings : i == OPT_JUNIT ? &r->junit : &r->json) = value;
        return value[0] && strcmp(value, "-") != 0
                   ? NULL
                   : "expected a path; standard output belongs to the command";
    }
}

int test_request_read(struct muster_options *o, struct test_request *r)
{
    const char *value;
    *r = (struct test_request){
        .max_stall = MUSTER_USUAL_STALL, .jobs = muster_jobs_default(), .findings = "findings"};
    for (int i; (i = muster_options_next(o, &value)) != MUSTER_OPTION_OPERAND;) {
        if (i == MUSTER_OPTION_WRONG)
            return MUSTER_EXIT_USAGE;
        if (i == MUSTER_OPTION_END)
            return muster_options_usage(o, "no command given, as in 'muster test -- pytest'");
        const char *expected = read_option(r, i, value);
        if (expected)
            return muster_options_invalid(o, i, value, expected);
    }
    if (!o->operands_only)
        return muster_options_usage(o, "put '--' before the command; for a scenario, use "
                                       "'muster run'");
    r->command = o->argv + o->at - 1;
    const bool has_limit = r->seed_last || r->cpu_time;
    if (r->is_one_seed)
        return has_limit ? muster_options_usage(o, "'--seed' excludes '--seeds' and '--cpu-time'")
                         : 0;
    if (r->seed_first <= TEST_PLAIN_SEED) /* that one runs in any case */
        r->seed_first = TEST_PLAIN_SEED + 1;
    if (!r->seed_last)
        r->seed_last = has_limit ? MUSTER_INTEGER_MAX : USUAL_SEEDS;
    if (!r->cpu_time)
        r->cpu_time = has_limit ? MUSTER_NEVER : USUAL_CPU_TIME;
    return 0;
}
