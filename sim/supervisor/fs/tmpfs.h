/* SPDX-License-Identifier: Apache-2.0 */
/* The size limit of a tmpfs.
 *
 * Space is counted from the calls that take it, because the host's block counts depend on its file
 * system. Pages that only a mapping has written are therefore free. */
#ifndef MUSTER_SIM_SUPERVISOR_FS_TMPFS_H
#define MUSTER_SIM_SUPERVISOR_FS_TMPFS_H

#include "sim/supervisor/fs/mounts.h"

struct sv_tmpfs_space {
    off_t size; /* in bytes, of whole pages */
    struct sv_tmpfs_extent *extents;
    size_t count, capacity;
};

/* The limited tmpfs that holds a real path, or null. Accepts null. */
const struct sv_mount *sv_tmpfs_of(const struct sv_node *n, const char *real);

/* The rest need a limited tmpfs. `file` is a real status, and ranges are in bytes. */
off_t sv_tmpfs_free_bytes(const struct sv_node *n, const struct sv_mount *m);
/* How many bytes of the range, from its start, there is space for. */
off_t sv_tmpfs_fit(const struct sv_node *n, const struct sv_mount *m, const struct stat *file,
                   off_t low, off_t high);
void sv_tmpfs_take(const struct sv_mount *m, const struct stat *file, off_t low, off_t high);
/* For a hole. Deleted and truncated files need no call. */
void sv_tmpfs_release(const struct sv_mount *m, const struct stat *file, off_t low, off_t high);

#endif
