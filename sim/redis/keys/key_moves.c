/* SPDX-License-Identifier: Apache-2.0 */
/* Commands that give a key another name or database, or a copy; and what is told of a key. */
#include "sim/redis/keys/key_members.h"

#include <stdio.h>

/* --- RENAME, MOVE, COPY --- */

/* Remove the key that stands where another one goes; false when it must stay. */
static bool make_way(struct muster_call *c, uint32_t database, struct muster_bytes key, bool must)
{
    uint32_t own = c->r->database;
    c->r->database = database;
    uint32_t n = muster_lookup(c, key);
    if (n && must)
        muster_keyspace_remove(c->r->keys, n);
    c->r->database = own;
    return !n || must;
}

/* Somebody may watch or wait for the key that is new there. */
static void announce(struct muster_call *c, uint32_t database, struct muster_bytes key)
{
    uint32_t own = c->r->database;
    c->r->database = database;
    muster_touch(c->r, key);
    c->r->database = own;
}

static void rename_key(struct muster_call *c, bool must)
{
    uint32_t own = c->r->database;
    uint32_t n = muster_lookup(c, c->argv[1]);
    if (muster_error_if(c, !n, "ERR no such key"))
        return;
    bool same = muster_bytes_same(c->argv[1], c->argv[2]);
    if (!same && make_way(c, own, c->argv[2], must)) {
        if (muster_error_if(c, !muster_keyspace_rename(c->r->keys, n, own, c->argv[2]), MUSTER_OOM))
            return;
        muster_touch(c->r, c->argv[1]);
        announce(c, own, c->argv[2]);
        muster_stream_verbatim(c);
    } else if (!must) {
        muster_reply_integer(c, 0);
        return;
    }
    if (must)
        muster_reply_ok(c);
    else
        muster_reply_integer(c, 1);
}

MUSTER_COMMAND(rename, rename_key(c, true))
MUSTER_COMMAND(renamenx, rename_key(c, false))

void muster_run_move(struct muster_call *c)
{
    uint32_t to;
    if (!muster_argument_database(c, 2, &to))
        return;
    if (muster_error_if(c, to == c->r->database, "ERR source and destination objects are the same"))
        return;
    uint32_t n = muster_lookup(c, c->argv[1]);
    if (!n || !make_way(c, to, c->argv[1], false)) {
        muster_reply_integer(c, 0);
    } else if (!muster_keyspace_rename(c->r->keys, n, to, c->argv[1])) {
        muster_reply_error(c, MUSTER_OOM);
    } else {
        muster_touch(c->r, c->argv[1]);
        announce(c, to, c->argv[1]);
        muster_stream_verbatim(c);
        muster_reply_integer(c, 1);
    }
}

void muster_run_copy(struct muster_call *c)
{
    uint32_t to = c->r->database;
    bool must = false;
    for (uint32_t i = 3; i < c->argc; i++) {
        if (muster_text_is(c->argv[i], "replace")) {
            must = true;
        } else if (i + 1 < c->argc && muster_text_is(c->argv[i], "db")) {
            if (!muster_argument_database(c, ++i, &to))
                return;
        } else {
            muster_reply_error(c, MUSTER_SYNTAX);
            return;
        }
    }
    if (muster_error_if(c, to == c->r->database && muster_bytes_same(c->argv[1], c->argv[2]),
                        "ERR source and destination objects are the same"))
        return;
    struct muster_keyspace *k = c->r->keys;
    uint32_t n = muster_lookup(c, c->argv[1]);
    if (!n || !make_way(c, to, c->argv[2], must)) {
        muster_reply_integer(c, 0);
        return;
    }
    uint32_t copy = muster_keyspace_copy_key(k, n, to, c->argv[2]);
    if (muster_error_if(c, !copy, MUSTER_OOM))
        return;
    muster_keyspace_expire(k, copy, muster_keyspace_entry(k, n)->expires);
    announce(c, to, c->argv[2]);
    muster_stream_verbatim(c);
    muster_reply_integer(c, 1);
}

/* --- what is told of a key --- */

MUSTER_COMMAND(touch, muster_run_exists(c))

/* EXPIRETIME, PEXPIRETIME */
void muster_run_expiretime(struct muster_call *c)
{
    uint32_t n = muster_lookup(c, c->argv[1]);
    int64_t expires = n ? (int64_t)muster_keyspace_entry(c->r->keys, n)->expires : 0;
    if (!n)
        muster_reply_integer(c, -2);
    else if (!expires)
        muster_reply_integer(c, -1);
    else
        muster_reply_integer(c, c->command->name[0] == 'p' ? expires : (expires + 500) / 1000);
}

static uint32_t longest(const struct muster_keyspace *k, uint32_t n)
{
    size_t most = 0;
    for (uint32_t m = muster_member_first(k, n); m; m = muster_member_next(k, m)) {
        size_t key = muster_keyspace_key(k, m).size;
        size_t value = muster_keyspace_value(k, m).size;
        most = key > most ? key : most;
        most = value > most ? value : most;
    }
    return (uint32_t)most;
}

static bool all_integers(const struct muster_keyspace *k, uint32_t n)
{
    int64_t v;
    for (uint32_t m = muster_member_first(k, n); m; m = muster_member_next(k, m))
        if (!muster_text_integer(muster_keyspace_key(k, m), &v))
            return false;
    return true;
}

/* The encoding that Redis chooses for a value as it is now; one that was larger may have kept
 * another. */
static const char *encoding(const struct muster_keyspace *k, uint32_t n)
{
    int64_t v;
    const struct muster_keyspace_entry *e = muster_keyspace_entry(k, n);
    struct muster_bytes value = muster_keyspace_value(k, n);
    switch (e->type) {
    case MUSTER_ENTRY_STRING:
        return muster_text_integer(value, &v) ? "int" : value.size <= 44 ? "embstr" : "raw";
    case MUSTER_ENTRY_LIST:
        return "quicklist";
    case MUSTER_ENTRY_SET:
        return e->count <= 512 && all_integers(k, n) ? "intset" : "hashtable";
    case MUSTER_ENTRY_HASH:
        return e->count <= 512 && longest(k, n) <= 64 ? "listpack" : "hashtable";
    case MUSTER_ENTRY_SORTED:
        return e->count <= 128 && longest(k, n) <= 64 ? "listpack" : "skiplist";
    default:
        return "stream";
    }
}

void muster_run_object_encoding(struct muster_call *c)
{
    uint32_t n = muster_lookup(c, c->argv[2]);
    if (n)
        muster_reply_bulk(c, muster_text(encoding(c->r->keys, n)));
    else
        muster_flat_nil(c->reply);
}

/* REFCOUNT is always one, IDLETIME always nothing: reads are not dated. */
static void reply_if_there(struct muster_call *c, int64_t v)
{
    if (muster_lookup(c, c->argv[2]))
        muster_reply_integer(c, v);
    else
        muster_flat_nil(c->reply);
}

MUSTER_COMMAND(object_refcount, reply_if_there(c, 1))
MUSTER_COMMAND(object_idletime, reply_if_there(c, 0))

void muster_run_object_freq(struct muster_call *c)
{
    if (muster_lookup(c, c->argv[2]))
        muster_reply_error(c, "ERR An LFU maxmemory policy is not selected, access frequency not "
                              "tracked. Please note that when switching between policies at "
                              "runtime LRU and LFU data will take some time to adjust.");
    else
        muster_flat_nil(c->reply);
}
