/* SPDX-License-Identifier: Apache-2.0 */
/* See native_census.h. */
#include "sim/hosts/native/watch/native_census.h"

#include "core/base/crc32c.h"
#include "sim/coverage/event_order.h"
#include "sim/secrets/redaction.h"
#include "sim/supervisor/thread_states.h"

#include <ctype.h>

#define BURST (100 * MUSTER_MILLISECOND)

void native_census_open(struct native_run *run)
{
    run->census = muster_memory_take(&run->memory, sizeof *run->census);
}

static void beat(const struct native_run *run, struct census_pulse *p)
{
    const muster_dur gap = muster_time_since(native_now(), p->last);
    if (p->last > 0 && gap > p->longest_gap &&
        (!run->saw_fault || p->last >= muster_world_calm_since(run->world)))
        p->longest_gap = gap;
    p->last = native_now();
}

static void update_leadership(const struct native_run *run, uint32_t node)
{
    struct census_node *x = &run->census->node[node];
    const bool leads = run->leaders.node[node].leads;
    if (x->leads)
        x->led.last = native_now();
    else if (leads)
        beat(run, &x->led);
    x->leads = leads;
}

static struct census_habit *find_or_add(struct census *c, uint32_t node, uint32_t name)
{
    const struct census_habit *known = census_find(c, node, name);
    if (known)
        return &c->habit[known - c->habit];
    struct census_habit *place = c->habit;
    if (c->habit_count < CENSUS_HABITS)
        place += c->habit_count++;
    else
        for (struct census_habit *h = c->habit; h < c->habit + CENSUS_HABITS; h++)
            place = h->last < place->last ? h : place;
    *place = (struct census_habit){name, node};
    return place;
}

static void count(const struct native_run *run, struct census_habit *h, const char *text)
{
    if (h->count++ == 0)
        (void)snprintf(h->text, sizeof h->text, "%s", text);
    h->count_before_faults += !run->saw_fault;
    h->last = native_now();
}

static void count_call(struct native_run *run, const struct muster_supervisor_event *e)
{
    struct muster_supervisor_request request = e->net.request;
    muster_redact_call(run->scenario->redaction, request.name);
    /* The size of a message drifts with its counters, so all calls that it names are one. */
    const char *text = isdigit((unsigned char)request.name[0]) ? "data" : request.name;
    struct census_habit *h =
        find_or_add(run->census, (uint32_t)e->node, muster_crc32c(0, text, strlen(text)));
    const uint64_t passed = native_now() / CENSUS_WINDOW - h->last / CENSUS_WINDOW;
    if (passed > 0) {
        h->in_window[1] = passed == 1 ? h->in_window[0] : 0;
        h->in_window[0] = 0;
    }
    h->in_window[0]++;
    h->is_call = true;
    count(run, h, text);
}

void native_census_see(struct native_run *run, const struct muster_supervisor_event *e)
{
    if ((uint32_t)e->node >= run->scenario->members)
        return;
    struct census_node *x = &run->census->node[e->node];
    if (!run->saw_fault)
        run->census->before_faults = native_now();
    update_leadership(run, (uint32_t)e->node);
    const bool connects =
        (e->kind == MUSTER_SV_OPENED || e->kind == MUSTER_SV_REFUSED) && e->net.is_client;
    const bool sends = connects || e->kind == MUSTER_SV_SENT;
    if (!sends || e->net.peer == e->node) /* probes come from the node itself */
        return;
    beat(run, &x->sent);
    x->is_client |= connects || e->net.request.name[0];
    if (!connects && e->net.request.name[0])
        count_call(run, e);
}

void native_census_read(struct native_node *n, const char *line)
{
    if (!n->now.traces)
        n->now.traces = muster_memory_take(&n->run->memory, sizeof *n->now.traces);
    if (!stack_trace_read(n->now.traces, line))
        return;
    const char *error = n->now.traces->error;
    struct census_habit *h =
        find_or_add(n->run->census, n->index, muster_wording_of(muster_text_bytes(error)));
    if (h->count > 0 && native_now() < h->last + BURST)
        return;
    h->gaps[1] = h->gaps[0];
    h->gaps[0] = h->count > 0 ? native_now() - h->last : 0;
    count(n->run, h, error);
}

void native_census_take(const struct native_run *run)
{
    run->census->now = native_now();
    for (uint32_t p = 0; p < run->scenario->members && !muster_supervisor_error(); p++) {
        update_leadership(run, p);
        run->census->node[p].threads = muster_supervisor_count_spawned((int)p);
    }
}
