/* SPDX-License-Identifier: Apache-2.0 */
/* Descriptors: closing, duplicating, flags, locks, and eventfd. The kernel numbers all
 * descriptors, and serves those of files on disk. */
#include "sim/supervisor/fs/file_watches.h"
#include "sim/supervisor/kernel/kernel.h"
#include "sim/supervisor/net/socket_state.h"
#include "sim/supervisor/tracee/tracee.h"

#include <sys/eventfd.h>
#include <sys/file.h>
#include <sys/ioctl.h>

#define DEADLOCK_MAX  10 /* processes in a cycle that Linux detects */
#define RANGE_CLOEXEC 4 /* a flag of close_range */

void *sv_file_new(struct sv_node *n, const struct sv_file_type *type, size_t size, uint64_t flags)
{
    struct sv_file *f = sv_alloc(size);
    *f = (struct sv_file){type, n, .is_nonblocking = flags & O_NONBLOCK, .inode = ++sv.inodes};
    return f;
}

void sv_file_release(struct sv_file *f)
{
    if (!f || --f->references > 0)
        return;
    sv_file_unwatch(f);
    sv_event_cancel(&f->async.notification);
    if (f->type->close)
        f->type->close(f);
    else
        sv_free(f);
}

struct sv_file *sv_file_of(const struct sv_thread *t, uint64_t fd)
{
    if (t->call.file && fd == t->arg[0])
        return t->call.file;
    return (int)fd >= 0 && (int)fd < t->process->file_slots ? t->process->files[(int)fd] : NULL;
}

void *sv_file_as(const struct sv_thread *t, uint64_t fd, const struct sv_file_type *type)
{
    struct sv_file *f = sv_file_of(t, fd);
    return f && f->type == type ? f : NULL;
}

void *sv_first_file_as(const struct sv_thread *t, const struct sv_file_type *type)
{
    void *f = sv_file_as(t, t->arg[0], type);
    if (!f)
        sv_reject(sv_is_open(t, (int)t->arg[0]) ? EINVAL : EBADF);
    return f;
}

long sv_install(struct sv_process *p, long fd, struct sv_file *f)
{
    struct sv_file *old = f;
    if (f) {
        f->references++;
        p->lacks_io_uring = false;
    }
    if (f && fd >= p->file_slots) {
        const int slots = 2 * (int)fd + 8;
        p->files = sv_grow(p->files, p->file_slots * sizeof f, slots * sizeof f);
        p->file_slots = slots;
    }
    if (fd >= 0 && fd < p->file_slots) {
        old = p->files[fd];
        p->files[fd] = f;
    }
    sv_file_release(old);
    return fd;
}

bool sv_is_open(const struct sv_thread *t, int fd)
{
    return lstat(sv_descriptor_link(t, fd), &(struct stat){0}) == 0;
}

static bool is_reserved(uint64_t fd)
{
    return (int)fd >= SHARED_FD && (int)fd <= DIRECTORY_FD;
}

/* ---- Locks. The kernel keeps them, but no thread may wait there. ---- */

void sv_locks_changed(void)
{
    for (int i = 0; sv.has_lock_waiters && i < sv.node_count; i++)
        sv_wake_all(sv.nodes[i], FOR_LOCK);
    sv.has_lock_waiters = false;
}

static long after_locking(struct sv_thread *t, long result, bool waits)
{
    if (result == 0)
        sv_locks_changed();
    if (result != -EAGAIN || !waits)
        return result;
    sv.has_lock_waiters = true;
    return sv_block(t, FOR_LOCK, FOREVER, 0);
}

static long call_flock(struct sv_thread *t)
{
    sv_own_descriptor(t, (int)t->arg[0]);
    return after_locking(t, KERNEL(t, flock, t->arg[0], t->arg[1] | LOCK_NB),
                         !(t->arg[1] & LOCK_NB));
}

/* The real process for whose record lock a process on the node waits, or 0. */
static pid_t awaited_by(const struct sv_node *n, pid_t real_pid)
{
    const struct sv_thread *t;
    TAILQ_FOREACH (t, &n->threads, in_node)
        if (t->process->real_pid == real_pid && t->wait == FOR_LOCK)
            return t->call.lock_holder;
    return 0;
}

static long set_lock(struct sv_thread *t, bool waits)
{
    const uint64_t fd = t->arg[0], request = t->arg[2];
    struct flock *conflict = (void *)sv.shared->buffer;
    const long result = KERNEL(t, fcntl, fd, F_SETLK, request);
    if (result != -EAGAIN || !waits)
        return after_locking(t, result, waits);
    PEEK(t, request, *conflict);
    KERNEL(t, fcntl, fd, F_GETLK, IN_PROGRAM(conflict));
    pid_t holder = t->call.lock_holder = conflict->l_pid;
    for (int i = 0; i < DEADLOCK_MAX && holder; i++, holder = awaited_by(t->node, holder))
        if (holder == t->process->real_pid)
            return -EDEADLK;
    return after_locking(t, result, waits);
}

static long get_lock(struct sv_thread *t)
{
    struct flock lock;
    const struct sv_process *p;
    const long result = FORWARD(t);
    PEEK(t, t->arg[2], lock);
    if (result < 0 || lock.l_type == F_UNLCK || lock.l_pid <= 0)
        return result;
    TAILQ_FOREACH (p, &t->node->processes, in_node)
        if (p->real_pid == lock.l_pid)
            break;
    lock.l_pid = p ? p->id : 0;
    return POKE(t, t->arg[2], lock);
}

/* ---- The table of descriptors ---- */

static long call_close(struct sv_thread *t)
{
    if (is_reserved(t->arg[0]))
        return 0;
    const struct sv_closing *watched = sv_before_close(t->process, t->arg[0], t->arg[0]);
    sv_install(t->process, (int)t->arg[0], NULL);
    sv_locks_changed();
    const long result = watched ? sv_execute(t, NATIVE) : NATIVE;
    sv_report_closes(t->node, watched);
    return result;
}

static long call_close_range(struct sv_thread *t)
{
    const uint32_t first = t->arg[0], last = t->arg[1], flags = t->arg[2];
    const struct sv_closing *watched = sv_before_close(t->process, first, last);
    long result = first > last ? -EINVAL : 0;
    if (result == 0 && first < SHARED_FD)
        result = KERNEL(t, close_range, first, MIN(last, SHARED_FD - 1), flags);
    if (result == 0 && last > DIRECTORY_FD)
        result = KERNEL(t, close_range, MAX(first, DIRECTORY_FD + 1), last, flags);
    if (result == 0 && !(flags & RANGE_CLOEXEC))
        for (long fd = first; fd <= last && fd < t->process->file_slots; fd++)
            sv_install(t->process, fd, NULL);
    sv_locks_changed();
    sv_report_closes(t->node, watched);
    return result;
}

static long call_dup(struct sv_thread *t)
{
    const bool replaces = t->call.number == SYS_dup2 || t->call.number == SYS_dup3;
    if (replaces && is_reserved(t->arg[1]))
        return sv_unsupported(t, "descriptor 1021, 1022 or 1023", EBADF);
    sv_locks_changed();
    const struct sv_closing *watched =
        replaces ? sv_before_close(t->process, t->arg[1], t->arg[1]) : NULL;
    const long fd = sv_install(t->process, FORWARD(t), sv_file_of(t, t->arg[0]));
    sv_report_closes(t->node, watched);
    return fd;
}

static bool can_signal(const struct sv_file *f)
{
    return f && (f->type == &sv_pipe_type || f->type == &sv_socket_type);
}

static long call_fcntl(struct sv_thread *t)
{
    struct sv_file *f = sv_file_of(t, t->arg[0]);
    const int command = (int)t->arg[1];
    if (is_reserved(t->arg[0]))
        return 0;
    if (f && command == F_SETFL)
        f->is_nonblocking = t->arg[2] & O_NONBLOCK;
    if (can_signal(f) && (command == F_SETFL || command == F_SETOWN || command == F_GETOWN_EX ||
                          command == F_SETSIG))
        return sv_async_fcntl(t, f);
    switch (command) {
    case F_SETLK:
    case F_SETLKW:
        sv_own_descriptor(t, (int)t->arg[0]);
        return set_lock(t, command == F_SETLKW);
    case F_OFD_SETLK:
    case F_OFD_SETLKW:
        sv_own_descriptor(t, (int)t->arg[0]);
        return after_locking(t, KERNEL(t, fcntl, t->arg[0], F_OFD_SETLK, t->arg[2]),
                             command == F_OFD_SETLKW);
    case F_GETLK:
    case F_OFD_GETLK:
        sv_own_descriptor(t, (int)t->arg[0]);
        return get_lock(t);
    case F_SETPIPE_SZ:
    case F_GETPIPE_SZ:
        return f && f->type == &sv_pipe_type ? sv_pipe_capacity(t, f) : NATIVE;
    case F_DUPFD:
    case F_DUPFD_CLOEXEC:
        return call_dup(t);
    case F_SETOWN:
        return sv_unsupported(t, "F_SETOWN except on a pipe or socket", EINVAL);
    case F_SETOWN_EX:
        return sv_unsupported(t, "F_SETOWN_EX", EINVAL);
    case F_NOTIFY:
        return sv_unsupported(t, "F_NOTIFY", EINVAL);
    case F_SETLEASE:
        return sv_unsupported(t, "F_SETLEASE", EINVAL);
    default:
        return NATIVE;
    }
}

static long call_ioctl(struct sv_thread *t)
{
    struct sv_file *f = sv_file_of(t, t->arg[0]);
    const unsigned request = t->arg[1];
    if (is_reserved(t->arg[0]))
        return request == FIOCLEX ? 0 : -ENOTTY;
    if (!f)
        return sv_file_ioctl(t);
    if (request == FIONBIO) {
        int on;
        PEEK(t, t->arg[2], on);
        f->is_nonblocking = on;
    }
    if (request == FIONBIO || request == FIOCLEX || request == FIONCLEX)
        return NATIVE;
    if (can_signal(f) && (request == FIOASYNC || request == FIOSETOWN || request == SIOCSPGRP))
        return sv_async_ioctl(t, f);
    if (f->type == &sv_pipe_type && request == FIONREAD)
        return sv_pipe_control(t, f);
    if (request == FIONREAD && sv_inotify_unread(f) >= 0)
        return POKE(t, t->arg[2], (int){sv_inotify_unread(f)});
    return f->type == &sv_socket_type ? sv_socket_ioctl(t, (struct sv_socket *)f) : -ENOTTY;
}

/* ---- eventfd ---- */

struct counter {
    struct sv_file file;
    uint64_t value;
    bool is_semaphore;
};

static unsigned counter_events(struct sv_file *f)
{
    const uint64_t value = ((struct counter *)f)->value;
    return (value ? POLLIN : 0) | (value < UINT64_MAX - 1 ? POLLOUT : 0);
}

static long counter_read(struct sv_file *f, struct sv_io *io)
{
    struct counter *c = (struct counter *)f;
    const uint64_t value = c->is_semaphore ? 1 : c->value;
    if (io->size < sizeof value)
        return -EINVAL;
    if (!c->value)
        return -EAGAIN;
    c->value -= value;
    memcpy(io->data, &value, sizeof value);
    sv_file_changed(f, POLLOUT);
    return sizeof value;
}

static long counter_write(struct sv_file *f, struct sv_io *io)
{
    struct counter *c = (struct counter *)f;
    uint64_t value = UINT64_MAX;
    if (io->size >= sizeof value)
        memcpy(&value, io->data, sizeof value);
    if (value >= UINT64_MAX - c->value)
        return value == UINT64_MAX ? -EINVAL : -EAGAIN;
    c->value += value;
    sv_file_changed(f, POLLIN);
    return sizeof value;
}

const struct sv_file_type sv_eventfd_type = {counter_events, counter_read, counter_write};

static long call_eventfd(struct sv_thread *t)
{
    const uint64_t flags = t->call.number == SYS_eventfd2 ? t->arg[1] : 0;
    struct counter *c = sv_file_new(t->node, &sv_eventfd_type, sizeof *c, flags);
    c->value = (uint32_t)t->arg[0];
    c->is_semaphore = flags & EFD_SEMAPHORE;
    return sv_install(t->process, FORWARD(t), &c->file);
}

const struct sv_syscall sv_descriptor_calls[] = {
    {SYS(close), call_close, FAST_PATH},
    {SYS(close_range), call_close_range},
    {SYS(dup), call_dup},
    {SYS(dup2), call_dup},
    {SYS(dup3), call_dup},
    {SYS(fcntl), call_fcntl, RESTARTS},
    {SYS(ioctl), call_ioctl, FAST_PATH},
    {SYS(flock), call_flock, RESTARTS},
    {SYS(eventfd), call_eventfd},
    {SYS(eventfd2), call_eventfd},
    {0},
};
