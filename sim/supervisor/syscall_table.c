/* SPDX-License-Identifier: Apache-2.0 */
/* The table of system calls. A call that seccomp_filter.c stops is given to the handler of its
 * family. Without one, it fails with ENOSYS and a warning. */
#include "sim/supervisor/code/hooks.h"
#include "sim/supervisor/fs/disk_hooks.h"
#include "sim/supervisor/fs/file_watches.h"
#include "sim/supervisor/kernel/kernel.h"
#include "sim/supervisor/thread_states.h"
#include "sim/supervisor/tracee/tracee.h"

#define LAST_CALL 450 /* of Linux 6.1, the version that programs see */

long sv_execute(struct sv_thread *t, long result)
{
    t->call.is_free |= result == NATIVE;
    return result == NATIVE ? FORWARD(t) : result;
}

/* Programs try these and do without them, as on an older kernel, so there is no warning.
 * They bypass the scheduler, so that a run is the same if a container refuses them first. */
static long absent(struct sv_thread *t)
{
    if (t->call.number == SYS_clone3 || t->call.number == SYS_rseq)
        return -ENOSYS; /* glibc tries these in every program, so they explain nothing */
    t->process->lacks_io_uring |= t->call.number == SYS_io_uring_setup;
    return sv_refuse_probe(t, NULL, ENOSYS);
}

/* clang-format off */
static const struct sv_syscall missing_calls[] = {
    {SYS(clone3), absent, FREE}, {SYS(rseq), absent, FREE}, {SYS(io_uring_setup), absent, FREE},
    {SYS(pidfd_open), absent, FREE}, {SYS(pkey_alloc), absent, FREE},
    {SYS(copy_file_range), absent, FREE}, {SYS(openat2), absent, FREE},
    {SYS(preadv2), absent, FREE}, {SYS(pwritev2), absent, FREE},
    {SYS(io_pgetevents), absent, FREE}, {SYS(seccomp), absent, FREE}, {SYS(bpf), absent, FREE},
    {SYS(perf_event_open), absent, FREE}, {SYS(userfaultfd), absent, FREE},
    {SYS(personality), absent, FREE}, {SYS(keyctl), absent, FREE}, {SYS(adjtimex), absent, FREE},
    {SYS(clock_adjtime), absent, FREE}, {SYS(process_vm_readv), absent, FREE},
    /* Kernels are built without these, or containers refuse them. */
    {SYS(landlock_create_ruleset), absent, FREE}, {SYS(memfd_secret), absent, FREE},
    {SYS(name_to_handle_at), absent, FREE}, {SYS(kcmp), absent, FREE}, {SYS(add_key), absent, FREE},
    {SYS(request_key), absent, FREE}, {SYS(move_pages), absent, FREE}, {SYS(syslog), absent, FREE},
    {SYS(migrate_pages), absent, FREE}, {SYS(quotactl), absent, FREE},
    {SYS(futex_waitv), absent, FREE}, {SYS(process_madvise), absent, FREE},
    {SYS(pidfd_send_signal), absent, FREE}, {SYS(pidfd_getfd), absent, FREE},
    {SYS(io_uring_enter), absent, FREE}, {SYS(io_uring_register), absent, FREE},
    {SYS(pkey_mprotect), absent, FREE}, {SYS(fanotify_init), absent, FREE},
    {SYS(landlock_add_rule), absent, FREE}, {SYS(landlock_restrict_self), absent, FREE},
    {SYS(pkey_free), absent, FREE}, {SYS(fanotify_mark), absent, FREE},
    /* Listed so that the warning can name them. */
    {SYS(mq_open)}, {SYS(mq_unlink)}, {SYS(mq_timedsend)}, {SYS(mq_timedreceive)}, {SYS(mq_notify)},
    {SYS(mq_getsetattr)}, {SYS(ptrace)}, {SYS(process_vm_writev)}, {SYS(get_robust_list)},
    {SYS(getdents)}, {SYS(unshare)}, {SYS(setns)}, {SYS(mount)}, {SYS(umount2)}, {SYS(pivot_root)},
    {SYS(open_tree)}, {SYS(move_mount)}, {SYS(fsopen)}, {SYS(fsconfig)}, {SYS(fsmount)},
    {SYS(fspick)}, {SYS(mount_setattr)}, {SYS(open_by_handle_at)}, {SYS(reboot)}, {SYS(acct)},
    {SYS(swapon)}, {SYS(swapoff)}, {SYS(vhangup)}, {SYS(init_module)}, {SYS(finit_module)},
    {SYS(delete_module)}, {SYS(kexec_load)}, {SYS(kexec_file_load)}, {SYS(iopl)}, {SYS(ioperm)},
    {SYS(modify_ldt)}, {SYS(remap_file_pages)}, {SYS(sysfs)}, {SYS(ustat)}, {SYS(_sysctl)},
    {0},
};
/* clang-format on */

static const struct sv_syscall *const families[] = {
    sv_descriptor_calls, sv_futex_calls,  sv_identity_calls, sv_machine_calls,
    sv_path_calls,       sv_pipe_calls,   sv_poll_calls,     sv_process_calls,
    sv_shm_calls,        sv_signal_calls, sv_socket_calls,   sv_socket_option_calls,
    sv_stat_calls,       sv_time_calls,   sv_timer_calls,    sv_transfer_calls,
    sv_memory_calls,     sv_disk_calls,   sv_sync_calls,     missing_calls,
    sv_credential_calls, sv_aio_calls,    sv_inotify_calls,  sv_message_queue_calls,
    sv_scheduling_calls, sv_splice_calls, sv_semaphore_calls,
};

const struct sv_syscall *sv_syscall_row(long number)
{
    static const struct sv_syscall newer = {.handler = absent, .flags = FREE};
    static struct sv_syscall by_number[LAST_CALL + 1];
    if (!by_number[SYS_read].name)
        for (size_t i = 0; i < COUNT(families); i++)
            for (const struct sv_syscall *row = families[i]; row->name; row++)
                if (row->number <= LAST_CALL) /* else this architecture lacks it */
                    by_number[row->number] = *row;
    return (unsigned long)number <= LAST_CALL ? &by_number[number] : &newer;
}

const struct sv_syscall *sv_syscall_of(const struct sv_thread *t)
{
    return sv_syscall_row(t->call.number);
}

long sv_refuse_if_absent(struct sv_thread *t)
{
    if (sv_take_dump(t))
        return (long)t->arg[2];
    return sv_syscall_of(t)->handler == absent ? absent(t) : sv_hook_serve(t);
}

void sv_reject(int error)
{
    sv.rejection = error;
    longjmp(sv.on_rejection, 1);
}

static long call_handler(struct sv_thread *t)
{
    const struct sv_syscall *row = sv_syscall_of(t);
    if (t->call.sync.is_active)
        return sv_sync_finish(t);
    if (!row->handler)
        return sv_unsupported(t, NULL, ENOSYS);
    const bool is_redirected = row->paths[0] && !t->call.is_retry && sv_load_paths(t);
    const long result = row->handler(t);
    return result == NATIVE && (is_redirected || t->call.has_left_kernel) ? FORWARD(t) : result;
}

long sv_handle_call(struct sv_thread *t)
{
    if (setjmp(sv.on_rejection) == 0)
        return call_handler(t);
    sv.current->wait = RUNNABLE;
    return -sv.rejection;
}
