/* SPDX-License-Identifier: Apache-2.0 */
/* Replaces a file as a whole: it is written as PATH.tmp and renamed, so that no reader sees a part
 * of it, even if the writer is killed. A path has one writer at a time. Errors are in errno. */
#ifndef MUSTER_SIM_OS_ATOMIC_FILE_H
#define MUSTER_SIM_OS_ATOMIC_FILE_H

#include <stdio.h>

/* Open a stream for the new contents. Null if that fails. */
FILE *muster_atomic_open(const char *path);
/* Close that stream and replace the file. sync: flush it to the disk first. False if `out` is null
 * or any write has failed; the old file is then unchanged, and no temporary file is left. */
bool muster_atomic_commit(FILE *out, const char *path, bool sync);

/* Become the only writer of a new file, by creating its directories and PATH.tmp. False if the file
 * exists, or another writer has claimed it; other errors show when it is written. The claim ends
 * with a commit, or else must be released. */
bool muster_atomic_claim(const char *path);
void muster_atomic_release(const char *path);

/* Whether a rename would change only the contents at a path. Not so for a link, a device, a mount
 * point, or a file of another user. */
bool muster_output_is_replaceable(const char *path);
/* The same two steps for a path that the user has chosen. The file keeps its mode, and one that is
 * not replaceable is written in place. */
FILE *muster_output_begin(const char *path);
bool muster_output_finish(FILE *out, const char *path);

/* Create the directories up to the last slash of a path. If that fails, so does writing there. */
void muster_make_parents(const char *path);
/* Write a whole file, with its directories, as muster_output_begin does. */
bool muster_atomic_write(const char *path, const char *text);

#endif
