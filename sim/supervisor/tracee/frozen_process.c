/* SPDX-License-Identifier: Apache-2.0 */
/* Forks frozen processes, and re-creates their threads: see frozen_process.h. */
#include "sim/supervisor/tracee/frozen_process.h"

#include <sched.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/uio.h>
#include <time.h>

#define THREAD_FLAGS                                                                               \
    (CLONE_VM | CLONE_FS | CLONE_FILES | CLONE_SIGHAND | CLONE_THREAD | CLONE_SYSVSEM |            \
     CLONE_CHILD_CLEARTID)

/* What only the thread itself can read and set. */
struct own_state {
    stack_t signal_stack;
    uint64_t robust_list, robust_size;
    char name[16];
};

struct frozen_thread {
    struct frozen_thread *next;
    struct sv_thread *thread;
    struct sv_registers regs;
    struct iovec vectors;
    uint64_t mask;
    struct own_state own;
};

static struct sv_frozen_process *frozen;

/* ---- Freezing ---- */

static void freeze_thread(struct sv_frozen_process *p, struct sv_thread *t)
{
    struct frozen_thread *x = sv_alloc(sizeof *x);
    const struct own_state *own = (void *)sv.shared->buffer;
    const pid_t id = t->real_id;
    *x = (struct frozen_thread){.next = p->threads, .thread = t};
    p->threads = x;
    p->agent = p->agent ? p->agent : id;
    sv_require(sv_get_registers(id, &x->regs), "registers");
    sv_require(sv_save_extended_registers(id, &x->vectors), "vector registers");
    sv_require(ptrace(PTRACE_GETSIGMASK, id, sizeof x->mask, &x->mask), "the signal mask");
    ptrace(PTRACE_SETSIGMASK, id, sizeof x->mask, &(uint64_t){UINT64_MAX});
    INJECT(id, sigaltstack, 0, IN_PROGRAM(&own->signal_stack));
    INJECT(id, get_robust_list, 0, IN_PROGRAM(&own->robust_list), IN_PROGRAM(&own->robust_size));
    INJECT(id, prctl, PR_GET_NAME, IN_PROGRAM(own->name));
    sv_complete_registers(id, &x->regs);
    x->own = *own;
}

static void freeze_process(struct sv_process *process)
{
    struct sv_frozen_process *p = sv_alloc(sizeof *p);
    struct sv_thread *t;
    *p = (struct sv_frozen_process){.next = frozen, .process = process};
    frozen = p;
    TAILQ_FOREACH (t, &process->node->threads, in_node)
        if (t->process == process)
            freeze_thread(p, t);
    assert(p->agent);
    sv_freeze_descriptors(p);
}

static uint64_t start_up_cpu; /* of the frozen processes, until the first branch reports it */

static uint64_t cpu_of(pid_t pid)
{
    clockid_t clock;
    struct timespec used = {0};
    if (clock_getcpuclockid(pid, &clock) == 0)
        clock_gettime(clock, &used);
    return (uint64_t)(used.tv_sec * SECOND + used.tv_nsec);
}

void sv_processes_freeze(void)
{
    struct sv_process *process;
    frozen = NULL;
    for (int i = 0; i < sv.node_count; i++)
        TAILQ_FOREACH (process, &sv.nodes[i]->processes, in_node)
            if (!process->has_ended)
                freeze_process(process);
    start_up_cpu = 0;
    for (struct sv_frozen_process *p = frozen; p; p = p->next) {
        sv_freeze_mappings(p, p->threads->thread);
        start_up_cpu += cpu_of(p->process->real_pid);
    }
}

/* ---- Copies ---- */

void sv_processes_fork(void)
{
    cpu_set_t processor;
    sv_require(sched_getaffinity(0, sizeof processor, &processor), "sched_getaffinity");
    for (struct sv_frozen_process *p = frozen; p; p = p->next) {
        sched_setaffinity(p->agent, sizeof processor, &processor);
        p->copy = (pid_t)INJECT(p->agent, clone, 0);
        sv_await_stop(p->copy);
        TRY_INJECT(p->copy, prctl, PR_SET_PTRACER, getpid()); /* Yama then admits our child */
        INJECT(p->copy, prctl, PR_SET_PDEATHSIG, SIGKILL);
        sv_aim(p->copy, SYS_ppoll, (const uint64_t[6]){0});
        ptrace(PTRACE_DETACH, p->copy, 0, 0);
    }
}

/* With its old registers, the seccomp stop of the last injected call becomes the thread's own. */
static void thaw_thread(const struct frozen_thread *x, pid_t id)
{
    struct sv_thread *t = x->thread;
    struct sv_registers r = x->regs;
    const struct own_state *own = memcpy(sv.shared->buffer, &x->own, sizeof *own);
    t->real_id = id;
    if (!(own->signal_stack.ss_flags & SS_DISABLE))
        INJECT(id, sigaltstack, IN_PROGRAM(&own->signal_stack));
    if (own->robust_list)
        INJECT(id, set_robust_list, own->robust_list, own->robust_size);
    INJECT(id, prctl, PR_SET_NAME, IN_PROGRAM(own->name));
    if (t->in_call ? t->call.has_left_kernel : !t->call.is_native)
        CALL_OF(r) = NO_CALL;
    sv_require(sv_set_registers(id, &r), "registers");
    if (t->in_call && t->call.has_left_kernel)
        sv_resume(t, PTRACE_SYSCALL);
    sv_require(sv_restore_extended_registers(id, &x->vectors), "vector registers");
    sv_require(ptrace(PTRACE_SETSIGMASK, id, sizeof x->mask, &x->mask), "the signal mask");
}

static void thaw_process(const struct sv_frozen_process *p)
{
    const struct frozen_thread *main_thread = NULL; /* it may have exited */
    struct sv_thread *t;
    sv_require(ptrace(PTRACE_SEIZE, p->copy, 0, TRACE_OPTIONS), "ptrace");
    ptrace(PTRACE_INTERRUPT, p->copy, 0, 0);
    sv_await_stop(p->copy);
    sv_thaw_files(p);
    for (const struct frozen_thread *x = p->threads; x; x = x->next) {
        if (x->thread->real_id == p->process->real_pid) {
            main_thread = x;
            continue;
        }
        const pid_t id = (pid_t)INJECT(p->copy, clone, THREAD_FLAGS,
                                       [CLONE_CHILD_ID_ARG] = x->thread->clear_tid);
        sv_await_stop(id);
        thaw_thread(x, id);
    }
    if (main_thread)
        thaw_thread(main_thread, p->copy);
    TAILQ_FOREACH (t, &p->process->node->threads, in_node)
        if (t->call.lock_holder == p->process->real_pid)
            t->call.lock_holder = p->copy;
    p->process->real_pid = p->copy;
}

void sv_processes_thaw(void)
{
    for (const struct sv_frozen_process *p = frozen; p; p = p->next)
        thaw_process(p);
}

uint64_t sv_processes_reap(void)
{
    const struct rusage *used = (void *)sv.shared->buffer;
    uint64_t cpu = start_up_cpu;
    start_up_cpu = 0;
    for (const struct sv_frozen_process *p = frozen; p; p = p->next) {
        /* A frozen process that ignores SIGCHLD may have lost the child, and its pid, already. */
        long reaped = TRY_INJECT(p->agent, wait4, p->copy, 0, __WALL | WNOHANG, IN_PROGRAM(used));
        if (reaped == 0 && kill(p->copy, SIGKILL) == 0)
            reaped = TRY_INJECT(p->agent, wait4, p->copy, 0, __WALL, IN_PROGRAM(used));
        while (reaped > 0) { /* a subreaper also gets orphans */
            cpu += (used->ru_utime.tv_sec + used->ru_stime.tv_sec) * SECOND +
                   (used->ru_utime.tv_usec + used->ru_stime.tv_usec) * MICROSECOND;
            reaped = TRY_INJECT(p->agent, wait4, -1, 0, __WALL | WNOHANG, IN_PROGRAM(used));
        }
    }
    return cpu;
}
