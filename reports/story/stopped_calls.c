/* SPDX-License-Identifier: Apache-2.0 */
/* See stopped_calls.h. */
#include "reports/story/stopped_calls.h"

#include "reports/story/clue_time.h"
#include "reports/story/teller.h"
#include "sim/os/external_tool.h"

#include <ctype.h>
#include <string.h>

#define CALLS_MAX 512 /* later kinds are not followed */
#define NAMED_MAX 4   /* for each node */
#define REGULAR   3   /* occurrences */
#define MISSED    3   /* periods of silence */
#define BURST     (20 * MUSTER_MILLISECOND) /* counts as one occurrence */

/* Of one name, from one node. */
struct call {
    uint32_t node;
    char name[MUSTER_CALL_SIZE];
    muster_time first, last;
    uint32_t count;     /* before the first fault, since restarts repeat the calls of a start */
    muster_time before; /* the last of those */
};

struct calls {
    struct call at[CALLS_MAX];
    uint32_t count;
    muster_time first_fault, calm; /* 0: there was none */
    muster_time load; /* its last request, apart from final reads */
    muster_time end;
};

/* The size of a message drifts with its counters, so calls that are named by it say nothing. */
static void add(struct calls *x, const struct muster_record *r)
{
    struct call *c = x->at;
    if (!r->call || isdigit((unsigned char)r->call[0]))
        return;
    while (c < x->at + x->count && (c->node != r->process || strcmp(c->name, r->call) != 0))
        c++;
    if (c == x->at + CALLS_MAX)
        return;
    if (c == x->at + x->count) {
        x->at[x->count++] = (struct call){r->process, .first = r->time};
        (void)snprintf(c->name, sizeof c->name, "%s", r->call);
    }
    if (x->first_fault == 0) {
        c->count += c->count == 0 || r->time >= c->last + BURST;
        c->before = r->time;
    }
    c->last = r->time;
}

static void read_trace(const struct muster_trace *t, struct calls *x)
{
    struct muster_kinds kinds = muster_kinds_of(MUSTER_EVENT_NET_SENT);
    muster_kinds_add(&kinds, MUSTER_EVENT_FIRED);
    muster_kinds_add(&kinds, MUSTER_EVENT_ENDED);
    muster_kinds_add(&kinds, MUSTER_EVENT_OP_INVOKE);
    muster_kinds_add(&kinds, MUSTER_EVENT_WORKLOAD_STARTED);
    for (size_t i = 0; (i = muster_trace_find(t, &kinds, i)) != MUSTER_NO_RECORD; i++) {
        const struct muster_record *r = muster_trace_at(t, i);
        if (r->kind == MUSTER_EVENT_NET_SENT && r->process < t->members) {
            add(x, r);
        } else if (r->kind == MUSTER_EVENT_FIRED || r->kind == MUSTER_EVENT_ENDED) {
            x->first_fault = x->first_fault ? x->first_fault : r->time;
            x->calm = r->time;
        } else if (r->kind != MUSTER_EVENT_NET_SENT && !is_final_operation(r)) {
            x->load = r->time;
        }
    }
    x->end = t->failed_at;
}

static muster_dur period_of(const struct call *c)
{
    return (c->before - c->first) / (c->count - 1);
}

/* It must have lasted until the faults, unlike a call of start-up, and have ended with them, but
 * not with the load. A call that another node still makes has moved, as after a failover. */
static bool has_stopped(const struct calls *x, const struct call *c)
{
    if (c->count < REGULAR)
        return false;
    const muster_dur gap = MISSED * period_of(c);
    for (const struct call *other = x->at; other < x->at + x->count; other++)
        if (other->last > muster_time_max(x->calm, c->last) + gap &&
            strcmp(other->name, c->name) == 0)
            return false;
    if (x->load > 0 && x->load + gap >= x->first_fault && c->last + gap >= x->load)
        return false;
    return c->before + gap >= x->first_fault && c->last <= x->calm + gap &&
           x->end >= muster_time_max(x->calm, c->last) + muster_time_max(gap, MUSTER_SECOND);
}

static const char *describe(const struct muster_trace *t, const struct calls *x, uint32_t node,
                            struct muster_memory *m)
{
    const struct call *latest = NULL;
    const char *names = "";
    uint32_t count = 0;
    for (const struct call *c = x->at; c < x->at + x->count; c++) {
        if (c->node != node || !has_stopped(x, c))
            continue;
        if (count++ < NAMED_MAX)
            names = muster_tool_format(m, "%s%s%s", names, latest ? ", " : "", c->name);
        latest = !latest || c->last > latest->last ? c : latest;
    }
    if (!latest)
        return NULL;
    if (count > NAMED_MAX)
        names = muster_tool_format(m, "%s and %u more calls", names, count - NAMED_MAX);
    return muster_tool_format(m, "%s has stopped sending %s: last at %s, and before that every %s",
                              t->names[node], names, muster_clue_time(latest->last, m),
                              muster_clue_time(period_of(latest), m));
}

const char *const *muster_stopped_calls(const struct muster_trace *t, struct muster_memory *m)
{
    const char **sentences = muster_memory_take(m, (t->members + 1) * sizeof *sentences);
    struct calls *x = muster_memory_take(m, sizeof *x);
    read_trace(t, x);
    for (uint32_t node = 0; x->first_fault > 0 && node < t->members; node++)
        sentences[node] = describe(t, x, node, m);
    return sentences;
}
