/* SPDX-License-Identifier: Apache-2.0 */
/* A command and all its descendants.
 *
 * The command leads a process group, in a cgroup of its own if one is delegated. The caller must be
 * a subreaper, so that no descendant leaves its tree. The struct must be in shared memory: the
 * forked command writes to it, and either process of the guard may use it. When both have died, the
 * kernel kills the command's process group. */
#ifndef MUSTER_TOOLS_GUARD_PROCESS_TREE_H
#define MUSTER_TOOLS_GUARD_PROCESS_TREE_H

#include "live/os/cgroup.h"
#include "live/os/guard_protocol.h"

struct process_tree {
    enum muster_guard_kind kind;
    pid_t first;        /* the command's first process, and its group; 0: not started */
    bool has_ended;     /* the first process has been reaped, … */
    int status;         /* … with this status of waitpid() */
    int start_error;    /* errno, if the command could not be executed */
    bool is_group_only; /* set by the caller: processes outside the group no longer count */
    int lifeline[2];
    struct muster_cgroup cgroup;
};

/* Call it before the guard forks. False, with errno: it failed. */
bool process_tree_open(struct process_tree *tree, enum muster_guard_kind kind);

/* Start the command; argument[0] is looked up in PATH. False, with errno: no process was created. A
 * command that cannot be executed says so on standard error, and exits with 126 or 127. */
bool process_tree_start(struct process_tree *tree, char *const *argument);

/* Send SIGTERM and SIGCONT to every process. */
void process_tree_terminate(const struct process_tree *tree);
/* Send SIGKILL to every process below `reaper`: the caller, or its child that started the command.
 * False: only processes that the caller may not kill are left. */
bool process_tree_kill(const struct process_tree *tree, pid_t reaper);

/* Reap the processes that have exited; never waits. True if none is left. */
bool process_tree_reap(struct process_tree *tree);

/* Let the remaining processes outlive the guard. */
void process_tree_release(const struct process_tree *tree);

#endif
