/* SPDX-License-Identifier: Apache-2.0 */
/* Steps that the caller chooses: see steering.h. */
#include "sim/world/timeline/faults_end.h"
#include "sim/world/timeline/steering.h"

#include "sim/world/limit_reached.h"
#include "sim/world/machines/network.h"
#include "sim/world/machines/store_client.h"
#include "sim/world/machines/targets.h"

#define X(id, name) name,
const char *const muster_step_names[MUSTER_STEP_KINDS] = {MUSTER_STEP_EVENTS(X)
                                                              MUSTER_STEP_FAULTS(X)};
#undef X

muster_dur world_steered_draw(struct muster_world *w, muster_dur least, muster_dur greatest)
{
    struct steering *s = &w->steering;
    if (least != greatest && s->draws == MUSTER_STEP_DRAWS_MAX && s->late != 0)
        muster_limit_reached(w, "one step has more than %d latencies to vary; use '--late 0'",
                             MUSTER_STEP_DRAWS_MAX);
    if (least == greatest || s->draws == MUSTER_STEP_DRAWS_MAX)
        return least;
    return (s->late >> s->draws++ & 1) ? greatest : least;
}

void steering_begin(struct muster_world *w, muster_time at)
{
    assert(!w->steering.on);
    if (at > 0)
        world_run_events(w, at - 1);
    w->steering.on = true;
}

/* ---- what is ready ---- */

const struct event *steering_event(const struct muster_world *w, struct muster_queue_entry entry)
{
    const uint32_t slot = muster_queue_slot(entry);
    return (slot & MUSTER_QUEUE_TIMER) ? NULL : &w->pool.event[slot];
}

static enum muster_step_kind kind_of_input(const struct event *e)
{
    switch (e->kind) {
    case MUSTER_IN_REPLY:
        return MUSTER_STEP_REPLY;
    case MUSTER_IN_PUSH:
        return MUSTER_STEP_PUSH;
    case MUSTER_IN_MESSAGE:
        return MUSTER_STEP_MESSAGE;
    case MUSTER_IN_DISK:
        return MUSTER_STEP_DISK;
    case MUSTER_IN_ACTION:
        return MUSTER_STEP_ACTION;
    case MUSTER_IN_PROGRAM:
        return MUSTER_STEP_PROGRAM;
    default:
        return MUSTER_STEP_INPUT;
    }
}

static enum muster_step_kind kind_of(const struct event *e)
{
    switch ((enum event_type)e->type) {
    case EV_INPUT:
        return kind_of_input(e);
    case EV_CONNECT:
        return MUSTER_STEP_CONNECT;
    case EV_COMMAND:
        return MUSTER_STEP_REQUEST;
    case EV_REPLICATE:
        return MUSTER_STEP_REPLICATION;
    case EV_DATAGRAM:
        return MUSTER_STEP_MESSAGE;
    case EV_DISK:
        return MUSTER_STEP_DISK;
    case EV_EXECUTE:
    case EV_TARGET:
    case EV_TARGET_WAIT:
    case EV_TARGET_END:
        return MUSTER_STEP_ACTION;
    case EV_GUARD:
        return MUSTER_STEP_PROGRAM;
    case EV_FREE:
    case EV_ENTRY:
    case EV_ENTRY_END:
    case EV_FAULT_END:
    case EV_LUCK:
    case EV_WORKLOAD:
    case EV_HEALTH:
    case EV_HARM:
    case EV_START:
    case EV_EXPECT:
        break;
    }
    return MUSTER_STEP_TIMELINE;
}

bool steering_is_void(const struct muster_world *w, struct muster_queue_entry entry)
{
    if (steering_event(w, entry))
        return false;
    const struct process *x = &w->process[muster_queue_slot(entry) & ~MUSTER_QUEUE_TIMER];
    return x->wake == MUSTER_NEVER || x->wake_sequence != muster_queue_sequence(entry);
}

bool steering_wakes_in_vain(const struct muster_world *w, uint32_t process)
{
    const struct process *x = &w->process[process];
    muster_time due = muster_time_min(x->connection_due, action_due(x));
    for (uint32_t left = x->request_mask; left != 0; left &= left - 1)
        due = muster_time_min(due, x->request[__builtin_ctz(left)].due);
    due = muster_time_min(due, w->scenario->process->deadline(x->self));
    return due > muster_clock_read(&x->lease, w->now);
}

uint64_t steering_stream(const struct muster_world *w, struct muster_queue_entry entry)
{
    const struct event *e = steering_event(w, entry);
    if (!e || e->type == EV_DATAGRAM)
        return 0;
    const enum muster_step_kind kind = kind_of(e);
    uint64_t way = 0; /* tells apart the streams of one kind and process */
    if (kind == MUSTER_STEP_REQUEST || kind == MUSTER_STEP_CONNECT || kind == MUSTER_STEP_REPLY)
        way = e->connection;
    else if (kind == MUSTER_STEP_REPLICATION)
        way = e->other;
    else if (kind == MUSTER_STEP_ACTION) /* each action travels by itself */
        way = muster_queue_slot(entry);
    return way << 32 | (uint64_t)e->process << 16 | (1 + (uint64_t)kind);
}

static struct ready_event describe(const struct muster_world *w, struct muster_queue_entry entry)
{
    const struct event *e = steering_event(w, entry);
    if (e)
        return (struct ready_event){entry, kind_of(e), e->process};
    return (struct ready_event){entry, MUSTER_STEP_TIMER,
                                muster_queue_slot(entry) & ~MUSTER_QUEUE_TIMER};
}

/* Add an event in its usual place. If the list is full, the last one is left out. */
static void insert_ready(struct ready_events *ready, struct ready_event event)
{
    ready->overflows |= ready->count == READY_MAX;
    if (ready->count == READY_MAX && ready->at[READY_MAX - 1].entry.order < event.entry.order)
        return;
    uint32_t i = ready->count < READY_MAX ? ready->count++ : READY_MAX - 1;
    for (; i > 0 && ready->at[i - 1].entry.order > event.entry.order; i--)
        ready->at[i] = ready->at[i - 1];
    ready->at[i] = event;
}

/* Collect the events that are due now from the heap, at index i and below it. */
static void collect_due(const struct muster_world *w, uint32_t i, struct ready_events *ready)
{
    if (i >= w->queue.count || w->queue.heap[i].time != w->now)
        return;
    const struct ready_event event = describe(w, w->queue.heap[i]);
    if (event.kind != MUSTER_STEP_TIMELINE && !steering_is_void(w, event.entry))
        insert_ready(ready, event);
    collect_due(w, 2 * i + 1, ready);
    collect_due(w, 2 * i + 2, ready);
}

static void keep_first_of_streams(const struct muster_world *w, struct ready_events *ready)
{
    uint64_t stream[READY_MAX];
    uint32_t kept = 0;
    for (uint32_t i = 0; i < ready->count; i++) {
        uint32_t k = 0;
        stream[kept] = steering_stream(w, ready->at[i].entry);
        while (stream[k] != stream[kept])
            k++;
        if (k == kept || stream[kept] == 0)
            ready->at[kept++] = ready->at[i];
    }
    ready->count = kept;
}

bool steering_ready(struct muster_world *w, muster_time until, struct ready_events *ret)
{
    struct muster_queue *q = &w->queue;
    assert(w->steering.on || w->failed);
    ret->count = 0;
    ret->overflows = false;
    while (q->count > 0 && steering_is_void(w, q->heap[0]))
        muster_queue_pop(q);
    if (w->failed || q->count == 0 || q->heap[0].time > until ||
        !w->hooks->catch_up(w, q->heap[0].time))
        return false;
    if (q->heap[0].time > w->now)
        w->instant_events = 0;
    w->now = q->heap[0].time;
    ret->at[0] = describe(w, q->heap[0]);
    if (ret->at[0].kind == MUSTER_STEP_TIMELINE) {
        ret->count = 1;
        return true;
    }
    collect_due(w, 0, ret);
    keep_first_of_streams(w, ret);
    return true;
}

struct muster_luck_step steering_step_of(const struct muster_world *w,
                                         const struct ready_events *ready, uint32_t i)
{
    assert(i < ready->count);
    struct muster_luck_step step = {.at = w->now,
                                    .kind = ready->at[i].kind,
                                    .process = ready->at[i].process};
    for (uint32_t k = 0; k < i; k++)
        step.nth += ready->at[k].kind == step.kind && ready->at[k].process == step.process;
    return step;
}

static const struct ready_event *find_ready(const struct ready_events *ready,
                                            const struct muster_luck_step *step)
{
    uint32_t before = 0;
    for (uint32_t i = 0; i < ready->count; i++)
        if (ready->at[i].kind == step->kind && ready->at[i].process == step->process &&
            before++ == step->nth)
            return &ready->at[i];
    return NULL;
}

/* ---- records ---- */

/* Tell of a fault as the timeline does, so that reports show it. Its index is behind the entries'.
 */
static uint64_t announce(struct muster_world *w, const char *verb, uint32_t p, muster_dur lasts)
{
    char text[MUSTER_NODE_NAME_MAX + 80];
    struct muster_text t = muster_text_in(text, sizeof text);
    muster_text_add(&t, "{");
    muster_text_add(&t, verb);
    muster_text_add(&t, ": ");
    muster_text_add(&t, w->process[p].name);
    if (lasts > 0) {
        muster_text_add(&t, ", for: ");
        muster_text_add_duration(&t, lasts);
    }
    muster_text_add(&t, "}");
    world_fault_lasts(w, w->now);
    return world_say(w, MUSTER_EVENT_FIRED, MUSTER_NOBODY, w->scenario->entry_count, 0, 0, 0, text);
}

/* ---- events ---- */

bool steering_can_lose(struct muster_world *w, const struct ready_event *event)
{
    const struct event *e = steering_event(w, event->entry);
    if (!e || event->process == MUSTER_NOBODY || !w->process[event->process].running)
        return false;
    if (e->type == EV_DATAGRAM)
        return w->blocked[way(w, e->other, e->process)] == 0;
    const struct connection *c = &w->process[e->process].to[e->to];
    if (e->connection == 0 || e->connection != c->number)
        return false;
    const uint32_t redis = endpoint_of_store(w, c->instance); /* no reset crosses a partition */
    return w->blocked[way(w, e->process, redis)] == 0 && w->blocked[way(w, redis, e->process)] == 0;
}

static void drop_stream(struct muster_world *w, uint64_t stream)
{
    for (uint32_t i = 0; i < w->queue.count;) {
        const struct muster_queue_entry entry = w->queue.heap[i++];
        if (steering_stream(w, entry) != stream)
            continue;
        muster_queue_remove(&w->queue, entry);
        world_release(w, muster_queue_slot(entry));
        i = 0; /* the heap has another order now */
    }
}

static void lose_event(struct muster_world *w, struct muster_queue_entry entry)
{
    const struct event e = *steering_event(w, entry);
    const uint64_t fired = announce(w, e.type == EV_DATAGRAM ? "lose" : "reset", e.process, 0);
    if (e.type == EV_DATAGRAM) {
        struct muster_record r = {.kind = MUSTER_EVENT_LOST,
                                  .process = e.other,
                                  .message = e.message,
                                  .cause = e.cause,
                                  .arg = {e.process}};
        muster_queue_remove(&w->queue, entry);
        world_release(w, muster_queue_slot(entry));
        world_emit(w, &r);
        return;
    }
    /* TCP loses a packet only with its connection, and then all that follow it. */
    const uint32_t redis = endpoint_of_store(w, w->process[e.process].to[e.to].instance);
    drop_stream(w, steering_stream(w, entry));
    w->because = fired;
    const uint64_t cause = world_say(w, MUSTER_EVENT_RESET, e.process, redis, 0, 0, 0, NULL);
    store_disconnect(w, e.process, e.to, w->now, cause);
    w->because = 0;
}

/* ---- faults ---- */

static bool is_cut_off(const struct muster_world *w, uint32_t p)
{
    for (uint32_t other = 0; other < endpoint_of_health(w, 0); other++)
        if (other != p && (w->blocked[way(w, p, other)] == 0 || w->blocked[way(w, other, p)] == 0))
            return false;
    return true;
}

bool steering_can_strike(const struct muster_world *w, uint32_t fault, uint32_t process)
{
    assert(fault >= MUSTER_STEP_FIRST_FAULT && fault < MUSTER_STEP_KINDS);
    if (process >= w->process_count)
        return false;
    if (fault == MUSTER_STEP_CUT) /* a process that is down may have packets under way */
        return !is_cut_off(w, process);
    const struct process *x = &w->process[process];
    return x->running && (fault == MUSTER_STEP_CRASH || !x->paused);
}

/* Block or unblock all ways of a process, but that to its health source, which is local. */
static void set_cut(struct muster_world *w, uint32_t p, bool cut)
{
    for (uint32_t other = 0; other < endpoint_of_health(w, 0); other++) {
        if (other != p && cut) {
            network_block(w, p, other);
            network_block(w, other, p);
        } else if (other != p) {
            network_unblock(w, p, other, false);
            network_unblock(w, other, p, false);
        }
    }
}

static void begin_fault(struct muster_world *w, const struct muster_luck_step *step)
{
    const char *verb = step->kind == MUSTER_STEP_CUT ? "partition" : muster_step_names[step->kind];
    const uint64_t fired = announce(w, verb, step->process, step->lasts);
    w->because = fired;
    if (step->kind == MUSTER_STEP_CRASH)
        process_crash(w, step->process, MUSTER_DISK_KEPT);
    else if (step->kind == MUSTER_STEP_PAUSE)
        process_pause(w, step->process);
    else
        set_cut(w, step->process, true);
    w->because = 0;
    if (step->lasts == 0)
        return;
    const uint32_t slot = world_event(w, EV_FAULT_END, MUSTER_NOBODY);
    world_at(w, slot)->tag = step->process;
    world_at(w, slot)->arg[0] = step->kind;
    world_at(w, slot)->cause = fired;
    world_push(w, w->now + step->lasts, MUSTER_CLASS_FAULT, slot);
    w->active_faults++;
}

void steering_end_fault(struct muster_world *w, const struct event *e)
{
    const uint32_t p = (uint32_t)e->tag;
    assert(w->active_faults > 0);
    w->because = e->cause;
    w->because =
        world_say(w, MUSTER_EVENT_ENDED, MUSTER_NOBODY, w->scenario->entry_count, 0, 0, 0, NULL);
    if (e->arg[0] == MUSTER_STEP_CUT)
        set_cut(w, p, false);
    else if (e->arg[0] == MUSTER_STEP_CRASH && !w->process[p].running)
        process_request_start(w, p);
    else if (e->arg[0] == MUSTER_STEP_PAUSE && w->process[p].paused &&
             !layers_value(w->process[p].layers, NODE_PAUSED, false))
        process_resume(w, p);
    w->because = 0;
    timeline_fault_is_over(w);
}

bool steering_take(struct muster_world *w, const struct ready_events *ready,
                   const struct muster_luck_step *step)
{
    assert(w->steering.on && step->at == w->now);
    w->steering.late = step->late;
    if (ready->overflows)
        muster_limit_reached(w, "more than %d events are due at once; use fewer nodes", READY_MAX);
    w->steering.draws = 0;
    if (step->kind >= MUSTER_STEP_FIRST_FAULT) {
        if (!steering_can_strike(w, step->kind, step->process))
            return false;
        begin_fault(w, step);
        return true;
    }
    const struct ready_event *event = find_ready(ready, step);
    if (!event || (step->lost && !steering_can_lose(w, event)))
        return false;
    if (step->lost) {
        lose_event(w, event->entry);
        return true;
    }
    muster_queue_remove(&w->queue, event->entry);
    world_run_entry(w, event->entry);
    return true;
}
