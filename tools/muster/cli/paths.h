/* SPDX-License-Identifier: Apache-2.0 */
/* Turns the operands of a command line into scenario files to read and outputs to write. */
#ifndef MUSTER_TOOLS_MUSTER_CLI_PATHS_H
#define MUSTER_TOOLS_MUSTER_CLI_PATHS_H

#include <stdio.h>

struct muster_paths {
    char **at;
    size_t count, capacity;
    bool configs; /* also find configs, for `muster lint` */
};

/* Add a file, "-" for standard input, or all scenarios in a folder and its subfolders, in bytewise
 * order: every *.yaml, *.yml and *.json that is a scenario (scenario_file.h), neither hidden nor
 * named *.inc.*. A message names the others. A path is added only once. Returns 0, or an exit code
 * after a message: 64 for a folder without scenarios, 74 if something cannot be read; the other
 * scenarios of that folder are added all the same. */
int muster_paths_add(struct muster_paths *p, const char *path);
/* Like muster_paths_add for a folder, which may have no scenarios. */
int muster_paths_add_some(struct muster_paths *p, const char *folder);
void muster_paths_free(struct muster_paths *p);

/* True if both paths lead to one file: a command must not write its output over its input. */
bool muster_is_same_file(const char *a, const char *b);

/* Open a file for writing; "-" is standard output. Null after a message. */
FILE *muster_output_open(const char *path);
/* Close it. Returns 0, or an exit code after a message if any write has failed. An earlier file is
 * then intact, if it was replaceable (sim/os/atomic_file.h). */
int muster_output_close(FILE *out, const char *path);

#endif
