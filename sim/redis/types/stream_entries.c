/* SPDX-License-Identifier: Apache-2.0 */
/* What a stream is made of: see stream_entries.h. */
#include "sim/redis/types/stream_entries.h"

#include <assert.h>

/* --- entries --- */

/* Names of entries: two numbers, so that their order as bytes is that of the IDs. */
static void put_id(uint8_t name[16], struct muster_stream_id id)
{
    for (int i = 0; i < 8; i++) {
        name[i] = (uint8_t)(id.ms >> (56 - 8 * i));
        name[8 + i] = (uint8_t)(id.seq >> (56 - 8 * i));
    }
}

struct muster_stream_id muster_entry_id(const struct muster_keyspace *k, uint32_t m)
{
    struct muster_bytes name = muster_keyspace_key(k, m);
    struct muster_stream_id id = {0, 0};
    assert(name.size == 16);
    for (int i = 0; i < 8; i++) {
        id.ms = id.ms << 8 | name.at[i];
        id.seq = id.seq << 8 | name.at[8 + i];
    }
    return id;
}

static bool is_before(const struct muster_keyspace *k, uint32_t m, const void *what)
{
    return memcmp(muster_keyspace_key(k, m).at, what, 16) < 0;
}

uint32_t muster_entry_from(const struct muster_keyspace *k, uint32_t n, struct muster_stream_id id)
{
    uint8_t name[16];
    put_id(name, id);
    return muster_tree_at(k, n, muster_tree_search(k, n, is_before, name));
}

uint32_t muster_entry_find(const struct muster_keyspace *k, uint32_t n, struct muster_stream_id id)
{
    uint32_t m = muster_entry_from(k, n, id);
    return m && muster_id_compare(muster_entry_id(k, m), id) == 0 ? m : 0;
}

uint32_t muster_entry_add(struct muster_keyspace *k, uint32_t n, struct muster_stream_id id,
                          struct muster_bytes value)
{
    uint8_t name[16];
    put_id(name, id);
    struct muster_bytes key = {name, sizeof(name)};
    uint32_t m = muster_keyspace_add(k, n, key, MUSTER_ENTRY_ITEM, value);
    if (m)
        muster_tree_insert(k, n, muster_tree_search(k, n, is_before, name), m);
    return m;
}

void muster_reply_entry(struct muster_call *c, uint32_t m)
{
    struct muster_bytes fields = muster_keyspace_value(c->r->keys, m);
    muster_flat_array(c->reply, 2);
    muster_reply_id(c, muster_entry_id(c->r->keys, m));
    muster_reply_flat(c, fields);
}

/* --- the values of streams and groups --- */

uint32_t muster_stream_make(struct muster_call *c, struct muster_bytes key)
{
    const struct muster_stream s = {.added = 0};
    return muster_keyspace_put(c->r->keys, c->r->database, key, MUSTER_ENTRY_STREAM,
                               (struct muster_bytes){(const uint8_t *)&s, sizeof(s)});
}

struct muster_stream muster_stream_get(const struct muster_keyspace *k, uint32_t n)
{
    struct muster_stream s;
    assert(muster_keyspace_value(k, n).size == sizeof(s));
    memcpy(&s, muster_keyspace_value(k, n).at, sizeof(s));
    return s;
}

void muster_stream_set(struct muster_keyspace *k, uint32_t n, const struct muster_stream *s)
{
    bool done = muster_keyspace_store(k, n, (struct muster_bytes){(const uint8_t *)s, sizeof(*s)});
    assert(done); /* it replaces one of the same size */
}

struct muster_group muster_group_get(const struct muster_keyspace *k, uint32_t g)
{
    struct muster_group group;
    memcpy(&group, muster_keyspace_value(k, g).at, sizeof(group));
    return group;
}

void muster_group_set(struct muster_keyspace *k, uint32_t g, const struct muster_group *group)
{
    struct muster_bytes value = {(const uint8_t *)group, sizeof(*group)};
    bool done = muster_keyspace_store(k, g, value);
    assert(done);
}

/* --- members by name --- */

static bool is_named_before(const struct muster_keyspace *k, uint32_t m, const void *what)
{
    return muster_bytes_compare(muster_keyspace_key(k, m), *(const struct muster_bytes *)what) < 0;
}

uint32_t muster_child_member(struct muster_keyspace *k, uint32_t n, struct muster_bytes name,
                             bool make, struct muster_bytes value)
{
    uint32_t child = muster_keyspace_entry(k, n)->child;
    uint32_t m = child ? muster_keyspace_find(k, child, name) : 0;
    if (m || !make)
        return m;
    if (!child)
        child = muster_keyspace_add(k, n, MUSTER_NOTHING, MUSTER_ENTRY_INDEX, MUSTER_NOTHING);
    muster_keyspace_entry(k, n)->child = child;
    m = child ? muster_keyspace_put(k, child, name, MUSTER_ENTRY_STRING, value) : 0;
    if (m)
        muster_tree_insert(k, child, muster_tree_search(k, child, is_named_before, &name), m);
    return m;
}

bool muster_argument_group(struct muster_call *c, uint32_t i, struct muster_bytes name, uint32_t *n,
                           uint32_t *g)
{
    if (!muster_lookup_own(c, c->argv[i], n))
        return false;
    *g = *n ? muster_child_member(c->r->keys, *n, name, false, name) : 0;
    return true;
}

uint32_t muster_consumer_seen(struct muster_call *c, uint32_t g, struct muster_bytes name)
{
    uint32_t consumer = muster_child_member(c->r->keys, g, name, true, MUSTER_NOTHING);
    if (consumer)
        muster_keyspace_entry(c->r->keys, consumer)->expires = c->r->now_ms;
    return consumer;
}

/* --- positions --- */

bool muster_stream_has_gaps(const struct muster_keyspace *k, uint32_t n,
                            struct muster_stream_id from)
{
    struct muster_stream s = muster_stream_get(k, n);
    uint32_t first = muster_tree_at(k, n, 0);
    return first && muster_id_compare(s.deleted, MUSTER_ID_LEAST) != 0 &&
           muster_id_compare(muster_entry_id(k, first), s.deleted) <= 0 &&
           muster_id_compare(from, s.deleted) <= 0;
}

int64_t muster_stream_position(const struct muster_keyspace *k, uint32_t n,
                               struct muster_stream_id id)
{
    struct muster_stream s = muster_stream_get(k, n);
    uint32_t first = muster_tree_at(k, n, 0);
    int64_t count = muster_keyspace_entry(k, n)->count;
    int order = muster_id_compare(id, s.last);
    if (!s.added)
        return 0;
    if ((!first && order <= 0) || order == 0)
        return (int64_t)s.added;
    if (order > 0 || !first)
        return -1;
    struct muster_stream_id least = muster_entry_id(k, first);
    bool whole = muster_id_compare(s.deleted, MUSTER_ID_LEAST) == 0 ||
                 muster_id_compare(s.deleted, least) < 0;
    int from_first = muster_id_compare(id, least);
    return whole && from_first <= 0 ? (int64_t)s.added - count + (from_first == 0) : -1;
}

/* --- what is pending --- */

struct muster_pending muster_pending_get(const struct muster_keyspace *k, uint32_t p)
{
    struct muster_pending pending;
    memcpy(&pending, muster_keyspace_value(k, p).at, sizeof(pending));
    return pending;
}

struct muster_bytes muster_pending_consumer(const struct muster_keyspace *k, uint32_t p)
{
    struct muster_bytes value = muster_keyspace_value(k, p);
    return (struct muster_bytes){value.at + sizeof(struct muster_pending),
                                 value.size - sizeof(struct muster_pending)};
}

/* XCLAIM key group consumer 0 id TIME t RETRYCOUNT n FORCE JUSTID LASTID last */
static void stream_claim(struct muster_call *c, const struct muster_delivery *d,
                         struct muster_stream_id id, struct muster_pending pending)
{
    char rooms[2][48];
    char numbers[2][24];
    struct muster_group group = muster_group_get(c->r->keys, d->group);
    const struct muster_bytes argv[14] = {
        muster_text("XCLAIM"),
        d->key,
        d->group_name,
        d->consumer,
        muster_text("0"),
        muster_id_text(id, rooms[0]),
        muster_text("TIME"),
        muster_integer_text((int64_t)pending.delivered_ms, numbers[0]),
        muster_text("RETRYCOUNT"),
        muster_integer_text((int64_t)pending.deliveries, numbers[1]),
        muster_text("FORCE"),
        muster_text("JUSTID"),
        muster_text("LASTID"),
        muster_id_text(group.last, rooms[1]),
    };
    muster_stream(c, 14, argv);
}

bool muster_deliver(struct muster_call *c, const struct muster_delivery *d,
                    struct muster_stream_id id, struct muster_pending pending)
{
    struct muster_keyspace *k = c->r->keys;
    uint32_t list = muster_group_pending(k, d->group);
    uint32_t p = muster_entry_find(k, list, id);
    if (!p)
        p = muster_entry_add(k, list, id, (struct muster_bytes){NULL, 0});
    uint32_t size = (uint32_t)(sizeof(pending) + d->consumer.size);
    uint8_t *at = p ? muster_keyspace_resize(k, p, size) : NULL;
    if (!at) {
        if (p)
            muster_keyspace_remove(k, p);
        return false;
    }
    memcpy(at, &pending, sizeof(pending));
    if (d->consumer.size)
        memcpy(at + sizeof(pending), d->consumer.at, d->consumer.size);
    stream_claim(c, d, id, pending);
    return true;
}

void muster_stream_group(struct muster_call *c, const struct muster_delivery *d)
{
    char room[48];
    char number[24];
    struct muster_group group = muster_group_get(c->r->keys, d->group);
    const struct muster_bytes argv[7] = {
        muster_text("XGROUP"),
        muster_text("SETID"),
        d->key,
        d->group_name,
        muster_id_text(group.last, room),
        muster_text("ENTRIESREAD"),
        muster_integer_text(group.read, number),
    };
    muster_stream(c, 7, argv);
}
