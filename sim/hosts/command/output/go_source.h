/* SPDX-License-Identifier: Apache-2.0 */
/* Tells a Go test's t.Log from its t.Error, which print alike, by the source of that test. */
#ifndef MUSTER_SIM_HOSTS_COMMAND_OUTPUT_GO_SOURCE_H
#define MUSTER_SIM_HOSTS_COMMAND_OUTPUT_GO_SOURCE_H

/* Whether a line only logs. place: FILE:LINE, where FILE is anywhere below `directory`, and defines
 * `test`, which may be a subtest. False if there is no such file, or if several disagree. */
bool go_source_only_logs(const char *directory, const char *test, const char *place);

#endif
