/* SPDX-License-Identifier: Apache-2.0 */
/* A program and every process that it starts.
 *
 * The program leads a process group of its own. The caller becomes a subreaper, so a process that
 * leaves the group (setsid, a double fork) becomes its child sooner or later, and is found. If the
 * caller dies, the kernel kills the group. */
#ifndef MUSTER_TOOLS_GUARD_PROCESS_TREE_H
#define MUSTER_TOOLS_GUARD_PROCESS_TREE_H

#include <stdbool.h>
#include <sys/types.h>

struct process_tree {
    pid_t first;    /* the program's first process, and its group */
    bool has_ended; /* the first process has been reaped, … */
    int code;       /* … with this code, as in a shell */
};

/* Start a program; argument[0] is looked up in PATH. False, with errno: no process was created. A
 * program that cannot be executed says so on standard error, and ends with 126 or 127. */
bool process_tree_start(struct process_tree *tree, char *const *argument);

/* Send a signal to the group, and to each child of the caller outside of it. */
void process_tree_signal(const struct process_tree *tree, int signal);

/* Reap the processes that have ended; never waits. True if none is left. */
bool process_tree_reap(struct process_tree *tree);

#endif
