/* SPDX-License-Identifier: Apache-2.0 */
/* The first scenario of a program, for `muster new -- PROGRAM`. */
#ifndef MUSTER_TOOLS_MUSTER_NEW_NEW_PROGRAM_H
#define MUSTER_TOOLS_MUSTER_NEW_NEW_PROGRAM_H

/* The text to store at `path` for a null-terminated command, which is to run in the current
 * directory. The caller frees it. */
char *muster_new_program(const char *path, char *const *command);

#endif
