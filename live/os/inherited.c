/* SPDX-License-Identifier: Apache-2.0 */
/* What a member's process inherits: see inherited.h. */
#include "live/os/inherited.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/syscall.h>
#include <unistd.h>

#ifndef CLOSE_RANGE_CLOEXEC
#define CLOSE_RANGE_CLOEXEC (1u << 2)
#endif

/* Make sure that descriptors 0 to 2 are open, so that the log is never written into a file that
 * gets one of these numbers. Close all others in commands: they must not inherit what this program
 * got by mistake. */
static void tidy_descriptors(void)
{
    const int flags = O_RDWR; /* commands inherit descriptors 0 to 2 */
    int fd;
    do
        fd = open("/dev/null", flags);
    while (fd >= 0 && fd <= STDERR_FILENO);
    if (fd >= 0)
        close(fd);
    /* musl has no function for this call, and older kernels refuse it. */
    (void)syscall(SYS_close_range, STDERR_FILENO + 1, ~0u, CLOSE_RANGE_CLOEXEC);
}

/* Unblock all signals, which our parent may have blocked: else commands never end and the daemon
 * cannot be stopped. */
static void unblock_signals(void)
{
    sigset_t none;
    sigemptyset(&none);
    sigprocmask(SIG_SETMASK, &none, NULL);
}

void muster_live_tidy_inherited(void)
{
    tidy_descriptors();
    unblock_signals();
}
