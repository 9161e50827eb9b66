/* SPDX-License-Identifier: Apache-2.0 */
/* See config_coverage_files.h. */
#include "tools/muster/results/config_coverage_files.h"

#include "reports/report.h"
#include "tools/muster/cli/options.h"

#include <stdlib.h>

struct muster_config_coverage *muster_suite_rules(const struct muster_suite *suite)
{
    const struct muster_scenario **all = muster_memory_need((suite->count + 1) * sizeof(void *));
    for (uint32_t i = 0; i < suite->count; i++)
        all[i] = suite->at[i].scenario;
    struct muster_config_coverage *c = muster_config_coverage_open(all, suite->count);
    free((void *)all);
    return c;
}

int muster_cobertura_write(const char *path, const struct muster_config_coverage *c)
{
    FILE *out = path ? muster_output_open(path) : NULL;
    if (!out)
        return path ? MUSTER_EXIT_IO : 0;
    muster_config_coverage_cobertura(out, c);
    return muster_output_close(out, path);
}

int muster_min_coverage_check(struct muster_config_coverage *c, uint32_t percent)
{
    const char *why;
    if (percent == 0 || muster_config_coverage_reaches(c, percent, &why))
        return 0;
    (void)fflush(stdout);
    muster_options_say("'--min-coverage' fails: %s", why);
    return MUSTER_REPORT_UNMET;
}
