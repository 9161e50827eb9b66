/* SPDX-License-Identifier: Apache-2.0 */
/* Digests what the world keeps. A field that is missing here would let a search skip states that
 * differ: tests/unit/sim/test_explore.c compares the search with one that merges nothing. */
#include "sim/explore/world_digest.h"

#include "sim/history/op_recorder.h"
#include "sim/redis/redis_digest.h"
#include "sim/world/digest_words.h"
#include "sim/world/machines/store_durability.h"
#include "sim/world/machines/targets.h"
#include "sim/world/timeline/steering.h"

/* ---- times and names ---- */

static uint64_t from_now(muster_time now, muster_time t)
{
    return t == MUSTER_NEVER ? t : t - now;
}

/* For a time that has no effect once it has passed. */
static uint64_t ahead(muster_time now, muster_time t)
{
    return t == MUSTER_NEVER ? t : muster_time_since(t, now);
}

/* A connection that is open has the name of its place. One that was closed keeps its number. */
static uint64_t name_connection(const struct process *x, uint32_t number)
{
    for (uint32_t i = 0; number > 0 && i < CONNECTIONS_MAX; i++)
        if (x->to[i].number == number)
            return UINT64_MAX - i;
    return number;
}

/* Name a request or a run by its place while the process waits for it; 0 afterwards. */
static uint64_t name_request(const struct process *x, uint64_t i, uint64_t generation)
{
    return (x->request_mask >> i & 1) && x->request[i].generation == generation ? i + 1 : 0;
}

static uint64_t name_run(const struct process *x, uint64_t i, uint32_t generation)
{
    return action_waits(x, (uint32_t)i, generation) ? i + 1 : 0;
}

/* ---- events ---- */

/* Replace the numbers of an event that only name something. */
static void rename_event(const struct muster_world *w, const struct event *e, uint64_t *other,
                         uint64_t arg[4])
{
    const struct process *x = e->process == MUSTER_NOBODY ? NULL : &w->process[e->process];
    const bool is_input = e->type == EV_INPUT;
    if (!x) {
        if (e->type == EV_REPLICATE)
            arg[1] = e->generation == w->store.generation[e->other];
    } else if (e->type == EV_COMMAND) {
        arg[0] = name_request(x, e->arg[0], e->arg[1]);
        arg[1] = 0;
    } else if (is_input && (e->kind == MUSTER_IN_REPLY || e->kind == MUSTER_IN_PUSH)) {
        *other = name_request(x, e->other, e->generation);
    } else if (e->type == EV_EXECUTE || (is_input && e->kind == MUSTER_IN_ACTION)) {
        *other = name_run(x, e->other, e->generation);
    } else if (e->type == EV_TARGET || e->type == EV_TARGET_WAIT || e->type == EV_TARGET_END) {
        arg[2] = name_run(x, e->arg[2], e->generation);
        arg[3] = from_now(w->now, e->type == EV_TARGET_END ? e->action.ends_at
                                                           : e->action.not_after);
    }
}

static bool is_message(const struct event *e)
{
    return e->type == EV_DATAGRAM || (e->type == EV_INPUT && e->kind == MUSTER_IN_MESSAGE);
}

/* Replace the numbers of an event that tell a member, other than its process. */
static void rename_members(const struct muster_renaming *r, const struct event *e, uint64_t *other,
                           uint64_t *tag, uint64_t arg[4])
{
    if (is_message(e)) {
        *other = muster_renamed(r, e->other);
        arg[0] = muster_renamed(r, e->arg[0]);
    } else if (e->type == EV_START || e->type == EV_FAULT_END) {
        *tag = muster_renamed(r, e->tag);
    } else if (e->type == EV_INPUT && e->kind == MUSTER_IN_START) {
        arg[0] = arg[1] = arg[2] = 0; /* random numbers */
    }
}

static void digest_event(struct muster_digest *d, const struct muster_world *w,
                         const struct muster_renaming *r, const struct event *e)
{
    uint64_t other = e->other, tag = e->tag, arg[4];
    memcpy(arg, e->arg, sizeof arg);
    rename_event(w, e, &other, arg);
    if (r)
        rename_members(r, e, &other, &tag, arg);
    const uint64_t connection =
        e->connection > 0 ? name_connection(&w->process[e->process], e->connection) : 0;
    DIGEST_WORDS(d, e->type, e->late, muster_renamed(r, e->process), other, e->status, e->kind,
                 e->to, e->incarnation, e->from, tag, arg[0], arg[1], arg[2], arg[3], connection,
                 e->action.keeps_busy, e->action.overdue, e->action.timeout);
    const struct muster_process *process = w->scenario->process;
    if (r && is_message(e) && process->digest_renamed_message)
        process->digest_renamed_message(e->arg[1], (struct muster_bytes){e->data, e->size},
                                        r->renamed, d);
    else if (e->data)
        digest_memory(d, e->data, e->size);
}

static void digest_list(struct muster_digest *d, const struct muster_world *w,
                        const struct muster_renaming *r, struct event_list list)
{
    for (uint32_t slot = list.first; slot != NO_SLOT; slot = w->pool.event[slot].next)
        digest_event(d, w, r, &w->pool.event[slot]);
}

/* How many events of a stream there have been at the latest instant that had one. */
struct stream_count {
    uint64_t stream; /* 0: this place of the table is free */
    muster_time time;
    uint64_t count;
};

/* How many events of its stream come before this one, at the same instant. Entries come in the
 * order of the queue. size: of the table, a power of two. */
static uint64_t place_in_stream(const struct muster_world *w, struct muster_queue_entry entry,
                                struct stream_count *table, uint32_t size)
{
    const uint64_t stream = steering_stream(w, entry);
    if (stream == 0)
        return 0;
    uint32_t i = (uint32_t)(stream * UINT64_C(0x9e3779b97f4a7c15) >> 32) & (size - 1);
    while (table[i].stream != 0 && table[i].stream != stream)
        i = (i + 1) & (size - 1);
    if (table[i].stream == 0 || table[i].time != entry.time)
        table[i] = (struct stream_count){stream, entry.time};
    return table[i].count++;
}

/* A copy of the queue, with an empty table for its streams. Returns the size of that. */
static uint32_t copy_queue(const struct muster_queue *q, struct digest_room *room,
                           struct muster_queue *ret)
{
    uint32_t size = 1;
    while (size <= 2 * q->count)
        size *= 2;
    if (room->size < size + MUSTER_QUEUE_SORTED) {
        room->size = 2 * (size + MUSTER_QUEUE_SORTED);
        room->entries = muster_memory_take(room->memory, room->size * sizeof *room->entries);
        room->streams = muster_memory_take(room->memory, room->size * sizeof *room->streams);
    }
    memset(room->streams, 0, size * sizeof *room->streams);
    *ret = (struct muster_queue){room->entries, room->entries + (q->heap - q->room), q->count,
                                 room->size - 1};
    memcpy(ret->heap, q->heap, q->count * sizeof *q->heap);
    return size;
}

/* The order of events of different streams does not count: a search tries every one. */
static void digest_queue(struct muster_digest *d, const struct muster_world *w,
                         const struct muster_renaming *r, struct digest_room *room)
{
    struct muster_queue left;
    const uint32_t size = copy_queue(&w->queue, room, &left);
    uint64_t sum = 0;
    for (; left.count > 0; muster_queue_pop(&left)) {
        const struct muster_queue_entry entry = left.heap[0];
        const uint32_t slot = muster_queue_slot(entry);
        if (slot & MUSTER_QUEUE_TIMER) /* it counts with its process */
            continue;
        struct muster_digest one = {0};
        DIGEST_WORDS(&one, entry.time - w->now, place_in_stream(w, entry, room->streams, size));
        digest_event(&one, w, r, &w->pool.event[slot]);
        sum += one.hash;
    }
    DIGEST_WORDS(d, sum);
}

static void digest_layers(struct muster_digest *d, const struct layer *list)
{
    for (; list; list = list->above)
        if (list->ends == MUSTER_NEVER)
            DIGEST_WORDS(d, list->sets.parameter, list->sets.value);
        else
            DIGEST_WORDS(d, list->sets.parameter, list->sets.value, list->by);
}

/* ---- processes ---- */

void digest_disk(struct muster_digest *d, const struct muster_disk *disk)
{
    DIGEST_WORDS(d, disk->full, disk->read_only, disk->error, disk->slow);
    for (uint32_t i = 0; i < MUSTER_DISK_FILES; i++) {
        const struct muster_disk_file *f = &disk->file[i];
        DIGEST_WORDS(d, f->cached_size, f->durable_size, f->dirty_low, f->dirty_high, f->needed,
                     f->room, f->cut, f->gone);
        if (f->capacity == 0)
            continue;
        digest_memory(d, f->cached, f->cached_size);
        if (f->dirty_low < f->dirty_high)
            digest_memory(d, f->durable, f->durable_size);
    }
}

static bool silences_connections(const struct muster_scenario *s)
{
    for (uint32_t i = 0; i < s->entry_count; i++)
        if (s->timeline[i].verb == MUSTER_DO_RESET && s->timeline[i].reset.silent)
            return true;
    return false;
}

static void digest_connection(struct muster_digest *d, const struct muster_world *w,
                              const struct muster_renaming *r, const struct connection *c,
                              muster_time clock)
{
    const muster_time now = w->now;
    const bool open = c->step != CONNECTION_CLOSED;
    DIGEST_WORDS(d, c->step, c->hung, c->in_vain, ahead(now, c->arrives), ahead(now, c->connect_at),
                 c->reconnect.tries, c->reconnect.retry.last,
                 r ? 0 : c->reconnect.retry.random.state);
    if (!open)
        return;
    DIGEST_WORDS(d, c->silent, c->master, c->instance, c->late, c->patience,
                 from_now(clock, c->due), ahead(now, c->sent_until), ahead(now, c->received_until),
                 ahead(now, c->queued_until), ahead(now, c->began + MUSTER_RECONNECT_PAUSE_MAX));
    digest_list(d, w, r, c->waiting);
}

static void digest_requests(struct muster_digest *d, const struct process *x, muster_time clock)
{
    for (uint32_t left = x->request_mask; left != 0; left &= left - 1) {
        const struct request *q = &x->request[__builtin_ctz(left)];
        DIGEST_WORDS(d, q->endpoint, q->endpoint == MUSTER_ENDPOINT_STORE ? q->to : 0, q->over,
                     q->tag, q->timeout, from_now(clock, q->due),
                     name_connection(x, q->connection));
    }
    for (uint32_t left = x->run_mask; left != 0; left &= left - 1) {
        const struct run *r = &x->run[__builtin_ctz(left)];
        DIGEST_WORDS(d, r->state, r->target, r->intent, r->attempt, r->epoch,
                     from_now(clock, r->not_after), from_now(clock, r->due), r->timeout,
                     from_now(clock, r->until));
        if (r->caller_leaves > 0)
            DIGEST_WORDS(d, from_now(d->now, r->caller_leaves));
    }
}

static void digest_guard(struct muster_digest *d, const struct guard *g, muster_time clock)
{
    DIGEST_WORDS(d, g->exists);
    if (g->exists)
        DIGEST_WORDS(d, g->is_stopping, g->incarnation, g->tag, g->epoch,
                     from_now(clock, g->term_at), from_now(clock, g->kill_at), g->stop_timeout,
                     from_now(d->now, g->starts_at), from_now(d->now, g->stops_at));
}

static void digest_claim(struct muster_digest *d, const struct muster_world *w,
                         const struct claim *c, muster_time clock)
{
    uint64_t earlier = 0; /* of two leaders with one epoch, selectors take the later one */
    DIGEST_WORDS(d, c->leads, c->mode);
    if (!c->leads)
        return;
    for (uint32_t p = 0; p < w->process_count; p++)
        earlier += w->process[p].claim.leads && w->process[p].claim.since < c->since;
    DIGEST_WORDS(d, c->epoch, c->has_lease ? from_now(clock, c->until) : MUSTER_NEVER, earlier);
}

static void digest_process(struct muster_digest *d, const struct muster_world *w,
                           const struct muster_renaming *r, const struct process *x)
{
    const muster_time now = w->now, clock = muster_clock_read(&x->lease, now);
    DIGEST_WORDS(d, muster_renamed(r, x->member), x->electorate, x->bootstraps, x->config,
                 x->incarnation, x->power_cuts, x->running, x->paused, x->begun, x->stopped,
                 (uint32_t)x->lease.drift_ppm, (uint32_t)x->wall.drift_ppm,
                 muster_clock_read(&x->wall, now) - clock, x->slow, ahead(now, x->slow_until),
                 ahead(clock, x->last_now), from_now(now, x->wake), ahead(now, x->disk_free),
                 x->instance, x->stays, x->request_mask, x->run_mask, r ? 0 : x->disks.state,
                 name_request(x, x->subscription, x->subscription_generation),
                 from_now(now, x->circuit_open_since), x->start_due, x->removed,
                 x->wake == MUSTER_NEVER ? 0 : x->wake_delay, ahead(now, x->programs.wake));
    if (x->lease.drift_ppm != 0 || x->wall.drift_ppm != 0) /* rounding depends on the time */
        DIGEST_WORDS(d, now - x->lease.base_true, now - x->wall.base_true);
    if (x->harms > 0)
        DIGEST_WORDS(d, x->harms);
    if (x->health_layers)
        digest_memory(d, x->health, strlen(x->health));
    digest_layers(d, x->health_layers);
    digest_layers(d, x->layers);
    digest_list(d, w, r, x->backlog);
    digest_claim(d, w, &x->claim, clock);
    digest_requests(d, x, clock);
    for (uint32_t i = 0; i < w->scenario->store.masters; i++)
        digest_connection(d, w, r, &x->to[i], clock);
    const struct connection *subscription = &x->to[SUBSCRIPTION];
    digest_connection(d, w, r, subscription, clock);
    if (subscription->step != CONNECTION_CLOSED && silences_connections(w->scenario))
        DIGEST_WORDS(d, muster_time_max(subscription->began, subscription->received_until) - now);
    digest_guard(d, &x->programs.running, clock);
    digest_guard(d, &x->programs.waiting, clock);
}

/* ---- surroundings ---- */

static void digest_network(struct muster_digest *d, const struct muster_world *w,
                           const struct muster_renaming *r)
{
    uint64_t sum = 0;
    for (uint32_t i = 0; i < w->endpoints * w->endpoints; i++) {
        const struct held_packets *h = &w->held[i];
        const bool holds = h->packets.first != NO_SLOT || h->opens > w->now;
        if (!holds && w->blocked[i] == 0 && !w->traffic[i].layers &&
            w->traffic[i].busy_until <= w->now)
            continue;
        const uint32_t from = i / w->endpoints, to = i % w->endpoints;
        const uint32_t p = from < w->process_count ? from : to;
        struct muster_digest one = {0};
        DIGEST_WORDS(&one, muster_renamed(r, from), muster_renamed(r, to), w->blocked[i],
                     ahead(w->now, w->traffic[i].busy_until));
        digest_layers(&one, w->traffic[i].layers);
        if (holds)
            DIGEST_WORDS(&one, ahead(w->now, h->opens), h->since - w->now, h->connects,
                         p < w->process_count ? name_connection(&w->process[p], h->connection) : 0);
        digest_list(&one, w, r, h->packets);
        sum += one.hash;
    }
    DIGEST_WORDS(d, sum);
}

static void digest_store(struct muster_digest *d, const struct muster_world *w)
{
    const struct store *st = &w->store;
    const uint64_t now_ms = store_wall_ms(w, 0);
    DIGEST_WORDS(d, st->master, st->address, (uint32_t)st->clock[0].drift_ppm,
                 ahead(w->now, st->image_until));
    if (w->connections > 0) /* keys expire at whole milliseconds */
        DIGEST_WORDS(d, muster_clock_read(&st->clock[0], w->now) % MUSTER_MILLISECOND,
                     st->clock[0].drift_ppm != 0 ? w->now - st->clock[0].base_true : 0);
    if (st->count > 1 || st->image) /* only a copy shows when expired keys are removed */
        DIGEST_WORDS(d, ahead(now_ms, st->next_sweep));
    for (uint32_t i = 0; i < st->count; i++)
        DIGEST_WORDS(d, st->at[i].up, st->at[i].detached, ahead(w->now, st->at[i].applied_until),
                     muster_redis_digest(st->at[i].redis, store_wall_ms(w, i)));
    if (st->image)
        DIGEST_WORDS(d, muster_redis_digest(st->image, now_ms));
    for (uint32_t m = 0; m < w->scenario->store.masters; m++) {
        const struct store_group *g = &st->group[m];
        DIGEST_WORDS(d, g->layers, g->restoring,
                     st->dump[m] ? muster_keyspace_digest(st->dump[m], now_ms) : 0);
        digest_memory(d, g->layer, g->layers * sizeof *g->layer);
        digest_layers(d, w->store_clock_layers[m]);
        const struct muster_clock *c = &st->clock[m];
        if (m > 0)
            DIGEST_WORDS(d, muster_clock_read(c, w->now) - muster_clock_read(&st->clock[0], w->now),
                         c->drift_ppm != 0 ? w->now - c->base_true : 0);
    }
}

static void digest_targets(struct muster_digest *d, const struct muster_world *w)
{
    for (uint32_t i = 0; i < w->target_count; i++) {
        const struct target *t = &w->target[i];
        digest_layers(d, t->layers);
        DIGEST_WORDS(d, t->config.result, t->config.takes, t->highest, t->seen_next, t->running,
                     t->running > 0 ? t->running_epoch : 0);
        if (t->accepted > 0)
            digest_memory(d, t->seen, sizeof t->seen);
    }
    if (w->item)
        digest_memory(d, w->item, ((size_t)w->item_mask + 1) * sizeof *w->item);
}

static void digest_timeline(struct muster_digest *d, const struct muster_world *w)
{
    const struct muster_scenario *s = w->scenario;
    DIGEST_WORDS(d, w->sides, w->store_group, w->active_faults);
    digest_memory(d, w->side, w->process_capacity * sizeof *w->side);
    digest_memory(d, w->binding, s->binding_count * sizeof *w->binding);
    if (s->selects_subject)
        DIGEST_WORDS(d, w->labels.subject);
    for (uint32_t i = 0; i < s->entry_count; i++) {
        const struct entry_state *e = &w->entry[i];
        DIGEST_WORDS(d, e->triggered, e->active, e->rounds);
        if (s->timeline[i].nth > 0)
            DIGEST_WORDS(d, e->matches);
        if (e->found)
            digest_memory(d, e->found, e->count * sizeof *e->found);
        if (s->timeline[i].when != 0)
            DIGEST_WORDS(d, ahead(w->now, s->timeline[i].at),
                         ahead(w->now, s->timeline[i].until + 1));
    }
}

void digest_world(struct muster_digest *d, const struct muster_world *w,
                  const struct muster_renaming *r, struct digest_room *room)
{
    assert(d->now == w->now);
    assert(w->scenario->expect_count == 0);
    digest_queue(d, w, r, room);
    for (uint32_t p = 0; p < w->process_count; p++)
        digest_process(d, w, r, &w->process[muster_original(r, p)]);
    digest_network(d, w, r);
    digest_store(d, w);
    store_durability_digest(w, d);
    digest_targets(d, w);
    digest_timeline(d, w);
    if (w->recorder)
        muster_history_digest(w, d);
}
