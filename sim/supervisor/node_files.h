/* SPDX-License-Identifier: Apache-2.0 */
/* Follows up a file event of the open run (supervisor.h). Programs notice nothing. */
#ifndef MUSTER_SIM_SUPERVISOR_NODE_FILES_H
#define MUSTER_SIM_SUPERVISOR_NODE_FILES_H

#include <stdio.h>

/* The program that a thread belongs to, as muster_supervisor_start returned it; 0: it is gone. */
int muster_supervisor_program_of(int node, int thread);
/* Open the regular file at the path of an event for reading. The caller closes it. Null if there is
 * none. */
FILE *muster_supervisor_open_file(int node, const char *path);
/* Visit the entries of a directory in a private root, in a repeatable order. `mode` is that of a
 * link's target; 0: it is missing. `visit` must not call the supervisor. */
void muster_supervisor_list(int node, const char *path,
                            void (*visit)(void *cookie, const char *name, unsigned mode),
                            void *cookie);

#endif
