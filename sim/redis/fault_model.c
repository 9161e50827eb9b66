/* SPDX-License-Identifier: Apache-2.0 */
/* What each Redis fault does when it begins and ends: see fault_model.h. */
#include "sim/redis/fault_model.h"

#include <assert.h>

struct store_fault store_fault_of(const struct muster_scenario *s, const struct muster_entry *e)
{
    const bool is_replica = e->store.instance >= 1 && e->store.instance <= s->store.replicas;
    return (struct store_fault){
        .layer = {.id = 1 + (uint32_t)(e - s->timeline),
                  .fault = e->store.fault,
                  .instance = is_replica ? e->store.instance : MUSTER_ANY,
                  .mode = muster_redis_mode_that_answers(e->store.word),
                  .latency = e->store.latency,
                  .lasts = e->lasts},
        .key = e->store.word,
        .value = e->store.value,
    };
}

bool store_entry_names_clients(const struct muster_entry *e)
{
    return e->who.count > 1 ||
           (e->who.count == 1 && e->who.at[0].selector.kind != MUSTER_SELECT_ALL);
}

uint32_t store_layers_needed(const struct muster_scenario *s)
{
    uint32_t count = 0;
    for (const struct muster_entry *e = s->timeline; e < s->timeline + s->entry_count; e++)
        if (e->verb == MUSTER_DO_STORE) /* one that repeats may hit each instance */
            count += e->whenever || e->count > 1 ? 1 + s->store.replicas : 1;
    return count;
}

uint32_t store_fault_victim(const struct store_group *g, const struct store_fault *f)
{
    const struct store_layer *l = &f->layer;
    const bool may_name = l->fault == MUSTER_STORE_CRASH || l->fault == MUSTER_STORE_RESTART;
    return may_name && l->instance != MUSTER_ANY ? l->instance : g->primary;
}

/* The first replica that is up, counting from an instance. */
static uint32_t first_replica(const struct store_group *g, uint32_t from)
{
    for (uint32_t n = 0; n < g->instances; n++) {
        const uint32_t i = (from + n) % g->instances;
        if (store_follows(g, i) && store_is_up(g, i))
            return i;
    }
    return MUSTER_ANY;
}

uint32_t store_fault_successor(const struct store_group *g, const struct store_fault *f)
{
    const bool fails_over = f->layer.fault == MUSTER_STORE_FAILOVER;
    uint32_t next = f->layer.instance;
    if (next == MUSTER_ANY)
        next = first_replica(g, fails_over ? 1 : 0);
    if (next == MUSTER_ANY && fails_over && store_is_up(g, 1))
        next = 1; /* a former primary takes over again */
    return next != g->primary && (fails_over || store_is_up(g, next)) ? next : MUSTER_ANY;
}

/* Remove the layers of a kind from an instance, or with MUSTER_ANY from all. False if none. */
static bool lift(struct store_group *g, enum muster_store_fault fault, uint32_t instance)
{
    const uint32_t before = g->layers;
    for (uint32_t i = g->layers; i-- > 0;) {
        const struct store_layer *l = &g->layer[i];
        const bool persists = fault == MUSTER_STORE_ANSWER && l->lasts > 0; /* until its own end */
        if (l->fault == fault && (instance == MUSTER_ANY || l->instance == instance) && !persists)
            store_layer_remove(g, l);
    }
    return g->layers < before;
}

static void refresh(const struct store_target *t)
{
    struct store_group *g = t->group;
    if (!store_layer_find(g, MUSTER_STORE_STALE_ADDRESS, MUSTER_ANY, STORE_ANY_CLIENT))
        g->address = g->primary;
    for (uint32_t i = 0; i < g->instances; i++)
        if (store_follows(g, i))
            (void)lift(g, MUSTER_STORE_ANSWER, i);
    if (t->backend)
        t->backend->refresh(t->self);
}

static void add(struct store_group *g, const struct store_fault *f, uint32_t instance)
{
    struct store_layer layer = f->layer;
    layer.instance = instance;
    store_layer_add(g, layer);
}

static void stop(const struct store_target *t, uint32_t instance)
{
    if (t->backend)
        t->backend->stop(t->self, instance);
}

/* Start an instance, unless a crash keeps it down. */
static void start(const struct store_target *t, uint32_t instance)
{
    struct store_group *g = t->group;
    assert(instance <= MUSTER_REPLICAS_MAX);
    if (!store_is_up(g, instance))
        return;
    (void)lift(g, MUSTER_STORE_ANSWER, instance);
    if (t->backend)
        t->backend->start(t->self, instance, g->restoring >> instance & 1);
    g->restoring &= ~(UINT32_C(1) << instance);
}

/* A crash with an end of its own delays the start. */
static void restore(const struct store_target *t)
{
    struct store_group *g = t->group;
    stop(t, g->primary);
    for (uint32_t i = g->layers; i-- > 0;) {
        const struct store_layer *l = &g->layer[i];
        if (l->fault == MUSTER_STORE_CRASH && l->instance == g->primary && l->lasts == 0)
            store_layer_remove(g, l);
    }
    g->restoring |= UINT32_C(1) << g->primary;
    start(t, g->primary);
}

static bool promote(const struct store_target *t, const struct store_fault *f)
{
    struct store_group *g = t->group;
    const uint32_t old = g->primary, next = store_fault_successor(g, f);
    const bool demotes = f->layer.fault == MUSTER_STORE_DEMOTE;
    if (next == MUSTER_ANY)
        return false;
    (void)lift(g, MUSTER_STORE_FAILOVER, next);
    g->primary = next;
    if (!demotes) {
        add(g, f, old);
        g->address = next;
    }
    refresh(t);
    if (t->backend && t->backend->promote)
        t->backend->promote(t->self, old, demotes);
    return true;
}

static void rejoin(const struct store_target *t)
{
    refresh(t);
    if (t->backend && t->backend->rejoin)
        t->backend->rejoin(t->self);
}

static bool rejoin_all(const struct store_target *t)
{
    const bool any = lift(t->group, MUSTER_STORE_FAILOVER, MUSTER_ANY);
    t->group->address = t->group->primary;
    rejoin(t);
    return any;
}

static bool operate(const struct store_target *t, const struct store_fault *f)
{
    t->group->is_operated = true;
    refresh(t);
    const bool changed = t->backend && store_fault_operate(t, f);
    t->group->is_operated = false;
    return changed;
}

static bool inject(const struct store_target *t, const struct store_fault *f)
{
    struct store_group *g = t->group;
    const uint32_t victim = store_fault_victim(g, f);
    switch (f->layer.fault) {
    case MUSTER_STORE_FLUSHALL:
    case MUSTER_STORE_EVICT:
    case MUSTER_STORE_SET:
    case MUSTER_STORE_FORGET_SCRIPTS:
    case MUSTER_STORE_DUMP:
        return operate(t, f);
    case MUSTER_STORE_CRASH:
        add(g, f, victim);
        stop(t, victim);
        return false;
    case MUSTER_STORE_RESTART:
        if (!lift(g, MUSTER_STORE_CRASH, victim))
            stop(t, victim);
        start(t, victim);
        return true;
    case MUSTER_STORE_RESTORE:
        restore(t);
        return true;
    case MUSTER_STORE_FAILOVER:
    case MUSTER_STORE_DEMOTE:
        return promote(t, f);
    case MUSTER_STORE_REJOIN:
        return rejoin_all(t);
    case MUSTER_STORE_RESET:
        if (t->backend && t->backend->reset)
            t->backend->reset(t->self, &f->layer);
        return false;
    case MUSTER_STORE_ANSWER:
        add(g, f, f->survives_failover ? MUSTER_ANY : victim);
        return false;
    case MUSTER_STORE_SLOW:
    case MUSTER_STORE_LOSE_REPLY:
    case MUSTER_STORE_STALE_ADDRESS:
        add(g, f, MUSTER_ANY);
        return false;
    case MUSTER_STORE_FAULT_COUNT:
        break;
    }
    assert(false);
    return false;
}

bool store_fault_begin(const struct store_target *t, const struct store_fault *f)
{
    const bool changed = inject(t, f);
    refresh(t);
    return changed;
}

/* End the layers with this id or of this kind. */
static void end_layers(const struct store_target *t, uint32_t id, enum muster_store_fault fault)
{
    struct store_group *g = t->group;
    for (uint32_t i = 0; i < g->layers;) {
        const struct store_layer l = g->layer[i++];
        if (l.id != id && l.fault != fault)
            continue;
        store_layer_remove(g, &g->layer[i - 1]);
        if (l.fault == MUSTER_STORE_CRASH)
            start(t, l.instance);
        else if (l.fault == MUSTER_STORE_FAILOVER)
            rejoin(t);
        i = 0; /* that may have removed other layers */
    }
    refresh(t);
}

void store_fault_end(const struct store_target *t, uint32_t id)
{
    end_layers(t, id, MUSTER_STORE_FAULT_COUNT);
}

void store_faults_end(const struct store_target *t, enum muster_store_fault fault)
{
    end_layers(t, 0, fault);
}
