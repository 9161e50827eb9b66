/* SPDX-License-Identifier: Apache-2.0 */
/* Calls that the fast path answers at once, and that the supervisor serves at the next stop.
 *
 * A call is deferred only if its result is known, it causes no event, and the thread's turn would
 * continue after it. So the run, including its hash, is the same as if the call had stopped. */
#include "sim/supervisor/kernel/kernel.h"
#include "sim/supervisor/net/socket_state.h"
#include "sim/supervisor/tracee/tracee.h"

#define STALLED_CALLS (1U << MUSTER_CALL_READ | 1U << MUSTER_CALL_RECEIVE | 1U << MUSTER_CALL_OTHER)

/* Publish a socket's input, and what will be ready once all of it has been read. */
static void offer_input(const struct sv_process *p, int fd, struct sv_deferred *d)
{
    struct sv_socket *s = (struct sv_socket *)p->files[fd];
    const __typeof__(s->input) input = s->input;
    const struct sv_message *m;
    if (s->protocol != &sv_tcp || s->input_bytes > sizeof d->input || sv_tcp_owes_window(s))
        return;
    STAILQ_FOREACH (m, &s->input, in_queue) {
        memcpy(d->input + d->input_size, m->data + m->taken, m->size - m->taken);
        d->input_size += m->size - m->taken;
    }
    assert(d->input_size == s->input_bytes);
    d->input_fd = fd;
    STAILQ_INIT(&s->input);
    for (int i = 0; i < FAST_FDS; i++)
        d->is_idle_after[i] = i < p->file_slots && p->files[i] && sv_is_idle_epoll(p->files[i]);
    s->input = input;
}

void sv_deferred_allow(const struct sv_thread *t)
{
    struct sv_fast_path *fast = &sv.shared->fast;
    struct sv_deferred *d = &fast->deferred;
    assert(d->count == 0);
    d->is_allowed = !(t->node->watched_calls & STALLED_CALLS) && !sv.options.has_read_faults &&
                    !(sv.watched_events & IN_ACCESS) &&
                    sv_turn_survives_free_calls(t, DEFERRED_MAX * (FAST_BUDGET + 1));
    if (!d->is_allowed)
        return;
    d->timed_left = sv_calls_left_in_turn(t, 2); /* a read and a poll */
    d->can_poll = fast->can_poll;
    d->input_size = 0;
    for (int fd = 0; fd < FAST_FDS && d->timed_left > 0 && d->input_size == 0; fd++)
        if (fast->fds[fd].is_socket && fast->fds[fd].events == (POLLIN | POLLOUT))
            offer_input(t->process, fd, d);
}

static void serve(struct sv_thread *t, const struct sv_deferred_call *c)
{
    const uint64_t arg[6] = {c->fd, 0, c->capacity}; /* the buffer is filled already */
    memcpy(t->arg, arg, sizeof arg);
    memset(&t->call, 0, sizeof t->call);
    t->call.number = c->number;
    sv.shared->now = c->time;
    const long result = sv_handle_call(t);
    const bool goes_on = sv_charge_call(t, result);
    assert(result == c->result && goes_on);
}

void sv_deferred_serve(struct sv_thread *t)
{
    struct sv_deferred *d = &sv.shared->fast.deferred;
    const int64_t now = sv_now();
    assert(d->count <= DEFERRED_MAX);
    for (const struct sv_deferred_call *c = d->calls; c < d->calls + d->count; c++) {
        t->free_calls += c->fast_calls + !c->is_timed;
        t->sleeps = 0;
        if (c->is_timed)
            serve(t, c);
    }
    sv.shared->now = now;
    d->count = 0;
    d->is_allowed = false;
}
