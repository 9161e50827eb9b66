/* SPDX-License-Identifier: Apache-2.0 */
/* Leaves a process stopped and untraced, so that a debugger can attach. It keeps its seccomp
 * filter, under which a supervised call now fails with ENOSYS, so it cannot continue. */
#include "sim/supervisor/fs/file_system.h"
#include "sim/supervisor/tracee/tracee.h"

#include <fnmatch.h>
#include <sys/mman.h>
#include <sys/prctl.h>

#define STOP_WAIT_MS 10000

/* Unlike sv_kernel, this works at any stop. A call that the thread was about to make is dropped. */
static long inject(struct sv_thread *t, unsigned number, const uint64_t arguments[6])
{
    struct sv_registers saved, r;
    uint64_t mask, all = UINT64_MAX;
    ptrace(PTRACE_GETSIGMASK, t->real_id, sizeof mask, &mask);
    ptrace(PTRACE_SETSIGMASK, t->real_id, sizeof all, &all);
    sv_get_registers(t->real_id, &saved);
    r = saved;
    CALL_OF(r) = NO_CALL;
    NUMBER_OF(r) = number;
    sv_set_arguments(&r, arguments);
    PC_OF(r) = IN_PROGRAM(sv.shared->gate);
    sv_set_registers(t->real_id, &r);
    for (int stops = 0; stops < 2; stops += CALL_OF(r) == number) { /* its start and its end */
        if (WSTOPSIG(sv_resume(t, PTRACE_SYSCALL)) != CALL_STOP)
            break;
        sv_get_registers(t->real_id, &r);
    }
    sv_set_registers(t->real_id, &saved);
    ptrace(PTRACE_SETSIGMASK, t->real_id, sizeof mask, &mask);
    return (long)RESULT_OF(r);
}

static void set_option(struct sv_thread *t, int option, long value)
{
    inject(t, SYS_prctl, (const uint64_t[6]){option, value});
}

/* In an image, /proc/PID/exe is the dynamic loader, and changing that takes privileges. The only
 * other place where py-spy looks for the interpreter is a mapping named like libpython. So the
 * program's code is mapped again, from a copy with such a name. */
static void reveal_python(struct sv_thread *t)
{
    const struct sv_mapping *code = NULL;
    for (const struct sv_mapping *m = sv_mappings(t); m; m = m->next) {
        if (fnmatch("libpython*", basename(m->name), 0) == 0)
            return;
        if (!code && (m->access & PROT_EXEC) && fnmatch("python[23].*", basename(m->name), 0) == 0)
            code = m;
    }
    if (!code)
        return;
    const char *copy = sv_format("%s/.%d/lib%s.so", sv.directory, t->id, basename(code->name));
    sv_make_directories(sv_parent_of(copy), 0700);
    FILE *out = fopen(copy, "we");
    if (!out)
        return;
    const bool is_copied = sv_copy_file(out, code->name) && !ferror(out);
    if (fclose(out) != 0 || !is_copied)
        return;
    const long fd = inject(t, SYS_openat, (const uint64_t[6]){0, sv_share_path(0, copy), O_RDONLY});
    inject(t, SYS_mmap, (const uint64_t[6]){code->start, code->end - code->start, code->access,
                                            MAP_PRIVATE | MAP_FIXED, fd, code->offset});
    inject(t, SYS_close, (const uint64_t[6]){fd});
}

/* libthread_db takes a thread's id from the word that the kernel clears at its exit. */
static void restore_real_id(const struct sv_thread *t)
{
    pid_t id = 0;
    if (sv_try_peek(t, t->clear_tid, &id, sizeof id) && id == t->id)
        sv_write_code(t, t->clear_tid, &t->real_id, sizeof t->real_id);
}

static void detach_thread(pid_t real_pid, pid_t real_id)
{
    struct sv_registers r;
    if (sv_get_registers(real_id, &r) != 0)
        return;
    CALL_OF(r) = NO_CALL;
    sv_set_registers(real_id, &r);
    syscall(SYS_tgkill, real_pid, real_id, SIGSTOP);
    ptrace(PTRACE_DETACH, real_id, 0, 0);
    for (int ms = 0; ms < STOP_WAIT_MS && !strchr("TZ", *sv_real_status(real_id, "State")); ms++)
        usleep(1000);
}

bool sv_detach(struct sv_process *p)
{
    struct sv_thread *t;
    if (!p->auxiliary_vector) /* it has not executed its program yet */
        return false;
    TAILQ_FOREACH (t, &p->node->threads, in_node)
        if (t->process == p && t->wait == FOR_VFORK)
            return false;
    TAILQ_FOREACH (t, &p->node->threads, in_node) {
        if (t->process != p)
            continue;
        if (t->in_call && t->call.child && !t->call.has_left_kernel) /* its vfork is over */
            sv_finish_call(t);
        restore_real_id(t);
        if (p->node->image && t->id == p->id)
            reveal_python(t);
        set_option(t, PR_SET_PTRACER, getpid());  /* Yama then admits our descendants */
        set_option(t, PR_SET_PDEATHSIG, SIGKILL); /* in place of PTRACE_O_EXITKILL */
    }
    TAILQ_FOREACH (t, &p->node->threads, in_node)
        if (t->process == p)
            detach_thread(p->real_pid, t->real_id);
    detach_thread(p->real_pid, p->real_pid); /* a main thread that has exited is in no list */
    return true;
}
