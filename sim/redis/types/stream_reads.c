/* SPDX-License-Identifier: Apache-2.0 */
/* XREAD and XREADGROUP. */
#include "sim/redis/types/stream_entries.h"

#include <stdio.h>

#define WAITED_MOST 1000 /* entries for who has waited and asked for no number */

struct reading {
    bool in_group;
    bool no_ack;
    bool waits;
    uint64_t until;
    int64_t most;         /* 0: all */
    uint32_t keys, count; /* the argument of the first key, how many there are; IDs follow */
    struct muster_bytes group, consumer;
};

/* --- arguments --- */

static bool read_block(struct muster_call *c, struct reading *r, uint32_t i)
{
    int64_t ms;
    if (c->scripted)
        return muster_reply_errorf(c,
                                   "ERR %s command is not allowed with BLOCK option from scripts",
                                   c->argv[0]);
    if (!muster_text_integer(c->argv[i], &ms))
        return muster_reply_error(c, "ERR timeout is not an integer or out of range");
    if (ms < 0)
        return muster_reply_error(c, "ERR timeout is negative");
    r->waits = true;
    r->until = ms ? c->r->now_ms + (uint64_t)ms : 0;
    return true;
}

/* GROUP or NOACK are XREADGROUP's. */
static bool only_in_group(struct muster_call *c, const struct reading *r, const char *option)
{
    if (!r->in_group)
        muster_reply_errorf(c,
                            "ERR The %s option is only supported by XREADGROUP. You called XREAD "
                            "instead.",
                            muster_text(option));
    return r->in_group;
}

static bool read_options(struct muster_call *c, struct reading *r)
{
    for (uint32_t i = 1; i < c->argc && !r->keys; i++) {
        uint32_t more = c->argc - 1 - i;
        if (more && muster_text_is(c->argv[i], "block")) {
            if (!read_block(c, r, ++i))
                return false;
        } else if (more && muster_text_is(c->argv[i], "count")) {
            if (!muster_argument_integer(c, ++i, &r->most))
                return false;
            r->most = r->most < 0 ? 0 : r->most;
        } else if (more && muster_text_is(c->argv[i], "streams")) {
            r->keys = i + 1;
            r->count = more / 2;
            if (more % 2)
                return muster_reply_error(
                    c, "ERR Unbalanced XREAD list of streams: for each stream key "
                       "an ID or '$' must be specified.");
        } else if (more >= 2 && muster_text_is(c->argv[i], "group")) {
            if (!only_in_group(c, r, "GROUP"))
                return false;
            r->group = c->argv[i + 1];
            r->consumer = c->argv[i + 2];
            i += 2;
        } else if (muster_text_is(c->argv[i], "noack")) {
            if (!only_in_group(c, r, "NOACK"))
                return false;
            r->no_ack = true;
        } else {
            return muster_reply_error(c, MUSTER_SYNTAX);
        }
    }
    const char *error = !r->keys                      ? MUSTER_SYNTAX
                        : r->in_group && !r->group.at ? "ERR Missing GROUP option for XREADGROUP"
                                                      : NULL;
    return muster_no_error(c, error);
}

/* Check key i and its ID, before anything is read. */
static bool check(struct muster_call *c, const struct reading *r, uint32_t i)
{
    uint32_t n;
    uint32_t g;
    struct muster_stream_id id;
    struct muster_bytes text = c->argv[r->keys + r->count + i];
    if (!muster_argument_group(c, r->keys + i, r->group, &n, &g))
        return false;
    if (r->in_group && !g)
        return muster_reply_errorf2(
            c,
            "NOGROUP No such key '%s' or consumer group '%s' in XREADGROUP with "
            "GROUP option",
            c->argv[r->keys + i], r->group);
    if (muster_text_is(text, r->in_group ? ">" : "$"))
        return true;
    if (muster_text_is(text, "$"))
        return muster_reply_error(
            c, "ERR The $ ID is meaningless in the context of XREADGROUP: you want "
               "to read the history of this consumer by specifying a proper ID, or "
               "use the > ID to get new messages. The $ ID would just return an "
               "empty result set.");
    if (muster_text_is(text, ">"))
        return muster_reply_error(
            c, "ERR The > ID can be specified only when calling XREADGROUP using "
               "the GROUP <group> <consumer> option.");
    return muster_argument_id(c, r->keys + r->count + i, 0, false, &id);
}

/* --- reading --- */

/* The entries behind an ID. */
static void read_new(struct muster_call *c, const struct reading *r, uint32_t n,
                     struct muster_stream_id after)
{
    const struct muster_keyspace *k = c->r->keys;
    uint32_t count = 0;
    size_t mark = muster_reply_begin(c, MUSTER_FLAT_ARRAY);
    uint32_t m = muster_id_increase(&after) ? muster_entry_from(k, n, after) : 0;
    for (; m && (!r->most || count < r->most); m = muster_tree_next(k, m), count++)
        muster_reply_entry(c, m);
    muster_reply_end(c, mark, count);
}

/* The group comes to an entry: its position, as far as counting can tell it. */
static void advance(struct muster_keyspace *k, uint32_t n, uint32_t g, struct muster_stream_id id)
{
    struct muster_group group = muster_group_get(k, g);
    if (muster_id_compare(id, group.last) <= 0)
        return;
    if (group.read != -1 && !muster_stream_has_gaps(k, n, id))
        group.read++;
    else if (muster_stream_get(k, n).added)
        group.read = muster_stream_position(k, n, id);
    group.last = id;
    muster_group_set(k, g, &group);
}

/* What the group has not delivered yet; false when there is no room to note it. */
static bool deliver_new(struct muster_call *c, const struct reading *r,
                        const struct muster_delivery *d)
{
    struct muster_keyspace *k = c->r->keys;
    struct muster_stream_id after = muster_group_get(k, d->group).last;
    struct muster_pending pending = {c->r->now_ms, 1};
    uint32_t count = 0;
    size_t mark = muster_reply_begin(c, MUSTER_FLAT_ARRAY);
    uint32_t m = muster_id_increase(&after) ? muster_entry_from(k, d->stream, after) : 0;
    for (; m && (!r->most || count < r->most); m = muster_tree_next(k, m), count++) {
        struct muster_stream_id id = muster_entry_id(k, m);
        advance(k, d->stream, d->group, id);
        muster_reply_entry(c, m);
        if (!r->no_ack && !muster_deliver(c, d, id, pending))
            return false;
    }
    muster_reply_end(c, mark, count);
    muster_stream_group(c, d);
    return true;
}

/* What the consumer has been given already and not acknowledged, behind an ID. */
static bool deliver_again(struct muster_call *c, const struct reading *r,
                          const struct muster_delivery *d, struct muster_stream_id after)
{
    struct muster_keyspace *k = c->r->keys;
    uint32_t count = 0;
    size_t mark = muster_reply_begin(c, MUSTER_FLAT_ARRAY);
    uint32_t p = muster_id_increase(&after)
                     ? muster_entry_from(k, muster_group_pending(k, d->group), after)
                     : 0;
    for (; p && (!r->most || count < r->most); p = muster_tree_next(k, p)) {
        if (!muster_bytes_same(muster_pending_consumer(k, p), d->consumer))
            continue;
        struct muster_stream_id id = muster_entry_id(k, p);
        uint32_t m = muster_entry_find(k, d->stream, id);
        count++;
        if (m) {
            struct muster_pending pending = muster_pending_get(k, p);
            pending.delivered_ms = c->r->now_ms;
            pending.deliveries++;
            muster_reply_entry(c, m);
            if (!muster_deliver(c, d, id, pending))
                return false;
        } else { /* it was deleted meanwhile */
            muster_flat_array(c->reply, 2);
            muster_reply_id(c, id);
            muster_reply_no_array(c);
        }
    }
    muster_reply_end(c, mark, count);
    return true;
}

static void begin_stream(struct muster_call *c, uint32_t key)
{
    if (c->protocol != 3)
        muster_flat_array(c->reply, 2);
    muster_reply_bulk(c, c->argv[key]);
}

/* Whether a stream has got something behind an ID. Who has waited for it is told so even when that
 * is gone again, by a MAXLEN of 0 for instance. */
static bool has_news(const struct muster_call *c, uint32_t n, struct muster_stream_id after)
{
    const struct muster_keyspace *k = c->r->keys;
    uint32_t last = muster_tree_at(k, n, muster_keyspace_entry(k, n)->count - 1);
    if (c->only)
        return muster_id_compare(muster_stream_get(k, n).last, after) > 0;
    return last && muster_id_compare(muster_entry_id(k, last), after) > 0;
}

/* A consumer is made by its first reading; replicas hear of it, whether it gets anything or not. */
static bool see_consumer(struct muster_call *c, const struct muster_delivery *d)
{
    bool there = muster_child_member(c->r->keys, d->group, d->consumer, false, MUSTER_NOTHING);
    const struct muster_bytes argv[5] = {muster_text("XGROUP"), muster_text("CREATECONSUMER"),
                                         d->key, d->group_name, d->consumer};
    if (!muster_consumer_seen(c, d->group, d->consumer))
        return false;
    if (!there)
        muster_stream(c, 5, argv);
    return true;
}

/* Reply what key i has for a consumer group. True when it has something. */
static bool serve_group(struct muster_call *c, const struct reading *r, uint32_t i)
{
    uint32_t n;
    uint32_t g;
    struct muster_stream_id after;
    struct muster_keyspace *k = c->r->keys;
    struct muster_bytes text = c->argv[r->keys + r->count + i];
    bool again = !muster_text_is(text, ">");
    if (!muster_argument_group(c, r->keys + i, r->group, &n, &g))
        return true;
    if (!g) { /* of who has waited: the others have been checked */
        muster_reply_error(c, n ? "NOGROUP the consumer group this client was blocked on no "
                                  "longer exists"
                                : "UNBLOCKED the stream key no longer exists");
        return true;
    }
    if (!again && !has_news(c, n, muster_group_get(k, g).last))
        return false;
    const struct muster_delivery d = {
        .stream = n,
        .group = g,
        .key = c->argv[r->keys + i],
        .group_name = r->group,
        .consumer = r->consumer,
    };
    size_t mark = c->reply->used;
    begin_stream(c, r->keys + i);
    (void)muster_text_id(text, 0, false, &after);
    bool done =
        see_consumer(c, &d) && (again ? deliver_again(c, r, &d, after) : deliver_new(c, r, &d));
    if (!done) {
        c->reply->used = mark;
        muster_reply_error(c, MUSTER_OOM);
    }
    return true;
}

static bool serve(struct muster_call *c, const struct reading *r, uint32_t i)
{
    uint32_t n;
    struct muster_stream_id after;
    struct muster_bytes text = c->argv[r->keys + r->count + i];
    if (!muster_counts(c, c->argv[r->keys + i]))
        return false;
    if (r->in_group)
        return serve_group(c, r, i);
    if (!muster_lookup_own(c, c->argv[r->keys + i], &n))
        return true;
    if (!n || !muster_text_id(text, 0, false, &after) || !has_news(c, n, after))
        return false;
    begin_stream(c, r->keys + i);
    read_new(c, r, n, after);
    return true;
}

/* --- waiting --- */

/* Wait with the IDs that $ stands for now. */
static void wait_from_here(struct muster_call *c, const struct reading *r)
{
    uint32_t n;
    struct muster_call waits = *c;
    struct muster_bytes *argv = c->r->argv[MUSTER_REDIS_LEVELS - 1];
    char *text = (char *)c->r->sources; /* room for 16 bytes an argument */
    memcpy(argv, c->argv, c->argc * sizeof(argv[0]));
    waits.argv = argv;
    for (uint32_t i = 0; i < r->count; i++) {
        struct muster_stream_id id = MUSTER_ID_LEAST;
        struct muster_bytes *at = &argv[r->keys + r->count + i];
        if (!muster_text_is(*at, "$"))
            continue;
        if (muster_lookup_own(c, c->argv[r->keys + i], &n) && n)
            id = muster_stream_get(c->r->keys, n).last;
        *at = muster_id_text(id, text);
        text += 48;
    }
    muster_wait(&waits, r->until);
}

static void run(struct muster_call *c, struct reading *r)
{
    if (!read_options(c, r))
        return;
    for (uint32_t i = 0; !c->only && i < r->count; i++)
        if (!check(c, r, i))
            return;
    if (c->only && !r->most)
        r->most = WAITED_MOST;
    uint32_t count = 0;
    size_t begun = c->reply->used;
    size_t mark =
        muster_reply_begin(c, c->protocol == 3 ? MUSTER_REPLY_MAP : (uint32_t)MUSTER_FLAT_ARRAY);
    for (uint32_t i = 0; i < r->count; i++) {
        size_t at = c->reply->used;
        count += serve(c, r, i);
        if (!c->reply->full && c->reply->used > at && c->reply->at[at] == MUSTER_FLAT_ERROR) {
            memmove(c->reply->at + begun, c->reply->at + at, c->reply->used - at);
            c->reply->used -= at - begun;
            return;
        }
    }
    if (count) {
        muster_reply_end(c, mark, c->protocol == 3 ? 2 * count : count);
        return;
    }
    c->reply->used = begun;
    if (r->waits)
        wait_from_here(c, r);
    else
        muster_reply_no_array(c);
}

void muster_run_xread(struct muster_call *c)
{
    struct reading r = {0};
    run(c, &r);
}

void muster_run_xreadgroup(struct muster_call *c)
{
    struct reading r = {.in_group = true};
    run(c, &r);
}
