/* SPDX-License-Identifier: Apache-2.0 */
/* The files of muster-fence: FILE has the state, FILE.lock admits one command at a time.
 *
 * FILE is only replaced as a whole: written as FILE.tmp, synced and renamed, then the folder is
 * synced. It must lie on a local file system, where flock belongs to the open file and is
 * inherited.
 *
 * Functions return 0, or an exit code of fence.h with an explanation in `error`, without a line
 * break.
 */
#ifndef MUSTER_LIVE_DISK_FENCE_FILE_H
#define MUSTER_LIVE_DISK_FENCE_FILE_H

#include "live/disk/fence.h"

/* Take the lock, trying until the lease clock passes `until`. The lock stays taken until *ret_fd is
 * closed everywhere. Programs started from here inherit it, so it stays taken while any process of
 * the command runs, unless that process has closed it. Errors: UNKNOWN, another process has the
 * lock; DISK. */
int muster_fence_lock(const char *file, muster_time until, int *ret_fd, struct muster_text *error);
/* Read the state. A missing file is a new state, with *ret_is_new set. Errors: DAMAGED, and `error`
 * says how to repair the file; DISK. */
int muster_fence_load(struct muster_fence *f, const char *file, bool *ret_is_new,
                      struct muster_text *error);
/* Make the state durable. The caller has the lock. Errors: DISK; the file then has the old or the
 * new state. */
int muster_fence_save(const struct muster_fence *f, const char *file, struct muster_text *error);

#endif
