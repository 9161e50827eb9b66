/* SPDX-License-Identifier: Apache-2.0 */
/* Replaces a file as a whole: it is written as PATH.tmp and renamed, so that no reader sees a part
 * of it, even if the writer is killed. A path has one writer at a time. Errors are in errno. */
#ifndef MUSTER_SIM_RUNNER_ATOMIC_FILE_H
#define MUSTER_SIM_RUNNER_ATOMIC_FILE_H

#include <stdbool.h>
#include <stdio.h>

/* Open a stream for the new contents. Null if that fails. */
FILE *muster_atomic_open(const char *path);
/* Close that stream and replace the file. sync: flush it to the disk first. False if `out` is null
 * or any write has failed; the old file is then unchanged, and no temporary file is left. */
bool muster_atomic_commit(FILE *out, const char *path, bool sync);

/* Create the directories up to the last slash of a path. If that fails, so does writing there. */
void muster_make_parents(const char *path);
/* Write a whole file, with its directories. A link or a device is written through instead. */
bool muster_atomic_write(const char *path, const char *text);

#endif
