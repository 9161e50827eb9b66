/* SPDX-License-Identifier: Apache-2.0 */
/* See subprocess.h. */
#include "sim/os/subprocess.h"

#include "sim/os/outcome.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>
#ifdef __linux__
#include <sys/prctl.h>
#endif

pid_t muster_subprocess_fork(bool quiet)
{
    fflush(stdout);
    fflush(stderr);
    const pid_t pid = fork();
    if (pid == 0 && quiet) {
        const int null = open("/dev/null", O_WRONLY | O_CLOEXEC);
        if (null >= 0)
            dup2(null, STDERR_FILENO);
        setrlimit(RLIMIT_CORE, &(struct rlimit){0, 0});
    }
    return pid;
}

/* Under `ulimit -t`, the kernel sends the watchdog's signal, which would count as a hang. */
static void on_cpu_limit(int)
{
    raise(SIGKILL);
}

pid_t muster_subprocess_fork_worker(int *ret_socket)
{
    const pid_t parent = getpid();
    int ends[2];
    if (socketpair(AF_UNIX, SOCK_STREAM, 0, ends) != 0)
        return -1;
    const pid_t pid = muster_subprocess_fork(false);
    close(ends[pid != 0]);
    *ret_socket = ends[pid == 0];
    fcntl(*ret_socket, F_SETFD, FD_CLOEXEC); /* macOS has no SOCK_CLOEXEC */
    if (pid < 0)
        close(*ret_socket);
    if (pid != 0)
        return pid;
#ifdef __linux__
    prctl(PR_SET_PDEATHSIG, SIGKILL); /* elsewhere a worker ends when its socket fails */
#endif
    if (getppid() != parent)
        exit(MUSTER_EXIT_INTERNAL); /* the parent has ended already */
    signal(SIGINT, SIG_IGN);
    signal(SIGXCPU, on_cpu_limit);
    return 0;
}

bool muster_subprocess_receive(int socket, void *data, size_t size)
{
    for (size_t done = 0; done < size;) {
        ssize_t n = read(socket, (char *)data + done, size - done);
        if (n > 0)
            done += (size_t)n;
        else if (n == 0 || errno != EINTR)
            return false;
    }
    return true;
}

bool muster_subprocess_send(int socket, const void *data, size_t size)
{
    for (size_t done = 0; done < size;) {
        ssize_t n = send(socket, (const char *)data + done, size - done, MSG_NOSIGNAL);
        if (n >= 0)
            done += (size_t)n;
        else if (errno != EINTR)
            return false;
    }
    return true;
}

int muster_subprocess_wait(pid_t pid)
{
    int status = 0;
    while (pid > 0 && waitpid(pid, &status, 0) < 0 && errno == EINTR)
        continue;
    return status;
}

void muster_subprocess_death(int status, char *text, size_t size)
{
    if (WIFSIGNALED(status) && WTERMSIG(status) == MUSTER_WATCHDOG_SIGNAL)
        snprintf(text, size, "standing still for %d s", MUSTER_WATCHDOG_SECONDS);
    else if (WIFSIGNALED(status))
        snprintf(text, size, "signal %d (%s)", WTERMSIG(status), strsignal(WTERMSIG(status)));
    else
        snprintf(text, size, "exit status %d", WEXITSTATUS(status));
}

bool muster_subprocess_hit_filter(int status)
{
#ifdef __linux__
    return WIFSIGNALED(status) && WTERMSIG(status) == SIGSYS && prctl(PR_GET_SECCOMP) != 0;
#else
    (void)status;
    return false;
#endif
}

void *muster_subprocess_share(size_t size)
{
    void *at = mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    return at == MAP_FAILED ? NULL : at;
}

void muster_subprocess_unshare(void *at, size_t size)
{
    if (at)
        munmap(at, size);
}

bool muster_subprocess_pipe(int ends[2])
{
    /* NOLINTNEXTLINE(android-cloexec-pipe): macOS has no pipe2() */
    if (pipe(ends) != 0)
        return false;
    fcntl(ends[0], F_SETFD, FD_CLOEXEC);
    fcntl(ends[1], F_SETFD, FD_CLOEXEC);
    return true;
}
