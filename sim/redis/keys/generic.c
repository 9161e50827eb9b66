/* SPDX-License-Identifier: Apache-2.0 */
/* Commands on keys of any type: deleting, expiring, listing. */
#include "sim/redis/call.h"

#include <assert.h>
#include <stdckdint.h>

/* DEL, UNLINK */
void muster_run_del(struct muster_call *c)
{
    int64_t removed = 0;
    for (uint32_t i = 1; i < c->argc; i++) {
        uint32_t n = muster_lookup(c, c->argv[i]);
        if (!n)
            continue;
        muster_keyspace_remove(c->r->keys, n);
        muster_touch(c->r, c->argv[i]);
        muster_stream_del(c->r, c->stream, c->argv[i]);
        removed++;
    }
    muster_reply_integer(c, removed);
}

void muster_run_exists(struct muster_call *c)
{
    int64_t found = 0;
    for (uint32_t i = 1; i < c->argc; i++)
        found += muster_lookup(c, c->argv[i]) != 0;
    muster_reply_integer(c, found);
}

const char *muster_type_name(const struct muster_redis *r, uint32_t n)
{
    static const char *const names[] = {"none", "string", "hash", "set", "list", "zset", "stream"};
    return names[n ? muster_keyspace_entry(r->keys, n)->type : 0];
}

void muster_run_type(struct muster_call *c)
{
    uint32_t n = muster_lookup(c, c->argv[1]);
    muster_flat_text(c->reply, MUSTER_FLAT_STATUS, muster_type_name(c->r, n));
}

/* --- expiry --- */

enum { EXPIRE_NX = 1, EXPIRE_XX = 2, EXPIRE_GT = 4, EXPIRE_LT = 8 };

static bool read_expire_options(struct muster_call *c, uint32_t *flags)
{
    static const char *const words[] = {"nx", "xx", "gt", "lt"};
    *flags = 0;
    for (uint32_t i = 3; i < c->argc; i++) {
        uint32_t w = 0;
        while (w < 4 && !muster_text_is(c->argv[i], words[w]))
            w++;
        if (w == 4)
            return muster_reply_errorf(c, "ERR Unsupported option %s", c->argv[i]);
        *flags |= 1u << w;
    }
    const char *error = NULL;
    if ((*flags & EXPIRE_NX) && (*flags & ~(uint32_t)EXPIRE_NX))
        error = "ERR NX and XX, GT or LT options at the same time are not compatible";
    else if ((*flags & EXPIRE_GT) && (*flags & EXPIRE_LT))
        error = "ERR GT and LT options at the same time are not compatible";
    return muster_no_error(c, error);
}

/* The wall ms that EXPIRE, PEXPIRE, EXPIREAT, PEXPIREAT name; may be in the past, even negative. */
static bool read_when(struct muster_call *c, int64_t *when)
{
    const char *name = c->command->name;
    bool in_ms = name[0] == 'p';
    bool relative = name[in_ms ? 7 : 6] == '\0';
    if (!muster_argument_integer(c, 2, when))
        return false;
    int64_t base = relative ? (int64_t)c->r->now_ms : 0;
    if (ckd_mul(when, *when, in_ms ? 1 : 1000) || ckd_add(when, *when, base))
        return muster_reply_errorf(c, "ERR invalid expire time in '%s' command", muster_text(name));
    return true;
}

/* No expiry counts as infinitely late. */
static bool expire_allowed(uint32_t flags, uint64_t old, int64_t when)
{
    bool later = old && when > (int64_t)old;
    bool earlier = !old || when < (int64_t)old;
    return !((flags & EXPIRE_NX) && old) && !((flags & EXPIRE_XX) && !old) &&
           !((flags & EXPIRE_GT) && !later) && !((flags & EXPIRE_LT) && !earlier);
}

void muster_run_expire(struct muster_call *c)
{
    uint32_t flags;
    int64_t when;
    if (!read_expire_options(c, &flags) || !read_when(c, &when))
        return;
    uint32_t n = muster_lookup(c, c->argv[1]);
    if (!n || !expire_allowed(flags, muster_keyspace_entry(c->r->keys, n)->expires, when)) {
        muster_reply_integer(c, 0);
        return;
    }
    char room[24];
    if (when <= (int64_t)c->r->now_ms && !c->applied) {
        muster_keyspace_remove(c->r->keys, n);
        muster_stream_del(c->r, c->stream, c->argv[1]);
    } else {
        uint64_t expires = when > 0 ? (uint64_t)when : 1;
        muster_keyspace_expire(c->r->keys, n, expires);
        struct muster_bytes argv[3] = {muster_text("PEXPIREAT"), c->argv[1]};
        argv[2] = muster_integer_text((int64_t)expires, room);
        muster_stream(c, 3, argv);
    }
    muster_touch(c->r, c->argv[1]);
    muster_reply_integer(c, 1);
}

/* TTL, PTTL */
void muster_run_ttl(struct muster_call *c)
{
    uint32_t n = muster_lookup(c, c->argv[1]);
    uint64_t expires = n ? muster_keyspace_entry(c->r->keys, n)->expires : 0;
    uint64_t left = expires > c->r->now_ms ? expires - c->r->now_ms : 0;
    if (!n)
        muster_reply_integer(c, -2);
    else if (!expires)
        muster_reply_integer(c, -1);
    else if (c->command->name[0] == 'p')
        muster_reply_integer(c, (int64_t)left);
    else
        muster_reply_integer(c, (int64_t)((left + 500) / 1000));
}

void muster_run_persist(struct muster_call *c)
{
    uint32_t n = muster_lookup(c, c->argv[1]);
    if (!n || !muster_keyspace_entry(c->r->keys, n)->expires) {
        muster_reply_integer(c, 0);
        return;
    }
    muster_keyspace_expire(c->r->keys, n, 0);
    muster_changed(c);
    muster_reply_integer(c, 1);
}

/* --- listing; the order is that of the entries, which only the history of commands decides --- */

static bool listed(const struct muster_call *c, uint32_t n, struct muster_bytes pattern)
{
    const struct muster_keyspace_entry *e = muster_keyspace_entry(c->r->keys, n);
    return e->type != MUSTER_ENTRY_FREE && e->owner == c->r->database &&
           !muster_entry_expired(e, c->r->now_ms) &&
           muster_glob(pattern, muster_keyspace_key(c->r->keys, n));
}

void muster_run_keys(struct muster_call *c)
{
    uint32_t last = muster_keyspace_last(c->r->keys);
    uint32_t count = 0;
    size_t mark = muster_reply_begin(c, MUSTER_FLAT_ARRAY);
    for (uint32_t n = 1; n <= last; n++) {
        if (!listed(c, n, c->argv[1]))
            continue;
        muster_reply_bulk(c, muster_keyspace_key(c->r->keys, n));
        count++;
    }
    muster_reply_end(c, mark, count);
}

MUSTER_COMMAND(dbsize, muster_reply_integer(c, muster_keyspace_keys(c->r->keys, c->r->database)))

static void clear_database(struct muster_redis *r)
{
    struct muster_keyspace *k = r->keys;
    uint32_t others = 0;
    for (uint32_t d = 0; d < MUSTER_REDIS_DATABASES; d++)
        if (muster_database(d) != r->database)
            others += muster_keyspace_keys(k, muster_database(d));
    if (!others) {
        muster_keyspace_clear(k);
        return;
    }
    for (uint32_t n = 1; n <= muster_keyspace_last(k); n++) {
        const struct muster_keyspace_entry *e = muster_keyspace_entry(k, n);
        if (e->type != MUSTER_ENTRY_FREE && e->owner == r->database)
            muster_keyspace_remove(k, n);
    }
}

/* FLUSHALL, FLUSHDB */
void muster_run_flush(struct muster_call *c)
{
    bool option =
        c->argc == 2 && (muster_text_is(c->argv[1], "sync") || muster_text_is(c->argv[1], "async"));
    if (muster_error_if(c, c->argc > 1 && !option, MUSTER_SYNTAX))
        return;
    muster_touch_all(c->r, c->command->name[5] == 'd');
    if (c->command->name[5] == 'd')
        clear_database(c->r);
    else
        muster_keyspace_clear(c->r->keys);
    muster_stream_verbatim(c);
    muster_reply_ok(c);
}
