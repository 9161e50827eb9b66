/* SPDX-License-Identifier: Apache-2.0 */
/* What `run` and `fuzz` share of --coverage and --cobertura. */
#ifndef MUSTER_TOOLS_MUSTER_RESULTS_CONFIG_COVERAGE_FILES_H
#define MUSTER_TOOLS_MUSTER_RESULTS_CONFIG_COVERAGE_FILES_H

#include "reports/config_coverage.h"
#include "tools/muster/cli/suite.h"

#define MUSTER_COBERTURA_OPTION(request)                                                           \
    {"--cobertura", "FILE", "write the coverage of musterd's config as Cobertura XML",             \
     MUSTER_OPTION_INTO(TEXT, request, cobertura), .path = MUSTER_PATH_REPORT}

/* The rules of a suite, whose entries keep their indexes. */
struct muster_config_coverage *muster_suite_rules(const struct muster_suite *suite);
/* Returns 0, or an exit code after a message. path: null writes nothing. */
int muster_cobertura_write(const char *path, const struct muster_config_coverage *c);

#endif
