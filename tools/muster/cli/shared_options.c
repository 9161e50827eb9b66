/* SPDX-License-Identifier: Apache-2.0 */
/* See shared_options.h. */
#include "tools/muster/cli/shared_options.h"

#include "reports/printed_text.h"
#include "reports/shown_path.h"
#include "tools/muster/cli/output_checks.h"
#include "tools/muster/cli/suite.h"
#include "tools/muster/results/code_coverage.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define TIME_MAX (100 * 365 * (86400 * MUSTER_SECOND)) /* so that no deadline overflows */

const char *muster_parse_change(void *, const char *value)
{
    if (muster_scenario_is_assignment(value) || strcmp(value, MUSTER_SUITE_UNCHANGED) == 0 ||
        access(value, F_OK) == 0)
        return NULL;
    return "expected KEY=VALUE, such as lease_ttl=10s, a file with such keys, or "
           "'" MUSTER_SUITE_UNCHANGED "'";
}

const char *muster_parse_clock(void *shared, const char *value)
{
    struct muster_shared_options *x = shared;
    x->clock = muster_time_option(value);
    return x->clock ? NULL : "expected 'virtual' or 'real'";
}

const char *muster_parse_seeds(void *shared, const char *value)
{
    struct muster_shared_options *x = shared;
    x->seeded++;
    return muster_options_range(value, &x->seed_first, &x->seed_last)
               ? NULL
               : "expected a range, such as 1..200";
}

const char *muster_parse_seed(void *shared, const char *value)
{
    return strchr(value, '.') || muster_parse_seeds(shared, value) ? "expected a number, such as 7"
                                                                   : NULL;
}

const char *muster_parse_time(void *shared, const char *value)
{
    struct muster_shared_options *x = shared;
    return muster_options_time(value, &x->time) && x->time > 0 && x->time <= TIME_MAX
               ? NULL
               : "expected a duration, such as 60s";
}

int muster_search_options_read(struct muster_options *o, void *request,
                               struct muster_shared_options *shared)
{
    if (muster_options_read(o, request, shared) != 0)
        return MUSTER_EXIT_USAGE;
    if (shared->changes[1])
        return muster_options_usage(o, "too many '--with': only 'muster run' compares settings; "
                                       "join keys with commas");
    if (shared->clock && strcmp(shared->clock, MUSTER_TIME_REAL) == 0)
        return muster_options_usage(o, "runs in real time do not repeat; use '--clock virtual'");
    if (muster_options_has(o, "--seed") && muster_options_has(o, "--seeds"))
        return muster_options_usage(o, "'--seed' excludes '--seeds'");
    if (shared->changes[0] && strcmp(shared->changes[0], MUSTER_SUITE_UNCHANGED) == 0)
        shared->changes[0] = NULL;
    if (shared->real)
        shared->clock = MUSTER_TIME_DAEMONS;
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

static int count_standard(const struct muster_shared_options *x)
{
    const char *const paths[] = {x->json, x->junit, x->html};
    int count = 0;
    for (size_t i = 0; i < sizeof paths / sizeof *paths; i++)
        count += paths[i] && strcmp(paths[i], "-") == 0;
    return count;
}

bool muster_reports_take_output(const struct muster_shared_options *shared)
{
    return count_standard(shared) > 0;
}

void muster_shared_options_keep_output(const struct muster_options *o,
                                       const struct muster_shared_options *shared)
{
    if (!shared->html)
        return;
    muster_printed_keep();
    for (int i = 1; i < o->argc; i++) {
        const char *value = o->argv[i][0] == '-' ? strchr(o->argv[i], '=') : NULL;
        muster_shown_text_keep(value ? value + 1 : o->argv[i]);
    }
}

int muster_shared_options_start(const struct muster_options *o,
                                const struct muster_shared_options *shared)
{
    struct muster_options rest = muster_options_again(o);
    if (count_standard(shared) > 1)
        return muster_options_usage(o, "only one of '--junit', '--json' and '--html' can be '-'");
    muster_shared_options_keep_output(o, shared);
    int code = shared->process ? check_script(shared->process) : 0;
    if (code == 0)
        code = muster_outputs_check(o);
    for (const char *path; code == 0 && (path = muster_options_next_of(&rest, "--code-coverage"));)
        code = muster_code_coverage_start(path);
    return code;
}
