/* SPDX-License-Identifier: Apache-2.0 */
/* The progress of simulated replicas and of the AOF: see store_durability.h. */
#include "sim/world/machines/store_durability.h"

#include "sim/world/digest_words.h"
#include "sim/world/machines/network.h"
#include "sim/world/machines/store_effects.h"

static uint64_t synced_offset(const struct muster_world *w, uint32_t instance)
{
    const struct store *st = &w->store;
    if (w->scenario->store.persistence != MUSTER_PERSIST_EVERYSEC)
        return UINT64_MAX;
    if (st->image && instance == st->master)
        return st->image_offset;
    return muster_copy_synced(&st->at[instance].progress, w->now / MUSTER_MILLISECOND);
}

static bool has_acknowledged(struct muster_world *w, uint32_t replica, uint64_t offset)
{
    struct store_instance *at = &w->store.at[replica];
    if (at->acknowledged < offset && at->progress.received >= offset &&
        !network_blocked(w, endpoint_of_store(w, replica), endpoint_of_store(w, w->store.master)))
        at->acknowledged = at->progress.received;
    return at->acknowledged >= offset;
}

struct muster_durability store_durability(void *world, const struct muster_redis *r,
                                          uint64_t offset)
{
    struct muster_world *w = world;
    const struct store *st = &w->store;
    const bool is_primary = r == st->at[st->master].redis; /* only its AOF can lag */
    struct muster_durability d = {.has_aof = w->scenario->store.persistence != MUSTER_PERSIST_NONE};
    d.is_synced = d.has_aof && (!is_primary || synced_offset(w, st->master) >= offset);
    for (uint32_t i = 0; is_primary && i < st->count; i++) {
        if (i == st->master || st->at[i].detached || st->at[i].needs_resync ||
            store_meet_fault(w, MUSTER_STORE_CRASH, i, STORE_ANY_CLIENT))
            continue;
        d.connected++;
        if (!has_acknowledged(w, i, offset))
            continue;
        d.acknowledged++;
        d.synced += d.has_aof && synced_offset(w, i) >= offset;
    }
    return d;
}

void store_received(struct muster_world *w, uint32_t instance, uint64_t offset)
{
    struct store_instance *at = &w->store.at[instance];
    muster_copy_advance(&at->progress, offset, w->now / MUSTER_MILLISECOND);
    if (!w->blocked[way(w, endpoint_of_store(w, instance), endpoint_of_store(w, w->store.master))])
        at->acknowledged = offset;
}

void store_resynced(struct muster_world *w, uint32_t instance)
{
    struct store *st = &w->store;
    struct store_instance *at = &st->at[instance];
    at->needs_resync = false;
    at->acknowledged = muster_redis_offset(st->at[st->master].redis);
    at->progress = (struct muster_copy_progress){.received = at->acknowledged};
    if (instance == st->master)
        st->image_offset = at->acknowledged;
}

void store_durability_digest(const struct muster_world *w, struct muster_digest *d)
{
    const struct store *st = &w->store;
    const struct muster_redis *primary = st->at[st->master].redis;
    for (uint32_t i = 0; i < st->count; i++) {
        const struct store_instance *at = &st->at[i];
        for (uint32_t p = 0; at->up && !at->detached && p < w->process_count; p++) {
            const uint64_t offset = muster_redis_client_offset(primary, p);
            if (i != st->master && offset > at->acknowledged)
                DIGEST_WORDS(d, i, p, muster_time_since(offset, at->progress.received));
            if (offset > synced_offset(w, i))
                DIGEST_WORDS(d, i, p, w->now % MUSTER_SECOND);
        }
    }
}
