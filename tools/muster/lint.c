/* SPDX-License-Identifier: Apache-2.0 */
/* `muster lint` reports errors and warnings of scenarios and configs without running them. */
#include "tools/muster/lint.h"

#include "config/node/time_advice.h"
#include "config/yaml/inert_text.h"
#include "reports/report.h"
#include "tools/muster/options.h"
#include "tools/muster/suite.h"

enum { OPT_VERBOSE, OPT_TIME };
static const struct muster_option options[] = {
    [OPT_VERBOSE] = {"--verbose", NULL, "print the times that follow from lease_ttl, too", "-v"},
    [OPT_TIME] = {"--clock", "CLOCK",
                  "check program keys for 'virtual' or 'real' time [as in the file]",
                  .former = "--time"},
    {NULL, NULL, NULL},
};

void muster_lint_tell_times(const char *path, const char *name, const struct muster_config *c)
{
    char room[512];
    struct muster_text t = muster_text_in(room, sizeof room);
    muster_times_tell(c, &t);
    muster_inert_printf(stdout, "%s: %s%s%s\n", path, name ? name : "", name ? ": " : "", room);
}

/* Tell the times of the members of a scenario, in each of their configs. */
static void tell_times_of(const struct muster_scenario *s)
{
    if (strcmp(s->process->name, "muster") != 0)
        return;
    for (uint32_t i = 0; i < s->config_count; i++)
        muster_lint_tell_times(s->path, s->config_names[i], s->configs[i]);
}

static void say_counts(uint32_t scenarios, uint32_t configs, uint32_t invalid, uint32_t unread)
{
    if (scenarios > 0 || configs == 0)
        printf("%u %s, ", (unsigned)scenarios, scenarios == 1 ? "scenario" : "scenarios");
    if (configs > 0)
        printf("%u %s, ", (unsigned)configs, configs == 1 ? "config" : "configs");
    printf("%u invalid", (unsigned)invalid);
    if (unread > 0)
        printf(", %u unreadable", (unsigned)unread);
    putchar('\n');
}

static int run(struct muster_options *o, const struct muster_registry *registry)
{
    struct muster_suite suite = {.paths = {.configs = true}};
    struct muster_suite_request request = {.registry = registry, .lint = true, .only_reads = true};
    const char *value;
    int i, code = 0;
    uint32_t named = 0;
    bool verbose = false;
    while ((i = muster_options_next(o, &value)) == MUSTER_OPTION_OPERAND || i >= 0) {
        verbose = verbose || i == OPT_VERBOSE;
        if (i == OPT_TIME && !(request.time = muster_time_option(value))) {
            muster_suite_free(&suite);
            return muster_options_invalid(o, i, value, "expected 'virtual' or 'real'");
        }
        if (i >= 0)
            continue;
        named++;
        code = muster_report_graver(code, muster_paths_add(&suite.paths, value));
    }
    if (i == MUSTER_OPTION_WRONG)
        code = MUSTER_EXIT_USAGE;
    else if (named == 0)
        code = muster_options_usage(o, "no file given: name a scenario, a config or a directory");
    if (suite.paths.count > 0 && i != MUSTER_OPTION_WRONG) {
        const struct muster_lint_count configs = muster_lint_configs(&suite.paths, verbose);
        muster_suite_load(&suite, &request);
        code = muster_report_graver(code, muster_report_graver(configs.code, suite.code));
        uint32_t unread = configs.unreadable, invalid = configs.invalid;
        for (uint32_t k = 0; k < suite.count; k++) {
            unread += suite.at[k].unreadable;
            invalid += !suite.at[k].scenario && !suite.at[k].unreadable;
            if (verbose && suite.at[k].scenario)
                tell_times_of(suite.at[k].scenario);
        }
        say_counts(suite.count, configs.files, invalid, unread);
    }
    muster_suite_free(&suite);
    return code;
}

const struct muster_command muster_command_lint = {
    .name = "lint",
    .operands = "PATH…",
    .summary = "check scenarios and configs without simulating them",
    .options = options,
    .run = run,
};
