/* SPDX-License-Identifier: Apache-2.0 */
/* The first scenario of a program, for `muster new -- PROGRAM`. */
#ifndef MUSTER_TOOLS_MUSTER_NEW_NEW_PROGRAM_H
#define MUSTER_TOOLS_MUSTER_NEW_NEW_PROGRAM_H

#include "config/document.h"

#include <stdio.h>

#define NAME_CHARS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_.-"

/* The text to store at `path` for a null-terminated command, which is to run in the current
 * directory. The caller frees it. */
char *muster_new_program(const char *path, char *const *command);
/* Write `workload` and `finally` with the items of two lists. An empty list gives a comment
 * instead, with an example that runs on `node`. */
void muster_new_test_sections(FILE *out, const struct muster_doc *loads,
                              const struct muster_doc *checks, const char *node);

#endif
