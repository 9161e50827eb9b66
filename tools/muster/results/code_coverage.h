/* SPDX-License-Identifier: Apache-2.0 */
/* The option --code-coverage. Its files are written when the command has ended. */
#ifndef MUSTER_TOOLS_MUSTER_RESULTS_CODE_COVERAGE_H
#define MUSTER_TOOLS_MUSTER_RESULTS_CODE_COVERAGE_H

#include "sim/hosts/command/coverage_source.h"

void muster_code_coverage_use(const struct muster_coverage_source *source);

/* These three return 0, or an exit code after a message. */

/* Take the option's value, which must last. */
int muster_code_coverage_start(const char *directory);
/* Add an lcov file to the page that this command's HTML reports get. */
int muster_code_coverage_read(const char *path);
/* Write the files, unless the command's exit code says that it ran nothing. */
int muster_code_coverage_finish(int code);

/* The command is one part of a search, so it adds to the directory's files. */
void muster_code_coverage_accumulate(void);

#endif
