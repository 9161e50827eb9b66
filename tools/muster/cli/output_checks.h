/* SPDX-License-Identifier: Apache-2.0 */
/* Checks the outputs on a valid command line before the work starts. The `path` of each option says
 * what it is, and operands are inputs. All functions return 0, or an exit code after a message. */
#ifndef MUSTER_TOOLS_MUSTER_CLI_OUTPUT_CHECKS_H
#define MUSTER_TOOLS_MUSTER_CLI_OUTPUT_CHECKS_H

#include "sim/scenario.h"
#include "tools/muster/cli/options.h"

/* No output may replace an input, another output or a scenario, except that a finding may replace
 * an earlier one. Each must be writable; missing directories are created. */
int muster_outputs_check(const struct muster_options *o);
/* Nor may it replace a file that a scenario includes or runs. s may be null. */
int muster_outputs_spare(const struct muster_options *o, const struct muster_scenario *s);

/* Create a directory with its parents, and check that it is writable. */
int muster_output_directory(const char *path);

#endif
