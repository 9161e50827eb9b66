/* SPDX-License-Identifier: Apache-2.0 */
/* inotify. The calls that use files report here, so events follow the schedule, and the host's
 * changes and limits do not show. file_watches.h and file_system.h are one mechanism.
 *
 * A watch names a virtual inode, which stays the same when the file is copied from the lower layer
 * or restored from a snapshot. `events` are IN_* bits. */
#ifndef MUSTER_SIM_SUPERVISOR_FS_FILE_WATCHES_H
#define MUSTER_SIM_SUPERVISOR_FS_FILE_WATCHES_H

#include "sim/supervisor/fs/file_system.h"

/* ---- sys_inotify.c: watches and queues ---- */

extern const struct sv_syscall sv_inotify_calls[];

/* Queue an event of node `n` for the watches of an inode. `name`, of an entry, may be null.
 * IN_DELETE_SELF also ends them. With IN_EXCL_UNLINK, watches that have that flag miss it. */
void sv_watches_notify(const struct sv_node *n, uint64_t inode, uint32_t events, const char *name);
bool sv_is_watched(const struct sv_node *n, uint64_t inode);
long sv_inotify_unread(const struct sv_file *f); /* bytes; -ENOTTY for other files */

/* ---- file_watches.c: the events of each kind of call ---- */

/* Tell the watches of a file and of its directory. */
void sv_report_use(const struct sv_node *n, struct sv_subject x, uint32_t events);
/* Report the read from the current call's descriptor, executing it if `result` is NATIVE and
 * somebody watches. Returns the call's result. */
long sv_report_read(struct sv_thread *t, long result);
/* The following take the real paths of entries, after the change. `old`: the status, after the
 * change, of the file that has lost this name. */
void sv_report_creation(const struct sv_node *n, const char *entry);
void sv_report_removal(const struct sv_node *n, const char *entry, const struct stat *old);
void sv_report_move(const struct sv_node *n, const char *from, const char *to,
                    const struct stat *old /* may be null */);

/* Call these before and after anything that may close descriptors in a range. The result is
 * scratch memory, and null if none of them is watched. */
struct sv_closing *sv_before_close(const struct sv_process *p, unsigned first, unsigned last);
void sv_report_closes(const struct sv_node *n, const struct sv_closing *list);

#endif
