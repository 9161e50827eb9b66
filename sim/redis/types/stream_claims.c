/* SPDX-License-Identifier: Apache-2.0 */
/* XCLAIM and XAUTOCLAIM: pending entries get another consumer. */
#include "sim/redis/types/stream_entries.h"

struct claim {
    struct muster_delivery to;
    int64_t idle;       /* ms for which an entry must have been pending */
    int64_t delivered;  /* -1: now */
    int64_t deliveries; /* -1: one more, or with only_ids as many as there were */
    bool forces, only_ids;
};

/* Claim one entry and reply it. Returns how many values that were; -1 when there is no room. */
static int claim_one(struct muster_call *c, const struct claim *o, struct muster_stream_id id)
{
    struct muster_keyspace *k = c->r->keys;
    uint32_t list = muster_group_pending(k, o->to.group);
    uint32_t p = muster_entry_find(k, list, id);
    uint32_t m = muster_entry_find(k, o->to.stream, id);
    struct muster_pending pending = {c->r->now_ms, 1};
    if (!m || (!p && !o->forces))
        return 0;
    if (p)
        pending = muster_pending_get(k, p);
    if (p && o->idle && (int64_t)(c->r->now_ms - pending.delivered_ms) < o->idle)
        return 0;
    bool keeps = o->delivered < 0 || o->delivered > (int64_t)c->r->now_ms;
    pending.delivered_ms = keeps ? c->r->now_ms : (uint64_t)o->delivered;
    if (o->deliveries >= 0)
        pending.deliveries = (uint64_t)o->deliveries;
    else if (!o->only_ids)
        pending.deliveries++;
    if (!muster_consumer_seen(c, o->to.group, o->to.consumer) ||
        !muster_deliver(c, &o->to, id, pending))
        return -1;
    if (o->only_ids)
        muster_reply_id(c, id);
    else
        muster_reply_entry(c, m);
    return 1;
}

/* An entry of the stream is gone: then it is not pending any more. True when it was. */
static bool forget(struct muster_call *c, const struct claim *o, struct muster_stream_id id)
{
    char room[48];
    struct muster_keyspace *k = c->r->keys;
    uint32_t p = muster_entry_find(k, muster_group_pending(k, o->to.group), id);
    if (!p || muster_entry_find(k, o->to.stream, id))
        return false;
    const struct muster_bytes argv[4] = {muster_text("XACK"), o->to.key, o->to.group_name,
                                         muster_id_text(id, room)};
    muster_keyspace_remove(k, p);
    muster_stream(c, 4, argv);
    return true;
}

/* The group that arguments 1 and 2 name; false after replying that there is none. */
static bool lookup(struct muster_call *c, struct claim *o)
{
    o->to.key = c->argv[1];
    o->to.group_name = c->argv[2];
    o->to.consumer = c->argv[3];
    if (!muster_argument_group(c, 1, c->argv[2], &o->to.stream, &o->to.group))
        return false;
    if (!o->to.group)
        muster_reply_errorf2(c, "NOGROUP No such key '%s' or consumer group '%s'", c->argv[1],
                             c->argv[2]);
    return o->to.group;
}

static bool read_number(struct muster_call *c, uint32_t i, const char *what, int64_t *v)
{
    if (muster_text_integer(c->argv[i], v))
        return true;
    return muster_reply_errorf(c, "ERR Invalid %s argument for XCLAIM", muster_text(what));
}

static bool read_options(struct muster_call *c, uint32_t i, struct claim *o,
                         struct muster_stream_id *last)
{
    for (; i < c->argc; i++) {
        bool more = i + 1 < c->argc;
        if (muster_text_is(c->argv[i], "force")) {
            o->forces = true;
        } else if (muster_text_is(c->argv[i], "justid")) {
            o->only_ids = true;
        } else if (more && muster_text_is(c->argv[i], "idle")) {
            if (!read_number(c, ++i, "IDLE option", &o->delivered))
                return false;
            o->delivered = (int64_t)(c->r->now_ms - (uint64_t)o->delivered);
        } else if (more && muster_text_is(c->argv[i], "time")) {
            if (!read_number(c, ++i, "TIME option", &o->delivered))
                return false;
        } else if (more && muster_text_is(c->argv[i], "retrycount")) {
            if (!read_number(c, ++i, "RETRYCOUNT option", &o->deliveries))
                return false;
        } else if (more && muster_text_is(c->argv[i], "lastid")) {
            if (!muster_argument_id(c, ++i, 0, false, last))
                return false;
        } else {
            return muster_reply_errorf(c, "ERR Unrecognized XCLAIM option '%s'", c->argv[i]);
        }
    }
    return true;
}

void muster_run_xclaim(struct muster_call *c)
{
    struct claim o = {.delivered = -1, .deliveries = -1};
    struct muster_stream_id last = MUSTER_ID_LEAST;
    struct muster_stream_id id;
    if (!lookup(c, &o) || !read_number(c, 4, "min-idle-time", &o.idle))
        return;
    o.idle = o.idle < 0 ? 0 : o.idle;
    uint32_t options = 5;
    while (options < c->argc && muster_text_id(c->argv[options], 0, false, &id))
        options++;
    if (!read_options(c, options, &o, &last))
        return;
    struct muster_group group = muster_group_get(c->r->keys, o.to.group);
    if (muster_id_compare(last, group.last) > 0) {
        group.last = last;
        muster_group_set(c->r->keys, o.to.group, &group);
        muster_stream_group(c, &o.to);
    }
    uint32_t count = 0;
    size_t begun = c->reply->used;
    size_t mark = muster_reply_begin(c, MUSTER_FLAT_ARRAY);
    for (uint32_t i = 5; i < options; i++) {
        (void)muster_text_id(c->argv[i], 0, false, &id);
        int claimed = forget(c, &o, id) ? 0 : claim_one(c, &o, id);
        if (claimed < 0) {
            c->reply->used = begun;
            muster_reply_error(c, MUSTER_OOM);
            return;
        }
        count += (uint32_t)claimed;
    }
    muster_reply_end(c, mark, count);
}

static bool read_auto_options(struct muster_call *c, struct claim *o, int64_t *most)
{
    for (uint32_t i = 6; i < c->argc; i++) {
        if (i + 1 < c->argc && muster_text_is(c->argv[i], "count")) {
            if (!muster_argument_count(c, ++i, 1, "ERR COUNT must be > 0", most))
                return false;
            if (*most > INT64_MAX / 16)
                return muster_reply_error(c, "ERR COUNT must be > 0");
        } else if (muster_text_is(c->argv[i], "justid")) {
            o->only_ids = true;
        } else {
            return muster_reply_error(c, MUSTER_SYNTAX);
        }
    }
    return true;
}

/* Reply the cursor, what was claimed and what is gone. At most ten times as many entries are looked
 * at as are wanted. */
void muster_run_xautoclaim(struct muster_call *c)
{
    struct claim o = {.delivered = -1, .deliveries = -1};
    struct muster_stream_id from;
    int64_t most = 100;
    struct muster_keyspace *k = c->r->keys;
    if (!read_number(c, 4, "min-idle-time", &o.idle) ||
        !muster_argument_id_range(c, 5, 0, &from, NULL) || !read_auto_options(c, &o, &most) ||
        !lookup(c, &o))
        return;
    o.idle = o.idle < 0 ? 0 : o.idle;
    uint32_t list = muster_group_pending(k, o.to.group);
    uint32_t p = muster_entry_from(k, list, from);
    uint32_t next = 0;
    struct muster_stream_id *gone = (struct muster_stream_id *)(void *)c->r->sources;
    uint32_t gone_count = 0;
    uint32_t count = 0;
    size_t begun = c->reply->used;
    muster_flat_array(c->reply, 3);
    size_t cursor = c->reply->used;
    size_t mark = muster_reply_begin(c, MUSTER_FLAT_ARRAY);
    for (int64_t looks = 10 * most; p && looks > 0 && most > 0; looks--, p = next) {
        struct muster_stream_id id = muster_entry_id(k, p);
        next = muster_tree_next(k, p);
        int claimed = 0;
        if (gone_count < c->r->limits.arguments && forget(c, &o, id)) {
            gone[gone_count++] = id;
            most--;
        } else {
            claimed = claim_one(c, &o, id);
        }
        if (claimed < 0) {
            c->reply->used = begun;
            muster_reply_error(c, MUSTER_OOM);
            return;
        }
        count += (uint32_t)claimed;
        most -= claimed;
    }
    muster_reply_end(c, mark, count);
    muster_flat_array(c->reply, gone_count);
    for (uint32_t i = 0; i < gone_count; i++)
        muster_reply_id(c, gone[i]);
    muster_reply_insert_id(c, cursor, p ? muster_entry_id(k, p) : MUSTER_ID_LEAST);
}
