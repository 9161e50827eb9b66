/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the options of `muster test`. */
#include "tools/muster/test/test_command.h"

#include "sim/campaign/nearby_stalls.h"

#include <string.h>

#define USUAL_SEEDS    100
#define USUAL_CPU_TIME (60 * MUSTER_SECOND)
#define TIME_MAX       (86400 * MUSTER_SECOND)
#define A_DURATION     "expected a duration of up to 24h, such as 50ms or 10m"

#define OWN(kind, field) MUSTER_OPTION_INTO(kind, test_request, field)

const struct muster_option test_options[] = {
    MUSTER_SEEDS_OPTION("search these seeds [1..100, for up to 1m of CPU time]"),
    MUSTER_TIME_OPTIONS("search for this long"),
    MUSTER_SEED_OPTION("run only this seed, and show its output; 1 has no stalls"),
    {"--max-stall", "T", "stall a thread for at most this long; 0: never [10ms]",
     OWN(TIME, max_stall), .most = TIME_MAX, .expected = A_DURATION},
    {"--timeout", "T",
     "fail a run after this much virtual time [1h; in the search, 2m plus four times as long as "
     "the first run]", OWN(TIME, timeout), .least = MUSTER_MILLISECOND, .most = TIME_MAX,
     .expected = A_DURATION},
    {"--keep-going", NULL,
     "search the other tests if some fail without stalls; in Go and Rust, also after a finding",
     OWN(FLAG, keeps_going)},
    {"--fresh-starts", NULL, "start Python or Java for every seed, not for every 16th",
     OWN(FLAG, starts_afresh)},
    {"--collect", "DIR", "save the files that the first run writes; '.': where it wrote them",
     OWN(TEXT, collect), .path = MUSTER_PATH_DIRECTORY},
    MUSTER_JOBS_OPTION("use N worker processes [CPUs, up to 16]"),
    {"--output", "DIR", "write findings here [findings]", "-o", OWN(TEXT, findings),
     .path = MUSTER_PATH_DIRECTORY},
    MUSTER_STRICT_OPTION("fail on warnings, such as that no thread was stalled"),
    MUSTER_REPORT_OPTIONS("write the runs as JSON"),
    {NULL, NULL, NULL},
};

static void set_budget(struct test_request *r, bool has_limit)
{
    /* The plain seed runs in any case. */
    r->seed_first = muster_time_max(r->shared.seed_first, TEST_PLAIN_SEED + 1);
    r->seed_last = r->shared.seeded ? r->shared.seed_last
                   : has_limit      ? MUSTER_INTEGER_MAX
                                    : USUAL_SEEDS;
    if (!r->shared.cpu_time)
        r->shared.cpu_time = has_limit ? MUSTER_NEVER : USUAL_CPU_TIME;
    if (!r->shared.time)
        r->shared.time = MUSTER_NEVER;
}

int test_request_read(struct muster_options *o, struct test_request *r)
{
    struct muster_options words = muster_options_again(o);
    const char *value;
    int i;
    *r = (struct test_request){.shared.jobs = muster_jobs_default(),
                               .max_stall = MUSTER_USUAL_STALL,
                               .findings = "findings"};
    while ((i = muster_options_next(&words, &value)) >= 0)
        continue;
    if (i == MUSTER_OPTION_END)
        return muster_options_usage(o, "no command given, as in 'muster test -- pytest'");
    if (i == MUSTER_OPTION_OPERAND && !words.operands_only)
        return muster_options_usage(o, "put '--' before the command; for a scenario, use "
                                       "'muster run'");
    if (i == MUSTER_OPTION_WRONG || muster_search_options_read(o, r, &r->shared) != 0)
        return MUSTER_EXIT_USAGE;
    r->has_time = r->shared.time || r->shared.cpu_time;
    r->command = o->argv + words.at - 1;
    r->is_one_seed = muster_options_has(o, "--seed");
    r->has_jobs = muster_options_has(o, "--jobs");
    if (r->shared.seeded && r->shared.seed_first == 0)
        return muster_options_usage(o, "expected seeds from 1 on");
    if (r->is_one_seed && r->has_time)
        return muster_options_usage(o, "'--seed' excludes '--time' and '--cpu-time'");
    if (muster_reports_take_output(&r->shared) || strcmp(r->findings, "-") == 0 ||
        (r->collect && strcmp(r->collect, "-") == 0))
        return muster_options_usage(o, "expected a path; standard output belongs to the command");
    r->seed_first = r->shared.seed_first;
    if (!r->is_one_seed)
        set_budget(r, r->has_time || r->shared.seeded);
    return muster_shared_options_start(o, &r->shared);
}
