/* SPDX-License-Identifier: Apache-2.0 */
/* Commands on strings. */
#include "sim/redis/types/value_conditions.h"

#include <assert.h>
#include <math.h>
#include <stdckdint.h>
#include <string.h>

enum { /* options of SET */
       OPTION_NX = 1,
       OPTION_XX = 2,
       OPTION_GET = 4,
       OPTION_KEEPTTL = 8,
       OPTION_EX = 16,
       OPTION_PX = 32,
       OPTION_EXAT = 64,
       OPTION_PXAT = 128,
       OPTION_PERSIST = 256,
       OPTION_IFEQ = 512,
       OPTION_IFNE = 1024,
       OPTION_IFDEQ = 2048,
       OPTION_IFDNE = 4096,
       OPTION_COMPARES = OPTION_IFEQ | OPTION_IFNE | OPTION_IFDEQ | OPTION_IFDNE,
       OPTION_CONDITIONS = OPTION_COMPARES | OPTION_NX | OPTION_XX,
       OPTION_TIMES = OPTION_EX | OPTION_PX | OPTION_EXAT | OPTION_PXAT,
       OPTION_LIFES = OPTION_TIMES | OPTION_KEEPTTL | OPTION_PERSIST,
};

struct set_options {
    uint32_t flags;
    uint32_t time_at; /* argument with the time, 0: none */
    uint32_t test_at; /* argument with IFEQ or the like, 0: none */
    uint64_t expires; /* wall ms, 0: none */
};

/* Store a string and its expiry, and put it on the stream; false (with an OOM reply) when full. */
static bool store(struct muster_call *c, struct muster_bytes key, struct muster_bytes value,
                  uint64_t expires, bool keep)
{
    uint32_t n = muster_keyspace_put(c->r->keys, c->r->database, key, MUSTER_ENTRY_STRING, value);
    if (!n)
        return muster_reply_error(c, MUSTER_OOM);
    if (!keep)
        muster_keyspace_expire(c->r->keys, n, expires);
    muster_touch(c->r, key);
    if (!c->stream)
        return true;
    char room[24];
    struct muster_bytes argv[5] = {muster_text("SET"), key, value};
    uint32_t argc = 3;
    if (keep) {
        argv[argc++] = muster_text("KEEPTTL");
    } else if (expires) {
        argv[argc++] = muster_text("PXAT");
        argv[argc++] = muster_integer_text((int64_t)expires, room);
    }
    muster_stream(c, argc, argv);
    return true;
}

/* An expiry from argument i in `unit` ms, relative to now or absolute. */
static bool read_expiry(struct muster_call *c, uint32_t i, int64_t unit, bool relative,
                        uint64_t *expires)
{
    int64_t v = 0;
    if (!muster_argument_integer(c, i, &v))
        return false;
    int64_t base = relative ? (int64_t)c->r->now_ms : 0;
    if (v <= 0 || ckd_mul(&v, v, unit) || ckd_add(&v, v, base))
        return muster_reply_errorf(c, "ERR invalid expire time in '%s' command",
                                   muster_text(c->command->name));
    *expires = (uint64_t)v;
    return true;
}

/* The flag of an option, and those that may not stand beside it. */
static uint32_t option_flag(struct muster_bytes word, uint32_t *forbids)
{
    static const struct {
        const char *word;
        uint32_t flag, forbids;
    } options[] = {
        {"px", OPTION_PX, OPTION_LIFES}, /* the most frequent */
        {"nx", OPTION_NX, OPTION_CONDITIONS},
        {"xx", OPTION_XX, OPTION_CONDITIONS},
        {"get", OPTION_GET, 0},
        {"keepttl", OPTION_KEEPTTL, OPTION_LIFES},
        {"persist", OPTION_PERSIST, OPTION_LIFES},
        {"ex", OPTION_EX, OPTION_LIFES},
        {"exat", OPTION_EXAT, OPTION_LIFES},
        {"pxat", OPTION_PXAT, OPTION_LIFES},
        {"ifeq", OPTION_IFEQ, OPTION_CONDITIONS},
        {"ifne", OPTION_IFNE, OPTION_CONDITIONS},
        {"ifdeq", OPTION_IFDEQ, OPTION_CONDITIONS},
        {"ifdne", OPTION_IFDNE, OPTION_CONDITIONS},
    };
    for (size_t i = 0; i < sizeof(options) / sizeof(options[0]); i++) {
        if (!muster_text_is(word, options[i].word))
            continue;
        *forbids = options[i].forbids & ~options[i].flag;
        return options[i].flag;
    }
    return 0;
}

/* The options from argument i on, of those that are allowed. Of a time that is given twice the last
 * counts. */
static bool read_flags(struct muster_call *c, uint32_t i, uint32_t allowed, struct set_options *o)
{
    for (; i < c->argc; i++) {
        uint32_t forbids = 0;
        uint32_t flag = option_flag(c->argv[i], &forbids);
        bool missing = flag & (OPTION_TIMES | OPTION_COMPARES) && i + 1 == c->argc;
        if (!(flag & allowed) || missing || (o->flags & forbids))
            return muster_reply_error(c, MUSTER_SYNTAX);
        o->flags |= flag;
        if (flag & OPTION_TIMES)
            o->time_at = ++i;
        if (flag & OPTION_COMPARES)
            o->test_at = i++;
    }
    return true;
}

static bool read_time(struct muster_call *c, struct set_options *o)
{
    int64_t unit = (o->flags & (OPTION_EX | OPTION_EXAT)) ? 1000 : 1;
    return !o->time_at ||
           read_expiry(c, o->time_at, unit, o->flags & (OPTION_EX | OPTION_PX), &o->expires);
}

void muster_run_set(struct muster_call *c)
{
    struct set_options o = {0};
    uint32_t allowed = OPTION_CONDITIONS | OPTION_GET | OPTION_KEEPTTL | OPTION_TIMES;
    if (c->argc > 3 && (!read_flags(c, 3, allowed, &o) || !read_time(c, &o)))
        return;
    uint32_t n = 0;
    size_t mark = c->reply->used;
    bool holds = true;
    if (o.flags & (OPTION_GET | OPTION_COMPARES)) {
        if (!muster_lookup_own(c, c->argv[1], &n) ||
            (o.test_at && !muster_no_error(c, muster_condition_test(c, o.test_at, n, &holds))))
            return;
        if (o.flags & OPTION_GET)
            muster_reply_value(c, n);
    } else if (o.flags & (OPTION_NX | OPTION_XX)) {
        n = muster_lookup(c, c->argv[1]);
    }
    if (!holds || (n && (o.flags & OPTION_NX)) || (!n && (o.flags & OPTION_XX))) {
        if (!(o.flags & OPTION_GET))
            muster_flat_nil(c->reply);
        return;
    }
    /* A key that has expired must not lend its old expiry to KEEPTTL. */
    if (o.flags & OPTION_KEEPTTL)
        (void)muster_lookup(c, c->argv[1]);
    size_t used = c->reply->used;
    c->reply->used = mark; /* an error takes the place of the old value */
    if (!store(c, c->argv[1], c->argv[2], o.expires, o.flags & OPTION_KEEPTTL))
        return;
    c->reply->used = used;
    if (!(o.flags & OPTION_GET))
        muster_reply_ok(c);
}

/* SETEX, PSETEX */
void muster_run_setex(struct muster_call *c)
{
    uint64_t expires = 0;
    int64_t unit = c->command->name[0] == 'p' ? 1 : 1000;
    if (read_expiry(c, 2, unit, true, &expires) && store(c, c->argv[1], c->argv[3], expires, false))
        muster_reply_ok(c);
}

void muster_run_setnx(struct muster_call *c)
{
    if (muster_lookup(c, c->argv[1]))
        muster_reply_integer(c, 0);
    else if (store(c, c->argv[1], c->argv[2], 0, false))
        muster_reply_integer(c, 1);
}

MUSTER_VALUE_COMMAND(get)
{
    muster_reply_value(c, n);
}

MUSTER_VALUE_COMMAND(getset)
{
    size_t mark = c->reply->used;
    muster_reply_value(c, n);
    size_t used = c->reply->used;
    c->reply->used = mark;
    if (store(c, c->argv[1], c->argv[2], 0, false))
        c->reply->used = used;
}

MUSTER_VALUE_COMMAND(getdel)
{
    muster_reply_value(c, n);
    if (!n)
        return;
    muster_keyspace_remove(c->r->keys, n);
    muster_touch(c->r, c->argv[1]);
    muster_stream_del(c->r, c->stream, c->argv[1]);
}

void muster_run_mget(struct muster_call *c)
{
    const struct muster_redis *r = c->r;
    const struct muster_keyspace *k = r->keys;
    muster_flat_array(c->reply, c->argc - 1);
    for (uint32_t i = 1; i < c->argc; i++) {
        uint32_t n = muster_keyspace_find(k, r->database, c->argv[i]);
        if (n && muster_entry_expired(muster_entry(k, n), r->now_ms))
            n = muster_lookup_expired(c, c->argv[i], n);
        if (n && muster_entry(k, n)->type == MUSTER_ENTRY_STRING)
            muster_reply_bulk(c, muster_keyspace_value(k, n));
        else
            muster_flat_nil(c->reply);
    }
}

void muster_run_mset(struct muster_call *c)
{
    if (muster_error_if(c, c->argc % 2 == 0, "ERR wrong number of arguments for 'mset' command"))
        return;
    for (uint32_t i = 1; i < c->argc; i += 2)
        if (!store(c, c->argv[i], c->argv[i + 1], 0, false))
            return;
    muster_reply_ok(c);
}

void muster_run_msetnx(struct muster_call *c)
{
    if (muster_error_if(c, c->argc % 2 == 0, "ERR wrong number of arguments for 'msetnx' command"))
        return;
    for (uint32_t i = 1; i < c->argc; i += 2) {
        if (muster_lookup(c, c->argv[i])) {
            muster_reply_integer(c, 0);
            return;
        }
    }
    for (uint32_t i = 1; i < c->argc; i += 2)
        if (!store(c, c->argv[i], c->argv[i + 1], 0, false))
            return;
    muster_reply_integer(c, 1);
}

void muster_run_getex(struct muster_call *c)
{
    uint32_t n;
    char room[24];
    struct set_options o = {0};
    struct muster_keyspace *k = c->r->keys;
    if (!read_flags(c, 2, OPTION_TIMES | OPTION_PERSIST, &o) ||
        !muster_lookup_own(c, c->argv[1], &n))
        return;
    if (n && !read_time(c, &o))
        return;
    muster_reply_value(c, n);
    if (!n || !(o.flags & (OPTION_TIMES | OPTION_PERSIST)))
        return;
    if (o.flags & OPTION_PERSIST) {
        const struct muster_bytes argv[2] = {muster_text("PERSIST"), c->argv[1]};
        if (!muster_keyspace_entry(k, n)->expires)
            return;
        muster_keyspace_expire(k, n, 0);
        muster_stream(c, 2, argv);
    } else if (o.flags & (OPTION_EXAT | OPTION_PXAT) && o.expires <= c->r->now_ms) {
        muster_keyspace_remove(k, n);
        muster_stream_del(c->r, c->stream, c->argv[1]);
    } else {
        struct muster_bytes argv[3] = {muster_text("PEXPIREAT"), c->argv[1]};
        argv[2] = muster_integer_text((int64_t)o.expires, room);
        muster_keyspace_expire(k, n, o.expires);
        muster_stream(c, 3, argv);
    }
    muster_touch(c->r, c->argv[1]);
}

void muster_run_incrbyfloat(struct muster_call *c)
{
    uint32_t n;
    long double by;
    long double v = 0;
    char room[MUSTER_DECIMAL_ROOM];
    if (!muster_lookup_own(c, c->argv[1], &n))
        return;
    if ((n && !muster_text_long_decimal(muster_keyspace_value(c->r->keys, n), &v)) ||
        !muster_text_long_decimal(c->argv[2], &by)) {
        muster_reply_error(c, "ERR value is not a valid float");
        return;
    }
    v += by;
    if (muster_error_if(c, !isfinite(v), "ERR increment would produce NaN or Infinity"))
        return;
    struct muster_bytes text = muster_long_decimal_text(v, room);
    if (store(c, c->argv[1], text, 0, true))
        muster_reply_bulk(c, text);
}

static void add(struct muster_call *c, int64_t by)
{
    uint32_t n;
    int64_t v = 0;
    if (!muster_lookup_own(c, c->argv[1], &n))
        return;
    if (muster_error_if(c, n && !muster_text_integer(muster_keyspace_value(c->r->keys, n), &v),
                        MUSTER_NOT_INTEGER))
        return;
    if (muster_error_if(c, ckd_add(&v, v, by), "ERR increment or decrement would overflow"))
        return;
    char room[24];
    struct muster_bytes text = muster_integer_text(v, room);
    if (muster_error_if(c,
                        !muster_keyspace_put(c->r->keys, c->r->database, c->argv[1],
                                             MUSTER_ENTRY_STRING, text),
                        MUSTER_OOM))
        return;
    muster_changed(c);
    muster_reply_integer(c, v);
}

MUSTER_COMMAND(incr, add(c, 1))
MUSTER_COMMAND(decr, add(c, -1))

void muster_run_incrby(struct muster_call *c)
{
    int64_t by;
    if (muster_argument_integer(c, 2, &by))
        add(c, by);
}

void muster_run_decrby(struct muster_call *c)
{
    int64_t by;
    if (!muster_argument_integer(c, 2, &by))
        return;
    if (by == INT64_MIN)
        muster_reply_error(c, "ERR decrement would overflow");
    else
        add(c, -by);
}

MUSTER_VALUE_COMMAND(append)
{
    struct muster_keyspace *k = c->r->keys;
    if (!n)
        n = muster_make(c, c->argv[1]);
    size_t old = n ? muster_keyspace_value(k, n).size : 0;
    struct muster_bytes more = c->argv[2];
    if (muster_error_if(c, old + more.size > MUSTER_STRING_MOST, MUSTER_STRING_LONG))
        return;
    uint8_t *at = n ? muster_keyspace_resize(k, n, (uint32_t)(old + more.size)) : NULL;
    if (muster_error_if(c, !at, MUSTER_OOM))
        return;
    if (more.size)
        memcpy(at + old, more.at, more.size);
    muster_changed(c);
    muster_reply_integer(c, (int64_t)(old + more.size));
}

MUSTER_VALUE_COMMAND(strlen)
{
    muster_reply_integer(c, n ? (int64_t)muster_keyspace_value(c->r->keys, n).size : 0);
}
