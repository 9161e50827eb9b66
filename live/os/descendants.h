/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the descendants of a process in /proc. Depends on libc alone. */
#ifndef MUSTER_LIVE_OS_DESCENDANTS_H
#define MUSTER_LIVE_OS_DESCENDANTS_H

#include <sys/types.h>

struct muster_descendant {
    pid_t pid, parent, group, session;
    bool is_zombie;
};

/* List the children of `parent`, the members of `session`, and all their descendants; -1 matches
 * nothing. Returns their number, and the caller frees *ret_list. The list misses processes that
 * start meanwhile or that /proc hides, and is empty if /proc belongs to another PID namespace. */
size_t muster_descendants_list(pid_t parent, pid_t session, struct muster_descendant **ret_list);

#endif
