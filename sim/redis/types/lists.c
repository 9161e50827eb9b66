/* SPDX-License-Identifier: Apache-2.0 */
/* Commands on lists. */
#include "sim/redis/call.h"
#include "sim/redis/keys/keyspace_tree.h"

enum end { HEAD, TAIL };

static bool holds(const struct muster_call *c, uint32_t item, struct muster_bytes value)
{
    return muster_bytes_same(muster_keyspace_value(c->r->keys, item), value);
}

/* False when there is no room. */
static bool insert(struct muster_call *c, uint32_t n, uint32_t rank, struct muster_bytes value)
{
    uint32_t item = muster_keyspace_add(c->r->keys, n, MUSTER_NOTHING, MUSTER_ENTRY_ITEM, value);
    if (item)
        muster_tree_insert(c->r->keys, n, rank, item);
    return item;
}

/* --- pushing --- */

static void push(struct muster_call *c, enum end end, bool only_if_there)
{
    uint32_t n;
    if (!muster_lookup_own(c, c->argv[1], &n))
        return;
    if (!n && only_if_there) {
        muster_reply_integer(c, 0);
        return;
    }
    if (!n)
        n = muster_make(c, c->argv[1]);
    uint32_t i = 2;
    while (n && i < c->argc && insert(c, n, end == HEAD ? 0 : muster_count(c, n), c->argv[i]))
        i++;
    if (i > 2) {
        muster_touch(c->r, c->argv[1]);
        muster_stream(c, i, c->argv);
    }
    if (i == c->argc)
        muster_reply_integer(c, muster_count(c, n));
    else
        muster_reply_error(c, MUSTER_OOM);
    if (n)
        muster_drop_empty(c, n);
}

MUSTER_COMMAND(lpush, push(c, HEAD, false))
MUSTER_COMMAND(rpush, push(c, TAIL, false))
MUSTER_COMMAND(lpushx, push(c, HEAD, true))
MUSTER_COMMAND(rpushx, push(c, TAIL, true))

void muster_run_linsert(struct muster_call *c)
{
    uint32_t n;
    bool after = muster_text_is(c->argv[2], "after");
    if (muster_error_if(c, !after && !muster_text_is(c->argv[2], "before"), MUSTER_SYNTAX))
        return;
    if (!muster_lookup_own(c, c->argv[1], &n))
        return;
    const struct muster_keyspace *k = c->r->keys;
    uint32_t pivot = n ? muster_tree_at(k, n, 0) : 0;
    while (pivot && !holds(c, pivot, c->argv[3]))
        pivot = muster_tree_next(k, pivot);
    if (!pivot) {
        muster_reply_integer(c, n ? -1 : 0);
    } else if (!insert(c, n, muster_tree_rank(k, pivot) + after, c->argv[4])) {
        muster_reply_error(c, MUSTER_OOM);
    } else {
        muster_changed(c);
        muster_reply_integer(c, muster_count(c, n));
    }
}

/* --- popping --- */

/* Reply `count` elements from an end, and remove them. */
static void pop_many(struct muster_call *c, uint32_t n, enum end end, uint32_t count)
{
    struct muster_keyspace *k = c->r->keys;
    muster_flat_array(c->reply, count);
    for (uint32_t i = 0; i < count; i++) {
        uint32_t item = muster_tree_at(k, n, end == HEAD ? 0 : muster_count(c, n) - 1);
        muster_reply_bulk(c, muster_keyspace_value(k, item));
        muster_keyspace_remove(k, item);
    }
}

/* What replicas are told of a pop, whatever the command was. */
static void popped(struct muster_call *c, struct muster_bytes key, uint32_t n, enum end end,
                   uint32_t count)
{
    char room[24];
    struct muster_bytes argv[3] = {muster_text(end == HEAD ? "LPOP" : "RPOP"), key};
    argv[2] = muster_integer_text(count, room);
    muster_touch(c->r, key);
    muster_stream(c, 3, argv);
    muster_drop_empty(c, n);
}

static void pop(struct muster_call *c, enum end end)
{
    uint32_t n;
    int64_t count = 1;
    bool many = c->argc == 3;
    if (c->argc > 3) {
        muster_reply_errorf(c, "ERR wrong number of arguments for '%s' command",
                            muster_text(c->command->name));
        return;
    }
    if ((many && !muster_argument_count(c, 2, 0, NULL, &count)) ||
        !muster_lookup_own(c, c->argv[1], &n))
        return;
    if (!n) {
        if (many)
            muster_reply_no_array(c);
        else
            muster_flat_nil(c->reply);
        return;
    }
    if (count > muster_count(c, n))
        count = muster_count(c, n);
    size_t mark = c->reply->used;
    pop_many(c, n, end, (uint32_t)count);
    if (!many) { /* the element without the array */
        c->reply->used -= MUSTER_FLAT_HEAD;
        memmove(c->reply->at + mark, c->reply->at + mark + MUSTER_FLAT_HEAD, c->reply->used - mark);
    }
    if (count)
        popped(c, c->argv[1], n, end, (uint32_t)count);
}

MUSTER_COMMAND(lpop, pop(c, HEAD))
MUSTER_COMMAND(rpop, pop(c, TAIL))

/* BLPOP, BRPOP: an element of the first list that has one. */
static void pop_any(struct muster_call *c, enum end end)
{
    uint32_t n;
    uint64_t until;
    if (!muster_argument_timeout(c, c->argc - 1, &until))
        return;
    for (uint32_t i = 1; i < c->argc - 1; i++) {
        if (!muster_counts(c, c->argv[i]))
            continue;
        if (!muster_lookup_own(c, c->argv[i], &n))
            return;
        if (!n)
            continue;
        uint32_t item = muster_tree_at(c->r->keys, n, end == HEAD ? 0 : muster_count(c, n) - 1);
        muster_flat_array(c->reply, 2);
        muster_reply_bulk(c, c->argv[i]);
        muster_reply_bulk(c, muster_keyspace_value(c->r->keys, item));
        muster_keyspace_remove(c->r->keys, item);
        popped(c, c->argv[i], n, end, 1);
        return;
    }
    muster_wait(c, until);
}

MUSTER_COMMAND(blpop, pop_any(c, HEAD))
MUSTER_COMMAND(brpop, pop_any(c, TAIL))

static bool read_end(struct muster_call *c, uint32_t i, enum end *end)
{
    *end = muster_text_is(c->argv[i], "left") ? HEAD : TAIL;
    if (*end == HEAD || muster_text_is(c->argv[i], "right"))
        return true;
    return muster_reply_error(c, MUSTER_SYNTAX);
}

/* numkeys key… LEFT|RIGHT [COUNT n] from argument i on. */
static void pop_first(struct muster_call *c, uint32_t i, bool waits)
{
    uint64_t until = 0;
    int64_t keys;
    int64_t count = 1;
    enum end end;
    if (!muster_argument_count(c, i, 1, "ERR numkeys should be greater than 0", &keys))
        return;
    if (muster_error_if(c, keys >= (int64_t)(c->argc - i - 1), MUSTER_SYNTAX))
        return;
    uint32_t option = i + 1 + (uint32_t)keys;
    if (!read_end(c, option++, &end))
        return;
    if (option < c->argc && !muster_argument_option_count(c, option, &count))
        return;
    if (waits && !muster_argument_timeout(c, 1, &until))
        return;
    for (uint32_t key = i + 1; key <= i + keys; key++) {
        uint32_t n;
        if (!muster_counts(c, c->argv[key]))
            continue;
        if (!muster_lookup_own(c, c->argv[key], &n))
            return;
        if (!n)
            continue;
        uint32_t most = muster_count(c, n) < count ? muster_count(c, n) : (uint32_t)count;
        muster_flat_array(c->reply, 2);
        muster_reply_bulk(c, c->argv[key]);
        pop_many(c, n, end, most);
        popped(c, c->argv[key], n, end, most);
        return;
    }
    if (waits)
        muster_wait(c, until);
    else
        muster_reply_no_array(c);
}

MUSTER_COMMAND(lmpop, pop_first(c, 1, false))
MUSTER_COMMAND(blmpop, pop_first(c, 2, true))

/* --- from list to list --- */

/* False when the source is empty: then nothing is replied. */
static bool move(struct muster_call *c, enum end from, enum end to)
{
    uint32_t source;
    uint32_t target;
    struct muster_keyspace *k = c->r->keys;
    if (!muster_lookup_own(c, c->argv[1], &source))
        return true;
    if (!source)
        return false;
    if (!muster_lookup_own(c, c->argv[2], &target))
        return true;
    if (!target && !(target = muster_make(c, c->argv[2]))) {
        muster_reply_error(c, MUSTER_OOM);
        return true;
    }
    uint32_t item = muster_tree_at(k, source, from == HEAD ? 0 : muster_count(c, source) - 1);
    muster_reply_bulk(c, muster_keyspace_value(k, item));
    muster_tree_remove(k, item);
    muster_keyspace_entry(k, item)->owner = target;
    muster_tree_insert(k, target, to == HEAD ? 0 : muster_count(c, target), item);
    muster_touch(c->r, c->argv[2]);
    muster_touch(c->r, c->argv[1]);
    struct muster_bytes argv[5] = {muster_text("LMOVE"), c->argv[1], c->argv[2]};
    argv[3] = muster_text(from == HEAD ? "LEFT" : "RIGHT");
    argv[4] = muster_text(to == HEAD ? "LEFT" : "RIGHT");
    muster_stream(c, 5, argv);
    muster_drop_empty(c, source);
    return true;
}

void muster_run_lmove(struct muster_call *c)
{
    enum end from;
    enum end to;
    if (read_end(c, 3, &from) && read_end(c, 4, &to) && !move(c, from, to))
        muster_flat_nil(c->reply);
}

void muster_run_rpoplpush(struct muster_call *c)
{
    if (!move(c, TAIL, HEAD))
        muster_flat_nil(c->reply);
}

/* Who may not wait is told nil, not an empty array. */
static void move_or_wait(struct muster_call *c, enum end from, enum end to, uint64_t until)
{
    if (!muster_counts(c, c->argv[1]) || move(c, from, to))
        return;
    if (c->may_wait)
        muster_wait(c, until);
    else
        muster_flat_nil(c->reply);
}

void muster_run_blmove(struct muster_call *c)
{
    enum end from;
    enum end to;
    uint64_t until;
    if (read_end(c, 3, &from) && read_end(c, 4, &to) && muster_argument_timeout(c, 5, &until))
        move_or_wait(c, from, to, until);
}

void muster_run_brpoplpush(struct muster_call *c)
{
    uint64_t until;
    if (muster_argument_timeout(c, 3, &until))
        move_or_wait(c, TAIL, HEAD, until);
}
