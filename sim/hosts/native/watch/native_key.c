/* SPDX-License-Identifier: Apache-2.0 */
/* `leads: {key: …}`: the leader is the node that the key names, or that has written its value. */
#include "sim/hosts/native/native_run.h"

#include "sim/redis/keys/keyspace.h"
#include "sim/world/world_inside.h"

#define XXH_INLINE_ALL
#include <xxhash.h>

/* Empty if the key is missing or no string, or if Redis is down. */
static struct muster_bytes read_key(const struct muster_world *w, const char *key)
{
    const struct store_instance *primary = &w->store.at[w->store.master];
    const struct muster_keyspace *k = muster_redis_keyspace(primary->redis);
    const uint32_t found = muster_keyspace_find(k, muster_database(0), muster_text_bytes(key));
    const struct muster_keyspace_entry *e = found ? muster_keyspace_entry(k, found) : NULL;
    if (!primary->up || !e || e->type != MUSTER_ENTRY_STRING ||
        (e->expires && e->expires < store_wall_ms(w, w->store.master)))
        return (struct muster_bytes){0};
    return muster_keyspace_value(k, found);
}

static bool competes_for(const struct native_node *n, const char *key)
{
    return n->config->leads.key && strcmp(n->config->leads.key, key) == 0;
}

static void update(struct native_run *run, const char *key, const struct native_node *writer,
                   uint64_t *value)
{
    struct native_node *owner = NULL;
    const struct muster_bytes text = read_key(run->world, key);
    const uint64_t hash = text.size > 0 ? XXH64(text.at, text.size, 0) : 0;
    for (uint32_t p = 0; hash && p < run->scenario->members; p++) {
        struct native_node *n = &run->node[p];
        const bool competes = competes_for(n, key);
        if (competes && writer && hash != *value &&
            (n->machine == writer || n->now.key_value == hash))
            n->now.key_value = n->machine == writer ? hash : 0;
        if (muster_text_equal(text, n->name) ||
            (competes && muster_text_equal(text, n->machine->name)) ||
            (competes && !owner && n->now.key_value == hash))
            owner = n;
    }
    *value = hash;
    for (uint32_t p = 0; p < run->scenario->members; p++)
        if (&run->node[p] != owner && competes_for(&run->node[p], key))
            leader_set(&run->leaders, p, false, 0);
    if (owner && owner->now.phase == NODE_RUNS && competes_for(owner, key))
        leader_set(&run->leaders, owner->index, true, 0);
}

void native_key_update(struct native_run *run, struct native_node *writer, uint64_t *values)
{
    const struct muster_service_config *c;
    for (uint32_t i = 0; (c = muster_service_config_at(run->scenario, i)); i++)
        if (c->leads.key)
            update(run, c->leads.key, writer, &values[i]);
}
