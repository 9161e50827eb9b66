/* SPDX-License-Identifier: Apache-2.0 */
/* A command and all its descendants: see process_tree.h. */
#include "tools/guard/process_tree.h"

#include "live/os/descendants.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

/* ---- starting ---- */

bool process_tree_open(struct process_tree *tree, enum muster_guard_kind kind)
{
    *tree = (struct process_tree){.kind = kind, .status = SIGKILL};
    muster_cgroup_locate(&tree->cgroup, getpid());
    return pipe2(tree->lifeline, O_CLOEXEC) == 0;
}

/* Closing one end of a pipe sends the signal of F_SETSIG to the owner of the other, which may be a
 * group. The guard holds both ends, so the command cannot undo this by closing descriptors. */
static bool kill_group_on_close(int fd)
{
    return fcntl(fd, F_SETOWN, -getpid()) == 0 && fcntl(fd, F_SETSIG, SIGKILL) == 0 &&
           fcntl(fd, F_SETFL, O_ASYNC) == 0;
}

static bool pass_result_pipe(void)
{
    return dup2(MUSTER_GUARD_RESULT_FD, MUSTER_GUARD_FD) >= 0 && close(MUSTER_GUARD_RESULT_FD) == 0;
}

static _Noreturn void become_command(struct process_tree *tree, char *const *argument)
{
    sigset_t none;
    sigemptyset(&none);
    muster_cgroup_enter(&tree->cgroup);
    if ((tree->kind == MUSTER_GUARD_PROGRAM ? setpgid(0, 0) : setsid()) >= 0 &&
        kill_group_on_close(tree->lifeline[0]) && kill_group_on_close(tree->lifeline[1]) &&
        (tree->kind != MUSTER_GUARD_ACTION || pass_result_pipe()) &&
        sigprocmask(SIG_SETMASK, &none, NULL) == 0)
        execvp(argument[0], argument);
    const int error = tree->start_error = errno;
    fprintf(stderr, MUSTER_GUARD_NAME ": cannot run '%s': %s\n", argument[0], strerror(error));
    _exit(error == ENOENT ? MUSTER_CODE_NOT_FOUND : MUSTER_CODE_CANNOT_RUN);
}

bool process_tree_start(struct process_tree *tree, char *const *argument)
{
    const pid_t first = fork();
    if (first < 0)
        return false;
    tree->first = first > 0 ? first : getpid(); /* in both, in case the parent is killed here */
    if (first == 0)
        become_command(tree, argument);
    return true;
}

void process_tree_release(const struct process_tree *tree)
{
    (void)fcntl(tree->lifeline[0], F_SETOWN, 0);
    (void)fcntl(tree->lifeline[1], F_SETOWN, 0);
    muster_cgroup_remove(&tree->cgroup);
}

/* ---- signalling ---- */

static bool has_child_in_group(const struct process_tree *tree)
{
    siginfo_t info;
    return tree->first > 0 &&
           waitid(P_PGID, (id_t)tree->first, &info, WEXITED | WNOHANG | WNOWAIT) == 0;
}

/* Atomic, and needs no /proc. The ID of a group without a child of ours may have been reused. */
static bool signal_group(const struct process_tree *tree, int signal)
{
    return has_child_in_group(tree) && kill(-tree->first, signal) == 0;
}

/* List first: what a process starts in order to clean up must not get the signal. */
void process_tree_terminate(const struct process_tree *tree)
{
    static const int signals[] = {SIGTERM, SIGCONT};
    struct muster_descendant *list = NULL;
    const size_t count = tree->is_group_only ? 0 : muster_descendants_list(getpid(), -1, &list);
    for (size_t k = 0; k < sizeof signals / sizeof *signals; k++) {
        const bool group_has_it = signal_group(tree, signals[k]);
        for (size_t i = 0; i < count; i++)
            if (!group_has_it || list[i].group != tree->first)
                kill(list[i].pid, signals[k]);
    }
    free(list);
}

/* List last: reading /proc takes time, and the lease is about to expire. */
bool process_tree_kill(const struct process_tree *tree, pid_t reaper)
{
    struct muster_descendant *list;
    (void)signal_group(tree, SIGKILL);
    bool has_killed = !tree->is_group_only && muster_cgroup_kill(&tree->cgroup);
    bool was_denied = false;
    const size_t count = muster_descendants_list(reaper, -1, &list);
    for (size_t i = 0; i < count; i++) {
        if (tree->is_group_only && list[i].group != tree->first)
            continue;
        if (kill(list[i].pid, SIGKILL) == 0)
            has_killed |= !list[i].is_zombie;
        else
            was_denied |= errno == EPERM;
    }
    free(list);
    return has_killed || (count > 0 && !was_denied);
}

/* ---- reaping ---- */

bool process_tree_reap(struct process_tree *tree)
{
    int status;
    pid_t pid;
    while ((pid = waitpid(-1, &status, WNOHANG)) > 0) {
        if (pid != tree->first || tree->has_ended)
            continue;
        tree->status = status;
        tree->has_ended = true;
    }
    return (pid < 0 && errno == ECHILD) || (tree->is_group_only && !has_child_in_group(tree));
}
