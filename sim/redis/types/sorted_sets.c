/* SPDX-License-Identifier: Apache-2.0 */
/* Commands on the members of a sorted set: adding, removing, popping, asking. */
#include "sim/redis/types/sorted.h"

#include <assert.h>
#include <math.h>

struct place {
    double score;
    struct muster_bytes name;
};

static bool is_before(const struct muster_keyspace *k, uint32_t n, const void *what)
{
    const struct place *p = what;
    double score = muster_keyspace_entry(k, n)->score;
    return score < p->score ||
           (score == p->score && muster_bytes_compare(muster_keyspace_key(k, n), p->name) < 0);
}

void muster_sorted_place(struct muster_keyspace *k, uint32_t n, uint32_t m, double score,
                         bool moves)
{
    if (moves)
        muster_tree_remove(k, m);
    struct place p = {score, muster_keyspace_key(k, m)};
    muster_keyspace_entry(k, m)->score = score;
    muster_tree_insert(k, n, muster_tree_search(k, n, is_before, &p), m);
}

/* Redis stores no -0 in a sorted set of the usual size, but tells it of a result. */
double muster_sorted_score(const struct muster_keyspace *k, uint32_t m)
{
    const struct muster_keyspace_entry *e = muster_keyspace_entry(k, m);
    uint32_t database = muster_keyspace_entry(k, e->owner)->owner;
    bool stored = database != muster_database(MUSTER_DATABASE_SCRATCH);
    return e->score == 0 && stored ? 0 : e->score;
}

/* --- adding --- */

enum { ADD_NX = 1, ADD_XX = 2, ADD_GT = 4, ADD_LT = 8, ADD_CHANGED = 16, ADD_INCREASES = 32 };

struct add {
    uint32_t flags;
    uint32_t first; /* argument with the first score */
    uint32_t added, changed;
    bool done;    /* the last member was not left out by an option */
    double score; /* of it */
};

static bool read_add(struct muster_call *c, struct add *a)
{
    static const char *const words[] = {"nx", "xx", "gt", "lt", "ch", "incr"};
    for (a->first = 2; a->first < c->argc; a->first++) {
        uint32_t w = 0;
        while (w < 6 && !muster_text_is(c->argv[a->first], words[w]))
            w++;
        if (w == 6)
            break;
        a->flags |= 1u << w;
    }
    uint32_t flags = a->flags;
    uint32_t left = c->argc - a->first;
    const char *error = NULL;
    if (left == 0 || left % 2)
        error = MUSTER_SYNTAX;
    else if (flags & ADD_NX && flags & ADD_XX)
        error = "ERR XX and NX options at the same time are not compatible";
    else if ((flags & ADD_NX && flags & (ADD_GT | ADD_LT)) || (flags & ADD_GT && flags & ADD_LT))
        error = "ERR GT, LT, and/or NX options at the same time are not compatible";
    else if (flags & ADD_INCREASES && left > 2)
        error = "ERR INCR option supports a single increment-element pair";
    if (error)
        muster_reply_error(c, error);
    for (uint32_t i = a->first; !error && i < c->argc; i += 2)
        if (!muster_argument_decimal(c, i, &a->score))
            return false;
    return !error;
}

/* Add or change one member; the text of an error when that cannot be. */
static const char *add_one(struct muster_call *c, struct add *a, uint32_t n, uint32_t i)
{
    struct muster_keyspace *k = c->r->keys;
    uint32_t m = muster_member(c, n, c->argv[i + 1]);
    (void)muster_text_decimal(c->argv[i], &a->score);
    a->done = false;
    if (!m) {
        if (a->flags & ADD_XX)
            return NULL;
        m = muster_keyspace_put(k, n, c->argv[i + 1], MUSTER_ENTRY_STRING, MUSTER_NOTHING);
        if (!m)
            return MUSTER_OOM;
        muster_sorted_place(k, n, m, a->score, false);
        a->added++;
        a->done = true;
        return NULL;
    }
    double old = muster_sorted_score(k, m);
    if (a->flags & ADD_NX)
        return NULL;
    if (a->flags & ADD_INCREASES)
        a->score += old;
    if (isnan(a->score))
        return "ERR resulting score is not a number (NaN)";
    if ((a->flags & ADD_LT && a->score >= old) || (a->flags & ADD_GT && a->score <= old))
        return NULL;
    a->done = true;
    if (a->score != old) {
        muster_sorted_place(k, n, m, a->score, true);
        a->changed++;
    }
    return NULL;
}

static void add(struct muster_call *c, struct add *a)
{
    uint32_t n;
    const char *error = NULL;
    if (!read_add(c, a) || !muster_lookup_own(c, c->argv[1], &n))
        return;
    if (!n && !(a->flags & ADD_XX)) {
        n = muster_make(c, c->argv[1]);
        error = n ? NULL : MUSTER_OOM;
    }
    uint32_t i = a->first;
    for (; n && !error && i < c->argc; i += 2)
        error = add_one(c, a, n, i);
    if (a->added || a->changed) {
        muster_touch(c->r, c->argv[1]);
        muster_stream(c, error ? i - 2 : i, c->argv);
    }
    if (n)
        muster_drop_empty(c, n);
    if (error)
        muster_reply_error(c, error);
    else if (!(a->flags & ADD_INCREASES))
        muster_reply_integer(c, a->flags & ADD_CHANGED ? a->added + a->changed : a->added);
    else if (a->done)
        muster_reply_decimal(c, a->score);
    else
        muster_flat_nil(c->reply);
}

void muster_run_zadd(struct muster_call *c)
{
    struct add a = {0};
    add(c, &a);
}

void muster_run_zincrby(struct muster_call *c)
{
    struct add a = {.flags = ADD_INCREASES};
    add(c, &a);
}

/* --- asking --- */

static void reply_score(struct muster_call *c, uint32_t m)
{
    if (m)
        muster_reply_decimal(c, muster_sorted_score(c->r->keys, m));
    else
        muster_flat_nil(c->reply);
}

MUSTER_VALUE_COMMAND(zscore)
{
    reply_score(c, muster_member(c, n, c->argv[2]));
}

MUSTER_VALUE_COMMAND(zmscore)
{
    muster_flat_array(c->reply, c->argc - 2);
    for (uint32_t i = 2; i < c->argc; i++)
        reply_score(c, muster_member(c, n, c->argv[i]));
}

/* ZRANK, ZREVRANK */
MUSTER_VALUE_COMMAND(zrank)
{
    uint32_t m = muster_member(c, n, c->argv[2]);
    uint32_t rank = m ? muster_tree_rank(c->r->keys, m) : 0;
    if (!m)
        muster_flat_nil(c->reply);
    else
        muster_reply_integer(c, c->command->name[2] == 'e' ? muster_count(c, n) - 1 - rank : rank);
}

/* --- popping --- */

/* Reply members and scores from an end, and remove them; in pairs, or one after the other. */
static void pop_many(struct muster_call *c, uint32_t n, struct muster_bytes key, bool greatest,
                     uint32_t count, bool pairs)
{
    char room[24];
    struct muster_keyspace *k = c->r->keys;
    for (uint32_t i = 0; i < count; i++) {
        uint32_t m = muster_tree_at(k, n, greatest ? muster_count(c, n) - 1 : 0);
        if (pairs)
            muster_flat_array(c->reply, 2);
        muster_reply_bulk(c, muster_keyspace_key(k, m));
        reply_score(c, m);
        muster_keyspace_remove(k, m);
    }
    struct muster_bytes argv[3] = {muster_text(greatest ? "ZPOPMAX" : "ZPOPMIN"), key};
    argv[2] = muster_integer_text(count, room);
    muster_touch(c->r, key);
    muster_stream(c, 3, argv);
    muster_drop_empty(c, n);
}

static void pop(struct muster_call *c, bool greatest)
{
    uint32_t n;
    int64_t count = 1;
    if (muster_error_if(c, c->argc > 3, MUSTER_SYNTAX))
        return;
    if ((c->argc == 3 && !muster_argument_count(c, 2, 0, NULL, &count)) ||
        !muster_lookup_own(c, c->argv[1], &n))
        return;
    bool pairs = c->protocol == 3 && c->argc == 3;
    uint32_t most = muster_count(c, n) < count ? muster_count(c, n) : (uint32_t)count;
    muster_flat_array(c->reply, pairs ? most : 2 * most);
    if (most)
        pop_many(c, n, c->argv[1], greatest, most, pairs);
}

MUSTER_COMMAND(zpopmin, pop(c, false))
MUSTER_COMMAND(zpopmax, pop(c, true))

/* BZPOPMIN, BZPOPMAX */
static void pop_any(struct muster_call *c, bool greatest)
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
        muster_flat_array(c->reply, 3);
        muster_reply_bulk(c, c->argv[i]);
        pop_many(c, n, c->argv[i], greatest, 1, false);
        return;
    }
    muster_wait(c, until);
}

MUSTER_COMMAND(bzpopmin, pop_any(c, false))
MUSTER_COMMAND(bzpopmax, pop_any(c, true))

/* numkeys key… MIN|MAX [COUNT n] from argument i on. */
static void pop_first(struct muster_call *c, uint32_t i, bool waits)
{
    uint64_t until = 0;
    int64_t keys;
    int64_t count = 1;
    if (!muster_argument_count(c, i, 1, "ERR numkeys should be greater than 0", &keys))
        return;
    uint32_t option = keys < (int64_t)(c->argc - i - 1) ? i + 1 + (uint32_t)keys : 0;
    bool greatest = option && muster_text_is(c->argv[option], "max");
    if (muster_error_if(c, !greatest && !(option && muster_text_is(c->argv[option], "min")),
                        MUSTER_SYNTAX))
        return;
    if (++option < c->argc && !muster_argument_option_count(c, option, &count))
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
        muster_flat_array(c->reply, most);
        pop_many(c, n, c->argv[key], greatest, most, true);
        return;
    }
    if (waits)
        muster_wait(c, until);
    else
        muster_reply_no_array(c);
}

MUSTER_COMMAND(zmpop, pop_first(c, 1, false))
MUSTER_COMMAND(bzmpop, pop_first(c, 2, true))
