/* SPDX-License-Identifier: Apache-2.0 */
/* Unions, intersections and differences, of sets and of sorted sets. */
#include "sim/redis/keys/key_members.h"
#include "sim/redis/types/sorted.h"

#include <math.h>

enum operation { UNION, INTERSECTION, DIFFERENCE };

/* --- sources --- */

/* Look up `count` keys from argument `first` on; false after replying what is wrong. */
static bool read_sources(struct muster_call *c, uint32_t first, uint32_t count, bool sorted)
{
    for (uint32_t i = 0; i < count; i++) {
        uint32_t n = muster_lookup(c, c->argv[first + i]);
        uint32_t type = n ? muster_keyspace_entry(c->r->keys, n)->type : MUSTER_ENTRY_SET;
        if (type != MUSTER_ENTRY_SET && !(sorted && type == MUSTER_ENTRY_SORTED))
            return muster_reply_error(c, MUSTER_WRONGTYPE);
        c->r->sources[i] = (struct muster_set_source){.n = n, .weight = 1};
    }
    return true;
}

/* The smallest first: so does Redis, and sums of decimals depend on the order. */
static void order_sources(struct muster_call *c, uint32_t count)
{
    struct muster_set_source *s = c->r->sources;
    const struct muster_keyspace *k = c->r->keys;
    for (uint32_t i = 1; i < count; i++) {
        struct muster_set_source moved = s[i];
        uint32_t at = i;
        for (; at > 0 && muster_member_count(k, s[at - 1].n) > muster_member_count(k, moved.n);
             at--)
            s[at] = s[at - 1];
        s[at] = moved;
    }
}

/* --- combining --- */

struct combination {
    enum operation operation;
    uint32_t count; /* of sources */
    enum { SUM, MIN, MAX } aggregate;
    uint32_t result;
    bool sorted;
    uint32_t most; /* members that are wanted, 0: all */
};

/* Infinity times nothing is no number: Redis takes that for 0 in the first source only. */
static double score_of(const struct muster_keyspace *k, uint32_t m,
                       const struct muster_set_source *s)
{
    bool sorted = muster_keyspace_entry(k, s->n)->type == MUSTER_ENTRY_SORTED;
    return s->weight * (sorted ? muster_sorted_score(k, m) : 1);
}

static double join(const struct combination *o, double a, double b)
{
    if (o->aggregate == SUM)
        return isnan(a + b) ? 0 : a + b;
    if (o->aggregate == MIN)
        return b < a ? b : a;
    return b > a ? b : a;
}

/* Whether a member of the first source belongs to the result; its score is joined. */
static bool belongs(const struct muster_call *c, const struct combination *o, uint32_t m,
                    double *score)
{
    const struct muster_keyspace *k = c->r->keys;
    const struct muster_set_source *s = c->r->sources;
    for (uint32_t i = 1; i < o->count; i++) {
        uint32_t other = s[i].n ? muster_keyspace_find(k, s[i].n, muster_keyspace_key(k, m)) : 0;
        if ((other != 0) != (o->operation == INTERSECTION))
            return false;
        if (other)
            *score = join(o, *score, score_of(k, other, &s[i]));
    }
    return true;
}

/* Put a member into the result, with the score that it has there already joined. */
static bool put(struct muster_call *c, const struct combination *o, uint32_t m, double score)
{
    struct muster_keyspace *k = c->r->keys;
    uint32_t there = muster_keyspace_find(k, o->result, muster_keyspace_key(k, m));
    uint32_t copy = there ? there : muster_keyspace_put_like(k, o->result, m);
    if (!copy)
        return false;
    if (there && o->sorted)
        score = join(o, muster_sorted_score(k, there), score);
    if (o->sorted)
        muster_sorted_place(k, o->result, copy, score, there);
    return true;
}

/* False after replying that there is no room. */
static bool combine(struct muster_call *c, struct combination *o)
{
    const struct muster_keyspace *k = c->r->keys;
    const struct muster_set_source *s = c->r->sources;
    uint32_t sources = o->operation == UNION ? o->count : 1;
    o->result = muster_result_open(c, o->sorted ? MUSTER_ENTRY_SORTED : MUSTER_ENTRY_SET);
    bool good = o->result;
    for (uint32_t i = 0; i < sources; i++) {
        for (uint32_t m = muster_member_first(k, s[i].n); good && m; m = muster_member_next(k, m)) {
            double score = score_of(k, m, &s[i]);
            score = isnan(score) ? 0 : score;
            if (o->operation == UNION || belongs(c, o, m, &score))
                good = put(c, o, m, score);
            if (o->most && muster_member_count(k, o->result) == o->most)
                return good;
        }
    }
    if (!good) {
        if (o->result)
            muster_keyspace_remove(c->r->keys, o->result);
        muster_reply_error(c, MUSTER_OOM);
    }
    return good;
}

/* --- of sets --- */

/* Keys from argument `first` to the last one; stored under argument 1 when first is 2. */
static void run_sets(struct muster_call *c, uint32_t first, enum operation operation)
{
    struct combination o = {.operation = operation, .count = c->argc - first};
    if (!read_sources(c, first, o.count, false))
        return;
    if (operation == INTERSECTION)
        order_sources(c, o.count);
    if (!combine(c, &o))
        return;
    if (first == 2) {
        muster_result_store(c, o.result, c->argv[1]);
        return;
    }
    struct muster_keyspace *k = c->r->keys;
    muster_reply_many(c, MUSTER_REPLY_SET, muster_member_count(k, o.result));
    for (uint32_t m = muster_member_first(k, o.result); m; m = muster_member_next(k, m))
        muster_reply_bulk(c, muster_keyspace_key(k, m));
    muster_keyspace_remove(k, o.result);
}

MUSTER_COMMAND(sunion, run_sets(c, 1, UNION))
MUSTER_COMMAND(sinter, run_sets(c, 1, INTERSECTION))
MUSTER_COMMAND(sdiff, run_sets(c, 1, DIFFERENCE))
MUSTER_COMMAND(sunionstore, run_sets(c, 2, UNION))
MUSTER_COMMAND(sinterstore, run_sets(c, 2, INTERSECTION))
MUSTER_COMMAND(sdiffstore, run_sets(c, 2, DIFFERENCE))

/* Reply how many members an intersection has. */
static void count_common(struct muster_call *c, struct combination *o, int64_t most)
{
    o->operation = INTERSECTION;
    o->most = most > UINT32_MAX ? 0 : (uint32_t)most;
    order_sources(c, o->count);
    if (!combine(c, o))
        return;
    muster_reply_integer(c, muster_member_count(c->r->keys, o->result));
    muster_keyspace_remove(c->r->keys, o->result);
}

static bool read_limit(struct muster_call *c, uint32_t i, int64_t *most)
{
    for (; i < c->argc; i += 2) {
        if (i + 1 == c->argc || !muster_text_is(c->argv[i], "limit"))
            return muster_reply_error(c, MUSTER_SYNTAX);
        if (!muster_argument_count(c, i + 1, 0, "ERR LIMIT can't be negative", most))
            return false;
    }
    return true;
}

void muster_run_sintercard(struct muster_call *c)
{
    int64_t keys;
    int64_t most = 0;
    if (!muster_argument_count(c, 1, 1, "ERR numkeys should be greater than 0", &keys))
        return;
    if (muster_error_if(c, keys > (int64_t)c->argc - 2,
                        "ERR Number of keys can't be greater than number of args"))
        return;
    struct combination o = {.count = (uint32_t)keys};
    if (read_limit(c, 2 + o.count, &most) && read_sources(c, 2, o.count, false))
        count_common(c, &o, most);
}

/* --- of sorted sets --- */

/* numkeys key… from argument i on; *next is behind them. */
static bool read_keys(struct muster_call *c, uint32_t i, struct combination *o, uint32_t *next)
{
    int64_t keys;
    if (!muster_argument_integer(c, i, &keys))
        return false;
    if (keys < 1)
        return muster_reply_errorf(c, "ERR at least 1 input key is needed for '%s' command",
                                   muster_text(c->command->name));
    if (keys > (int64_t)(c->argc - i - 1))
        return muster_reply_error(c, MUSTER_SYNTAX);
    o->sorted = true;
    o->count = (uint32_t)keys;
    *next = i + 1 + o->count;
    return read_sources(c, i + 1, o->count, true);
}

static bool read_aggregate(struct muster_call *c, uint32_t i, struct combination *o)
{
    bool sum = muster_text_is(c->argv[i], "sum");
    bool min = muster_text_is(c->argv[i], "min");
    o->aggregate = sum ? SUM : min ? MIN : MAX;
    if (sum || min || muster_text_is(c->argv[i], "max"))
        return true;
    return muster_reply_error(c, MUSTER_SYNTAX);
}

static bool read_sorted_options(struct muster_call *c, uint32_t i, struct combination *o,
                                bool *scores)
{
    bool weighs = o->operation != DIFFERENCE;
    while (i < c->argc) {
        uint32_t left = c->argc - i;
        if (weighs && left > o->count && muster_text_is(c->argv[i], "weights")) {
            i++;
            for (uint32_t j = 0; j < o->count; j++, i++) {
                if (muster_text_decimal(c->argv[i], &c->r->sources[j].weight))
                    continue;
                return muster_reply_error(c, "ERR weight value is not a float");
            }
        } else if (weighs && left > 1 && muster_text_is(c->argv[i], "aggregate")) {
            if (!read_aggregate(c, i + 1, o))
                return false;
            i += 2;
        } else if (scores && muster_text_is(c->argv[i], "withscores")) {
            *scores = true;
            i++;
        } else {
            return muster_reply_error(c, MUSTER_SYNTAX);
        }
    }
    return true;
}

static void run_sorted(struct muster_call *c, bool stores, enum operation operation)
{
    uint32_t next = 0;
    bool scores = false;
    struct combination o = {.operation = operation};
    if (!read_keys(c, stores ? 2 : 1, &o, &next) ||
        !read_sorted_options(c, next, &o, stores ? NULL : &scores))
        return;
    if (operation != DIFFERENCE)
        order_sources(c, o.count);
    if (!combine(c, &o))
        return;
    if (stores) {
        muster_result_store(c, o.result, c->argv[1]);
        return;
    }
    uint32_t count = muster_member_count(c->r->keys, o.result);
    muster_sorted_reply(c, o.result, 0, count, false, scores);
    muster_keyspace_remove(c->r->keys, o.result);
}

MUSTER_COMMAND(zunion, run_sorted(c, false, UNION))
MUSTER_COMMAND(zinter, run_sorted(c, false, INTERSECTION))
MUSTER_COMMAND(zdiff, run_sorted(c, false, DIFFERENCE))
MUSTER_COMMAND(zunionstore, run_sorted(c, true, UNION))
MUSTER_COMMAND(zinterstore, run_sorted(c, true, INTERSECTION))
MUSTER_COMMAND(zdiffstore, run_sorted(c, true, DIFFERENCE))

void muster_run_zintercard(struct muster_call *c)
{
    uint32_t next = 0;
    int64_t most = 0;
    struct combination o = {.operation = INTERSECTION};
    if (read_keys(c, 1, &o, &next) && read_limit(c, next, &most))
        count_common(c, &o, most);
}
