/* SPDX-License-Identifier: Apache-2.0 */
/* Prints what becomes of SIGTRAP for each action, mask and way to raise it. */
#include <signal.h>
#include <stdio.h>
#include <sys/wait.h>
#include <unistd.h>

enum { DEFAULT, IGNORED, HANDLED, HANDLED_ONCE, ACTIONS };
enum { UNBLOCKED, ALL_BLOCKED, BLOCKED, BLOCKED_IN_HANDLER, MASKS };
enum { NOT_RAISED, SENT, EXECUTED, ENDS };

static volatile int traps;

#ifdef __aarch64__ /* a handler returns to the instruction, not behind it */
#define TRAP "brk 0"
#define SKIP_TRAP(info, at) (((ucontext_t *)(at))->uc_mcontext.pc += 4 * (info->si_code > 0))
#else
#define TRAP "int3"
#define SKIP_TRAP(info, at)
#endif

static void on_trap(int number, siginfo_t *info, void *context)
{
    SKIP_TRAP(info, context);
    traps += number == SIGTRAP;
}

static void report(int unused)
{
    sigset_t now;
    struct sigaction a;
    sigprocmask(SIG_BLOCK, NULL, &now);
    sigaction(SIGTRAP, NULL, &a);
    dprintf(1, "blocked %d action %ld traps %d; ", sigismember(&now, SIGTRAP),
            a.sa_sigaction == on_trap ? -1 : (long)a.sa_handler, traps);
}

static void try(int action, int mask, int end)
{
    const struct sigaction trap = {
        .sa_sigaction = action == IGNORED ? (void *)SIG_IGN : on_trap,
        .sa_flags = SA_SIGINFO | (action == HANDLED_ONCE ? SA_RESETHAND : 0)};
    struct sigaction other = {.sa_handler = report};
    if (action != DEFAULT)
        sigaction(SIGTRAP, &trap, NULL);
    if (mask == ALL_BLOCKED)
        sigfillset(&other.sa_mask);
    else if (mask != UNBLOCKED)
        sigaddset(&other.sa_mask, SIGTRAP);
    sigaction(SIGUSR1, &other, NULL);
    if (mask == BLOCKED_IN_HANDLER)
        raise(SIGUSR1);
    else
        sigprocmask(SIG_BLOCK, &other.sa_mask, NULL);
    for (int i = 0; i < 2; i++) {
        report(0);
        if (end == SENT)
            raise(SIGTRAP);
        if (end == EXECUTED)
            __asm__(TRAP);
    }
    _exit(0);
}

int main(void)
{
    for (int i = 0, status; i < ACTIONS * MASKS * ENDS; i++) {
        dprintf(1, "case %d: ", i);
        if (fork() == 0)
            try(i % ACTIONS, i / ACTIONS % MASKS, i / ACTIONS / MASKS);
        wait(&status);
        dprintf(1, "signal %d\n", WTERMSIG(status));
    }
}
