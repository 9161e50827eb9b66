/* SPDX-License-Identifier: Apache-2.0 */
/* The cgroup (v2) of a guarded command: `muster-PID` below the caller's own, where PID is the
 * guard's. It is used only if the caller's cgroup is marked as delegated, as systemd 251 and later
 * do for Delegate=yes: being allowed to write there, as root is, does not make it ours.
 * Without delegation every function does nothing. Depends on libc alone. */
#ifndef MUSTER_LIVE_OS_CGROUP_H
#define MUSTER_LIVE_OS_CGROUP_H

#include <limits.h>
#include <sys/types.h>

struct muster_cgroup {
    char path[PATH_MAX]; /* empty: no cgroup is delegated */
};

/* Find the path. Creates nothing. */
void muster_cgroup_locate(struct muster_cgroup *c, pid_t guard);
/* Create the cgroup and move the caller into it. On failure the caller stays where it is. */
void muster_cgroup_enter(const struct muster_cgroup *c);
/* Send SIGKILL to all its processes, whoever owns them (Linux 5.14). True: that worked, and some
 * have not exited yet. */
bool muster_cgroup_kill(const struct muster_cgroup *c);
/* Move the remaining processes to the parent cgroup, and remove this one. */
void muster_cgroup_remove(const struct muster_cgroup *c);

#endif
