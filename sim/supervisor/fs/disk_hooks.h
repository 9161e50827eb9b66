/* SPDX-License-Identifier: Apache-2.0 */
/* What the rest of the supervisor needs of a node's disk. disk_state.h describes the design. */
#ifndef MUSTER_SIM_SUPERVISOR_FS_DISK_HOOKS_H
#define MUSTER_SIM_SUPERVISOR_FS_DISK_HOOKS_H

#include "sim/supervisor/supervisor_state.h"

#define DISK_PAGE_BYTES 4096 /* the unit of writeback in the crash model, on any processor */

extern const struct sv_syscall sv_disk_calls[], sv_sync_calls[], sv_aio_calls[];

struct sv_disk *sv_disk_new(struct sv_node *n, uint64_t seed);
/* Make everything durable, and close the log's descriptors. */
void sv_disk_clear(struct sv_disk *d);
bool sv_disk_is_full(const struct sv_node *n, const char *name);
/* The bytes that deleting has freed, if a fault has filled the disk for this name; else 0. */
off_t sv_disk_space(struct sv_disk *d, const char *name);
/* The thread has mapped a file, shared and writable. */
void sv_disk_mapped(const struct sv_thread *t, int fd);
/* NATIVE, or the error of a read from this descriptor. */
long sv_disk_check_read(const struct sv_thread *t, int fd);
/* Takes the place of the handler once a call waits for a sync. */
long sv_sync_finish(struct sv_thread *t);
/* At exit and execve: free the process's AIO contexts, and abandon their syncs. */
void sv_aio_release(struct sv_process *p);

/* Each of these executes the current call, wherever its file is, unless a fault refuses it. The
 * first three may return NATIVE instead. */
long sv_disk_write(struct sv_thread *t);
long sv_disk_truncate(struct sv_thread *t);
long sv_disk_open(struct sv_thread *t, uint64_t flags, bool is_new);
long sv_disk_change_entry(struct sv_thread *t);

/* A real path leaves the disk: make everything durable, and stop tracking the files there. */
void sv_disk_release(struct sv_disk *d, const char *real);
bool sv_is_own_volume(const struct sv_mount *m);

#endif
