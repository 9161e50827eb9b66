/* SPDX-License-Identifier: Apache-2.0 */
/* How Redis faults reach the world: see store_effects.h. */
#include "sim/world/machines/store_effects.h"

#include "sim/world/timeline/entry_effects.h"

void store_refresh(struct muster_world *w, uint32_t master)
{
    struct store *st = &w->store;
    const struct store_group *g = &st->group[master];
    st->master = g->primary;
    st->address = g->address;
    for (uint32_t i = 0; i < g->instances; i++) {
        struct store_instance *at = &st->at[master + i];
        at->up = store_is_up(g, i);
        at->detached = w->scenario->store.masters > 1 || (i != g->primary && !store_follows(g, i));
        muster_redis_set_mode(at->redis, store_mode(g, i, STORE_ANY_CLIENT));
    }
}

const struct store_layer *store_meet_fault(struct muster_world *w, enum muster_store_fault fault,
                                           uint32_t instance, uint32_t p)
{
    const struct store_group *g = store_group_of(w, instance);
    const uint32_t index = store_index_of(w, instance);
    const struct store_layer *l = store_layer_find(g, fault, index, p);
    if (!l || (fault == MUSTER_STORE_ANSWER && store_follows(g, index)))
        return NULL;
    struct store_group below = *g;
    below.layers = (uint32_t)(l - g->layer);
    if (fault != MUSTER_STORE_SLOW || l->latency > 0 || store_layer_find(&below, fault, index, p))
        entry_acted(w, l->id);
    return l;
}

void store_changed(struct muster_world *w, uint32_t master, uint32_t number)
{
    w->store.unobserved_by_entry[number - 1] |= (uint8_t)(1U << master);
    w->store.unobserved |= (uint8_t)(1U << master);
}

void store_observe(struct muster_world *w, uint32_t master)
{
    if (!(w->store.unobserved >> master & 1))
        return;
    w->store.unobserved ^= (uint8_t)(1U << master);
    for (uint32_t i = 0; i < w->scenario->entry_count; i++)
        if (w->store.unobserved_by_entry[i] >> master & 1)
            entry_acted(w, i + 1);
}
