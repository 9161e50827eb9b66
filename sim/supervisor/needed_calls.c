/* SPDX-License-Identifier: Apache-2.0 */
/* See needed_calls.h. */
#include "sim/supervisor/needed_calls.h"

#include "sim/supervisor/host_limits.h"
#include "sim/supervisor/supervisor_state.h"

#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>

#define KILLED_BY_FILTER                                                                           \
    "a program died of SIGSYS: the host's seccomp filter forbids a system call that it makes"

/* No descriptor, process, address or set of flags has the values of INVALID, so the kernel rejects
 * them. A filter answers before it looks. */
enum arguments { INVALID, NO_IDS, ZEROS };

#define USUAL(name)      {SYS_##name, #name, .is_for_programs = true}
#define WITH(name, what) {SYS_##name, #name, .is_for_programs = true, .arguments = (what)}

/* Each call must have no effect outside the child that tries it, and the kernel must not refuse it
 * to any user. Those that usual sandboxes forbid or older kernels lack, such as mount, clone3,
 * statx and personality, do not belong here: no failure would get a verdict there. */
static const struct needed_call {
    long number;
    const char *name;
    bool is_essential; /* for every run */
    bool is_for_programs; /* a run may pass even if it kills; these come last */
    enum arguments arguments;
} calls[] = {
    {SYS(process_vm_readv), true}, {SYS(process_vm_writev), true}, {SYS(prctl), true},
    {SYS(execve), true}, {SYS(wait4), true}, {SYS(mremap), true}, {SYS(memfd_create), true},
    {SYS(rt_sigaction), true}, {SYS(chdir), true}, {SYS(getcwd), true},
    /* If these two return an error, sv_spawn knows more about the cause. */
    {SYS(ptrace)}, {SYS(seccomp)},
    {SYS(kill)}, {SYS(tgkill)}, {SYS(waitid)}, {SYS(prlimit64)}, {SYS(pipe2)}, {SYS(dup3)},
    {SYS(socket)}, {SYS(bind)}, {SYS(listen)}, {SYS(sendmsg)}, {SYS(recvmsg)}, {SYS(ioctl)},
    {SYS(lseek)}, {SYS(pwrite64)}, {SYS(readv)}, {SYS(writev)}, {SYS(sendfile)}, {SYS(getdents64)},
    {SYS(fchdir)}, {SYS(fchmod)}, {SYS(fchmodat)}, {SYS(mkdirat)}, {SYS(mknodat)}, {SYS(linkat)},
    {SYS(symlinkat)}, {SYS(readlinkat)}, {SYS(unlinkat)}, {SYS(renameat)}, {SYS(utimensat)},
    {SYS(faccessat)}, {SYS(truncate)}, {SYS(statfs)}, {SYS(timer_create)}, {SYS(timer_settime)},
    {SYS(renameat2)},
#ifdef SYS_access /* newer architectures have only the forms above */
    {SYS(access), true}, {SYS(chmod)}, {SYS(link)}, {SYS(symlink)}, {SYS(unlink)}, {SYS(rename)},
    {SYS(rmdir)},
#endif
    USUAL(read), USUAL(write), USUAL(pread64), USUAL(preadv), USUAL(pwritev), USUAL(openat),
    USUAL(close), USUAL(fcntl), USUAL(dup), USUAL(fstat), USUAL(newfstatat), USUAL(fstatfs),
    USUAL(fsync), USUAL(fdatasync), USUAL(syncfs), USUAL(sync_file_range),
    USUAL(fallocate), USUAL(ftruncate), USUAL(fadvise64), USUAL(readahead), USUAL(splice),
    USUAL(tee), USUAL(copy_file_range), USUAL(fchown), USUAL(fchownat), USUAL(umask),
    USUAL(getxattr), USUAL(lgetxattr), USUAL(fgetxattr), USUAL(setxattr), USUAL(lsetxattr),
    USUAL(fsetxattr), USUAL(listxattr), USUAL(llistxattr), USUAL(flistxattr), USUAL(removexattr),
    USUAL(lremovexattr), USUAL(fremovexattr), USUAL(mmap), USUAL(munmap), USUAL(mprotect),
    USUAL(madvise), USUAL(mincore), USUAL(msync), USUAL(mlock), USUAL(mlock2), USUAL(mlockall),
    USUAL(munlock), USUAL(munlockall), USUAL(shmget), USUAL(shmat), USUAL(shmdt), USUAL(shmctl),
    USUAL(semget), USUAL(semop), USUAL(semtimedop), USUAL(semctl), USUAL(msgsnd), USUAL(msgrcv),
    USUAL(msgctl), USUAL(epoll_create1), USUAL(epoll_ctl), USUAL(epoll_pwait), USUAL(ppoll),
    USUAL(pselect6), USUAL(eventfd2), USUAL(signalfd4), USUAL(timerfd_create),
    USUAL(timerfd_settime), USUAL(timerfd_gettime), USUAL(inotify_init1), USUAL(inotify_add_watch),
    USUAL(inotify_rm_watch), USUAL(socketpair), USUAL(connect), USUAL(accept), USUAL(accept4),
    USUAL(shutdown), USUAL(sendto), USUAL(recvfrom), USUAL(sendmmsg), USUAL(recvmmsg),
    USUAL(getsockname), USUAL(getpeername), USUAL(getsockopt), USUAL(setsockopt), USUAL(nanosleep),
    USUAL(clock_nanosleep), USUAL(clock_gettime), USUAL(clock_getres), USUAL(gettimeofday),
    USUAL(getitimer), USUAL(setitimer), USUAL(timer_gettime), USUAL(timer_getoverrun),
    USUAL(timer_delete), USUAL(times), USUAL(rt_sigprocmask), USUAL(rt_sigpending),
    USUAL(rt_sigsuspend), USUAL(rt_sigtimedwait), USUAL(sigaltstack), USUAL(tkill), USUAL(execveat),
    USUAL(getpid), USUAL(getppid), USUAL(gettid), USUAL(getuid), USUAL(geteuid), USUAL(getgid),
    USUAL(getegid), USUAL(getresuid), USUAL(getresgid), USUAL(getgroups), USUAL(getpgid),
    USUAL(setpgid), USUAL(getsid), USUAL(setsid), USUAL(capget), USUAL(capset), USUAL(getrlimit),
    USUAL(setrlimit), USUAL(getrusage), USUAL(getpriority), USUAL(setpriority), USUAL(sched_yield),
    USUAL(sched_getaffinity), USUAL(sched_setaffinity), USUAL(sched_getparam),
    USUAL(sched_getscheduler), USUAL(sched_setscheduler), USUAL(uname), USUAL(sysinfo),
    USUAL(getrandom),
    WITH(futex, ZEROS), WITH(setuid, NO_IDS), WITH(setgid, NO_IDS), WITH(setreuid, NO_IDS),
    WITH(setregid, NO_IDS), WITH(setresuid, NO_IDS), WITH(setresgid, NO_IDS),
    WITH(flock, ZEROS), /* the kernel logs a warning for the flag LOCK_MAND */
#ifdef SYS_access
    USUAL(open), USUAL(creat), USUAL(stat), USUAL(lstat), USUAL(mkdir), USUAL(mknod),
    USUAL(readlink), USUAL(chown), USUAL(lchown), USUAL(utimes), USUAL(pipe), USUAL(dup2),
    USUAL(poll), USUAL(select), USUAL(epoll_create), USUAL(epoll_wait), USUAL(eventfd),
    USUAL(inotify_init), USUAL(alarm), USUAL(getpgrp),
#endif
};

/* What the child has found. It is in shared memory, because a filter may kill the child. */
struct trial {
    const struct needed_call *current, *refused; /* may be null */
    int error;
};

static struct {
    bool is_known, is_fatal;
    char text[400]; /* empty: all calls are allowed */
} verdict;

static bool is_refused(const struct needed_call *c)
{
    struct rlimit lockable;
    if (c->number == SYS_mlock && getrlimit(RLIMIT_MEMLOCK, &lockable) == 0 && !lockable.rlim_cur)
        return false; /* the kernel itself answers EPERM */
    const long rest = c->arguments == ZEROS ? 0 : -1;
    const long first = c->arguments == INVALID ? INT_MIN : rest;
    return syscall(c->number, first, rest, rest, rest, rest, rest) < 0 &&
           (errno == EPERM || errno == EACCES || errno == ENOSYS);
}

static bool is_filtered(void)
{
    return prctl(PR_GET_SECCOMP) != 0; /* an error, too, is a filter's */
}

static _Noreturn void try_calls(volatile struct trial *t)
{
    setrlimit(RLIMIT_CORE, &(struct rlimit){0});
    for (const struct needed_call *c = calls; c < calls + COUNT(calls); c++) {
        t->current = c;
        if (is_refused(c) && (!t->refused || c->is_essential > t->refused->is_essential)) {
            t->refused = c;
            t->error = errno;
        }
    }
    _exit(0);
}

/* Without the resources for a child, nothing is known; the run will report that lack itself. */
static void find_forbidden_call(void)
{
    int status = 0;
    struct trial *t =
        mmap(NULL, sizeof *t, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    if (t == MAP_FAILED)
        return;
    const pid_t pid = fork();
    if (pid == 0)
        try_calls(t);
    verdict.is_known = pid > 0 && TEMP_FAILURE_RETRY(waitpid(pid, &status, 0)) == pid;
    const bool kills = WIFSIGNALED(status) && WTERMSIG(status) == SIGSYS && t->current &&
                       !(t->refused && t->current->is_for_programs);
    const struct needed_call *c = kills ? t->current : t->refused;
    if (verdict.is_known && c) {
        verdict.is_fatal = (kills && !c->is_for_programs) || c->is_essential;
        (void)snprintf(verdict.text, sizeof verdict.text,
                       "%s the system call %s, which is forbidden here (%s); allow it in the "
                       "seccomp filter%s",
                       c->is_for_programs ? "programs may need" : "virtual time needs", c->name,
                       kills ? "it kills its caller" : strerror(t->error),
                       c->is_for_programs ? "" : "; " DOCKER_REMEDY "; or use 'time: real'");
    }
    munmap(t, sizeof *t);
}

void sv_check_needed_calls(void)
{
    if (!verdict.is_known && is_filtered())
        find_forbidden_call();
    if (verdict.is_fatal)
        sv_fail_with(NULL, EPERM, verdict.text);
}

void sv_check_death(struct sv_thread *t, int status)
{
    if (WIFSIGNALED(status) && WTERMSIG(status) == SIGSYS && is_filtered())
        sv_fail_with(t, EPERM, verdict.text[0] ? verdict.text : KILLED_BY_FILTER);
}

const char *muster_supervisor_forbidden_call(void)
{
    return verdict.text[0] ? verdict.text : NULL;
}
