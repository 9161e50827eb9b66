/* SPDX-License-Identifier: Apache-2.0 */
/* Files that a process and its children need for a moment. They are in memory where the system
 * allows that, else in TMPDIR or /tmp. */
#ifndef MUSTER_SIM_OS_TEMPORARY_FILE_H
#define MUSTER_SIM_OS_TEMPORARY_FILE_H

#include <limits.h>

struct muster_temporary_file {
    char path[PATH_MAX]; /* opens the file, in this process and in its children */
    int descriptor;
    bool has_name; /* in a folder, from which it must be deleted */
};

/* Create an empty file. False, with errno, if that fails; there is nothing to close then. */
bool muster_temporary_file_open(struct muster_temporary_file *file);

/* Delete the file. */
void muster_temporary_file_close(struct muster_temporary_file *file);

/* Create an empty file without a path. Returns its descriptor, which the caller closes, or -1 with
 * errno. */
int muster_temporary_file_unnamed(void);

/* The same two for a file that may be too large for memory: it is in TMPDIR or /tmp, and in memory
 * only if it cannot be created there. */
bool muster_temporary_file_open_large(struct muster_temporary_file *file);
int muster_temporary_file_large_unnamed(void);

#endif
