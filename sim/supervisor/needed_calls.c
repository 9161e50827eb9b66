/* SPDX-License-Identifier: Apache-2.0 */
/* See needed_calls.h. */
#include "sim/supervisor/needed_calls.h"

#include "sim/supervisor/tracee/tracee.h"

#include <sys/mman.h>
#include <sys/resource.h>

/* Each call must have no effect with the arguments of is_refused. Those that usual sandboxes forbid
 * and that have a fallback, such as clone3, statx and personality, do not belong here. */
static const struct needed_call {
    long number;
    const char *name;
    bool is_essential; /* for every run */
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

/* No descriptor, process, address or set of flags has these values, so the kernel rejects them. A
 * filter answers before it looks. */
static bool is_refused(const struct needed_call *c)
{
    return syscall(c->number, (long)INT_MIN, -1L, -1L, -1L, -1L, -1L) < 0 &&
           (errno == EPERM || errno == EACCES || errno == ENOSYS);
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
    const bool kills = WIFSIGNALED(status) && WTERMSIG(status) == SIGSYS;
    const struct needed_call *c = kills ? t->current : t->refused;
    if (verdict.is_known && c) {
        verdict.is_fatal = kills || c->is_essential;
        (void)snprintf(verdict.text, sizeof verdict.text,
                       "virtual time needs the system call %s, which is forbidden here (%s); allow "
                       "it in the seccomp filter; " DOCKER_REMEDY "; or use 'time: real'",
                       c->name, kills ? "it kills its caller" : strerror(t->error));
    }
    munmap(t, sizeof *t);
}

void sv_check_needed_calls(void)
{
    if (!verdict.is_known)
        find_forbidden_call();
    if (verdict.is_fatal)
        sv_fail_with(NULL, EPERM, verdict.text);
}

const char *muster_supervisor_forbidden_call(void)
{
    return verdict.text[0] ? verdict.text : NULL;
}
