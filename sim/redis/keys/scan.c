/* SPDX-License-Identifier: Apache-2.0 */
/* SCAN, SSCAN, HSCAN, ZSCAN. A cursor is the number of the next entry: entries keep theirs, so what
 * is there throughout is returned exactly once. */
#include "sim/redis/keys/key_members.h"
#include "sim/redis/types/sorted.h"

#include <stdckdint.h>

#define SMALL 512 /* what holds no more is returned at once, as Redis does */

struct scan {
    struct muster_bytes pattern;
    struct muster_bytes type; /* at: null when none is asked for */
    int64_t count;
};

static bool read_scan(struct muster_call *c, uint32_t i, struct scan *s)
{
    *s = (struct scan){.pattern = muster_text("*"), .count = 10};
    for (; i < c->argc; i += 2) {
        bool more = i + 1 < c->argc;
        if (more && muster_text_is(c->argv[i], "match")) {
            s->pattern = c->argv[i + 1];
        } else if (more && muster_text_is(c->argv[i], "type") && c->argv[0].size == 4) {
            s->type = c->argv[i + 1];
        } else if (more && muster_text_is(c->argv[i], "count")) {
            if (!muster_argument_integer(c, i + 1, &s->count))
                return false;
            if (s->count < 1)
                break;
        } else {
            break;
        }
    }
    if (i < c->argc)
        muster_reply_error(c, MUSTER_SYNTAX);
    return i >= c->argc;
}

/* As strtoul reads it, which takes nothing for 0 and a sign for what it is. */
static bool read_cursor(struct muster_call *c, uint32_t at, uint64_t *cursor)
{
    struct muster_bytes text = c->argv[at];
    size_t i = text.size > 0 && (text.at[0] == '-' || text.at[0] == '+');
    bool negative = i && text.at[0] == '-';
    bool good = i < text.size || text.size == 0;
    *cursor = 0;
    for (; good && i < text.size; i++) {
        uint64_t digit = (uint64_t)text.at[i] - '0';
        good = digit <= 9 && !ckd_mul(cursor, *cursor, 10) && !ckd_add(cursor, *cursor, digit);
    }
    if (negative)
        *cursor = 0 - *cursor;
    if (!good)
        muster_reply_error(c, "ERR invalid cursor");
    return good;
}

static void reply_cursor(struct muster_call *c, uint64_t cursor)
{
    char room[24];
    muster_flat_array(c->reply, 2);
    muster_reply_bulk(c, muster_integer_text((int64_t)cursor, room));
}

/* --- keys --- */

/* Whether SCAN tells of an entry. A key that has expired is removed on the way. */
static bool is_found(struct muster_call *c, const struct scan *s, uint32_t n)
{
    const struct muster_keyspace *k = c->r->keys;
    const struct muster_keyspace_entry *e = muster_keyspace_entry(k, n);
    if (e->type == MUSTER_ENTRY_FREE || e->owner != c->r->database ||
        !muster_glob(s->pattern, muster_keyspace_key(k, n)))
        return false;
    return muster_lookup(c, muster_keyspace_key(k, n)) &&
           (!s->type.at || muster_text_is(s->type, muster_type_name(c->r, n)));
}

void muster_run_scan(struct muster_call *c)
{
    struct scan s;
    uint64_t cursor;
    if (!read_cursor(c, 1, &cursor) || !read_scan(c, 2, &s))
        return;
    uint32_t last = muster_keyspace_last(c->r->keys);
    uint32_t from = cursor == 0 ? 1 : cursor > last ? last + 1 : (uint32_t)cursor;
    uint32_t to = from;
    uint32_t count = 0;
    for (; to <= last && count < s.count; to++)
        count += is_found(c, &s, to);
    reply_cursor(c, to > last ? 0 : to);
    muster_flat_array(c->reply, count);
    for (uint32_t n = from; n < to; n++)
        if (is_found(c, &s, n))
            muster_reply_bulk(c, muster_keyspace_key(c->r->keys, n));
}

/* --- members --- */

/* Reply a member when it matches; returns how many values that were. */
static uint32_t reply_member(struct muster_call *c, const struct scan *s, uint32_t m,
                             enum muster_entry_type type)
{
    const struct muster_keyspace *k = c->r->keys;
    char room[MUSTER_DECIMAL_ROOM];
    if (!muster_glob(s->pattern, muster_keyspace_key(k, m)))
        return 0;
    muster_reply_bulk(c, muster_keyspace_key(k, m));
    if (type == MUSTER_ENTRY_SORTED)
        muster_reply_bulk(c, muster_decimal_text(muster_sorted_score(k, m), room));
    else if (type == MUSTER_ENTRY_HASH)
        muster_reply_value(c, m);
    return type == MUSTER_ENTRY_SET ? 1 : 2;
}

static void scan_members(struct muster_call *c, enum muster_entry_type type)
{
    struct scan s;
    uint64_t cursor;
    uint32_t n;
    const struct muster_keyspace *k = c->r->keys;
    if (!read_cursor(c, 2, &cursor) || !muster_lookup_own(c, c->argv[1], &n))
        return;
    if (n && !read_scan(c, 3, &s))
        return;
    uint32_t last = muster_keyspace_last(k);
    uint32_t found = 0;
    if (muster_member_count(k, n) <= SMALL) {
        reply_cursor(c, 0);
        size_t mark = muster_reply_begin(c, MUSTER_FLAT_ARRAY);
        for (uint32_t m = muster_member_first(k, n); m; m = muster_member_next(k, m))
            found += reply_member(c, &s, m, type);
        muster_reply_end(c, mark, found);
        return;
    }
    uint32_t from = cursor == 0 ? 1 : cursor > last ? last + 1 : (uint32_t)cursor;
    uint32_t to = from;
    for (int64_t left = s.count; to <= last && left > 0; to++)
        left -= muster_keyspace_entry(k, to)->owner == n;
    reply_cursor(c, to > last ? 0 : to);
    size_t mark = muster_reply_begin(c, MUSTER_FLAT_ARRAY);
    for (uint32_t m = from; m < to; m++)
        if (muster_keyspace_entry(k, m)->owner == n)
            found += reply_member(c, &s, m, type);
    muster_reply_end(c, mark, found);
}

MUSTER_COMMAND(sscan, scan_members(c, MUSTER_ENTRY_SET))
MUSTER_COMMAND(hscan, scan_members(c, MUSTER_ENTRY_HASH))
MUSTER_COMMAND(zscan, scan_members(c, MUSTER_ENTRY_SORTED))
