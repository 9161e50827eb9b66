/* SPDX-License-Identifier: Apache-2.0 */
/* See open_waits.h. */
#include "reports/story/open_waits.h"

#include "reports/story/clue_time.h"
#include "sim/os/external_tool.h"

#include <assert.h>
#include <inttypes.h>

#define WAIT_MIN     MUSTER_SECOND
#define CRASH_CACHED 3 /* the `disk` of a crash after which the kernel closes the connections */

/* The client's end of one that is open. */
struct connection {
    struct connection *next;
    uint64_t id, peer, port;
    uint32_t node;
    muster_time opened;
    muster_time asked;       /* its last request, if nothing has come back since; else 0 */
    muster_time first_asked; /* the first of those requests */
    bool was_answered;       /* ever; a stream may have only one direction */
    const char *loss;        /* how it was lost without notice, or null */
};

struct scan {
    struct muster_memory *memory;
    struct connection *open;
    muster_time last_fault;
};

static void see_traffic(struct scan *x, const struct muster_record *r)
{
    struct connection **link = &x->open;
    if (r->kind == MUSTER_EVENT_NET_OPENED) {
        if (r->net_opened.accepted)
            return;
        struct connection *c = muster_memory_take(x->memory, sizeof *c);
        *c = (struct connection){
            x->open,    r->connection, r->net_opened.peer, r->net_opened.peer_port,
            r->process, r->time};
        x->open = c;
        return;
    }
    while (*link && ((*link)->id != r->connection || (*link)->node != r->process ||
                     (*link)->port != r->net_sent.peer_port))
        link = &(*link)->next;
    struct connection *c = *link;
    if (!c)
        return;
    if (r->kind == MUSTER_EVENT_NET_SENT) {
        if (!c->asked)
            c->first_asked = r->time;
        if (!c->asked || !c->loss) /* on a live connection, earlier data may have needed no reply */
            c->asked = r->time;
    } else if (r->kind == MUSTER_EVENT_NET_RECEIVED) {
        c->asked = 0;
        c->was_answered = true;
    } else if (r->kind != MUSTER_EVENT_NET_LOST && r->kind != MUSTER_EVENT_NET_HALF_CLOSED) {
        *link = c->next;
    }
}

static void see_node_end(struct scan *x, const struct muster_record *r)
{
    const bool is_silent = r->kind == MUSTER_EVENT_CRASH && r->crash.disk != CRASH_CACHED;
    for (struct connection **link = &x->open; *link;) {
        struct connection *c = *link;
        if (c->peer == r->process && is_silent)
            c->loss = "whose other end lost power";
        if (c->node == r->process)
            *link = c->next;
        else
            link = &c->next;
    }
}

static void see_silent_reset(struct scan *x, const struct muster_record *r)
{
    const uint64_t other = r->reset.endpoint; /* the node itself stands for all others */
    for (struct connection *c = x->open; c; c = c->next) {
        const uint64_t far_end = c->node == r->process ? c->peer : c->node;
        if ((c->node == r->process || c->peer == r->process) && c->node != c->peer &&
            (other == r->process || other == far_end))
            c->loss = "that was dropped silently";
    }
}

static void read_trace(struct scan *x, const struct muster_trace *t)
{
    const struct muster_kinds openings = muster_kinds_of(MUSTER_EVENT_NET_OPENED);
    const struct muster_record *r;
    if (muster_trace_find_back(t, &openings, t->count) == MUSTER_NO_RECORD)
        return;
    for (size_t i = 0; (r = muster_trace_at(t, i)); i++) {
        if (r->kind == MUSTER_EVENT_FIRED || r->kind == MUSTER_EVENT_ENDED)
            x->last_fault = r->time;
        else if (muster_event_is_net(r->kind) && r->connection && r->process < t->name_count)
            see_traffic(x, r);
        else if (r->kind == MUSTER_EVENT_CRASH || r->kind == MUSTER_EVENT_RESTART ||
                 r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_STOPPED)
            see_node_end(x, r);
        else if (r->kind == MUSTER_EVENT_RESET && r->reset.silent)
            see_silent_reset(x, r);
    }
}

static struct muster_open_wait *describe(const struct muster_trace *t, const struct connection *c,
                                         struct muster_memory *m)
{
    struct muster_open_wait *wait = muster_memory_take(m, sizeof *wait);
    const char *name = t->names[c->node];
    assert(c->asked || c->loss);
    wait->node = c->node;
    wait->rank = (c->asked ? 2 : 0) + (c->loss ? 1 : 0);
    wait->peer = muster_tool_format(m, "%s:%" PRIu64,
                                    c->peer < t->members ? t->names[c->peer] : "store", c->port);
    if (c->asked)
        wait->sentence =
            muster_tool_format(m, "%s has had no reply from %s since %s%s%s", name, wait->peer,
                               muster_clue_time(c->first_asked, m),
                               c->loss ? ", on a connection " : "", c->loss ? c->loss : "");
    else
        wait->sentence = muster_tool_format(m, "%s still holds a connection to %s %s", name,
                                            wait->peer, c->loss);
    return wait;
}

const struct muster_open_wait *muster_open_waits(const struct muster_trace *t,
                                                 struct muster_memory *m)
{
    struct scan x = {.memory = m};
    struct muster_open_wait *all = NULL;
    assert(t->property);
    read_trace(&x, t);
    for (const struct connection *c = x.open; c; c = c->next) {
        const muster_time since = muster_time_max(c->asked, x.last_fault);
        const bool waits = c->loss || (c->asked && c->was_answered);
        if (!waits || c->opened > x.last_fault || since + WAIT_MIN > t->failed_at)
            continue;
        struct muster_open_wait *wait = describe(t, c, m);
        wait->next = all;
        all = wait;
    }
    return all;
}
