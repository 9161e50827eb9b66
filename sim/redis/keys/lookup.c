/* SPDX-License-Identifier: Apache-2.0 */
/* The keyspace as a command sees it: see call.h. */
#include "sim/redis/call.h"

/* A replica hides what has expired and waits for the master's DEL; a master removes it and says
 * so. */
uint32_t muster_lookup_expired(struct muster_call *c, struct muster_bytes key, uint32_t n)
{
    struct muster_redis *r = c->r;
    if (c->applied)
        return n;
    if (muster_redis_is_replica(r))
        return 0;
    muster_keyspace_remove(r->keys, n);
    muster_touch(r, key);
    muster_stream_expired(r, c->stream, key);
    return 0;
}

static enum muster_entry_type own_type(const struct muster_command *command)
{
    static const struct {
        uint32_t group;
        enum muster_entry_type type;
    } types[] = {
        {MUSTER_GROUP_HASH, MUSTER_ENTRY_HASH},     {MUSTER_GROUP_SET, MUSTER_ENTRY_SET},
        {MUSTER_GROUP_LIST, MUSTER_ENTRY_LIST},     {MUSTER_GROUP_SORTEDSET, MUSTER_ENTRY_SORTED},
        {MUSTER_GROUP_STREAM, MUSTER_ENTRY_STREAM},
    };
    for (size_t i = 0; i < sizeof(types) / sizeof(types[0]); i++)
        if (command->groups & types[i].group)
            return types[i].type;
    return MUSTER_ENTRY_STRING; /* bitmaps are strings */
}

bool muster_lookup_own(struct muster_call *c, struct muster_bytes key, uint32_t *n)
{
    struct muster_redis *r = c->r;
    if (!muster_keyspace_is_key(r->keys, r->own_guess, r->database, key))
        r->own_guess = muster_keyspace_find(r->keys, r->database, key);
    *n = muster_unless_expired(c, key, r->own_guess);
    if (!*n || muster_entry(r->keys, *n)->type == own_type(c->command))
        return true;
    if (c->only && muster_counts(c, key)) { /* it waits on for a value of its type */
        *n = 0;
        return true;
    }
    return muster_reply_error(c, MUSTER_WRONGTYPE);
}

uint32_t muster_make(struct muster_call *c, struct muster_bytes key)
{
    return muster_keyspace_put(c->r->keys, c->r->database, key, own_type(c->command),
                               MUSTER_NOTHING);
}

void muster_drop_empty(struct muster_call *c, uint32_t n)
{
    if (muster_keyspace_entry(c->r->keys, n)->count == 0)
        muster_keyspace_remove(c->r->keys, n);
}

uint32_t muster_result_open(struct muster_call *c, enum muster_entry_type type)
{
    uint32_t scratch = muster_database(MUSTER_DATABASE_SCRATCH);
    return muster_keyspace_put(c->r->keys, scratch, muster_text("result"), type, MUSTER_NOTHING);
}

void muster_result_store(struct muster_call *c, uint32_t n, struct muster_bytes key)
{
    struct muster_keyspace *k = c->r->keys;
    bool string = muster_keyspace_entry(k, n)->type == MUSTER_ENTRY_STRING;
    uint32_t count = string ? (uint32_t)muster_keyspace_value(k, n).size : muster_count(c, n);
    uint32_t old = muster_lookup(c, key);
    if (old) {
        muster_keyspace_remove(k, old);
        muster_touch(c->r, key);
    }
    if (count && !muster_keyspace_rename(k, n, c->r->database, key)) {
        muster_keyspace_remove(k, n);
        muster_reply_error(c, MUSTER_OOM);
        return;
    }
    if (count) {
        muster_touch(c->r, key);
        muster_stream_verbatim(c);
    } else {
        muster_keyspace_remove(k, n);
        if (old)
            muster_stream_del(c->r, c->stream, key);
    }
    muster_reply_integer(c, count);
}
