/* SPDX-License-Identifier: Apache-2.0 */
/* Commands on the elements of a list where they stand. */
#include "sim/redis/call.h"
#include "sim/redis/keys/keyspace_tree.h"

bool muster_range(int64_t first, int64_t last, uint32_t length, uint32_t *from, uint32_t *count)
{
    if (first < 0)
        first += length;
    if (last < 0)
        last += length;
    if (first < 0)
        first = 0;
    if (last >= length)
        last = (int64_t)length - 1;
    *from = 0;
    *count = 0;
    if (first > last || first >= length)
        return false;
    *from = (uint32_t)first;
    *count = (uint32_t)(last - first + 1);
    return true;
}

/* The element at argument 2, 0 when there is none; false after replying that it is no number. */
static bool read_item(struct muster_call *c, uint32_t n, uint32_t *item)
{
    int64_t at;
    if (!muster_argument_integer(c, 2, &at))
        return false;
    uint32_t length = muster_count(c, n);
    if (at < 0)
        at += length;
    *item = at >= 0 && at < length ? muster_tree_at(c->r->keys, n, (uint32_t)at) : 0;
    return true;
}

MUSTER_VALUE_COMMAND(lindex)
{
    uint32_t item;
    if (!n)
        muster_flat_nil(c->reply);
    else if (read_item(c, n, &item))
        muster_reply_value(c, item);
}

MUSTER_VALUE_COMMAND(lset)
{
    uint32_t item;
    if (!n) {
        muster_reply_error(c, "ERR no such key");
    } else if (!read_item(c, n, &item)) {
        return;
    } else if (!item) {
        muster_reply_error(c, "ERR index out of range");
    } else if (!muster_keyspace_store(c->r->keys, item, c->argv[3])) {
        muster_reply_error(c, MUSTER_OOM);
    } else {
        muster_changed(c);
        muster_reply_ok(c);
    }
}

void muster_run_lrange(struct muster_call *c)
{
    uint32_t n;
    uint32_t from;
    uint32_t count;
    int64_t first;
    int64_t last;
    if (!muster_argument_integer(c, 2, &first) || !muster_argument_integer(c, 3, &last) ||
        !muster_lookup_own(c, c->argv[1], &n))
        return;
    (void)muster_range(first, last, muster_count(c, n), &from, &count);
    muster_flat_array(c->reply, count);
    uint32_t item = count ? muster_tree_at(c->r->keys, n, from) : 0;
    for (; count > 0; count--) {
        muster_reply_value(c, item);
        item = muster_tree_next(c->r->keys, item);
    }
}

void muster_run_ltrim(struct muster_call *c)
{
    uint32_t n;
    uint32_t from;
    uint32_t count;
    int64_t first;
    int64_t last;
    if (!muster_argument_integer(c, 2, &first) || !muster_argument_integer(c, 3, &last) ||
        !muster_lookup_own(c, c->argv[1], &n))
        return;
    if (n) {
        struct muster_keyspace *k = c->r->keys;
        (void)muster_range(first, last, muster_count(c, n), &from, &count);
        while (muster_count(c, n) > from + count)
            muster_keyspace_remove(k, muster_tree_at(k, n, muster_count(c, n) - 1));
        while (muster_count(c, n) > count)
            muster_keyspace_remove(k, muster_tree_at(k, n, 0));
        muster_changed(c);
        muster_drop_empty(c, n);
    }
    muster_reply_ok(c);
}

void muster_run_lrem(struct muster_call *c)
{
    uint32_t n;
    int64_t most;
    if (!muster_argument_integer(c, 2, &most) || !muster_lookup_own(c, c->argv[1], &n))
        return;
    struct muster_keyspace *k = c->r->keys;
    bool backwards = most < 0;
    uint64_t left = backwards ? 0 - (uint64_t)most : (uint64_t)most;
    int64_t removed = 0;
    uint32_t next = 0;
    uint32_t item = n ? muster_tree_at(k, n, backwards ? muster_count(c, n) - 1 : 0) : 0;
    for (; item && (!left || (uint64_t)removed < left); item = next) {
        next = backwards ? muster_tree_previous(k, item) : muster_tree_next(k, item);
        if (!muster_bytes_same(muster_keyspace_value(k, item), c->argv[3]))
            continue;
        muster_keyspace_remove(k, item);
        removed++;
    }
    if (removed) {
        muster_changed(c);
        muster_drop_empty(c, n);
    }
    muster_reply_integer(c, removed);
}

/* --- LPOS --- */

struct search {
    int64_t rank;  /* of the first match that counts; negative: from the end */
    int64_t count; /* of matches; -1: one, and no array; 0: all */
    int64_t most;  /* elements to look at; 0: all */
};

static bool read_search(struct muster_call *c, struct search *s)
{
    for (uint32_t i = 3; i < c->argc; i += 2) {
        bool more = i + 1 < c->argc;
        if (more && muster_text_is(c->argv[i], "rank")) {
            if (!muster_argument_integer(c, i + 1, &s->rank))
                return false;
            if (s->rank == 0)
                return muster_reply_error(
                    c, "ERR RANK can't be zero: use 1 to start from the first match, "
                       "2 from the second ... or use negative to start from the end "
                       "of the list");
        } else if (more && muster_text_is(c->argv[i], "count")) {
            if (!muster_argument_count(c, i + 1, 0, "ERR COUNT can't be negative", &s->count))
                return false;
        } else if (more && muster_text_is(c->argv[i], "maxlen")) {
            if (!muster_argument_count(c, i + 1, 0, "ERR MAXLEN can't be negative", &s->most))
                return false;
        } else {
            return muster_reply_error(c, MUSTER_SYNTAX);
        }
    }
    return true;
}

void muster_run_lpos(struct muster_call *c)
{
    uint32_t n;
    struct search s = {.rank = 1, .count = -1};
    if (!read_search(c, &s) || !muster_lookup_own(c, c->argv[1], &n))
        return;
    const struct muster_keyspace *k = c->r->keys;
    bool backwards = s.rank < 0;
    uint64_t skip = (backwards ? 0 - (uint64_t)s.rank : (uint64_t)s.rank) - 1;
    if (s.rank == INT64_MIN) /* has no opposite, so Redis skips nothing */
        skip = 0;
    uint32_t length = muster_count(c, n);
    uint32_t item = n ? muster_tree_at(k, n, backwards ? length - 1 : 0) : 0;
    int64_t found = 0;
    size_t mark = s.count < 0 ? 0 : muster_reply_begin(c, MUSTER_FLAT_ARRAY);
    for (uint32_t i = 0; item && (!s.most || i < s.most); i++) {
        if (muster_bytes_same(muster_keyspace_value(k, item), c->argv[2]) && skip-- == 0) {
            skip = 0;
            found++;
            muster_reply_integer(c, backwards ? length - 1 - i : i);
            if (s.count != 0 && found >= s.count)
                break;
        }
        item = backwards ? muster_tree_previous(k, item) : muster_tree_next(k, item);
    }
    if (s.count >= 0)
        muster_reply_end(c, mark, (uint32_t)found);
    else if (!found)
        muster_flat_nil(c->reply);
}
