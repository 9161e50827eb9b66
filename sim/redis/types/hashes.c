/* SPDX-License-Identifier: Apache-2.0 */
/* Commands on the fields of a hash, besides those that a hash and a set share. */
#include "sim/redis/keys/key_members.h"

#include <math.h>
#include <stdckdint.h>

static uint32_t field(const struct muster_call *c, uint32_t n)
{
    return n ? muster_keyspace_find(c->r->keys, n, c->argv[2]) : 0;
}

/* Set the field of argument 2, tell replicas, or reply that there is no room. */
static bool store(struct muster_call *c, uint32_t n, struct muster_bytes value)
{
    struct muster_keyspace *k = c->r->keys;
    if (!n)
        n = muster_make(c, c->argv[1]);
    if (!n || !muster_keyspace_put(k, n, c->argv[2], MUSTER_ENTRY_STRING, value)) {
        if (n)
            muster_drop_empty(c, n);
        return muster_reply_error(c, MUSTER_OOM);
    }
    const struct muster_bytes argv[4] = {muster_text("HSET"), c->argv[1], c->argv[2], value};
    muster_touch(c->r, c->argv[1]);
    muster_stream(c, 4, argv);
    return true;
}

MUSTER_VALUE_COMMAND(hsetnx)
{
    if (field(c, n))
        muster_reply_integer(c, 0);
    else if (store(c, n, c->argv[3]))
        muster_reply_integer(c, 1);
}

MUSTER_VALUE_COMMAND(hstrlen)
{
    uint32_t m = field(c, n);
    muster_reply_integer(c, m ? (int64_t)muster_keyspace_value(c->r->keys, m).size : 0);
}

static void list(struct muster_call *c, bool values)
{
    uint32_t n;
    const struct muster_keyspace *k = c->r->keys;
    if (!muster_lookup_own(c, c->argv[1], &n))
        return;
    muster_flat_array(c->reply, muster_member_count(k, n));
    for (uint32_t m = muster_member_first(k, n); m; m = muster_member_next(k, m))
        muster_reply_bulk(c, values ? muster_keyspace_value(k, m) : muster_keyspace_key(k, m));
}

MUSTER_COMMAND(hkeys, list(c, false))
MUSTER_COMMAND(hvals, list(c, true))

void muster_run_hincrby(struct muster_call *c)
{
    uint32_t n;
    int64_t by;
    int64_t v = 0;
    char room[24];
    if (!muster_argument_integer(c, 3, &by) || !muster_lookup_own(c, c->argv[1], &n))
        return;
    uint32_t m = field(c, n);
    if (muster_error_if(c, m && !muster_text_integer(muster_keyspace_value(c->r->keys, m), &v),
                        "ERR hash value is not an integer"))
        return;
    if (muster_error_if(c, ckd_add(&v, v, by), "ERR increment or decrement would overflow"))
        return;
    if (store(c, n, muster_integer_text(v, room)))
        muster_reply_integer(c, v);
}

void muster_run_hincrbyfloat(struct muster_call *c)
{
    uint32_t n;
    long double by;
    long double v = 0;
    char room[MUSTER_DECIMAL_ROOM];
    if (muster_error_if(c, !muster_text_long_decimal(c->argv[3], &by),
                        "ERR value is not a valid float"))
        return;
    if (muster_error_if(c, isinf(by), "ERR value is NaN or Infinity"))
        return;
    if (!muster_lookup_own(c, c->argv[1], &n))
        return;
    uint32_t m = field(c, n);
    if (muster_error_if(c, m && !muster_text_long_decimal(muster_keyspace_value(c->r->keys, m), &v),
                        "ERR hash value is not a float"))
        return;
    v += by;
    if (muster_error_if(c, !isfinite(v), "ERR increment would produce NaN or Infinity"))
        return;
    struct muster_bytes text = muster_long_decimal_text(v, room);
    if (store(c, n, text))
        muster_reply_bulk(c, text);
}
