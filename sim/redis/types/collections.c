/* SPDX-License-Identifier: Apache-2.0 */
/* Commands on hashes and sets, and those that ask the same of lists, sorted sets and streams. A
 * member of a set is a field without a value. */
#include "sim/redis/call.h"

#include <assert.h>

/* HSET, SADD: store argv[2..] in steps of one or two; *changed counts what the reply counts.
 * When the keyspace is full, what was stored before stays and is told to the stream. */
static void add(struct muster_call *c, uint32_t step)
{
    uint32_t n;
    struct muster_keyspace *k = c->r->keys;
    if (!muster_lookup_own(c, c->argv[1], &n))
        return;
    if (!n)
        n = muster_make(c, c->argv[1]);
    int64_t added = 0;
    bool changed = false;
    uint32_t i = 2;
    for (; n && i < c->argc; i += step) {
        const uint32_t before = muster_count(c, n);
        struct muster_bytes value = step == 2 ? c->argv[i + 1] : MUSTER_NOTHING;
        bool stays = step == 1 && muster_member(c, n, c->argv[i]);
        if (!stays && !muster_keyspace_put(k, n, c->argv[i], MUSTER_ENTRY_STRING, value))
            break;
        bool is_new = muster_count(c, n) > before;
        added += is_new;
        changed = changed || is_new || step == 2;
    }
    if (n)
        muster_drop_empty(c, n);
    if (changed) {
        muster_touch(c->r, c->argv[1]);
        muster_stream(c, i, c->argv);
    }
    if (i < c->argc)
        muster_reply_error(c, MUSTER_OOM);
    else if (c->command->name[1] == 'm')
        muster_reply_ok(c);
    else
        muster_reply_integer(c, added);
}

/* HSET, HMSET */
void muster_run_hset(struct muster_call *c)
{
    if (c->argc % 2)
        muster_reply_errorf(c, "ERR wrong number of arguments for '%s' command",
                            muster_text(c->command->name));
    else
        add(c, 2);
}

MUSTER_COMMAND(sadd, add(c, 1))

/* HDEL, SREM, ZREM */
MUSTER_VALUE_COMMAND(remove)
{
    int64_t removed = 0;
    for (uint32_t i = 2; n && i < c->argc; i++) {
        uint32_t m = muster_member(c, n, c->argv[i]);
        if (!m)
            continue;
        muster_keyspace_remove(c->r->keys, m);
        removed++;
    }
    if (removed) {
        muster_drop_empty(c, n);
        muster_changed(c);
    }
    muster_reply_integer(c, removed);
}

MUSTER_VALUE_COMMAND(hget)
{
    muster_reply_value(c, muster_member(c, n, c->argv[2]));
}

MUSTER_VALUE_COMMAND(hmget)
{
    muster_flat_array(c->reply, c->argc - 2);
    for (uint32_t i = 2; i < c->argc; i++)
        muster_reply_value(c, muster_member(c, n, c->argv[i]));
}

static void reply_members(struct muster_call *c, uint32_t n, bool values)
{
    const struct muster_keyspace *k = c->r->keys;
    uint32_t m = muster_keyspace_entry(k, n)->first;
    while (m) {
        const struct muster_bytes name = muster_keyspace_key(k, m);
        const struct muster_bytes value = muster_keyspace_value(k, m);
        m = muster_entry(k, m)->next;
        muster_reply_bulk(c, name);
        if (values)
            muster_reply_bulk(c, value);
    }
}

/* HGETALL, SMEMBERS: in the order of insertion. */
static void list(struct muster_call *c, bool values)
{
    uint32_t n;
    struct muster_listing *last = &c->r->listing;
    if (!muster_lookup_own(c, c->argv[1], &n))
        return;
    const uint32_t count = muster_count(c, n);
    const uint64_t version = muster_keyspace_version(c->r->keys);
    muster_reply_many(c, values ? MUSTER_REPLY_MAP : MUSTER_REPLY_SET, values ? 2 * count : count);
    if (!n)
        return;
    if (last->entry == n && last->version == version) {
        muster_reply_flat(c, (struct muster_bytes){last->flat, last->size});
        return;
    }
    const size_t mark = c->reply->used;
    reply_members(c, n, values);
    if (c->reply->full || c->reply->used - mark > sizeof(last->flat))
        return;
    last->entry = n;
    last->version = version;
    last->size = c->reply->used - mark;
    memcpy(last->flat, c->reply->at + mark, last->size);
}

MUSTER_COMMAND(hgetall, list(c, true))
MUSTER_COMMAND(smembers, list(c, false))

/* HEXISTS, SISMEMBER */
MUSTER_VALUE_COMMAND(contains)
{
    muster_reply_integer(c, muster_member(c, n, c->argv[2]) != 0);
}

/* HLEN, SCARD, ZCARD, LLEN, XLEN */
MUSTER_VALUE_COMMAND(length)
{
    muster_reply_integer(c, muster_count(c, n));
}

MUSTER_VALUE_COMMAND(smismember)
{
    muster_flat_array(c->reply, c->argc - 2);
    for (uint32_t i = 2; i < c->argc; i++)
        muster_reply_integer(c, muster_member(c, n, c->argv[i]) != 0);
}

void muster_run_smove(struct muster_call *c)
{
    uint32_t from;
    uint32_t to;
    struct muster_keyspace *k = c->r->keys;
    if (!muster_lookup(c, c->argv[1])) {
        muster_reply_integer(c, 0);
        return;
    }
    if (!muster_lookup_own(c, c->argv[1], &from) || !muster_lookup_own(c, c->argv[2], &to))
        return;
    uint32_t m = muster_member(c, from, c->argv[3]);
    if (m && from != to) {
        if (!to)
            to = muster_make(c, c->argv[2]);
        bool there = muster_member(c, to, c->argv[3]);
        if (!to || !muster_keyspace_put(k, to, c->argv[3], MUSTER_ENTRY_STRING, MUSTER_NOTHING)) {
            if (to)
                muster_drop_empty(c, to);
            muster_reply_error(c, MUSTER_OOM);
            return;
        }
        muster_keyspace_remove(k, m);
        muster_touch(c->r, c->argv[1]);
        if (!there)
            muster_touch(c->r, c->argv[2]);
        muster_stream_verbatim(c);
        muster_drop_empty(c, from);
    }
    muster_reply_integer(c, m != 0);
}
