/* SPDX-License-Identifier: Apache-2.0 */
/* A program and every process that it starts: see process_tree.h. */
#include "tools/guard/process_tree.h"

#include "live/guard_protocol.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#define LIFELINE_FD_LEAST 20 /* above the descriptors that shell scripts redirect */

/* ---- starting ---- */

/* Have the kernel kill this process and its group when the guard dies. PDEATHSIG reaches only this
 * process. For the group, the program inherits the reading end of a pipe that only the guard can
 * write to: its closing raises the signal of F_SETSIG in the owner, which may be a group. */
static bool tie_to_guard(pid_t guard, int lifeline)
{
    const int fd = fcntl(lifeline, F_DUPFD, LIFELINE_FD_LEAST);
    return fd >= 0 && fcntl(fd, F_SETOWN, -getpid()) == 0 && fcntl(fd, F_SETSIG, SIGKILL) == 0 &&
           fcntl(fd, F_SETFL, O_ASYNC) == 0 && prctl(PR_SET_PDEATHSIG, SIGKILL) == 0 &&
           getppid() == guard;
}

static _Noreturn void become_program(pid_t guard, int lifeline, char *const *argument)
{
    sigset_t none;
    sigemptyset(&none);
    if (setpgid(0, 0) == 0 && tie_to_guard(guard, lifeline) &&
        sigprocmask(SIG_SETMASK, &none, NULL) == 0)
        execvp(argument[0], argument);
    const int error = errno;
    fprintf(stderr, MUSTER_GUARD_NAME ": cannot run '%s': %s\n", argument[0], strerror(error));
    _exit(error == ENOENT ? MUSTER_CODE_NOT_FOUND : MUSTER_CODE_CANNOT_RUN);
}

bool process_tree_start(struct process_tree *tree, char *const *argument)
{
    int lifeline[2]; /* the writing end stays open for as long as the guard lives */
    const pid_t guard = getpid();
    if (prctl(PR_SET_CHILD_SUBREAPER, 1) != 0 || pipe2(lifeline, O_CLOEXEC) != 0)
        return false;
    const pid_t first = fork();
    if (first < 0)
        return false;
    if (first == 0)
        become_program(guard, lifeline[0], argument);
    (void)setpgid(first, first); /* here, too: a signal may be due before the child has run */
    close(lifeline[0]);
    *tree = (struct process_tree){.first = first};
    return true;
}

/* ---- signalling ---- */

/* True if the caller has a child with this number, or in this group. Reaps none. */
static bool is_child(idtype_t type, pid_t number)
{
    siginfo_t info;
    return waitid(type, (id_t)number, &info, WEXITED | WNOHANG | WNOWAIT) == 0;
}

/* Signal the children outside of the group. */
static void signal_strays(pid_t group, int signal)
{
    DIR *proc = opendir("/proc");
    if (!proc)
        return;
    for (const struct dirent *entry = readdir(proc); entry; entry = readdir(proc)) {
        const pid_t pid = (pid_t)strtol(entry->d_name, NULL, 10);
        if (pid > 0 && is_child(P_PID, pid) && getpgid(pid) != group)
            kill(pid, signal);
    }
    closedir(proc);
}

/* The number of a group without a child of the caller may be another's by now. */
void process_tree_signal(const struct process_tree *tree, int signal)
{
    if (is_child(P_PGID, tree->first))
        kill(-tree->first, signal);
    signal_strays(tree->first, signal);
}

/* ---- reaping ---- */

bool process_tree_reap(struct process_tree *tree)
{
    int status;
    pid_t pid;
    while ((pid = waitpid(-1, &status, WNOHANG)) > 0) {
        if (pid != tree->first || tree->has_ended)
            continue;
        tree->has_ended = true;
        tree->code =
            WIFEXITED(status) ? WEXITSTATUS(status) : MUSTER_CODE_SIGNAL + WTERMSIG(status);
    }
    return pid < 0 && errno == ECHILD;
}
