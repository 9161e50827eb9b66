/* SPDX-License-Identifier: Apache-2.0 */
/* The active Redis faults, and the state that follows from them: see fault_model.h. */
#include "sim/redis/fault_model.h"

#include <assert.h>
#include <string.h>

void store_layer_remove(struct store_group *g, const struct store_layer *layer)
{
    const size_t i = (size_t)(layer - g->layer);
    assert(i < g->layers);
    g->layers--;
    memmove(&g->layer[i], &g->layer[i + 1], (g->layers - i) * sizeof *layer);
}

void store_layer_add(struct store_group *g, struct store_layer layer)
{
    for (uint32_t i = g->layers; i-- > 0;) {
        if (g->layer[i].id != layer.id || g->layer[i].instance != layer.instance)
            continue;
        for (uint32_t k = 0; k < STORE_CLIENT_WORDS; k++)
            layer.spared[k] &= g->layer[i].spared[k];
        store_layer_remove(g, &g->layer[i]);
    }
    assert(g->layers < g->capacity);
    g->layer[g->layers++] = layer;
}

const struct store_layer *store_layer_find(const struct store_group *g,
                                           enum muster_store_fault fault, uint32_t instance,
                                           uint32_t client)
{
    for (uint32_t i = g->layers; i-- > 0;) {
        const struct store_layer *l = &g->layer[i];
        if (l->fault == fault && (l->instance == instance || l->instance == MUSTER_ANY) &&
            store_layer_affects(l, client))
            return l;
    }
    return NULL;
}

bool store_is_up(const struct store_group *g, uint32_t instance)
{
    return !store_layer_find(g, MUSTER_STORE_CRASH, instance, STORE_ANY_CLIENT);
}

bool store_follows(const struct store_group *g, uint32_t instance)
{
    return instance != g->primary &&
           !store_layer_find(g, MUSTER_STORE_FAILOVER, instance, STORE_ANY_CLIENT);
}

enum muster_redis_mode store_mode(const struct store_group *g, uint32_t instance, uint32_t client)
{
    if (store_follows(g, instance))
        return MUSTER_REDIS_REPLICA;
    const struct store_layer *l = store_layer_find(g, MUSTER_STORE_ANSWER, instance, client);
    return l && !g->is_operated ? l->mode : MUSTER_REDIS_MASTER;
}

void store_script_killed(struct store_group *g, uint32_t instance, uint32_t client)
{
    store_layer_remove(g, store_layer_find(g, MUSTER_STORE_ANSWER, instance, client));
}

static bool affects_anybody(const struct store_layer *l)
{
    for (uint32_t k = 0; k < STORE_CLIENT_WORDS; k++)
        if (l->spared[k] != UINT64_MAX)
            return true;
    return false;
}

uint32_t store_lose_reply(struct store_group *g, uint32_t client)
{
    uint32_t id = 0;
    for (uint32_t i = g->layers; i-- > 0;) {
        struct store_layer *l = &g->layer[i];
        if (l->fault != MUSTER_STORE_LOSE_REPLY || !store_layer_affects(l, client))
            continue;
        id = id ? id : l->id;
        if (l->lasts == 0)
            l->spared[client / 64] |= UINT64_C(1) << client % 64;
        if (l->lasts == 0 && (client == STORE_ANY_CLIENT || !affects_anybody(l)))
            store_layer_remove(g, l);
    }
    return id;
}
