/* SPDX-License-Identifier: Apache-2.0 */
/* The event loop of a world: creates it, runs events and emits records. */
#include "sim/world/emit.h"
#include "sim/world/machines/action_harm.h"
#include "sim/world/machines/action_labels.h"
#include "sim/world/machines/health_state.h"
#include "sim/world/machines/initial_config.h"
#include "sim/world/machines/network.h"
#include "sim/world/machines/store_client.h"
#include "sim/world/machines/targets.h"
#include "sim/world/outside.h"
#include "sim/world/run_limits.h"
#include "sim/world/timeline/entry_effects.h"
#include "sim/world/timeline/entry_reach.h"
#include "sim/world/timeline/steering.h"
#include "sim/world/world_inside.h"

#include <stdio.h>

#define QUEUE_CAPACITY  262144
#define EVENTS_CAPACITY 262144

/* ---- memory and lists of events ---- */

uint8_t *world_buffer_new(struct muster_world *w, uint32_t class)
{
    uint8_t *b = muster_arena_take(w->arena, (size_t)1 << (class + BUFFER_MIN_BITS));
    if (!b)
        world_full(w, MUSTER_FULL_MEMORY, MUSTER_NOBODY, w->arena->size >> 20);
    return b ? b : w->spare;
}

void list_add(struct muster_world *w, struct event_list *l, uint32_t slot)
{
    world_at(w, slot)->next = NO_SLOT;
    if (l->first == NO_SLOT)
        l->first = slot;
    else
        world_at(w, l->last)->next = slot;
    l->last = slot;
}

uint32_t list_take(struct muster_world *w, struct event_list *l)
{
    uint32_t slot = l->first;
    if (slot != NO_SLOT) {
        l->first = world_at(w, slot)->next;
        world_at(w, slot)->next = NO_SLOT;
    }
    return slot;
}

/* ---- records, checks ---- */

void process_schedule_start(struct muster_world *w, uint32_t p, muster_time at)
{
    uint32_t slot = world_event(w, EV_START, MUSTER_NOBODY);
    world_at(w, slot)->tag = p;
    world_at(w, slot)->incarnation = w->process[p].incarnation;
    world_push(w, at, MUSTER_CLASS_FAULT, slot);
}

/* Keep what a process says about itself, for selectors. */
static void update_claim(struct muster_world *w, const struct muster_record *r)
{
    struct claim *c = &w->process[r->process].claim;
    switch (r->kind - MUSTER_EVENT_NOTE) {
    case MUSTER_NOTE_LEADER_ELECTED:
        c->is_new = !c->leads || c->epoch != r->arg[0];
        c->began = c->is_new ? w->now : c->began;
        c->leads = true;
        c->epoch = r->arg[0];
        c->since = r->number;
        c->until = r->arg[2];
        c->has_lease = c->until > w->process[r->process].last_now;
        break;
    case MUSTER_NOTE_LEASE_EXTENDED:
        c->until = r->arg[2];
        break;
    case MUSTER_NOTE_LEADER_LOST:
        c->leads = false;
        break;
    case MUSTER_NOTE_FALLBACK:
        c->mode = (uint8_t)r->arg[0];
        break;
    case MUSTER_NOTE_PHASE_REFUSED:
        entry_phase_refused(w, r);
        break;
    case MUSTER_NOTE_STOPPED:
        w->process[r->process].stopped = true;
        if (r->stopped.restart_after > 0)
            process_schedule_start(w, r->process,
                                   muster_time_add(w->now, r->stopped.restart_after));
        break;
    default:
        break;
    }
}

muster_time world_lease_end(const struct muster_world *w, uint32_t process)
{
    const struct process *x = &w->process[process];
    if (!x->claim.leads)
        return 0;
    return x->claim.has_lease ? muster_clock_when(&x->lease, x->claim.until) : MUSTER_NEVER;
}

void world_keep_facts(struct muster_world *w, struct muster_record *r)
{
    if (r->kind >= MUSTER_EVENT_NOTE && r->process != MUSTER_NOBODY)
        update_claim(w, r);
    if (muster_event_has_action(r->kind) || r->kind == MUSTER_EVENT_EFFECT + MUSTER_OUT_ACTION)
        action_labels_apply(w, r);
    if (r->action)
        action_harm_on_record(w, r);
    if (w->interest[kind_index(r->kind)] & INTEREST_NUMBERS)
        numbers_on_record(w, r);
    if (r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_LEADER_ELECTED ||
        r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_LEASE_EXTENDED)
        r->ends = world_lease_end(w, r->process);
    if (r->process != MUSTER_NOBODY) {
        struct muster_observed *o = &w->process[r->process].observed;
        const bool claimed = o->claims;
        muster_observe(o, w, r);
        if (claimed && !o->claims)
            w->claim_ended = r->number;
    }
    if (w->outside && r->kind >= MUSTER_EVENT_WORLD && r->kind < MUSTER_EVENT_NOTE)
        w->host->record(w->outside, r);
}

uint64_t world_emit(struct muster_world *w, struct muster_record *r)
{
    return emit_record(w, audience_of(w, r->process), r);
}

uint64_t world_say(struct muster_world *w, uint16_t kind, uint16_t process, uint64_t a, uint64_t b,
                   uint64_t c, uint64_t d, const char *text)
{
    struct muster_record r = {.kind = kind,
                              .process = process,
                              .cause = w->because,
                              .arg = {a, b, c, d}};
    if (kind == MUSTER_EVENT_CLOCK && process != MUSTER_NOBODY)
        r.ends = world_lease_end(w, process);
    if ((kind == MUSTER_EVENT_CRASH || kind == MUSTER_EVENT_PAUSE) && w->outside &&
        w->host->fault_stack)
        r.stack = w->host->fault_stack(w->outside, process);
    if (text)
        r.data = (struct muster_bytes){(const uint8_t *)text, strlen(text)};
    return world_emit(w, &r);
}

/* ---- creation ---- */

/* Facts come from notes, from the world's records and from actions. */
static void facts_create(struct muster_world *w)
{
    w->interest[MUSTER_EVENT_INPUT + MUSTER_IN_ACTION] |= INTEREST_FACTS;
    w->interest[MUSTER_EVENT_EFFECT + MUSTER_OUT_ACTION] |= INTEREST_FACTS;
    for (uint32_t kind = MUSTER_EVENT_WORLD; kind < WATCHED_KINDS; kind++)
        w->interest[kind] |= muster_event_is_activity((uint16_t)kind) ? 0 : INTEREST_FACTS;
    w->interest[MUSTER_EVENT_EXECUTED] &= ~INTEREST_FACTS;
}

static bool properties_create(struct muster_world *w)
{
    const struct muster_scenario *s = w->scenario;
    w->use = muster_arena_take(w->arena, s->property_count * sizeof *w->use + 1);
    w->cache = muster_arena_take(w->arena, w->process_capacity * w->system->cache_size + 1);
    if (!w->use || !w->cache)
        return false;
    assert(s->property_count <= MUSTER_JUDGED_MAX);
    w->use_count = s->property_count;
    for (uint32_t i = 0; i < s->property_count; i++) {
        const struct muster_property *p = s->properties[i].property;
        const bool is_off = w->system->why_off && w->system->why_off(s, p);
        w->use[i] = (struct use){.property = p, .named = s->properties[i].named && !is_off};
        w->use[i].in_force = !is_off && (p->assumes & ~s->assumptions) == 0;
        /* Every run exercises `script_runs`, but that is a check only where it is asked for. */
        w->use[i].judged =
            p == w->host->error_property && (w->use[i].named || p == s->expect_failure);
        w->use[i].self = muster_arena_take(w->arena, muster_property_size(p, w) + 1);
        if (!w->use[i].self)
            return false;
        w->judging = i;
        if (p->init)
            p->init(w->use[i].self, w);
    }
    return audiences_create(w);
}

uint32_t world_twins(const struct muster_scenario *s)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < s->entry_count && n < TWINS_MAX; i++) {
        const struct muster_entry *e = &s->timeline[i];
        if (e->verb == MUSTER_DO_TWIN)
            n += muster_entry_reaches_one(e) && !e->whenever ? e->count : TWINS_MAX;
    }
    return n < TWINS_MAX ? n : TWINS_MAX;
}

static void clocks_create(struct muster_world *w, struct process *p)
{
    p->lease = (struct muster_clock){0, MUSTER_SECOND + w->scenario->clock[p->member].offset,
                                     w->scenario->clock[p->member].drift_ppm};
    /* 2026-01-01; any date would do, because wall clocks decide nothing */
    int64_t wall = (int64_t)w->scenario->date + w->scenario->clock[p->member].wall_offset;
    p->wall = (struct muster_clock){0, (uint64_t)wall, w->scenario->clock[p->member].drift_ppm};
}

void process_seed(const struct muster_world *w, struct process *x)
{
    x->links = muster_random_named(w->seed, x->name, 1);
    x->to_store = muster_random_named(w->seed, x->name, 2);
    x->from_store = muster_random_named(w->seed, x->name, 3);
    x->disks = muster_random_named(w->seed, x->name, 4);
    x->executor = muster_random_named(w->seed, x->name, 5);
}

static bool create_process(struct muster_world *w, uint32_t p, uint32_t member)
{
    struct process *x = &w->process[p];
    const struct muster_scenario *s = w->scenario;
    memset(x, 0, sizeof *x);
    x->member = member;
    x->config = muster_initial_config(s, member);
    x->wake = MUSTER_NEVER;
    x->backlog = (struct event_list){NO_SLOT, NO_SLOT};
    x->circuit_open_since = MUSTER_NEVER;
    x->disk.file_max = s->file_kib * 1024;
    snprintf(x->name, sizeof x->name, "%s%.*s", s->names[member],
             p < s->members ? 0 : (int)(p - s->members + 1), "''''''''");
    clocks_create(w, x);
    muster_observed_init(&x->observed);
    process_seed(w, x);
    process_electorate(w, p, MUSTER_ELECTORATE_FIRST);
    return process_memory(w, p);
}

uint32_t process_twin(struct muster_world *w, uint32_t original)
{
    uint32_t p = w->process_count;
    if (p == w->process_capacity || !create_process(w, p, w->process[original].member))
        return MUSTER_ANY;
    w->process_count++;
    process_electorate(w, p, w->process[original].electorate);
    w->process[p].config = w->process[original].config;
    w->process[p].audience = w->process[original].audience;
    muster_disk_copy(&w->process[p].disk, &w->process[original].disk, w->arena);
    return p;
}

static bool members_create(struct muster_world *w)
{
    w->process_capacity = w->scenario->members + world_twins(w->scenario);
    w->process = muster_arena_take(w->arena, w->process_capacity * sizeof *w->process);
    w->side = muster_arena_take(w->arena, w->process_capacity);
    if (!w->process || !w->side)
        return false;
    memset(w->side, UINT8_MAX, w->process_capacity);
    for (uint32_t p = 0; p < w->scenario->members; p++)
        if (!create_process(w, p, p))
            return false;
    w->process_count = w->scenario->members;
    return true;
}

void process_request_start(struct muster_world *w, uint32_t p)
{
    struct process *x = &w->process[p];
    x->start_due = true;
    if (x->running || x->removed || layers_value(x->layers, NODE_DOWN, false))
        return;
    if (x->incarnation > 0) {
        process_start(w, p); /* no fault: liveness must hold in spite of it */
        return;
    }
    x->bootstraps = true; /* at its first start a member may found the cluster */
    process_start(w, p);
    x->bootstraps = false;
    w->faults_end = w->now;
}

void world_start_members(struct muster_world *w)
{
    const struct muster_latency *start = &w->scenario->start;
    health_create(w);
    for (uint32_t p = 0; p < w->process_count; p++) {
        struct muster_random r = muster_random_named(w->seed, w->process[p].name, 6);
        muster_time at = muster_random_between(&r, start->min, start->max);
        if (at == 0) {
            process_request_start(w, p);
            continue;
        }
        process_schedule_start(w, p, at);
    }
}

/* Large, mostly empty tables are at the back of the arena: a snapshot copies only their used parts.
 */
bool world_tables(struct muster_world *w, struct muster_arena *a)
{
    w->effects = muster_arena_reserve(a, sizeof *w->effects);
    w->scratch = muster_arena_reserve(a, SCRATCH);
    w->spare = muster_arena_reserve(a, SCRATCH);
    struct muster_queue_entry *room = muster_arena_reserve(a, (QUEUE_CAPACITY + 1) * sizeof *room);
    w->pool.event = muster_arena_reserve(a, EVENTS_CAPACITY * sizeof *w->pool.event);
    w->pool.capacity = EVENTS_CAPACITY;
    w->pool.free = NO_SLOT;
    w->expect_due = MUSTER_NEVER;
    if (room)
        muster_queue_init(&w->queue, room, QUEUE_CAPACITY);
    return w->effects && w->scratch && w->spare && room && w->pool.event;
}

struct muster_world *world_create(struct muster_arena *a, const struct muster_scenario *s,
                                  uint64_t seed, const struct world_hooks *hooks)
{
    assert(a->used == 0);
    struct muster_world *w = muster_arena_take(a, sizeof *w);
    if (!w || !world_tables(w, a))
        return NULL;
    w->scenario = s;
    w->hooks = hooks;
    w->host = muster_host_of(s);
    w->system = muster_system_of(s);
    w->arena = a;
    w->seed = w->first_seed = seed;
    w->end = s->duration;
    w->hash = MUSTER_HASH_START;
    for (uint32_t i = 0; i < MUSTER_BINDINGS_MAX; i++)
        w->binding[i] = MUSTER_ANY;
    if (!members_create(w) || !target_create(w) || !store_create(w))
        return NULL;
    facts_create(w);
    numbers_create(w);
    if (!network_create(w) || !properties_create(w) || !timeline_create(w))
        return NULL;
    luck_plan_from(w, 0, 0);
    return w;
}

void muster_world_sink(struct muster_world *w, muster_record_sink sink, void *cookie)
{
    w->sink = sink;
    w->sink_cookie = cookie;
}

/* ---- the loop ---- */

__attribute__((always_inline)) static inline void dispatch(struct muster_world *w, uint32_t slot)
{
    struct event *e = world_at(w, slot);
    switch ((enum event_type)e->type) {
    case EV_INPUT:
    case EV_DISK:
        process_event(w, slot);
        return;
    case EV_CONNECT:
        store_connect(w, slot);
        return;
    case EV_COMMAND:
        store_command(w, slot);
        return;
    case EV_REPLICATE:
        store_replicate(w, slot);
        return;
    case EV_DATAGRAM:
        network_datagram(w, slot);
        return;
    case EV_EXECUTE:
        action_execute(w, slot);
        return;
    case EV_TARGET:
    case EV_TARGET_WAIT:
        action_arrive(w, slot);
        return;
    case EV_TARGET_END:
        action_end(w, slot);
        return;
    case EV_ENTRY:
        timeline_fire(w, e);
        break;
    case EV_ENTRY_END:
        timeline_end(w, (uint32_t)e->tag);
        break;
    case EV_FAULT_END:
        steering_end_fault(w, e);
        break;
    case EV_LUCK:
        luck_change(w, (uint32_t)e->tag);
        break;
    case EV_HEALTH:
        health_change(w, (uint32_t)e->arg[0], &w->scenario->health_changes[e->tag], NULL);
        break;
    case EV_HARM:
        action_harm_apply(w, e);
        break;
    case EV_START:
        if (e->incarnation == w->process[e->tag].incarnation)
            process_request_start(w, (uint32_t)e->tag);
        break;
    case EV_GUARD:
        programs_wake(w, e->process);
        break;
    case EV_EXPECT:
        w->hooks->wake_expectations(w);
        break;
    case EV_WORKLOAD:
        w->hooks->wake_client(w, (uint32_t)e->tag);
        break;
    case EV_FREE:
        assert(false);
        break;
    }
    world_release(w, slot);
}

__attribute__((always_inline)) static inline void count_event(struct muster_world *w,
                                                              muster_time before)
{
    w->events++;
    if (w->now != before)
        w->instant_events = 0;
    if (w->now >= w->second_ends) {
        w->second_ends = w->now + MUSTER_SECOND;
        w->second_events = 0;
    }
    w->instant_events++;
    w->second_events++;
    const bool near = limits_are_near(w);
    if (near != w->near_limits)
        limits_approach(w, near);
    if (near)
        limits_check(w);
}

__attribute__((always_inline)) static inline void run_entry(struct muster_world *w,
                                                            struct muster_queue_entry entry)
{
    muster_time before = w->now;
    assert(entry.time >= before);
    if (entry.time >= w->expect_due && !w->hooks->catch_up(w, entry.time))
        return;
    w->now = entry.time;
    uint32_t slot = muster_queue_slot(entry);
    if (w->near_limits)
        limits_count(w, slot);
    if (!(slot & MUSTER_QUEUE_TIMER))
        dispatch(w, slot);
    else if (!process_wake(w, slot & ~MUSTER_QUEUE_TIMER, muster_queue_sequence(entry)))
        return;
    count_event(w, before);
}

void world_run_entry(struct muster_world *w, struct muster_queue_entry entry)
{
    run_entry(w, entry);
}

void world_run_events(struct muster_world *w, muster_time until)
{
    while (!w->failed && w->queue.count > 0 && w->queue.heap[0].time <= until)
        run_entry(w, muster_queue_pop(&w->queue));
}

bool muster_outside_run(struct muster_world *w, muster_time until)
{
    if (until > w->end)
        until = w->end;
    if (w->scenario->luck_count > 0)
        luck_run(w, until);
    else
        world_run_events(w, until);
    if (w->hooks->catch_up(w, until) && w->now < until)
        w->now = until;
    return !w->failed && w->now < w->end;
}
