/* SPDX-License-Identifier: Apache-2.0 */
/* Runs the command of muster-fence. */
#include "tools/fence/command.h"

#include "live/disk/fence.h"
#include "live/os/clock.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#define EXIT_NOT_EXECUTABLE 126
#define EXIT_NOT_FOUND      127
#define TERM_AFTER          (5 * MUSTER_SECOND) /* after the timeout, which musterd enforces */
#define KILL_AFTER          (25 * MUSTER_SECOND)

static sigset_t watched_signals(void)
{
    sigset_t set;
    sigemptyset(&set);
    sigaddset(&set, SIGTERM);
    sigaddset(&set, SIGINT);
    sigaddset(&set, SIGCHLD);
    return set;
}

void muster_fence_signals_block(void)
{
    sigset_t set = watched_signals();
    signal(SIGCHLD, SIG_DFL); /* if it is ignored, waitpid() cannot report children */
    sigprocmask(SIG_BLOCK, &set, NULL);
}

int muster_fence_signal_pending(void)
{
    sigset_t set;
    sigpending(&set);
    if (sigismember(&set, SIGTERM))
        return SIGTERM;
    return sigismember(&set, SIGINT) ? SIGINT : 0;
}

static _Noreturn void exec_command(char **argument)
{
    sigset_t set = watched_signals();
    signal(SIGPIPE, SIG_DFL);
    sigprocmask(SIG_UNBLOCK, &set, NULL);
    execvp(argument[0], argument);
    int code = errno == ENOENT || errno == ENOTDIR ? EXIT_NOT_FOUND : EXIT_NOT_EXECUTABLE;
    fprintf(stderr, "muster-fence: cannot run '%s': %s\n", argument[0], strerror(errno));
    _exit(code);
}

/* True if the child has ended; *ending then says how. */
static bool has_ended(pid_t child, struct muster_fence_ending *ending)
{
    int status;
    if (waitpid(child, &status, WNOHANG) != child)
        return false;
    if (WIFSIGNALED(status)) {
        ending->code = (uint32_t)(MUSTER_FENCE_EXIT_SIGNAL + WTERMSIG(status));
        ending->was_stopped = true;
    } else {
        ending->code = (uint32_t)WEXITSTATUS(status);
    }
    return true;
}

/* Wait for a signal. Returns its number, or 0 at `due`. */
static int wait_until(const sigset_t *set, muster_time due)
{
    if (due == MUSTER_NEVER)
        return sigwaitinfo(set, NULL);
    muster_dur left = muster_time_since(due, muster_live_clock());
    const struct timespec t = {(time_t)(left / MUSTER_SECOND), (long)(left % MUSTER_SECOND)};
    int number = sigtimedwait(set, NULL, &t);
    return number < 0 && errno == EAGAIN ? 0 : number;
}

struct muster_fence_ending muster_fence_command_run(char **argument, muster_dur timeout)
{
    sigset_t set = watched_signals();
    struct muster_fence_ending ending = {MUSTER_FENCE_EXIT_SYSTEM, false};
    fflush(NULL);
    pid_t child = fork();
    if (child < 0) {
        fprintf(stderr, "muster-fence: cannot create a process: %s\n", strerror(errno));
        return ending;
    }
    if (child == 0)
        exec_command(argument);
    pid_t group = getpgrp() == getpid() ? 0 : child; /* 0: our own group, if we lead one */
    muster_time due =
        timeout ? muster_time_add(muster_live_clock(), timeout + TERM_AFTER) : MUSTER_NEVER;
    for (int next = SIGTERM; !has_ended(child, &ending);) {
        int number = wait_until(&set, due);
        if (number == 0) {
            kill(group, next);
            next = SIGKILL;
            due = muster_time_add(muster_live_clock(), KILL_AFTER);
        }
        if (number == SIGTERM || number == SIGINT) {
            ending.was_stopped = true;
            kill(child, number);
        }
    }
    return ending;
}
