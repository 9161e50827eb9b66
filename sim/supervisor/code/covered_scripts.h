/* SPDX-License-Identifier: Apache-2.0 */
/* Coverage that hooks in Python and Node report.
 *
 * A hook writes to a descriptor that no program has: a source file's path, and then items, each on
 * its own line. An item is lines of lcov that tabs separate. The call takes no virtual time. New
 * items are appended at once to a file in the directory of covered_code.h, so they survive a crash.
 */
#ifndef MUSTER_SIM_SUPERVISOR_CODE_COVERED_SCRIPTS_H
#define MUSTER_SIM_SUPERVISOR_CODE_COVERED_SCRIPTS_H

#define MUSTER_SUPERVISOR_SCRIPT_FD   0x7fff0001
#define MUSTER_SUPERVISOR_SCRIPT_LCOV "scripts.info"

struct sv_node;
struct sv_thread;

/* Add the items of a report, which this changes, for the source at `path`. */
void sv_cover_items(const struct sv_node *n, const char *path, char *rest);
/* If the thread's call is such a report, take and answer it. */
bool sv_take_script_coverage(struct sv_thread *t);

#endif
