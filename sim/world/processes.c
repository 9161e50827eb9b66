/* SPDX-License-Identifier: Apache-2.0 */
/* Runs the processes: delivers inputs, carries out effects, starts and stops them. */
#include "core/health/health.h"
#include "sim/match/config_names.h"
#include "sim/world/emit.h"
#include "sim/world/machines/disk_operations.h"
#include "sim/world/machines/network.h"
#include "sim/world/machines/store_client.h"
#include "sim/world/machines/targets.h"
#include "sim/world/outside.h"
#include "sim/world/timeline/entry_effects.h"
#include "sim/world/world_inside.h"

static bool is_alive(const struct process *x)
{
    return x->running && !x->stopped;
}

/* ---- requests ---- */

static uint32_t request_begin(struct muster_world *w, struct process *x, uint32_t p,
                              const struct muster_effect *e, uint64_t message)
{
    if (x->request_mask == UINT32_MAX) {
        world_full(w, MUSTER_FULL_REQUESTS, p, REQUESTS_MAX);
        x->request_mask = UINT32_MAX >> 1;
    }
    uint32_t i = (uint32_t)__builtin_ctz(~x->request_mask);
    struct request *q = &x->request[i];
    x->request_mask |= UINT32_C(1) << i;
    q->generation++;
    q->endpoint = (uint8_t)e->request.endpoint;
    q->over = false;
    q->connection = 0;
    q->tag = e->tag;
    q->message = message;
    q->timeout = e->request.timeout;
    q->due = MUSTER_NEVER;
    if (q->timeout > 0)
        q->due = muster_time_add(muster_clock_read(&x->lease, w->now), e->request.timeout);
    return i;
}

static bool request_waits(const struct process *x, uint32_t i, uint32_t generation)
{
    return (x->request_mask >> i & 1) && x->request[i].generation == generation;
}

__attribute__((flatten)) struct event *process_input(struct muster_world *w, uint32_t p,
                                                     muster_time t, uint16_t kind, uint64_t message,
                                                     uint64_t cause)
{
    uint32_t slot = world_event(w, EV_INPUT, (uint16_t)p);
    struct event *e = &w->pool.event[slot];
    e->kind = kind;
    e->incarnation = w->process[p].incarnation;
    e->message = message;
    e->cause = cause;
    world_push(w, t, MUSTER_CLASS_DELIVERY, slot);
    return e;
}

__attribute__((flatten)) struct event *process_reply(struct muster_world *w, uint32_t p,
                                                     uint32_t request, uint32_t generation,
                                                     muster_time t, enum muster_status status,
                                                     struct muster_bytes data, uint64_t cause)
{
    struct process *x = &w->process[p];
    if (!request_waits(x, request, generation))
        return NULL;
    struct request *q = &x->request[request];
    struct event *e = process_input(w, p, t, MUSTER_IN_REPLY, q->message, cause);
    e->other = (uint16_t)request;
    e->generation = generation;
    e->tag = q->tag;
    e->status = (uint16_t)status;
    e->arg[0] = q->endpoint;
    world_data(w, e, data);
    return e;
}

/* End the requests that have timed out. */
static bool time_out_requests(struct muster_world *w, uint32_t p, muster_time clock)
{
    struct process *x = &w->process[p];
    bool any = false;
    for (uint32_t left = x->request_mask; left != 0; left &= left - 1) {
        const uint32_t i = (uint32_t)__builtin_ctz(left);
        struct request *q = &x->request[i];
        if (q->due > clock)
            continue;
        q->due = MUSTER_NEVER;
        any = true;
        if (q->endpoint == MUSTER_ENDPOINT_STORE)
            store_time_out(w, p, i);
        else
            process_reply(w, p, i, q->generation, w->now, MUSTER_STATUS_UNKNOWN,
                          (struct muster_bytes){0}, 0);
    }
    return any;
}

/* ---- timers ---- */

/* True if a timer is pending that fires no later than the lease clock reaches `reading`. Reading a
 * clock that drifts is much faster than finding when it will show a time. */
static inline bool wakes_by(const struct muster_world *w, const struct process *x,
                            muster_time reading)
{
    return x->wake != MUSTER_NEVER && x->wake > w->now &&
           muster_clock_read(&x->lease, x->wake - 1) < reading;
}

/* Let the timer of a process fire when its lease clock reaches `reading`. */
static void set_timer(struct muster_world *w, struct process *x, uint32_t p, muster_time reading)
{
    muster_time t = muster_clock_when(&x->lease, reading);
    if (t == MUSTER_NEVER)
        return;
    t = muster_time_max(t, w->now) + x->slow;
    if (t >= x->wake)
        return; /* the pending timer comes first and sets the next one */
    x->wake = t;
    x->wake_delay = x->slow;
    if (x->slow > 0)
        x->wake_by = layers_owner(x->layers, NODE_DELAY);
    x->wake_sequence = w->queue.sequence;
    world_push(w, t, x->timers_first ? MUSTER_CLASS_EARLY : MUSTER_CLASS_TIMER,
               MUSTER_QUEUE_TIMER | p);
}

/* Set the timer of a process that runs here and is not paused, for the first thing that is due. */
__attribute__((always_inline)) static inline void arm(struct muster_world *w, struct process *x,
                                                      uint32_t p)
{
    muster_time next = w->scenario->process->deadline(x->self);
    for (uint32_t left = x->request_mask; left != 0; left &= left - 1)
        next = muster_time_min(next, x->request[(uint32_t)__builtin_ctz(left)].due);
    next = muster_time_min(next, x->connection_due);
    if (x->run_mask)
        next = muster_time_min(next, action_due(x));
    if (x->slow > 0 || !wakes_by(w, x, next))
        set_timer(w, x, p, next);
}

void process_arm(struct muster_world *w, uint32_t p)
{
    struct process *x = &w->process[p];
    if (is_alive(x) && !x->paused && !w->outside)
        arm(w, x, p);
}

/* ---- inputs and effects ---- */

static void carry_out(struct muster_world *w, struct process *x, uint32_t p,
                      const struct muster_effect *e, uint64_t cause)
{
    bool note = e->kind == MUSTER_OUT_NOTE;
    bool sends = !note && e->kind != MUSTER_OUT_CANCEL && e->kind != MUSTER_OUT_EXTEND;
    struct muster_record r = {.process = (uint16_t)p,
                              .cause = cause,
                              .tag = e->tag,
                              .data = e->data};
    r.kind = (uint16_t)(note ? MUSTER_EVENT_NOTE + e->note : MUSTER_EVENT_EFFECT + e->kind);
    r.message = sends ? ++w->messages : 0;
    memcpy(r.arg, e->arg, sizeof r.arg);
    uint64_t number = emit_record(w, x->audience, &r);
    uint32_t q;
    switch ((enum muster_effect_kind)e->kind) {
    case MUSTER_OUT_REQUEST:
        q = request_begin(w, x, p, e, r.message);
        if (e->request.endpoint == MUSTER_ENDPOINT_STORE)
            store_request(w, p, q, e, number);
        else
            health_request(w, p, q, number);
        break;
    case MUSTER_OUT_SEND:
        network_send(w, p, e, r.message, number);
        break;
    case MUSTER_OUT_DISK:
        disk_operation_begin(w, p, e, r.message, number);
        break;
    case MUSTER_OUT_ACTION:
        action_begin(w, p, e, r.message, number);
        break;
    case MUSTER_OUT_CANCEL:
        action_cancel(w, p, e->tag, number);
        break;
    case MUSTER_OUT_EXTEND:
        action_extend(x, e);
        break;
    case MUSTER_OUT_PROGRAM:
        programs_order(w, p, e, r.message, number);
        break;
    case MUSTER_OUT_NOTE:
        if (e->note == MUSTER_NOTE_OP_REPORTED)
            w->hooks->report_operation(w, p, e->data, number);
        break;
    }
}

/* Give an input to a process that is alive and not paused. */
__attribute__((always_inline)) static inline void deliver(struct muster_world *w, struct process *x,
                                                          uint32_t p, struct muster_input *in,
                                                          uint64_t message, uint64_t cause)
{
    if (w->outside) {
        if (in->kind == MUSTER_IN_MESSAGE)
            world_emit(w, &(struct muster_record){.kind = in->kind,
                                                  .process = (uint16_t)p,
                                                  .message = message,
                                                  .cause = cause,
                                                  .in_message.from = in->arg[0],
                                                  .data = in->data});
        (in->kind == MUSTER_IN_START ? w->host->start : w->host->deliver)(w->outside, p, in);
        return;
    }
    in->now = muster_time_max(muster_clock_read(&x->lease, w->now), x->last_now);
    in->wall = muster_clock_read(&x->wall, w->now) / MUSTER_MILLISECOND;
    x->last_now = in->now;
    struct muster_record r = {.kind = in->kind,
                              .process = (uint16_t)p,
                              .status = in->status,
                              .clock = in->now,
                              .wall = in->wall,
                              .message = message,
                              .cause = cause,
                              .tag = in->tag,
                              .data = in->data};
    memcpy(r.arg, in->arg, sizeof r.arg);
    uint64_t number = emit_record(w, x->audience, &r);
    struct muster_effects *out = w->effects;
    out->count = out->used = 0;
    w->inside = p + 1;
    w->inside_kind = in->kind;
    w->scenario->process->handle(x->self, in, out);
    w->inside = 0;
    assert(out->count <= MUSTER_EFFECTS_MAX && out->used <= MUSTER_EFFECTS_ROOM);
    for (uint32_t i = 0; i < out->count; i++)
        carry_out(w, x, p, &out->at[i], number);
    if (x->stopped)
        process_retire(w, p);
    else
        arm(w, x, p);
}

bool process_wake(struct muster_world *w, uint32_t p, uint64_t sequence)
{
    struct process *x = &w->process[p];
    if (x->wake == MUSTER_NEVER || x->wake_sequence != sequence)
        return false; /* replaced by an earlier timer */
    x->wake = MUSTER_NEVER;
    x->timers_first = false;
    if (!is_alive(x) || x->paused)
        return false;
    muster_time clock = muster_clock_read(&x->lease, w->now);
    bool did = time_out_requests(w, p, clock);
    if (x->connection_due <= clock) {
        store_client_expire(w, p, clock);
        did = true;
    }
    if (x->run_mask && action_due(x) <= clock) {
        action_timeouts(w, p);
        did = true;
    }
    if (w->scenario->process->deadline(x->self) <= clock) {
        struct muster_input in = {.kind = MUSTER_IN_TIMER};
        if (x->wake_delay > 0)
            entry_acted(w, x->wake_by);
        deliver(w, x, p, &in, 0, 0);
        return true;
    }
    process_arm(w, p);
    return did;
}

/* True if the process does not wait for an input any more, such as a late reply or a message of a
 * lost subscription. */
static bool is_stale(const struct process *x, const struct event *e)
{
    if (e->kind == MUSTER_IN_REPLY || e->kind == MUSTER_IN_PUSH)
        return !request_waits(x, e->other, e->generation);
    if (e->kind == MUSTER_IN_ACTION)
        return !action_waits(x, e->other, e->generation);
    return false;
}

/* Schedule the waiting inputs now, after all other events of this instant. */
static void release_backlog(struct muster_world *w, struct process *x)
{
    for (uint32_t slot = list_take(w, &x->backlog); slot != NO_SLOT;
         slot = list_take(w, &x->backlog))
        world_push(w, w->now, MUSTER_CLASS_DELIVERY, slot);
}

/* True if nothing can delay an input of the process. */
static bool is_ready(const struct muster_world *w, const struct process *x)
{
    return x->slow == 0 && x->slow_until <= w->now && !x->paused && x->begun;
}

bool process_puts_off(struct muster_world *w, uint32_t slot)
{
    struct event *e = world_at(w, slot);
    struct process *x = &w->process[e->process];
    if (!e->late && (x->slow > 0 || x->slow_until > w->now)) {
        e->late = true; /* delay it only once; later inputs must not overtake it */
        layers_observe(w, x->layers, LAYER_BIT(NODE_DELAY), 0);
        x->slow_until = muster_time_max(w->now + x->slow, x->slow_until);
        world_push(w, x->slow_until, MUSTER_CLASS_DELIVERY, slot);
        return true;
    }
    if (x->paused || (!x->begun && e->kind != MUSTER_IN_START)) { /* START must come first */
        e->late = true; /* delayed already; later inputs must not overtake it */
        list_add(w, &x->backlog, slot);
        return true;
    }
    return false;
}

void process_event(struct muster_world *w, uint32_t slot)
{
    struct event *e = world_at(w, slot);
    uint32_t p = e->process;
    struct process *x = &w->process[p];
    if (e->type == EV_DISK && e->incarnation == x->incarnation && x->running)
        disk_operation_end(w, e);
    const bool alive = e->incarnation == x->incarnation && is_alive(x);
    const bool stale = !alive || is_stale(x, e);
    if (stale && !(alive && store_answers_late(w, e))) {
        world_release(w, slot);
        return;
    }
    if (e->from > 0 && network_holds(w, e->from - 1, p, slot))
        return;
    if (!is_ready(w, x) && process_puts_off(w, slot))
        return;
    if (stale) {
        store_answered_late(w, e);
        world_release(w, slot);
        return;
    }
    const bool starts = e->kind == MUSTER_IN_START;
    if (e->kind == MUSTER_IN_REPLY) {
        x->request_mask &= ~(UINT32_C(1) << e->other);
        store_answered(w, e);
    } else if (e->kind == MUSTER_IN_ACTION) {
        x->run_mask &= ~(UINT32_C(1) << e->other);
    }
    struct muster_input in = {.kind = e->kind,
                              .status = e->status,
                              .tag = e->tag,
                              .data = {e->data, e->size}};
    memcpy(in.arg, e->arg, sizeof in.arg);
    const uint32_t reloaded = config_reloaded_by(w->scenario, &in);
    if (reloaded != MUSTER_ANY && !w->outside) {
        x->config = reloaded;
        w->scenario->process->reconfigure(x->self, w->scenario->configs[reloaded]);
    }
    deliver(w, x, p, &in, e->message, e->cause);
    world_release(w, slot);
    if (starts && x->running) {
        x->begun = true;
        release_backlog(w, x);
    }
}

/* ---- memory ---- */

#define GUARD_BYTE 0xa7
#define GUARD_WORD (UINT64_MAX / UINT8_MAX * GUARD_BYTE)

bool process_memory(struct muster_world *w, uint32_t p)
{
    struct process *x = &w->process[p];
    const struct muster_scenario *s = w->scenario;
    x->size = 0;
    for (uint32_t i = 0; i < s->config_count; i++) {
        size_t size = s->process->size(s->configs[i], &x->place);
        x->size = size > x->size ? size : x->size;
    }
    uint8_t *block = muster_arena_take(w->arena, GUARD + x->size + GUARD);
    if (!block)
        return false;
    memset(block, GUARD_BYTE, GUARD);
    memset(block + GUARD + x->size, GUARD_BYTE, GUARD);
    x->self = block + GUARD;
    return true;
}

bool process_is_bounded(const struct process *x)
{
    const uint8_t *before = (const uint8_t *)x->self - GUARD;
    const uint8_t *behind = (const uint8_t *)x->self + x->size;
    uint64_t __attribute__((vector_size(16))) a, b, changed = {0};
#pragma GCC unroll 4
    for (uint32_t i = 0; i < GUARD; i += sizeof a) {
        memcpy(&a, before + i, sizeof a);
        memcpy(&b, behind + i, sizeof b);
        changed |= (a ^ GUARD_WORD) | (b ^ GUARD_WORD);
    }
    return (changed[0] | changed[1]) == 0;
}

/* ---- life and death ---- */

void process_electorate(struct muster_world *w, uint32_t p,
                        enum muster_scenario_electorate electorate)
{
    struct process *x = &w->process[p];
    assert(!x->running);
    x->electorate = electorate;
    x->place = w->scenario->place[electorate];
    x->place.index = x->member;
}

void process_start(struct muster_world *w, uint32_t p)
{
    struct process *x = &w->process[p];
    const struct muster_scenario *s = w->scenario;
    char boot[16];
    struct muster_text name;
    assert(!x->running);
    if (x->incarnation > 0) /* new memory is zeroed already */
        memset(x->self, 0, x->size);
    s->process->init(x->self, s->configs[x->config], &x->place);
    for (uint32_t i = 0; s->process->disk_room && i < MUSTER_DISK_FILES; i++)
        muster_disk_reserve(&x->disk, i, (uint32_t)s->process->disk_room(s->configs[x->config], i));
    x->running = true;
    x->begun = x->stopped = x->paused = x->start_due = false;
    layers_cut_short(w, &x->layers, LAYER_BIT(NODE_PAUSED));
    x->claim = (struct claim){.mode = MUSTER_MODE_PRIMARY};
    x->last_now = 0;
    x->incarnation++;
    audience_renew(w, p);
    if (x->incarnation > 1 || w->now > 0)
        world_say(w, MUSTER_EVENT_RESTART, (uint16_t)p, x->incarnation, 0, 0, 0,
                  x->config > 0 ? s->config_names[x->config] : NULL);
    struct muster_random r = muster_random_named(w->seed, x->name, 1000 + x->incarnation);
    struct event *e = process_input(w, p, w->now, MUSTER_IN_START, 0, w->numbers);
    e->arg[0] = muster_random_next(&r);
    e->arg[1] = muster_random_next(&r);
    e->arg[2] = muster_random_next(&r);
    store_client_start(w, p, muster_random_next(&r));
    e->arg[3] = (w->now == 0 || x->bootstraps ? MUSTER_START_BOOTSTRAP : 0) |
                (x->electorate == MUSTER_ELECTORATE_NEXT ? MUSTER_START_NEXT : 0) |
                s->process->start_flags | (uint64_t)x->config << MUSTER_START_CONFIG_SHIFT;
    if (x->power_cuts > 0) {
        name = muster_text_in(boot, sizeof boot);
        muster_text_add_u64(&name, x->power_cuts);
        world_data(w, e, muster_text_written(&name));
    }
    programs_inherit(w, p, e->arg[1]);
}

static void drop_backlog(struct muster_world *w, struct process *x)
{
    for (uint32_t slot = list_take(w, &x->backlog); slot != NO_SLOT;
         slot = list_take(w, &x->backlog))
        world_release(w, slot);
}

/* End a process. Its memory and the inputs on their way to it are lost; what it has sent still
 * arrives. */
void process_retire(struct muster_world *w, uint32_t p)
{
    struct process *x = &w->process[p];
    store_client_stop(w, p);
    w->paused -= x->paused;
    x->running = x->paused = false;
    x->request_mask = 0;
    world_fault_lasts(w, store_client_sent(x));
    x->slow_until = 0;
    x->wake = MUSTER_NEVER;
    x->claim.leads = false;
    x->disk_free = w->now;
    drop_backlog(w, x);
    action_orphan(w, p);
    if (w->recorder)
        w->hooks->orphan_clients(w, p);
    entry_acted(w, x->stop_by);
    if (x->start_due) { /* its shutdown has outlasted the `for` of a stop */
        world_fault_lasts(w, w->now);
        process_schedule_start(w, p, w->now);
    }
}

void process_crash(struct muster_world *w, uint32_t p, enum muster_disk_crash how)
{
    struct process *x = &w->process[p];
    const uint32_t runs = x->run_mask;
    x->start_due = false;
    if (x->running)
        process_retire(w, p);
    x->power_cuts += how != MUSTER_DISK_CACHED;
    muster_disk_crash(&x->disk, how, &x->disks);
    if (w->outside)
        w->host->kill(w->outside, p, how);
    world_say(w, MUSTER_EVENT_CRASH, (uint16_t)p, how, 0, 0, 0, NULL);
    action_crash(w, p, runs);
    programs_orphan(w, p, how != MUSTER_DISK_CACHED);
}

void process_pause(struct muster_world *w, uint32_t p)
{
    w->process[p].paused = true;
    w->paused++;
    if (w->outside)
        w->host->pause(w->outside, p, true);
    world_say(w, MUSTER_EVENT_PAUSE, (uint16_t)p, 0, 0, 0, 0, NULL);
}

void process_resume(struct muster_world *w, uint32_t p)
{
    struct process *x = &w->process[p];
    x->paused = false;
    w->paused--;
    world_fault_lasts(w, w->now);
    if (w->outside)
        w->host->pause(w->outside, p, false);
    world_say(w, MUSTER_EVENT_RESUME, (uint16_t)p, 0, 0, 0, 0, NULL);
    /* After a pause, a real event loop may check its timers or its sockets first: choose at random.
     */
    struct muster_random r = muster_random_named(w->seed, x->name, w->numbers);
    x->timers_first = muster_random_chance(&r, MUSTER_PPM / 2);
    x->wake = MUSTER_NEVER;
    process_arm(w, p);
    release_backlog(w, x);
}
