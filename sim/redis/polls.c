/* SPDX-License-Identifier: Apache-2.0 */
/* The MGETs that clients repeat: see polls.h. */
#include "sim/redis/polls.h"

#define ARGUMENTS_MOST 1024
#define ARGUMENT_BYTES 96 /* on average */

/* A poll names a key for each member, which is two clients, and a few others. */
static uint32_t arguments_most(const struct muster_redis *r)
{
    const uint32_t most = r->limits.clients / 2 + 8;
    return most < ARGUMENTS_MOST ? most : ARGUMENTS_MOST;
}

bool muster_polls_create(struct muster_redis *r, struct muster_arena *a)
{
    const size_t most = arguments_most(r);
    for (uint32_t i = 0; i < MUSTER_REDIS_POLLS; i++) {
        struct muster_poll *p = &r->polls[i];
        p->flat = muster_arena_take(a, most * ARGUMENT_BYTES);
        p->argv = muster_arena_take(a, most * sizeof(p->argv[0]));
        p->entry = muster_arena_take(a, most * sizeof(p->entry[0]));
        if (!p->flat || !p->argv || !p->entry)
            return false;
    }
    return true;
}

void muster_poll_keep(struct muster_redis *r, struct muster_bytes flat, uint32_t argc)
{
    if (argc > arguments_most(r) || flat.size > (size_t)arguments_most(r) * ARGUMENT_BYTES)
        return;
    struct muster_poll *p = &r->polls[r->oldest_poll];
    r->oldest_poll = (r->oldest_poll + 1) % MUSTER_REDIS_POLLS;
    memcpy(p->flat, flat.at, flat.size);
    p->size = flat.size;
    p->argc = muster_argv_split((struct muster_bytes){p->flat, p->size}, p->argv, argc);
    p->has_entries = false;
}

const uint32_t *muster_poll_entries(const struct muster_redis *r, struct muster_poll *p)
{
    const uint64_t version = muster_keyspace_version(r->keys);
    if (p->has_entries && p->version == version && p->database == r->database)
        return p->entry;
    for (uint32_t i = 1; i < p->argc; i++)
        p->entry[i] = muster_keyspace_find(r->keys, r->database, p->argv[i]);
    p->has_entries = true;
    p->version = version;
    p->database = r->database;
    return p->entry;
}
