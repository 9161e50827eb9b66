/* SPDX-License-Identifier: Apache-2.0 */
/* The simulator's backend for Redis faults: see store_backend.h. */
#include "sim/world/machines/store_backend.h"

#include "sim/redis/keys/keyspace.h"
#include "sim/world/machines/store_client.h"
#include "sim/world/machines/store_durability.h"
#include "sim/world/machines/store_effects.h"
#include "sim/world/timeline/entry_effects.h"
#include "sim/world/timeline/fault_targets.h"

#include <stdio.h>

#define OPERATOR(w) (2 * (w)->process_capacity) /* client number of the scenario itself */
#define EIGHTH      ((size_t)SCRATCH / 8)

/* An entry at one master. Independent masters have no replicas, so the world's number of an
 * instance is `master` plus its index in the group. */
struct injection {
    struct muster_world *w;
    const struct muster_entry *e;
    uint32_t master;
    struct store_group *group;
    struct store_instance *at; /* by index in the group */
};

/* ---- keys ---- */

static struct muster_redis *primary_of(const struct injection *x)
{
    return x->at[x->group->primary].redis;
}

static uint32_t count_keys(const struct injection *x, const struct muster_keyspace *k)
{
    uint64_t now = store_wall_ms(x->w, x->master);
    uint32_t count = 0;
    for (uint32_t n = 1; k && n <= muster_keyspace_last(k); n++) {
        const struct muster_keyspace_entry *e = muster_keyspace_entry(k, n);
        count += muster_entry_is_key(e) && (!e->expires || now <= e->expires);
    }
    return count;
}

/* The keys that a restart keeps; null: none. Only the primary's AOF is modeled as lagging. */
static const struct muster_keyspace *persisted(const struct injection *x, uint32_t i)
{
    struct muster_redis *image = x->w->store.image;
    if (x->w->scenario->store.persistence == MUSTER_PERSIST_NONE)
        return NULL;
    return muster_redis_keyspace(image && i == x->group->primary ? image : x->at[i].redis);
}

/* Whether processes talk to a server, or did last. */
static bool has_clients(const struct muster_world *w, uint32_t instance)
{
    for (uint32_t p = 0; p < w->process_count; p++)
        if (w->process[p].running && w->process[p].instance == instance)
            return true;
    return false;
}

/* What is on its way to the replicas and the AOF is lost. */
static void drop_streams(struct store *st)
{
    for (uint32_t i = 0; i <= STORES_MAX; i++)
        st->generation[i]++;
}

/* If a partition separates a replica from the primary, let it resynchronize when that ends. */
static bool defer_resync(const struct injection *x, uint32_t i)
{
    struct muster_world *w = x->w;
    if (!w->blocked[way(w, endpoint_of_store(w, x->group->primary), endpoint_of_store(w, i))])
        return false;
    x->at[i].needs_resync = true;
    const uint32_t slot = world_event(w, EV_REPLICATE, MUSTER_NOBODY);
    struct event *e = world_at(w, slot);
    e->other = (uint16_t)i;
    e->arg[0] = x->group->primary;
    e->generation = w->store.generation[i];
    world_push(w, w->now, MUSTER_CLASS_DELIVERY, slot);
    return true;
}

/* Every replica that is up starts over from the primary's keys, and so does the AOF. */
static void resync(const struct injection *x)
{
    const struct muster_keyspace *keys = muster_redis_keyspace(primary_of(x));
    drop_streams(&x->w->store);
    store_resynced(x->w, x->group->primary);
    for (uint32_t i = 0; i < x->group->instances; i++) {
        if (!store_follows(x->group, i) || !x->at[i].up || defer_resync(x, i))
            continue;
        store_resynced(x->w, i);
        if (has_clients(x->w, i))
            muster_redis_resync(x->at[i].redis, keys);
        else
            muster_redis_restart(x->at[i].redis, keys);
    }
    if (x->w->store.image)
        muster_redis_restart(x->w->store.image, keys);
}

/* ---- connections ---- */

static void disconnect(const struct injection *x, uint32_t p)
{
    struct muster_world *w = x->w;
    if (!w->process[p].running)
        return;
    if (w->process[p].to[x->master].step != CONNECTION_CLOSED)
        entry_acted(w, entry_number(w, x->e));
    store_disconnect(w, p, x->master, w->now + MUSTER_MILLISECOND, w->numbers);
}

/* Break the connections to an instance. only: the fault that selects the clients; null: all. */
static void reset_instance(const struct injection *x, uint32_t i, const struct store_layer *only)
{
    struct muster_world *w = x->w;
    for (uint32_t p = 0; p < w->process_count; p++) {
        if (!w->process[p].running || w->process[p].instance != i ||
            (only && !store_layer_affects(only, p)))
            continue;
        world_say(w, MUSTER_EVENT_RESET, (uint16_t)p, endpoint_of_store(w, x->master + i), 0, 0, 0,
                  NULL);
        if (w->outside && w->host->reset && w->host->reset(w->outside, p, x->e))
            entry_acted(w, entry_number(w, x->e));
        disconnect(x, p);
    }
}

/* Spare all processes but the selected ones. */
static void select_clients(struct muster_world *w, const struct muster_selection *who,
                           struct store_layer *l)
{
    uint32_t found[SELECTION_MAX];
    const uint32_t count = select_machines(w, who, found);
    memset(l->spared, 0xff, sizeof l->spared);
    for (uint32_t i = 0; i < count; i++)
        l->spared[found[i] / 64] &= ~(UINT64_C(1) << found[i] % 64);
}

/* ---- the backend ---- */

static void refresh(void *self)
{
    const struct injection *x = self;
    store_refresh(x->w, x->master);
}

static struct muster_bytes command(void *self, const struct muster_bytes *argv, uint32_t argc)
{
    const struct injection *x = self;
    struct muster_world *w = x->w;
    struct muster_flat_writer flat = muster_flat_writer_in(w->scratch, EIGHTH);
    struct muster_redis_out out = {.pushes = muster_flat_writer_in(w->scratch + EIGHTH, EIGHTH),
                                   .stream =
                                       muster_flat_writer_in(w->scratch + 2 * EIGHTH, 2 * EIGHTH),
                                   .reply =
                                       muster_flat_writer_in(w->scratch + 4 * EIGHTH, 4 * EIGHTH)};
    muster_flat_array(&flat, argc);
    for (uint32_t i = 0; i < argc; i++)
        muster_flat_bytes(&flat, MUSTER_FLAT_BULK, argv[i].at, argv[i].size);
    if (flat.full) {
        world_full(w, MUSTER_FULL_DATA, MUSTER_NOBODY, EIGHTH);
        return (struct muster_bytes){0};
    }
    muster_redis_execute(primary_of(x), store_wall_ms(w, x->master), OPERATOR(w),
                         muster_flat_written(&flat), &out);
    if (out.stream.used > 0)
        store_stream(w, x->master + x->group->primary, muster_flat_written(&out.stream),
                     w->numbers);
    return muster_flat_written(&out.reply);
}

static bool has_scripts(void *self)
{
    return muster_redis_has_scripts(primary_of(self));
}

static void stop(void *self, uint32_t i)
{
    const struct injection *x = self;
    struct muster_world *w = x->w;
    refresh(self);
    if (i == x->group->primary) {
        drop_streams(&w->store);
        if (w->scenario->store.persistence != MUSTER_PERSIST_ALWAYS &&
            count_keys(x, muster_redis_keyspace(primary_of(x))) > 0)
            store_changed(w, x->master, entry_number(w, x->e));
    }
    reset_instance(x, i, NULL);
}

static void start(void *self, uint32_t i, bool from_dump)
{
    const struct injection *x = self;
    struct store *st = &x->w->store;
    const struct muster_keyspace *keys = from_dump ? st->dump[x->master] : persisted(x, i);
    if (from_dump)
        entry_acted(x->w, st->dump_by[x->master]);
    st->generation[x->master + i]++;
    if (store_follows(x->group, i) && store_is_up(x->group, x->group->primary) &&
        !defer_resync(x, i)) {
        keys = muster_redis_keyspace(primary_of(x));
        store_resynced(x->w, i);
    }
    muster_redis_restart(x->at[i].redis, keys);
    if (i == x->group->primary)
        resync(x);
}

static void dump(void *self)
{
    const struct injection *x = self;
    muster_keyspace_copy(x->w->store.dump[x->master], muster_redis_keyspace(primary_of(x)));
    x->w->store.dump_by[x->master] = entry_number(x->w, x->e);
}

static void promote(void *self, uint32_t old, bool is_demoted)
{
    const struct injection *x = self;
    struct muster_world *w = x->w;
    struct store_layer stay = {0};
    if (!is_demoted)
        select_clients(w, &x->e->store.stay, &stay);
    for (uint32_t p = 0; p < w->process_count && !is_demoted; p++) {
        if (w->process[p].instance != old)
            continue;
        w->process[p].stays = store_layer_affects(&stay, p);
        if (w->process[p].stays)
            continue;
        disconnect(x, p);
        w->process[p].instance = x->group->primary;
    }
    if (!x->at[old].up && w->store.image) /* the AOF is about to become the new primary's */
        muster_redis_restart(x->at[old].redis, muster_redis_keyspace(w->store.image));
    resync(x);
}

static void rejoin(void *self)
{
    const struct injection *x = self;
    for (uint32_t p = 0; p < x->w->process_count; p++) {
        struct process *client = &x->w->process[p];
        if (x->at[client->instance].detached)
            continue;
        client->stays = false;
        if (client->instance == x->group->primary)
            continue;
        disconnect(x, p);
        client->instance = x->group->address;
    }
    if (store_is_up(x->group, x->group->primary))
        resync(x);
}

static void reset(void *self, const struct store_layer *fault)
{
    const struct injection *x = self;
    for (uint32_t i = 0; i < x->group->instances; i++)
        reset_instance(x, i, fault);
}

static const struct store_backend simulated = {
    .refresh = refresh,
    .command = command,
    .has_scripts = has_scripts,
    .stop = stop,
    .start = start,
    .dump = dump,
    .promote = promote,
    .rejoin = rejoin,
    .reset = reset,
};

/* ---- entries ---- */

/* Record a fault before it is injected. If it may lose keys, say how many are left: for a crash,
 * those that the server has when it is up again. */
static void record_fault(const struct injection *x, const struct store_fault *f)
{
#define X(id, name, what) name,
    static const char *const names[] = {MUSTER_STORE_FAULTS(X)};
#undef X
    const enum muster_store_fault fault = f->layer.fault;
    const uint32_t victim = store_fault_victim(x->group, f);
    const uint32_t next = store_fault_successor(x->group, f);
    const bool answers = fault == MUSTER_STORE_ANSWER;
    const struct muster_keyspace *left = NULL;
    bool counted = victim == x->group->primary;
    char text[64];
    if (fault == MUSTER_STORE_RESTART || fault == MUSTER_STORE_CRASH)
        left = persisted(x, victim);
    else if (fault == MUSTER_STORE_RESTORE)
        left = x->w->store.dump[x->master];
    else if (fault == MUSTER_STORE_FAILOVER)
        left = muster_redis_keyspace(x->at[next == MUSTER_ANY ? victim : next].redis);
    else
        counted = fault == MUSTER_STORE_FLUSHALL;
    snprintf(text, sizeof text, "%s%s%s", names[fault], answers ? " " : "",
             answers ? x->e->store.word : "");
    world_say(x->w, MUSTER_EVENT_STORE, MUSTER_NOBODY, fault, x->master + victim,
              count_keys(x, left), counted, text);
}

/* Whether an entry affects only the processes that `on` selects now. Otherwise it also affects
 * those that start later. */
static bool selects_clients(const struct muster_entry *e)
{
    const enum muster_store_fault fault = e->store.fault;
    if (fault == MUSTER_STORE_LOSE_REPLY && e->lasts == 0)
        return true;
    return store_entry_names_clients(e) &&
           (fault == MUSTER_STORE_LOSE_REPLY || fault == MUSTER_STORE_ANSWER ||
            fault == MUSTER_STORE_SLOW || fault == MUSTER_STORE_RESET);
}

static bool hides(const struct store_layer *above, const struct store_layer *below)
{
    bool share_clients = false;
    for (uint32_t k = 0; k < STORE_CLIENT_WORDS; k++)
        share_clients |= (above->spared[k] | below->spared[k]) != UINT64_MAX;
    return share_clients && above->fault == below->fault && above->instance == below->instance &&
           (above->mode != below->mode || above->latency != below->latency);
}

/* An entry that starts at this instant fires before one that ends. */
static bool ends_now(const struct muster_world *w, const struct store_layer *l)
{
    const struct muster_entry *e = &w->scenario->timeline[l->id - 1];
    return e->when == 0 &&
           e->at + (w->entry[l->id - 1].rounds - 1) * e->every + l->lasts == w->now;
}

/* Mark the faults that a later one hides before their `for` ends. */
static void mark_cut_short(const struct injection *x)
{
    const struct store_layer *end = x->group->layer + x->group->layers;
    for (const struct store_layer *l = x->group->layer; l < end; l++)
        for (const struct store_layer *above = l + 1; above < end; above++)
            if (l->lasts > 0 && hides(above, l) && !ends_now(x->w, l))
                x->w->entry[l->id - 1].cut_short = true;
}

bool store_entry_begin(struct muster_world *w, const struct muster_entry *e)
{
    struct store_fault f = store_fault_of(w->scenario, e);
    const bool demotes = e->store.fault == MUSTER_STORE_DEMOTE;
    bool changed = false;
    if (selects_clients(e))
        select_clients(w, &e->who, &f.layer);
    if (demotes || e->store.fault == MUSTER_STORE_FAILOVER) /* a crashed replica is passed over */
        for (uint32_t i = 0; i < w->store.count; i++)
            (void)store_meet_fault(w, MUSTER_STORE_CRASH, i, STORE_ANY_CLIENT);
    for (uint32_t m = 0; m < w->scenario->store.masters; m++) {
        struct injection x = {w, e, m, &w->store.group[m], &w->store.at[m]};
        if (e->store.master != MUSTER_ANY && e->store.master != m)
            continue;
        record_fault(&x, &f);
        changed = store_fault_begin(&(struct store_target){x.group, &simulated, &x}, &f);
        mark_cut_short(&x);
        if (changed && (!w->outside || w->host->store_clients)) /* else the host knows */
            store_changed(w, m, f.layer.id);
    }
    return changed || !demotes;
}

void store_entry_end(struct muster_world *w, const struct muster_entry *e)
{
    for (uint32_t m = 0; m < w->scenario->store.masters; m++) {
        struct injection x = {w, e, m, &w->store.group[m], &w->store.at[m]};
        store_fault_end(&(struct store_target){x.group, &simulated, &x}, entry_number(w, e));
    }
}
