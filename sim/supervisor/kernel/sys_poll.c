/* SPDX-License-Identifier: Apache-2.0 */
/* poll, select and epoll, answered without the kernel. */
#include "sim/supervisor/kernel/kernel.h"
#include "sim/supervisor/tracee/tracee.h"

#include <sys/epoll.h>

#define ALWAYS     (POLLERR | POLLHUP)
#define EVENTS_MAX FDS_MAX /* of one epoll_wait */
#define EXCLUSIVE_BITS (ALWAYS | EPOLLIN | EPOLLOUT | EPOLLWAKEUP | EPOLLET | EPOLLEXCLUSIVE)

/* A file in an epoll set. */
struct sv_interest {
    LIST_ENTRY(sv_interest) in_file, in_epoll;
    TAILQ_ENTRY(sv_interest) in_candidates;
    struct epoll *epoll;
    struct sv_file *file;
    int fd;
    struct epoll_event event;
    bool is_candidate, is_disabled;
};

struct epoll {
    struct sv_file file;
    LIST_HEAD(, sv_interest) interests;
    TAILQ_HEAD(, sv_interest) candidates; /* that may be ready */
    size_t candidate_count;
};

static unsigned with_synonyms(unsigned events)
{
    return events | ((events & POLLIN) ? POLLRDNORM : 0) | ((events & POLLOUT) ? POLLWRNORM : 0);
}

/* ---- epoll ---- */

static void set_candidate(struct sv_interest *i, bool is_candidate)
{
    if (is_candidate && !i->is_candidate)
        TAILQ_INSERT_TAIL(&i->epoll->candidates, i, in_candidates);
    if (!is_candidate && i->is_candidate)
        TAILQ_REMOVE(&i->epoll->candidates, i, in_candidates);
    i->epoll->candidate_count += is_candidate - i->is_candidate;
    i->is_candidate = is_candidate;
}

void sv_file_changed(struct sv_file *f, unsigned events)
{
    struct sv_interest *i;
    LIST_FOREACH (i, &f->watchers, in_file) {
        if (!i->is_disabled && (with_synonyms(events) & (i->event.events | ALWAYS))) {
            set_candidate(i, true);
            sv_file_changed(&i->epoll->file, POLLIN);
        }
    }
    sv_async_notify(f);
    sv_wake_all(f->node, FOR_CHANGE);
}

static void interest_free(struct sv_interest *i)
{
    set_candidate(i, false);
    LIST_REMOVE(i, in_file);
    LIST_REMOVE(i, in_epoll);
    sv_free(i);
}

void sv_file_unwatch(struct sv_file *f)
{
    while (!LIST_EMPTY(&f->watchers))
        interest_free(LIST_FIRST(&f->watchers));
}

static unsigned ready_events(const struct sv_interest *i)
{
    return with_synonyms(i->file->type->events(i->file)) & (i->event.events | ALWAYS);
}

static unsigned epoll_events(struct sv_file *f)
{
    const struct sv_interest *i;
    TAILQ_FOREACH (i, &((struct epoll *)f)->candidates, in_candidates)
        if (ready_events(i))
            return POLLIN;
    return 0;
}

static void epoll_close(struct sv_file *f)
{
    struct epoll *e = (struct epoll *)f;
    while (!LIST_EMPTY(&e->interests))
        interest_free(LIST_FIRST(&e->interests));
    sv_free(e);
}

static const struct sv_file_type epoll_type = {epoll_events, .close = epoll_close};

bool sv_is_idle_epoll(struct sv_file *f)
{
    return f->type == &epoll_type && !epoll_events(f);
}

static long call_epoll_create(struct sv_thread *t)
{
    struct epoll *e = sv_file_new(t->node, &epoll_type, sizeof *e, 0);
    TAILQ_INIT(&e->candidates);
    return sv_install(t->process, FORWARD(t), &e->file);
}

static bool contains(const struct sv_file *outer, const struct sv_file *f)
{
    const struct sv_interest *i;
    LIST_FOREACH (i, &f->watchers, in_file)
        if (contains(outer, &i->epoll->file))
            return true;
    return outer == f;
}

static long call_epoll_ctl(struct sv_thread *t)
{
    const int operation = (int)t->arg[1], fd = (int)t->arg[2];
    struct sv_file *f = sv_file_of(t, fd);
    struct sv_interest *i;
    struct epoll_event event = {0};
    if (operation != EPOLL_CTL_DEL)
        PEEK(t, t->arg[3], event);
    if (!f)
        return sv_is_open(t, fd) && sv_is_open(t, (int)t->arg[0]) ? -EPERM : -EBADF;
    struct epoll *e = sv_first_file_as(t, &epoll_type);
    if (f == &e->file || operation < EPOLL_CTL_ADD || operation > EPOLL_CTL_MOD ||
        ((event.events & EPOLLEXCLUSIVE) && (operation == EPOLL_CTL_MOD || f->type == &epoll_type ||
                                             (event.events & ~EXCLUSIVE_BITS))))
        return -EINVAL;
    if (operation == EPOLL_CTL_ADD && contains(f, &e->file))
        return -ELOOP;
    LIST_FOREACH (i, &f->watchers, in_file)
        if (i->epoll == e && i->fd == fd)
            break;
    if (i ? operation == EPOLL_CTL_ADD : operation != EPOLL_CTL_ADD)
        return i ? -EEXIST : -ENOENT;
    if (operation == EPOLL_CTL_DEL) {
        interest_free(i);
        return 0;
    }
    if (i && (i->event.events & EPOLLEXCLUSIVE))
        return -EINVAL;
    if (!i) {
        i = sv_alloc(sizeof *i);
        *i = (struct sv_interest){.epoll = e, .file = f, .fd = fd};
        LIST_INSERT_HEAD(&f->watchers, i, in_file);
        LIST_INSERT_HEAD(&e->interests, i, in_epoll);
    }
    i->event = event;
    i->is_disabled = false;
    if (ready_events(i)) {
        set_candidate(i, true);
        sv_file_changed(&e->file, POLLIN);
    }
    return 0;
}

static long call_epoll_wait(struct sv_thread *t)
{
    struct epoll *e = sv_first_file_as(t, &epoll_type);
    static struct epoll_event ready[EVENTS_MAX];
    const int room = MIN((int)t->arg[2], EVENTS_MAX);
    const int64_t timeout = t->call.number == SYS_epoll_pwait2
                                ? sv_peek_time(t, t->arg[3], TIMESPEC)
                                : (int)t->arg[3] * MILLISECOND;
    int count = 0;
    if (room <= 0)
        return -EINVAL;
    sv_signal_mask_call(t, t->call.number == SYS_epoll_wait ? 0 : t->arg[4]);
    for (size_t left = e->candidate_count; left > 0 && count < room; left--) {
        struct sv_interest *i = TAILQ_FIRST(&e->candidates);
        const unsigned events = ready_events(i);
        set_candidate(i, false);
        if (!events)
            continue;
        ready[count].events = events; /* by field, so that any padding stays zero */
        ready[count++].data = i->event.data;
        i->is_disabled = i->event.events & EPOLLONESHOT;
        set_candidate(i, !(i->event.events & (EPOLLONESHOT | EPOLLET)));
    }
    if (count == 0)
        return sv_block(t, FOR_CHANGE, timeout, 0);
    sv_poke(t, t->arg[1], ready, count * sizeof *ready);
    return count;
}

/* ---- poll and select ---- */

static unsigned events_of(const struct sv_thread *t, int fd)
{
    struct sv_file *f = sv_file_of(t, fd);
    return with_synonyms(f ? f->type->events(f) : sv_is_open(t, fd) ? POLLIN | POLLOUT : POLLNVAL);
}

/* Block unless something is ready. Like Linux, store the remaining time in the timeout. */
static long await(struct sv_thread *t, long ready, uint64_t timeout_at, enum sv_time_unit unit)
{
    if (!ready)
        ready = sv_block(t, FOR_CHANGE,
                         t->call.is_retry ? FOREVER : sv_peek_time(t, timeout_at, unit), 0);
    if (t->call.is_retry && (ready != BLOCKED || sv_signals_pending(t)))
        sv_poke_time(t, timeout_at, sv_event_remaining(&t->timeout), unit);
    return ready;
}

static long call_poll(struct sv_thread *t)
{
    const uint32_t count = t->arg[1];
    bool has_changed = false;
    long ready = 0;
    if (count > FDS_MAX)
        return -EINVAL;
    struct pollfd *list = sv_scratch(count * sizeof *list);
    sv_peek(t, t->arg[0], list, count * sizeof *list);
    for (struct pollfd *x = list; x < list + count; x++) {
        const short events =
            (short)(x->fd < 0 ? 0 : events_of(t, x->fd) & (x->events | ALWAYS | POLLNVAL));
        has_changed |= events != x->revents;
        x->revents = events;
        ready += events != 0;
    }
    if (has_changed)
        sv_poke(t, t->arg[0], list, count * sizeof *list);
    if (t->call.number == SYS_poll)
        return ready ? ready : sv_block(t, FOR_CHANGE, (int)t->arg[2] * MILLISECOND, 0);
    sv_signal_mask_call(t, t->arg[3]);
    return await(t, ready, t->arg[2], TIMESPEC);
}

static long call_select(struct sv_thread *t)
{
    static const unsigned wanted[3] = {POLLIN | ALWAYS, POLLOUT | POLLERR, POLLPRI};
    uint8_t sets[3][FDS_MAX / 8];
    const int count = MIN((int)t->arg[0], FDS_MAX), size = (count + 7) / 8;
    uint64_t mask_at = 0;
    long ready = 0;
    if (count < 0)
        return -EINVAL;
    if (t->call.number == SYS_pselect6 && t->arg[5])
        PEEK(t, t->arg[5], mask_at);
    sv_signal_mask_call(t, mask_at);
    for (int k = 0; k < 3; k++) {
        if (!t->arg[1 + k])
            continue;
        sv_peek(t, t->arg[1 + k], sets[k], size);
        for (int fd = 0; fd < count; fd++) {
            const unsigned events = isset(sets[k], fd) ? events_of(t, fd) : 0;
            if (events & POLLNVAL)
                return -EBADF;
            if (events & wanted[k])
                ready++;
            else
                clrbit(sets[k], fd);
        }
    }
    ready = await(t, ready, t->arg[4], t->call.number == SYS_select ? TIMEVAL : TIMESPEC);
    for (int k = 0; k < 3 && ready != BLOCKED; k++)
        sv_poke(t, t->arg[1 + k], sets[k], size);
    return ready;
}

const struct sv_syscall sv_poll_calls[] = {
    {SYS(epoll_create), call_epoll_create},
    {SYS(epoll_create1), call_epoll_create},
    {SYS(epoll_ctl), call_epoll_ctl},
    {SYS(epoll_wait), call_epoll_wait, HOLDS | FAST_PATH},
    {SYS(epoll_pwait), call_epoll_wait, HOLDS | FAST_PATH},
    {SYS(epoll_pwait2), call_epoll_wait, HOLDS},
    {SYS(poll), call_poll, FAST_PATH},
    {SYS(ppoll), call_poll, HAS_LEGACY_CALLS ? 0 : FAST_PATH},
    {SYS(select), call_select},
    {SYS(pselect6), call_select},
    {0},
};
