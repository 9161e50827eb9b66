/* SPDX-License-Identifier: Apache-2.0 */
/* What `run` and `fuzz` share of --coverage, --cobertura and --min-coverage. */
#ifndef MUSTER_TOOLS_MUSTER_RESULTS_CONFIG_COVERAGE_FILES_H
#define MUSTER_TOOLS_MUSTER_RESULTS_CONFIG_COVERAGE_FILES_H

#include "reports/config_coverage.h"
#include "tools/muster/cli/suite.h"

#define MUSTER_COBERTURA_OPTION(request)                                                           \
    {"--cobertura", "FILE", "write the coverage of musterd's config as Cobertura XML",             \
     MUSTER_OPTION_INTO(TEXT, request, cobertura), .path = MUSTER_PATH_REPORT}
#define MUSTER_MIN_COVERAGE_OPTION(request)                                                        \
    {"--min-coverage", "PERCENT",                                                                  \
     "exit with 2 if fewer of the rules of musterd's config took effect",                          \
     MUSTER_OPTION_INTO(NUMBER, request, min_coverage), .least = 1, .most = 100,                   \
     .expected = "expected a whole number from 1 to 100, such as 90"}

/* The rules of a suite, whose entries keep their indexes. */
struct muster_config_coverage *muster_suite_rules(const struct muster_suite *suite);
/* Returns 0, or an exit code after a message. path: null writes nothing. */
int muster_cobertura_write(const char *path, const struct muster_config_coverage *c);
/* Returns 0, or an exit code after a message. percent: 0 demands nothing, and needs no c. */
int muster_min_coverage_check(struct muster_config_coverage *c, uint32_t percent);

#endif
