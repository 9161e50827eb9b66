/* SPDX-License-Identifier: Apache-2.0 */
/* The program's side of the fast path (fast_path_state.h). Each function gives the result that
 * the supervisor's handler would give, or declines. There is no libc here. */
#include "sim/supervisor/fs/mount_table.h"
#include "sim/supervisor/tracee/clock_page.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/futex.h>
#include <poll.h>
#include <stddef.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>

#define SHARED   ((struct sv_shared *)SHARED_ADDRESS)
#define FAST     (&SHARED->fast)
#define DEFERRED (&FAST->deferred)
#define DECLINED (-5000)

/* The registers, as the entry point pushes them. */
struct call {
    long number; /* or the result */
    uint64_t continue_at, arg[6];
};

static_assert(SHARED_ADDRESS + offsetof(struct sv_shared, vdso) == FAST_STACK_END, "its stack");
__asm__(FAST_ENTRY);

static long forward(const struct call *c)
{
    return sv_call_gate(SHARED->gate, c->number, c->arg);
}

static bool is_kernels(unsigned fd)
{
    return fd < FAST_FDS && !FAST->fds[fd].is_served;
}

static struct sv_fast_fd *socket_of(unsigned fd)
{
    return fd < FAST_FDS && FAST->fds[fd].is_socket ? &FAST->fds[fd] : NULL;
}

/* False for every path in a standard mount. */
static bool is_ordinary(const char *path)
{
#define X(name, in_shared, in_private) name,
    static const char special[][24] = {SV_STANDARD_MOUNTS(X)};
#undef X
    for (size_t i = 0; path && i < sizeof special / sizeof *special; i++)
        for (size_t at = 0; path[at] == special[i][at]; at++)
            if (!special[i][at + 1])
                return false;
    return path != NULL;
}

static long fast_stat(const struct call *c, struct stat *s)
{
    const long result = forward(c);
    if (result != 0)
        return result == -ENOENT ? result : DECLINED;
    const struct sv_fast_inode *i = sv_fast_inode_of(FAST, s);
    if (!i->number || !s->st_nlink || S_ISLNK(s->st_mode))
        return DECLINED;
    sv_virtualize_stat(FAST, s, i->number, i->time, i->owner);
    if (FAST->view)
        s->st_dev = i->device;
    return 0;
}

static long open_or_stat(const struct call *c)
{
    return c->number == SYS_openat ? forward(c) : fast_stat(c, (struct stat *)c->arg[2]);
}

/* In a private root: an entry of a directory whose real path is cached. Links and stubs decline. */
static long fast_in_view(const struct call *c)
{
    const char *path = (const char *)c->arg[1], *last = path;
    const bool opens = c->number == SYS_openat;
    char *to = SHARED->path[0];
    struct call real = {c->number, .arg = {c->arg[0], (uint64_t)to, c->arg[2], c->arg[3]}};
    uint64_t key;
    for (const char *at = path; *at; at++)
        last = *at == '/' ? at : last;
    const struct sv_fast_directory *d = sv_fast_directory_of(FAST, FAST->view, path, last, &key);
    if (path[0] != '/' || d->key != key || (last[1] == '.' && last[2] == '.') ||
        (opens && (c->arg[2] & O_DIRECTORY)))
        return DECLINED;
    for (const char *from = d->real; *from;)
        *to++ = *from++;
    while ((*to++ = *last++))
        if (to == SHARED->path[1])
            return DECLINED;
    real.arg[opens ? 2 : 3] |= opens ? O_NOFOLLOW : AT_SYMLINK_NOFOLLOW;
    const long result = open_or_stat(&real);
    return result >= 0 || (result == -ENOENT && d->is_lower) ? result : DECLINED;
}

/* openat or newfstatat */
static long fast_with_path(const struct call *c)
{
    const char *path = (const char *)c->arg[1];
    if (!is_ordinary(path) || (!path[0] && !is_kernels(c->arg[0])))
        return DECLINED;
    if (FAST->shows_keys && c->number == SYS_openat && sv_may_hold_key(path))
        return DECLINED;
    if (FAST->view && path[0])
        return fast_in_view(c);
    const long result = open_or_stat(c);
    return result == -ENOENT && path[0] != '/' ? DECLINED : result; /* it may start in /proc */
}

static long fast_ioctl(const struct call *c)
{
    struct sv_fast_fd *s = socket_of(c->arg[0]);
    if (is_kernels(c->arg[0]))
        return sv_is_generic_ioctl(c->arg[1]) ? forward(c) : DECLINED;
    if (!s || (unsigned)c->arg[1] != FIONBIO || forward(c) != 0)
        return DECLINED;
    s->is_nonblocking = *(const int *)c->arg[2];
    return 0;
}

/* Libraries often try to reach a local daemon, such as nscd or uuidd. */
static long fast_socket(const struct call *c)
{
    if ((int)c->arg[0] != AF_UNIX ||
        ((int)c->arg[1] & ~(SOCK_NONBLOCK | SOCK_CLOEXEC)) != SOCK_STREAM)
        return DECLINED;
    const long fd = forward(c);
    if (fd >= FAST_FDS)
        forward(&(struct call){SYS_close, .arg = {fd}});
    if (fd < 0 || fd >= FAST_FDS)
        return DECLINED;
    FAST->fds[fd].is_served = FAST->fds[fd].is_new = true;
    DEFERRED->is_allowed = false; /* a stop would publish another state */
    FAST->fds[fd].is_nonblocking = c->arg[1] & SOCK_NONBLOCK;
    return fd;
}

/* A file on disk, or a socket that has never been connected: no other file changes. */
static long fast_close(const struct call *c)
{
    struct sv_fast_fd *s = socket_of(c->arg[0]);
    if (s && s->events == (POLLOUT | POLLHUP)) {
        *s = (struct sv_fast_fd){.is_closed = true};
        DEFERRED->is_allowed = false;
    } else if (!FAST->can_close || !is_kernels(c->arg[0])) {
        return DECLINED;
    }
    return forward(c);
}

/* One socket, which is ready. */
static long fast_poll(struct pollfd *list, unsigned count)
{
    const struct sv_fast_fd *s = list && count == 1 ? socket_of(list->fd) : NULL;
    if (!s || (list->events & (POLLRDNORM | POLLWRNORM)) || !(s->events & list->events))
        return DECLINED;
    list->revents = (short)(s->events & (list->events | POLLERR | POLLHUP));
    return 1;
}

/* A usable socket without input. */
static long fast_receive(const struct call *c, int flags)
{
    const struct sv_fast_fd *s = socket_of(c->arg[0]);
    return s && s->is_nonblocking && s->events == POLLOUT && c->arg[2] && !flags ? -EAGAIN
                                                                                 : DECLINED;
}

static bool finds_nothing(unsigned fd, int capacity, int timeout)
{
    return !timeout && capacity > 0 && fd < FAST_FDS && FAST->fds[fd].is_idle_epoll;
}

/* Event loops look for events once more before they wait. */
static long fast_epoll(unsigned fd, int capacity, int timeout)
{
    if (!FAST->can_poll || !finds_nothing(fd, capacity, timeout))
        return DECLINED;
    FAST->can_poll = false;
    return 0;
}

/* No thread waits. Otherwise the scheduler may want to switch to it. */
static long fast_wake(uint64_t address, int operation)
{
    if (operation != FUTEX_WAKE_PRIVATE || FAST->futex_count > FAST_FUTEXES)
        return DECLINED;
    for (unsigned i = 0; i < FAST->futex_count; i++)
        if (FAST->futexes[i] == address)
            return DECLINED;
    return 0;
}

static long answer(const struct call *c)
{
    switch (c->number) {
    case SYS_getpid:
        return FAST->pid;
    case SYS_ioctl:
        return fast_ioctl(c);
    case SYS_poll:
        return fast_poll((struct pollfd *)c->arg[0], c->arg[1]);
#if !HAS_LEGACY_CALLS
    case SYS_ppoll:
        return c->arg[3] ? DECLINED : fast_poll((struct pollfd *)c->arg[0], c->arg[1]);
#endif
    case SYS_recvfrom:
        return fast_receive(c, (int)c->arg[3]);
    case SYS_read:
        return fast_receive(c, 0);
    case SYS_gettid:
        return FAST->tid;
    case SYS_futex:
        return fast_wake(c->arg[0], (int)c->arg[1]);
    case SYS_epoll_wait:
    case SYS_epoll_pwait:
        return fast_epoll(c->arg[0], (int)c->arg[2], (int)c->arg[3]);
    case SYS_openat:
        if (!FAST->can_open || (c->arg[2] & (O_ACCMODE | O_CREAT | O_TRUNC | O_PATH)))
            return DECLINED;
        return fast_with_path(c);
    case SYS_close:
        return fast_close(c);
    case SYS_socket:
        return fast_socket(c);
    case SYS_newfstatat:
        return fast_with_path(c);
    case SYS_fstat:
        return is_kernels(c->arg[0]) ? fast_stat(c, (struct stat *)c->arg[1]) : DECLINED;
    default:
        return DECLINED;
    }
}

/* musl, and programs built against glibc before 2.33, use the calls without a directory. */
static long answer_any_form(const struct call *c)
{
    if (c->number != SYS_open && c->number != SYS_stat && c->number != SYS_lstat)
        return answer(c);
    struct call at = {SYS_openat, .arg = {AT_FDCWD, c->arg[0], c->arg[1], c->arg[2]}};
    if (c->number != SYS_open) {
        at.number = SYS_newfstatat;
        at.arg[3] = c->number == SYS_lstat ? AT_SYMLINK_NOFOLLOW : 0;
    }
    return answer(&at);
}

/* ---- Deferred calls ---- */

static long defer(const struct call *c, long result, bool is_timed)
{
    if (result == DECLINED)
        return DECLINED;
    DEFERRED->calls[DEFERRED->count++] =
        (struct sv_deferred_call){.time = SHARED->now,
                                  .fd = c->arg[0],
                                  .capacity = c->arg[2],
                                  .number = c->number,
                                  .result = result,
                                  .fast_calls = FAST_BUDGET - FAST->budget,
                                  .is_timed = is_timed};
    DEFERRED->timed_left -= is_timed;
    SHARED->now += is_timed * CALL_COST;
    SHARED->free_readings = READINGS_MAX;
    SHARED->free_locks = LOCKS_MAX;
    FAST->budget = FAST_BUDGET;
    FAST->can_poll = DEFERRED->can_poll;
    return result;
}

static long take_input(unsigned fd, uint64_t buffer, uint64_t capacity)
{
    const long size = DEFERRED->input_size;
    if (!DEFERRED->timed_left || !size || fd != DEFERRED->input_fd || (long)capacity < size)
        return DECLINED;
    /* The kernel copies it, because the buffer may be invalid. */
    const uint64_t offset = offsetof(struct sv_shared, fast.deferred.input);
    if (forward(&(struct call){SYS_pread64, .arg = {SHARED_FD, buffer, size, offset}}) != size)
        return DECLINED;
    DEFERRED->input_size = 0;
    DEFERRED->can_poll = true;
    FAST->fds[fd].events = POLLOUT;
    for (int i = 0; i < FAST_FDS; i++)
        FAST->fds[i].is_idle_epoll = DEFERRED->is_idle_after[i];
    return size;
}

static long poll_in_vain(unsigned fd, int capacity, int timeout, uint64_t mask)
{
    if (!DEFERRED->timed_left || mask || !finds_nothing(fd, capacity, timeout))
        return DECLINED;
    DEFERRED->can_poll = false;
    return 0;
}

static long fast_statx(uint64_t directory, uint64_t path, unsigned flags, uint64_t buffer)
{
    if (!buffer || (flags & ~(AT_SYMLINK_NOFOLLOW | AT_EMPTY_PATH)))
        return DECLINED;
    const long result =
        fast_with_path(&(struct call){SYS_newfstatat, .arg = {directory, path, buffer, flags}});
    union {
        struct stat basic;
        struct statx extended;
    } *status = (void *)buffer;
    if (result == 0) {
        const struct stat basic = status->basic;
        status->extended = sv_statx_of(&basic);
    }
    return result;
}

static long answer_deferred(const struct call *c)
{
    const uint64_t *arg = c->arg;
    if (!DEFERRED->is_allowed || DEFERRED->count == DEFERRED_MAX)
        return DECLINED;
    if (c->number == SYS_read && is_kernels(arg[0]))
        return defer(c, forward(c), false);
    if (c->number == SYS_statx)
        return defer(c, fast_statx(arg[0], arg[1], arg[2], arg[4]), false);
    if (c->number == SYS_read || (c->number == SYS_recvfrom && !(int)arg[3] && !arg[4]))
        return defer(c, take_input(arg[0], arg[1], arg[2]), true);
    if (c->number == SYS_epoll_pwait)
        return defer(c, poll_in_vain(arg[0], (int)arg[2], (int)arg[3], arg[4]), true);
    return DECLINED;
}

static __attribute__((used)) void try_call(struct call *c)
{
    const bool may_switch =
        (c->continue_at & CANCELLABLE) && (c->number == SYS_read || c->number == SYS_epoll_pwait);
    const bool may_be_free = FAST->budget > 0 && !may_switch;
    c->continue_at &= ~CANCELLABLE;
    if (SHARED->now >= FAST->valid_until)
        return;
    long result = may_be_free ? answer_any_form(c) : DECLINED;
    if (result != DECLINED) {
        FAST->budget--;
        FAST->is_used = true;
    } else if ((result = answer_deferred(c)) == DECLINED) {
        return;
    }
    c->number = result;
    c->continue_at += SYSCALL_BYTES;
}
