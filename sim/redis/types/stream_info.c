/* SPDX-License-Identifier: Apache-2.0 */
/* XINFO */
#include "sim/redis/types/stream_entries.h"

static void put_name(struct muster_call *c, const char *name)
{
    muster_reply_bulk(c, muster_text(name));
}

static void put_number(struct muster_call *c, const char *name, int64_t v)
{
    put_name(c, name);
    muster_reply_integer(c, v);
}

static void put_id(struct muster_call *c, const char *name, struct muster_stream_id id)
{
    put_name(c, name);
    muster_reply_id(c, id);
}

/* False after replying why not. */
static bool lookup(struct muster_call *c, uint32_t *n)
{
    if (!muster_lookup_own(c, c->argv[2], n))
        return false;
    if (!*n)
        muster_reply_error(c, "ERR no such key");
    return *n;
}

/* How many entries a group has read and has still to read, where counting can tell it. */
static void put_progress(struct muster_call *c, uint32_t n, uint32_t g)
{
    const struct muster_keyspace *k = c->r->keys;
    struct muster_group group = muster_group_get(k, g);
    struct muster_stream s = muster_stream_get(k, n);
    put_name(c, "entries-read");
    if (group.read == -1)
        muster_flat_nil(c->reply);
    else
        muster_reply_integer(c, group.read);
    put_name(c, "lag");
    int64_t read = group.read;
    if (read == -1 || muster_stream_has_gaps(k, n, group.last))
        read = muster_stream_position(k, n, group.last);
    if (!s.added)
        muster_reply_integer(c, 0);
    else if (read == -1)
        muster_flat_nil(c->reply);
    else
        muster_reply_integer(c, (int64_t)s.added - read);
}

static uint32_t count_of(const struct muster_keyspace *k, uint32_t n)
{
    return n ? muster_keyspace_entry(k, n)->count : 0;
}

void muster_run_xinfo_groups(struct muster_call *c)
{
    uint32_t n;
    const struct muster_keyspace *k = c->r->keys;
    if (!lookup(c, &n))
        return;
    uint32_t groups = muster_keyspace_entry(k, n)->child;
    muster_flat_array(c->reply, count_of(k, groups));
    for (uint32_t g = groups ? muster_tree_at(k, groups, 0) : 0; g; g = muster_tree_next(k, g)) {
        muster_reply_many(c, MUSTER_REPLY_MAP, 12);
        put_name(c, "name");
        muster_reply_bulk(c, muster_keyspace_key(k, g));
        put_number(c, "consumers", count_of(k, muster_keyspace_entry(k, g)->child));
        put_number(c, "pending", count_of(k, muster_group_pending(k, g)));
        put_id(c, "last-delivered-id", muster_group_get(k, g).last);
        put_progress(c, n, g);
    }
}

void muster_run_xinfo_consumers(struct muster_call *c)
{
    uint32_t n;
    struct muster_keyspace *k = c->r->keys;
    if (!lookup(c, &n))
        return;
    uint32_t g = muster_child_member(k, n, c->argv[3], false, c->argv[3]);
    if (!g) {
        muster_reply_errorf2(c, "NOGROUP No such consumer group '%s' for key name '%s'", c->argv[3],
                             c->argv[2]);
        return;
    }
    uint32_t consumers = muster_keyspace_entry(k, g)->child;
    muster_consumers_count(k, g);
    muster_flat_array(c->reply, count_of(k, consumers));
    for (uint32_t m = muster_tree_at(k, consumers, 0); m; m = muster_tree_next(k, m)) {
        const struct muster_keyspace_entry *e = muster_keyspace_entry(k, m);
        muster_reply_many(c, MUSTER_REPLY_MAP, 6);
        put_name(c, "name");
        muster_reply_bulk(c, muster_keyspace_key(k, m));
        put_number(c, "pending", e->prev);
        put_number(c, "idle", c->r->now_ms > e->expires ? (int64_t)(c->r->now_ms - e->expires) : 0);
    }
}

/* --- XINFO STREAM key [FULL [COUNT n]] --- */

static void put_entry(struct muster_call *c, const char *name, uint32_t m)
{
    put_name(c, name);
    if (m)
        muster_reply_entry(c, m);
    else
        muster_flat_nil(c->reply);
}

/* id, [consumer,] time, count: of one consumer's, or of all that is pending. */
static void put_pending(struct muster_call *c, uint32_t g, const struct muster_bytes *consumer,
                        int64_t most)
{
    const struct muster_keyspace *k = c->r->keys;
    uint32_t count = 0;
    put_name(c, "pending");
    size_t mark = muster_reply_begin(c, MUSTER_FLAT_ARRAY);
    uint32_t p = muster_tree_at(k, muster_group_pending(k, g), 0);
    for (; p && (!most || count < most); p = muster_tree_next(k, p)) {
        struct muster_pending pending = muster_pending_get(k, p);
        if (consumer && !muster_bytes_same(*consumer, muster_pending_consumer(k, p)))
            continue;
        muster_flat_array(c->reply, consumer ? 3 : 4);
        muster_reply_id(c, muster_entry_id(k, p));
        if (!consumer)
            muster_reply_bulk(c, muster_pending_consumer(k, p));
        muster_reply_integer(c, (int64_t)pending.delivered_ms);
        muster_reply_integer(c, (int64_t)pending.deliveries);
        count++;
    }
    muster_reply_end(c, mark, count);
}

static void put_group(struct muster_call *c, uint32_t n, uint32_t g, int64_t most)
{
    struct muster_keyspace *k = c->r->keys;
    uint32_t consumers = muster_keyspace_entry(k, g)->child;
    muster_reply_many(c, MUSTER_REPLY_MAP, 14);
    put_name(c, "name");
    muster_reply_bulk(c, muster_keyspace_key(k, g));
    put_id(c, "last-delivered-id", muster_group_get(k, g).last);
    put_progress(c, n, g);
    put_number(c, "pel-count", count_of(k, muster_group_pending(k, g)));
    put_pending(c, g, NULL, most);
    put_name(c, "consumers");
    muster_flat_array(c->reply, count_of(k, consumers));
    muster_consumers_count(k, g);
    for (uint32_t m = muster_tree_at(k, consumers, 0); m; m = muster_tree_next(k, m)) {
        struct muster_bytes name = muster_keyspace_key(k, m);
        muster_reply_many(c, MUSTER_REPLY_MAP, 8);
        put_name(c, "name");
        muster_reply_bulk(c, name);
        put_number(c, "seen-time", (int64_t)muster_keyspace_entry(k, m)->expires);
        put_number(c, "pel-count", muster_keyspace_entry(k, m)->prev);
        put_pending(c, g, &name, most);
    }
}

static void put_all(struct muster_call *c, uint32_t n, int64_t most)
{
    const struct muster_keyspace *k = c->r->keys;
    uint32_t count = 0;
    put_name(c, "entries");
    size_t mark = muster_reply_begin(c, MUSTER_FLAT_ARRAY);
    for (uint32_t m = muster_tree_at(k, n, 0); m && (!most || count < most);
         m = muster_tree_next(k, m), count++)
        muster_reply_entry(c, m);
    muster_reply_end(c, mark, count);
    uint32_t groups = muster_keyspace_entry(k, n)->child;
    put_name(c, "groups");
    muster_flat_array(c->reply, count_of(k, groups));
    for (uint32_t g = groups ? muster_tree_at(k, groups, 0) : 0; g; g = muster_tree_next(k, g))
        put_group(c, n, g, most);
}

void muster_run_xinfo_stream(struct muster_call *c)
{
    uint32_t n;
    int64_t most = 10;
    const struct muster_keyspace *k = c->r->keys;
    if (!lookup(c, &n))
        return;
    bool full = c->argc > 3;
    if (full && ((c->argc != 4 && c->argc != 6) || !muster_text_is(c->argv[3], "full") ||
                 (c->argc == 6 && !muster_text_is(c->argv[4], "count")))) {
        muster_reply_errorf(c,
                            "ERR unknown subcommand or wrong number of arguments for '%s'. Try "
                            "XINFO HELP.",
                            c->argv[1]);
        return;
    }
    if (c->argc == 6 && !muster_argument_integer(c, 5, &most))
        return;
    struct muster_stream s = muster_stream_get(k, n);
    uint32_t length = count_of(k, n);
    uint32_t first = muster_tree_at(k, n, 0);
    muster_reply_many(c, MUSTER_REPLY_MAP, full ? 18 : 20);
    put_number(c, "length", length);
    put_number(c, "radix-tree-keys", (length + 99) / 100); /* as if every node were full */
    put_number(c, "radix-tree-nodes", (length + 99) / 100 + 1);
    put_id(c, "last-generated-id", s.last);
    put_id(c, "max-deleted-entry-id", s.deleted);
    put_number(c, "entries-added", (int64_t)s.added);
    put_id(c, "recorded-first-entry-id", first ? muster_entry_id(k, first) : MUSTER_ID_LEAST);
    if (full) {
        put_all(c, n, most < 0 ? 10 : most);
        return;
    }
    put_number(c, "groups", count_of(k, muster_keyspace_entry(k, n)->child));
    put_entry(c, "first-entry", first);
    put_entry(c, "last-entry", length ? muster_tree_at(k, n, length - 1) : 0);
}
