/* SPDX-License-Identifier: Apache-2.0 */
/* Processes and threads: creation, execve, exit and wait. Programs see only virtual ids. */
#include "sim/supervisor/code/stacks.h"
#include "sim/supervisor/fs/copy_up_readers.h"
#include "sim/supervisor/fs/disk_hooks.h"
#include "sim/supervisor/fs/file_system.h"
#include "sim/supervisor/fs/file_watches.h"
#include "sim/supervisor/kernel/kernel.h"
#include "sim/supervisor/test_machine.h"
#include "sim/supervisor/tracee/tracee.h"

#include <sched.h>

#define ERESTARTNOINTR 513 /* the kernel's own code for "make the call again" */
#define NO_IO_URING    "system call io_uring_setup is not supported in virtual time"

static struct sv_thread *thread_new(struct sv_process *p, pid_t real_id)
{
    struct sv_thread *t = sv_alloc(sizeof *t);
    t->process = p;
    t->node = p->node;
    t->real_id = real_id;
    t->id = p->node->next_id++;
    t->born = sv.shared->now;
    TAILQ_INSERT_TAIL(&p->node->threads, t, in_node);
    sv_enqueue(p->node);
    return t;
}

static void thread_free(struct sv_thread *t)
{
    struct sv_process *child = sv_process_of(t->node, t->call.child);
    if (child)
        child->vforked_by = NULL;
    if (sv.suspended == t) {
        sv.suspended = NULL;
        sv_enqueue(t->node);
    }
    sv_signals_discard(t->process, t);
    sv_file_release(t->call.file);
    sv_event_cancel(&t->timeout);
    sv_event_cancel(&t->dispatch);
    TAILQ_REMOVE(&t->node->threads, t, in_node);
    sv_free(t);
}

static struct sv_thread *other_thread(const struct sv_process *p, const struct sv_thread *except)
{
    struct sv_thread *t;
    TAILQ_FOREACH (t, &p->node->threads, in_node)
        if (t != except && t->process == p)
            break;
    return t;
}

struct sv_thread *sv_thread_of(const struct sv_node *n, pid_t id)
{
    struct sv_thread *t;
    TAILQ_FOREACH (t, &n->threads, in_node)
        if (t->id == id)
            break;
    return t;
}

struct sv_process *sv_process_of(const struct sv_node *n, pid_t id)
{
    struct sv_process *p;
    TAILQ_FOREACH (p, &n->processes, in_node)
        if (p->id == id)
            break;
    return p;
}

/* Probes and one-off commands start later. */
struct sv_process *sv_entrypoint_of(const struct sv_node *n)
{
    struct sv_process *p;
    TAILQ_FOREACH (p, &n->processes, in_node)
        if (p->id == p->program)
            break;
    return n->image ? p : NULL;
}

/* Programs take a parent of 1 to mean that theirs has died. */
pid_t sv_parent_id(const struct sv_process *p)
{
    if (p->parent)
        return p->parent->id;
    if (p->id == LAUNCHER_ID && p->node->image) /* or a walk up through /proc/1 would not end */
        return 0;
    return p->program == p->id ? LAUNCHER_ID : p->id == INIT_ID ? 0 : INIT_ID;
}

struct sv_thread *sv_process_new(struct sv_node *n, struct sv_process *parent, pid_t real_pid)
{
    struct sv_process *p = sv_alloc(sizeof *p);
    p->node = n->machine ? n->machine : n;
    p->service = parent ? parent->service : n;
    n = p->node;
    p->parent = parent;
    p->real_pid = p->real_group = real_pid;
    p->id = p->program = p->group = p->session = n->next_id;
    p->started_at = sv_read_clock(n, CLOCK_MONOTONIC);
    TAILQ_INIT(&p->signals);
    TAILQ_INSERT_TAIL(&n->processes, p, in_node);
    if (parent) {
        p->real_group = parent->real_group;
        p->program = parent->program;
        p->group = parent->group;
        p->session = parent->session;
        p->stubs = parent->stubs;
        p->program_stubs = parent->program_stubs;
        p->auxiliary_vector = parent->auxiliary_vector;
        p->code = parent->code;
        p->actions = parent->actions;
        p->user = parent->user;
        p->executable = sv_copy_text(parent->executable);
        for (int fd = 0; fd < parent->file_slots; fd++)
            sv_install(p, fd, parent->files[fd]);
        sv_shm_inherit(p, parent);
    }
    sv_notify_process(p, MUSTER_SV_STARTED, "");
    return thread_new(p, real_pid);
}

static void process_free(struct sv_process *p)
{
    TAILQ_REMOVE(&p->node->processes, p, in_node);
    sv_free(p->files);
    sv_free(p->executable);
    sv_free(p);
}

static siginfo_t child_info(const struct sv_process *p)
{
    const int s = p->status;
    siginfo_t info;
    memset(&info, 0, sizeof info);
    info.si_signo = SIGCHLD;
    info.si_pid = p->id;
    info.si_uid = p->user.uid.real;
    info.si_code = WIFEXITED(s)      ? CLD_EXITED
                   : WIFCONTINUED(s) ? CLD_CONTINUED
                   : WIFSTOPPED(s)   ? CLD_STOPPED
                                     : CLD_KILLED;
    info.si_status = WIFCONTINUED(s) ? SIGCONT : WIFSIGNALED(s) ? WTERMSIG(s) : WEXITSTATUS(s);
    return info;
}

void sv_process_report(struct sv_process *p, int status)
{
    struct sv_process *parent = p->parent;
    p->status = status;
    p->has_status = true;
    if (parent && (p->has_ended || !(parent->actions.no_stop & SIGNAL_BIT(SIGCHLD))))
        sv_signal_send(parent, NULL, child_info(p));
    sv_wake_all(p->node, FOR_CHANGE);
    if (p->has_ended &&
        (!parent || ((parent->actions.ignored | parent->actions.no_wait) & SIGNAL_BIT(SIGCHLD))))
        process_free(p);
}

static struct sv_process *first_child(const struct sv_process *p)
{
    struct sv_process *child;
    TAILQ_FOREACH (child, &p->node->processes, in_node)
        if (child->parent == p)
            break;
    return child;
}

static void reparent_children(struct sv_process *p)
{
    struct sv_process *reaper = p->parent;
    while (reaper && (!reaper->is_subreaper || reaper->has_ended))
        reaper = reaper->parent;
    for (struct sv_process *child; (child = first_child(p));) {
        child->parent = reaper;
        if (child->has_ended && !reaper) /* the real zombie is now ours */
            waitpid(child->real_pid, NULL, WNOHANG | __WALL);
        if (child->has_ended)
            sv_process_report(child, child->status);
        else
            sv_signal_send(child, NULL, (siginfo_t){.si_signo = child->parent_death_signal});
    }
}

/* The part of exit that execve shares. */
static void release_image(struct sv_process *p)
{
    sv_timers_delete(p, !p->has_ended);
    sv_shm_detach_all(p);
    sv_aio_release(p);
    sv_locks_changed();
    if (p->vforked_by)
        sv_wake(p->vforked_by);
    p->vforked_by = NULL;
}

void sv_process_end(struct sv_process *p, int status)
{
    const struct sv_closing *watched = sv_before_close(p, 0, UINT_MAX);
    if (status != 0 && status != SIGKILL && sv.current && sv.current->process == p)
        p->code.fatal_stack = sv_stack_at_exit(sv.current, status);
    const struct sv_thread *each;
    TAILQ_FOREACH (each, &p->node->threads, in_node)
        if (each->process == p && !p->node->is_off)
            sv_futexes_abandon(each);
    if (waitid(P_PID, p->real_pid, &(siginfo_t){0}, WEXITED | WNOHANG | WNOWAIT | __WALL) == 0)
        kill(p->real_pid, SIGKILL); /* the pid is still ours */
    for (struct sv_thread *t; (t = other_thread(p, NULL)); thread_free(t))
        if (t->real_id != p->real_pid)
            sv_reap(t->real_id);
    sv_reap(p->real_pid); /* the kernel reports the main thread last */
    p->has_ended = true;
    sv_report_closes(p->node, watched);
    if (p->id == p->program && !sv.is_killing)
        sv_output_finish(p);
    for (int fd = 0; fd < p->file_slots; fd++)
        sv_install(p, fd, NULL);
    sv_file_release(p->input);
    p->input = NULL;
    sv_signals_discard(p, NULL);
    sv_semaphores_undo(p);
    sv_cancel_moves(p);
    release_image(p);
    reparent_children(p);
    p->status = status;
    if (!sv.is_killing)
        sv_notify_process(p, MUSTER_SV_EXITED, status != 0 && p->lacks_io_uring ? NO_IO_URING : "");
    sv_process_report(p, status);
}

/* The child stays stopped until the scheduler chooses it. */
static void adopt_child(struct sv_thread *t, uint64_t flags)
{
    unsigned long message = 0;
    ptrace(PTRACE_GETEVENTMSG, t->real_id, 0, &message);
    const pid_t real_id = (pid_t)message;
    TEMP_FAILURE_RETRY(waitpid(real_id, NULL, __WALL));
    struct sv_thread *child = (flags & CLONE_THREAD) ? thread_new(t->process, real_id)
                                                     : sv_process_new(t->node, t->process, real_id);
    t->call.child = child->id;
    child->scheduling = sv_scheduling_of_child(t);
    if (flags & CLONE_PARENT_SETTID) /* the kernel has stored real ids */
        POKE(t, t->arg[2], child->id);
    if (flags & CLONE_CHILD_SETTID)
        POKE(child, t->arg[CLONE_CHILD_ID_ARG], child->id);
    if (flags & CLONE_CHILD_CLEARTID)
        child->clear_tid = t->arg[CLONE_CHILD_ID_ARG];
    if (flags & CLONE_VFORK)
        child->process->vforked_by = t;
    if (flags & CLONE_THREAD)
        sv_test_thread_created(t);
}

static long call_clone(struct sv_thread *t)
{
    const uint64_t supported = CSIGNAL | CLONE_VM | CLONE_FS | CLONE_FILES | CLONE_SIGHAND |
                               CLONE_VFORK | CLONE_THREAD | CLONE_SYSVSEM | CLONE_SETTLS |
                               CLONE_PARENT_SETTID | CLONE_CHILD_SETTID | CLONE_CHILD_CLEARTID |
                               CLONE_DETACHED;
    const uint64_t flags = t->call.number == SYS_clone   ? t->arg[0]
                           : t->call.number == SYS_vfork ? CLONE_VFORK
                                                         : 0;
    if ((flags & ~supported) || !(flags & CLONE_FILES) != !(flags & CLONE_THREAD))
        return sv_unsupported(t, sv_format("flags %#lx", flags), EINVAL);
    if (!t->call.is_retry) {
        if (STOP_EVENT(sv_resume(t, PTRACE_SYSCALL)) == 0)
            return sv_kernel_result(t) == -ERESTARTNOINTR ? RESTART : sv_kernel_result(t);
        adopt_child(t, flags);
        if (flags & CLONE_VFORK) /* the parent would wait in the kernel */
            return sv_block(t, FOR_VFORK, FOREVER, 0);
    }
    sv_finish_call(t);
    return t->call.child;
}

static long call_execve(struct sv_thread *t)
{
    struct sv_process *p = t->process;
    const struct sv_closing *watched = sv_before_close(p, 0, UINT_MAX);
    const long result = sv_exec(t);
    if (result < 0)
        return result == -ERESTARTNOINTR ? RESTART : result;
    for (struct sv_thread *other; (other = other_thread(p, t));)
        thread_free(other);
    t->id = p->id;
    t->clear_tid = 0;
    sv_credentials_exec(&p->user);
    for (int fd = 0; fd < p->file_slots; fd++) /* the kernel knows which had FD_CLOEXEC */
        if (p->files[fd] && !sv_is_open(t, fd))
            sv_install(p, fd, NULL);
    sv_report_closes(p->node, watched);
    p->actions.caught = p->actions.no_stop = p->actions.no_wait = 0;
    release_image(p);
    return 0;
}

static long call_exit(struct sv_thread *t)
{
    struct sv_process *p = t->process;
    sv_record_call(t, (int)t->arg[0]);
    if (t->call.number == SYS_exit_group || !other_thread(p, t)) {
        sv_process_end(p, (int)(t->arg[0] & 0xff) << 8);
        return GONE;
    }
    sv_futexes_abandon(t);
    if (t->real_id == p->real_pid) /* it just stays stopped until the process ends */
        POKE(t, t->clear_tid, (pid_t){0});
    else
        sv_reap(t->real_id);
    thread_free(t);
    if (t->clear_tid)
        sv_futex_wake(p, t->clear_tid, INT_MAX, ~0U);
    return GONE;
}

static long call_set_tid_address(struct sv_thread *t)
{
    t->clear_tid = t->arg[0];
    if (t->real_id != t->process->real_pid)
        FORWARD(t);
    return t->id;
}

/* `id` as for waitpid. Sets *found if the result is positive. */
static long wait_for_child(struct sv_thread *t, pid_t id, uint64_t options,
                           struct sv_process **found)
{
    const pid_t group = id == 0 ? t->process->group : -id;
    bool has_child = false;
    struct sv_process *p;
    TAILQ_FOREACH (p, &t->node->processes, in_node) {
        if (p->parent != t->process || (id > 0 ? p->id != id : id != -1 && p->group != group))
            continue;
        has_child = true;
        if (!p->has_status || !(options & (p->has_ended    ? WEXITED
                                           : p->is_stopped ? WSTOPPED
                                                           : WCONTINUED)))
            continue;
        p->has_status = options & WNOWAIT;
        if (p->has_ended && !p->has_status) {
            KERNEL(t, wait4, p->real_pid, 0, WNOHANG | __WALL);
            t->process->children_cpu_time += p->cpu_time + p->children_cpu_time;
            process_free(p);
        }
        *found = p;
        return p->id;
    }
    return has_child ? sv_block(t, FOR_CHANGE, (options & WNOHANG) ? 0 : FOREVER, 0) : -ECHILD;
}

static long call_wait4(struct sv_thread *t)
{
    struct sv_process *p = NULL;
    const long result = wait_for_child(t, (pid_t)t->arg[0], t->arg[2] | WEXITED, &p);
    if (p) {
        POKE(t, t->arg[1], p->status);
        sv_poke_usage(t, t->arg[3], p->cpu_time + p->children_cpu_time);
    }
    return result;
}

static long call_waitid(struct sv_thread *t)
{
    const int kind = (int)t->arg[0], id = (int)t->arg[1];
    struct sv_process *p = NULL;
    if (kind != P_ALL && kind != P_PID && kind != P_PGID)
        return -EINVAL;
    const long result = wait_for_child(t,
                                       kind == P_ALL   ? -1
                                       : kind == P_PID ? id
                                                       : -id,
                                       t->arg[3], &p);
    if (result < 0)
        return result;
    const siginfo_t info = p ? child_info(p) : (siginfo_t){0};
    sv_poke_usage(t, t->arg[4], p ? p->cpu_time + p->children_cpu_time : 0);
    return POKE(t, t->arg[2], info);
}

const struct sv_syscall sv_process_calls[] = {
    {SYS(clone), call_clone},
    {SYS(fork), call_clone},
    {SYS(vfork), call_clone},
    {SYS(execve), call_execve, FREE},
    {SYS(execveat), call_execve, FREE},
    {SYS(exit), call_exit},
    {SYS(exit_group), call_exit},
    {SYS(set_tid_address), call_set_tid_address},
    {SYS(wait4), call_wait4, RESTARTS},
    {SYS(waitid), call_waitid, RESTARTS},
    {0},
};
