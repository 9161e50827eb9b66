/* SPDX-License-Identifier: Apache-2.0 */
/* Answers queries about a world, takes the verdicts of properties, and makes snapshots. */
#include "sim/redis/keys/key_parts.h"
#include "sim/redis/keys/keyspace.h"
#include "sim/world/draws.h"
#include "sim/world/timeline/faults_end.h"
#include "sim/world/world_inside.h"

#include <stdarg.h>
#include <stdio.h>

const struct muster_property *muster_world_judging(const struct muster_world *w)
{
    return w->use[w->judging].property;
}

void muster_judged(struct muster_world *w)
{
    w->use[w->judging].judged++;
}

static __attribute__((format(printf, 3, 0))) void
violate(struct muster_world *w, struct muster_evidence e, const char *format, va_list ap)
{
    struct use *u = &w->use[w->judging];
    char text[FAILURE_TEXT_SIZE];
    if (u->failed || !u->in_force)
        return;
    u->failed = true;
    vsnprintf(text, sizeof text, format, ap);
    if (e.reason == MUSTER_REASON_NONE) { /* the property has only its own words */
        e.reason = MUSTER_REASON_VIOLATED;
        snprintf(e.quote, sizeof e.quote, "%s", text);
    }
    const bool safety = u->property->class == MUSTER_SAFETY;
    world_fail_with(w, safety ? MUSTER_CAUSE_VIOLATION : MUSTER_CAUSE_UNMET, u->property->name, &e,
                    text, (struct muster_mark){0});
}

void muster_violated(struct muster_world *w, const char *format, ...)
{
    va_list ap;
    va_start(ap, format);
    violate(w, (struct muster_evidence){0}, format, ap);
    va_end(ap);
}

void muster_violated_with(struct muster_world *w, const struct muster_evidence *evidence,
                          const char *format, ...)
{
    va_list ap;
    assert(evidence->reason < MUSTER_REASON_COUNT);
    for (uint32_t i = 0; i < MUSTER_EVIDENCE_MAX; i++)
        assert(evidence->record[i] <= w->numbers);
    va_start(ap, format);
    violate(w, *evidence, format, ap);
    va_end(ap);
}

void muster_world_stop_checking(struct muster_world *w)
{
    for (uint32_t i = 0; i < w->use_count; i++)
        w->use[i].in_force = false;
}

void *muster_world_memory(const struct muster_world *w)
{
    return w->use[w->judging].self;
}

const struct muster_observed *muster_world_observed(const struct muster_world *w, uint32_t process)
{
    assert(process < w->process_count);
    return &w->process[process].observed;
}

const struct muster_host *muster_world_host(const struct muster_world *w)
{
    return w->host;
}

void *muster_world_allocate(struct muster_world *w, size_t size)
{
    void *memory = muster_arena_take(w->arena, size);
    if (!memory)
        world_full(w, MUSTER_FULL_MEMORY, MUSTER_NOBODY, w->arena->size >> 20);
    return memory;
}

void *muster_world_cache(struct muster_world *w, uint32_t process)
{
    assert(process < w->process_capacity);
    return (uint8_t *)w->cache + process * w->system->cache_size;
}

uint32_t muster_world_members(const struct muster_world *w)
{
    return w->process_count;
}

uint32_t muster_world_places(const struct muster_world *w)
{
    return w->process_capacity;
}

uint32_t muster_world_voters(const struct muster_world *w)
{
    return w->scenario->voters;
}

const struct muster_place *muster_world_place(const struct muster_world *w, uint32_t process)
{
    assert(process < w->process_count);
    return &w->process[process].place;
}

const char *muster_world_name(const struct muster_world *w, uint32_t process)
{
    return process < w->process_count ? w->process[process].name : "world";
}

muster_time muster_world_now(const struct muster_world *w)
{
    return w->now;
}

muster_time muster_world_clock(const struct muster_world *w, uint32_t process)
{
    assert(process < w->process_count);
    return muster_clock_read(&w->process[process].lease, w->now);
}

bool muster_world_running(const struct muster_world *w, uint32_t process)
{
    assert(process < w->process_count);
    return w->process[process].running && !w->process[process].stopped;
}

const void *muster_world_config(const struct muster_world *w)
{
    return w->scenario->config;
}

const void *muster_world_config_of(const struct muster_world *w, uint32_t process)
{
    assert(process < w->process_count);
    return w->scenario->configs[w->process[process].config];
}

const void *muster_world_state(const struct muster_world *w, uint32_t process)
{
    assert(process < w->process_count);
    return w->process[process].running ? w->process[process].self : NULL;
}

bool muster_world_bounded(const struct muster_world *w, uint32_t process)
{
    assert(process < w->process_count);
    return process_is_bounded(&w->process[process]);
}

bool muster_world_reaches(const struct muster_world *w, uint32_t process, uint32_t target)
{
    uint32_t p = endpoint_of_process(w, process), t = endpoint_of_target(w, target);
    return w->blocked[way(w, p, t)] == 0 && w->blocked[way(w, t, p)] == 0;
}

/* True if Redis works normally. A fault without `for` may last to the end. */
static bool store_is_well(const struct muster_world *w)
{
    bool well = w->store.address == w->store.master;
    for (uint32_t m = 0; m < w->scenario->store.masters; m++) {
        const struct store_group *g = &w->store.group[m];
        for (uint32_t p = 0; well && g->layers > 0 && p < w->process_count; p++) {
            const struct store_layer *slow = store_layer_find(g, MUSTER_STORE_SLOW, g->primary, p);
            well = store_is_up(g, g->primary) && (!slow || slow->latency == 0) &&
                   store_mode(g, g->primary, p) == MUSTER_REDIS_MASTER;
        }
    }
    return well;
}

/* A full disk is no fault for a process whose room was kept free in time: all but its history goes
 * on. */
static bool disk_is_well(const struct muster_world *w, const struct process *x)
{
    const struct muster_disk *d = &x->disk;
    bool has_room = w->scenario->process->disk_room != NULL;
    for (uint32_t i = 0; i < MUSTER_DISK_FILES; i++)
        has_room = has_room && d->file[i].room >= d->file[i].needed;
    return !d->error && !d->read_only && (d->slow == 0 || layers_hold_disk(x->layers)) &&
           (!d->full || has_room);
}

muster_dur world_slowdown(const struct muster_world *w, uint32_t process)
{
    assert(process < w->process_count);
    return muster_time_max(w->process[process].slow, w->process[process].disk.slow);
}

muster_time world_faults_changed_at(const struct muster_world *w)
{
    return w->faults_end;
}

muster_time muster_world_calm_since(const struct muster_world *w)
{
    return muster_time_max(world_undisturbed_since(w), w->repeated_exec_at);
}

muster_time world_undisturbed_since(const struct muster_world *w)
{
    return world_is_disturbed(w) ? w->now : w->faults_end;
}

bool world_is_disturbed(const struct muster_world *w)
{
    for (uint32_t p = 0; w->outside && p < w->process_count; p++)
        if (layers_hold_disk(w->process[p].layers))
            return true;
    return w->blocked_ways > 0 || w->paused > 0 || world_is_degraded(w);
}

bool world_may_disturb_setup(const struct muster_world *w, uint32_t process, muster_time until)
{
    for (uint32_t i = 0; i < w->scenario->entry_count; i++) {
        const struct muster_entry *e = &w->scenario->timeline[i];
        const bool is_over = w->entry[i].fired && e->count <= 1 && !e->whenever;
        if (e->at <= until && !e->skips_setup && !is_over)
            return true;
    }
    return w->process[process].layers;
}

bool world_is_degraded(const struct muster_world *w)
{
    bool calm = w->active_faults == 0 && store_is_well(w);
    for (uint32_t p = 0; p < w->process_count && calm; p++) {
        const struct process *x = &w->process[p];
        calm =
            x->slow == 0 && disk_is_well(w, x) &&
            /* a member must leave a replica by itself, and in time */
            (!x->running || x->instance == w->store.master || muster_world_follows(w, x->instance));
    }
    return !calm;
}

muster_dur muster_world_round_trip(const struct muster_world *w, uint32_t process)
{
    uint32_t store = endpoint_of_store(w, w->store.master);
    return latency_greatest(&w->scenario->disk) +
           latency_greatest(&w->link[way(w, process, store)].latency) +
           latency_greatest(&w->link[way(w, store, process)].latency);
}

uint64_t muster_world_hash(const struct muster_world *w)
{
    return w->hash;
}

uint64_t muster_world_seed(const struct muster_world *w)
{
    return w->first_seed;
}

const struct muster_scenario *muster_world_scenario(const struct muster_world *w)
{
    return w->scenario;
}

bool muster_world_stored(const struct muster_world *w, uint32_t instance, const char *key,
                         struct muster_bytes *ret_value, muster_dur *ret_left)
{
    assert(instance < w->store.count);
    const struct muster_keyspace *k = muster_redis_keyspace(w->store.at[instance].redis);
    uint64_t now = store_wall_ms(w, instance);
    uint32_t n =
        muster_keyspace_find(k, 0,
                             (struct muster_bytes){(const uint8_t *)key, (uint32_t)strlen(key)});
    const struct muster_keyspace_entry *e = n ? muster_keyspace_entry(k, n) : NULL;
    if (!e || e->type != MUSTER_ENTRY_STRING || (e->expires && now > e->expires))
        return false;
    *ret_value = muster_keyspace_value(k, n);
    *ret_left = e->expires ? (e->expires - now + 1) * MUSTER_MILLISECOND : 0;
    return true;
}

bool muster_world_follows(const struct muster_world *w, uint32_t instance)
{
    assert(instance < w->store.count);
    return instance != w->store.master && !w->store.at[instance].detached;
}

void muster_world_keys(const struct muster_world *w,
                       void (*see)(void *cookie, const struct muster_world_key *key), void *cookie)
{
    for (uint32_t i = 0; i < w->store.count; i++) {
        const uint64_t now = store_wall_ms(w, i);
        const struct muster_keyspace *k = muster_redis_keyspace(w->store.at[i].redis);
        for (uint32_t n = 1; n <= muster_keyspace_last(k); n++) {
            const struct muster_keyspace_entry *e = muster_keyspace_entry(k, n);
            if (!muster_entry_is_key(e) || (e->expires && now > e->expires))
                continue;
            struct muster_world_key key = {.instance = i,
                                           .up = w->store.at[i].up,
                                           .master = i == w->store.master ||
                                                     w->scenario->store.masters > 1,
                                           .key = muster_keyspace_key(k, n),
                                           .parts = e->type == MUSTER_ENTRY_STRING ? 0 : e->count,
                                           .expires_ms = e->expires ? e->expires - now + 1 : 0,
                                           .type = muster_key_type(w->store.at[i].redis, n),
                                           .entry = n};
            if (e->type == MUSTER_ENTRY_STRING)
                key.value = muster_keyspace_value(k, n);
            see(cookie, &key);
        }
    }
}

void muster_world_key_parts(const struct muster_world *w, const struct muster_world_key *key,
                            void (*see)(void *cookie, struct muster_bytes name,
                                        const struct muster_bytes *value),
                            void *cookie)
{
    const struct muster_keyspace *k = muster_redis_keyspace(w->store.at[key->instance].redis);
    muster_key_parts(k, key->entry, see, cookie);
}

/* muster_world_create takes the world's memory first, so it is at the beginning of the arena. */
bool muster_world_look(const struct muster_arena *a, struct muster_world_moment *ret)
{
    const struct muster_world *w = (const struct muster_world *)(const void *)a->base;
    if (a->used < sizeof *w || w->arena != a || w->outside) /* a host detects its own hangs */
        return false;
    if (w->recorder && w->hooks->is_checking_history(w))
        return false;
    *ret = (struct muster_world_moment){.records = w->numbers, .now = w->now};
    if (w->inside == 0)
        return true;
    const struct process *x = &w->process[w->inside - 1];
    ret->member = x->name;
    ret->input = muster_event_type(w->inside_kind)->name;
    if (w->host->locate)
        w->host->locate(x->self, ret->place, sizeof ret->place);
    return true;
}

/* The sizes of a snapshot and of its three parts: the world with everything after it, and the used
 * parts of the queue and of the events. */
struct snapshot {
    size_t used, state, queue, events;
};

static struct snapshot measure(const struct muster_world *w)
{
    struct snapshot s = {.used = w->arena->used};
    s.state = w->arena->used - (size_t)((const uint8_t *)w - w->arena->base);
    s.queue = w->queue.count * sizeof *w->queue.heap;
    s.events = w->pool.count * sizeof *w->pool.event;
    return s;
}

size_t muster_world_snapshot_size(const struct muster_world *w)
{
    struct snapshot s = measure(w);
    return sizeof s + s.state + s.queue + s.events;
}

void muster_world_snapshot(const struct muster_world *w, void *copy)
{
    struct snapshot s = measure(w);
    uint8_t *at = copy;
    memcpy(at, &s, sizeof s);
    memcpy(at += sizeof s, w, s.state);
    memcpy(at += s.state, w->queue.heap, s.queue);
    memcpy(at + s.queue, w->pool.event, s.events);
}

void muster_world_restore(struct muster_world *w, const void *copy)
{
    struct snapshot s;
    const uint8_t *at = copy;
    muster_record_sink sink = w->sink;
    void *cookie = w->sink_cookie;
    memcpy(&s, at, sizeof s);
    size_t grown = w->arena->used > s.used ? w->arena->used - s.used : 0;
    memset(w->arena->base + s.used, 0, grown); /* muster_arena_take must return zeroed memory */
    memcpy((void *)w, at += sizeof s, s.state);
    memcpy(w->queue.heap, at += s.state, s.queue);
    memcpy(w->pool.event, at + s.queue, s.events);
    w->arena->used = s.used;
    w->sink = sink;
    w->sink_cookie = cookie;
}

struct preparation world_preparation(const struct muster_world *w)
{
    return w->preparation;
}
