/* SPDX-License-Identifier: Apache-2.0 */
/* The files that programs have open. The kernel keeps these descriptors and the fast path changes
 * them unseen, so they are read from /proc when needed. Results are scratch memory. */
#ifndef MUSTER_SIM_SUPERVISOR_FS_OPEN_FILES_H
#define MUSTER_SIM_SUPERVISOR_FS_OPEN_FILES_H

#include "sim/supervisor/supervisor_state.h"

struct sv_open_file {
    struct sv_open_file *next;
    pid_t real_pid;
    int fd;
    const char *link; /* in the host's /proc */
    struct stat status;
};

/* The descriptors from `first` to `last` that the supervisor does not serve, in order. */
struct sv_open_file *sv_open_files_of(const struct sv_process *p, unsigned first, unsigned last);
/* Those of all processes on a node. */
struct sv_open_file *sv_open_files_on(const struct sv_node *n);
/* Whether a process on the node has a descriptor for this virtual inode. */
bool sv_inode_is_open(const struct sv_node *n, uint64_t number);

struct sv_file_position {
    off_t offset;
    unsigned flags; /* of open, without O_CLOEXEC */
};
/* Of a descriptor that is open. */
struct sv_file_position sv_position_of(pid_t real_id, int fd);

#endif
