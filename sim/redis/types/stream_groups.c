/* SPDX-License-Identifier: Apache-2.0 */
/* Consumer groups: making them, acknowledging, and what is pending. */
#include "sim/redis/types/stream_entries.h"

/* --- XGROUP: the key is argument 2, the group argument 3 --- */

struct options {
    bool make_stream;
    int64_t read;
};

static bool refuse(struct muster_call *c)
{
    return muster_reply_errorf(c,
                               "ERR unknown subcommand or wrong number of arguments for '%s'. Try "
                               "XGROUP HELP.",
                               c->argv[1]);
}

static bool read_options(struct muster_call *c, bool creates, struct options *o)
{
    o->read = -1;
    for (uint32_t i = 5; i < c->argc; i++) {
        if (creates && muster_text_is(c->argv[i], "mkstream")) {
            o->make_stream = true;
        } else if (i + 1 < c->argc && muster_text_is(c->argv[i], "entriesread")) {
            if (!muster_argument_integer(c, ++i, &o->read))
                return false;
            if (o->read < -1)
                return muster_reply_error(c, "ERR value for ENTRIESREAD must be positive or -1");
        } else {
            return refuse(c);
        }
    }
    return true;
}

/* False after replying that there is no such stream or, when it must be there, no such group. */
static bool lookup(struct muster_call *c, bool must, uint32_t *n, uint32_t *g)
{
    if (!muster_argument_group(c, 2, c->argv[3], n, g))
        return false;
    if (!*n)
        return muster_reply_error(
            c, "ERR The XGROUP subcommand requires the key to exist. Note that for "
               "CREATE you may want to use the MKSTREAM option to create an empty "
               "stream automatically.");
    if (*g || !must)
        return true;
    return muster_reply_errorf2(c, "NOGROUP No such consumer group '%s' for key name '%s'",
                                c->argv[3], c->argv[2]);
}

static bool read_last(struct muster_call *c, uint32_t n, bool ends, struct muster_stream_id *id)
{
    if (!muster_text_is(c->argv[4], "$"))
        return muster_argument_id(c, 4, 0, ends, id);
    *id = n ? muster_stream_get(c->r->keys, n).last : MUSTER_ID_LEAST;
    return true;
}

/* A group with what belongs to it; 0 when there is no room. */
static uint32_t make_group(struct muster_keyspace *k, uint32_t n, struct muster_bytes name,
                           const struct muster_group *group)
{
    struct muster_bytes value = {(const uint8_t *)group, sizeof(*group)};
    uint32_t g = muster_child_member(k, n, name, true, value);
    uint32_t consumers =
        g ? muster_keyspace_add(k, g, MUSTER_NOTHING, MUSTER_ENTRY_INDEX, MUSTER_NOTHING) : 0;
    if (consumers)
        muster_keyspace_entry(k, g)->child = consumers;
    uint32_t pending = consumers ? muster_keyspace_add(k, consumers, MUSTER_NOTHING,
                                                       MUSTER_ENTRY_INDEX, MUSTER_NOTHING)
                                 : 0;
    if (pending)
        muster_keyspace_entry(k, consumers)->child = pending;
    else if (g)
        muster_keyspace_remove(k, g);
    return pending ? g : 0;
}

void muster_run_xgroup_create(struct muster_call *c)
{
    uint32_t n = 0;
    uint32_t g = 0;
    struct options o = {0};
    struct muster_group group = {.read = -1};
    if (!read_options(c, true, &o))
        return;
    if (o.make_stream ? !muster_argument_group(c, 2, c->argv[3], &n, &g)
                      : !lookup(c, false, &n, &g))
        return;
    if (!read_last(c, n, false, &group.last))
        return;
    if (muster_error_if(c, g, "BUSYGROUP Consumer Group name already exists"))
        return;
    if (!n) {
        n = muster_stream_make(c, c->argv[2]);
        muster_touch(c->r, c->argv[2]);
    }
    group.read = o.read;
    if (muster_error_if(c, !n || !make_group(c->r->keys, n, c->argv[3], &group), MUSTER_OOM))
        return;
    muster_stream_verbatim(c);
    muster_reply_ok(c);
}

void muster_run_xgroup_setid(struct muster_call *c)
{
    uint32_t n;
    uint32_t g;
    struct options o = {0};
    struct muster_group group;
    if (!read_options(c, false, &o) || !lookup(c, true, &n, &g) ||
        !read_last(c, n, true, &group.last))
        return;
    group.read = o.read;
    muster_group_set(c->r->keys, g, &group);
    muster_stream_verbatim(c);
    muster_reply_ok(c);
}

void muster_run_xgroup_destroy(struct muster_call *c)
{
    uint32_t n;
    uint32_t g;
    if (!lookup(c, false, &n, &g))
        return;
    if (g) {
        muster_keyspace_remove(c->r->keys, g);
        muster_stream_verbatim(c);
        muster_ready(c->r, c->argv[2]); /* who waits in the group must hear of it */
    }
    muster_reply_integer(c, g != 0);
}

void muster_run_xgroup_createconsumer(struct muster_call *c)
{
    uint32_t n;
    uint32_t g;
    if (!lookup(c, true, &n, &g))
        return;
    bool there = muster_child_member(c->r->keys, g, c->argv[4], false, MUSTER_NOTHING);
    if (muster_error_if(c, !there && !muster_consumer_seen(c, g, c->argv[4]), MUSTER_OOM))
        return;
    if (!there)
        muster_stream_verbatim(c);
    muster_reply_integer(c, !there);
}

void muster_run_xgroup_delconsumer(struct muster_call *c)
{
    uint32_t n;
    uint32_t g;
    int64_t removed = 0;
    struct muster_keyspace *k = c->r->keys;
    if (!lookup(c, true, &n, &g))
        return;
    uint32_t consumer = muster_child_member(k, g, c->argv[4], false, MUSTER_NOTHING);
    uint32_t next = 0;
    for (uint32_t p = muster_tree_at(k, muster_group_pending(k, g), 0); consumer && p; p = next) {
        next = muster_tree_next(k, p);
        if (!muster_bytes_same(muster_pending_consumer(k, p), c->argv[4]))
            continue;
        muster_keyspace_remove(k, p);
        removed++;
    }
    if (consumer) {
        muster_keyspace_remove(k, consumer);
        muster_stream_verbatim(c);
    }
    muster_reply_integer(c, removed);
}

/* --- XACK --- */

void muster_run_xack(struct muster_call *c)
{
    uint32_t n;
    uint32_t g;
    int64_t count = 0;
    struct muster_stream_id id;
    struct muster_keyspace *k = c->r->keys;
    if (!muster_argument_group(c, 1, c->argv[2], &n, &g))
        return;
    for (uint32_t i = 3; g && i < c->argc; i++)
        if (!muster_argument_id(c, i, 0, false, &id))
            return;
    for (uint32_t i = 3; g && i < c->argc; i++) {
        (void)muster_text_id(c->argv[i], 0, false, &id);
        uint32_t p = muster_entry_find(k, muster_group_pending(k, g), id);
        if (p)
            muster_keyspace_remove(k, p);
        count += p != 0;
    }
    if (count)
        muster_stream_verbatim(c);
    muster_reply_integer(c, count);
}

/* --- XPENDING --- */

/* Each consumer's number of pending entries goes into its entry. */
void muster_consumers_count(struct muster_keyspace *k, uint32_t g)
{
    uint32_t consumers = muster_keyspace_entry(k, g)->child;
    for (uint32_t m = muster_tree_at(k, consumers, 0); m; m = muster_tree_next(k, m))
        muster_keyspace_entry(k, m)->prev = 0;
    for (uint32_t p = muster_tree_at(k, muster_group_pending(k, g), 0); p;
         p = muster_tree_next(k, p)) {
        uint32_t m = muster_keyspace_find(k, consumers, muster_pending_consumer(k, p));
        if (m)
            muster_keyspace_entry(k, m)->prev++;
    }
}

static void summarize(struct muster_call *c, uint32_t g)
{
    char room[24];
    struct muster_keyspace *k = c->r->keys;
    uint32_t list = muster_group_pending(k, g);
    uint32_t count = muster_keyspace_entry(k, list)->count;
    muster_flat_array(c->reply, 4);
    muster_reply_integer(c, count);
    if (!count) {
        muster_flat_nil(c->reply);
        muster_flat_nil(c->reply);
        muster_reply_no_array(c);
        return;
    }
    muster_reply_id(c, muster_entry_id(k, muster_tree_at(k, list, 0)));
    muster_reply_id(c, muster_entry_id(k, muster_tree_at(k, list, count - 1)));
    muster_consumers_count(k, g);
    uint32_t busy = 0;
    size_t mark = muster_reply_begin(c, MUSTER_FLAT_ARRAY);
    uint32_t m = muster_tree_at(k, muster_keyspace_entry(k, g)->child, 0);
    for (; m; m = muster_tree_next(k, m)) {
        if (!muster_keyspace_entry(k, m)->prev)
            continue;
        muster_flat_array(c->reply, 2);
        muster_reply_bulk(c, muster_keyspace_key(k, m));
        muster_reply_bulk(c, muster_integer_text(muster_keyspace_entry(k, m)->prev, room));
        busy++;
    }
    muster_reply_end(c, mark, busy);
}

struct query {
    int64_t idle, most;
    struct muster_stream_id from, to;
    const struct muster_bytes *consumer; /* null: any */
};

/* [IDLE ms] start end count [consumer] */
static bool read_query(struct muster_call *c, struct query *q)
{
    uint32_t i = 3;
    if (muster_text_is(c->argv[3], "idle")) {
        if (!muster_argument_integer(c, 4, &q->idle))
            return false;
        if (c->argc < 8)
            return muster_reply_error(c, MUSTER_SYNTAX);
        i = 5;
    }
    if (!muster_argument_integer(c, i + 2, &q->most) ||
        !muster_argument_id_range(c, i, i + 1, &q->from, &q->to))
        return false;
    q->consumer = i + 3 < c->argc ? &c->argv[i + 3] : NULL;
    return true;
}

static void list_pending(struct muster_call *c, uint32_t g, const struct query *q)
{
    const struct muster_keyspace *k = c->r->keys;
    uint32_t count = 0;
    size_t mark = muster_reply_begin(c, MUSTER_FLAT_ARRAY);
    uint32_t p = muster_entry_from(k, muster_group_pending(k, g), q->from);
    for (; p && count < q->most; p = muster_tree_next(k, p)) {
        struct muster_stream_id id = muster_entry_id(k, p);
        struct muster_pending pending = muster_pending_get(k, p);
        int64_t idle = (int64_t)(c->r->now_ms - pending.delivered_ms);
        if (muster_id_compare(id, q->to) > 0)
            break;
        if ((q->consumer && !muster_bytes_same(*q->consumer, muster_pending_consumer(k, p))) ||
            (q->idle && idle < q->idle))
            continue;
        muster_flat_array(c->reply, 4);
        muster_reply_id(c, id);
        muster_reply_bulk(c, muster_pending_consumer(k, p));
        muster_reply_integer(c, idle < 0 ? 0 : idle);
        muster_reply_integer(c, (int64_t)pending.deliveries);
        count++;
    }
    muster_reply_end(c, mark, count);
}

void muster_run_xpending(struct muster_call *c)
{
    uint32_t n;
    uint32_t g;
    struct query q = {0};
    if (muster_error_if(c, c->argc != 3 && (c->argc < 6 || c->argc > 9), MUSTER_SYNTAX))
        return;
    if ((c->argc > 3 && !read_query(c, &q)) || !muster_argument_group(c, 1, c->argv[2], &n, &g))
        return;
    if (!g)
        muster_reply_errorf2(c, "NOGROUP No such key '%s' or consumer group '%s'", c->argv[1],
                             c->argv[2]);
    else if (c->argc == 3)
        summarize(c, g);
    else
        list_pending(c, g, &q);
}
