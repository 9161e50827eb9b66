/* SPDX-License-Identifier: Apache-2.0 */
/* Ranges of sorted sets: by rank, by score, by name. */
#include "sim/redis/types/sorted.h"

#define WALKED 128 /* members of a set that is searched from its end on */

/* --- bounds --- */

/* 1.5, (1.5, inf */
static bool read_score(struct muster_bytes text, double *score, bool *without)
{
    *without = text.size > 0 && text.at[0] == '(';
    if (*without)
        text = (struct muster_bytes){text.at + 1, text.size - 1};
    return muster_text_bound(text, score);
}

/* -, +, [name, (name */
static bool read_name(struct muster_bytes text, struct muster_bytes *name, int8_t *end,
                      bool *without)
{
    if (text.size == 0)
        return false;
    *end = (int8_t)(text.at[0] == '+' ? 1 : text.at[0] == '-' ? -1 : 0);
    *without = *end || text.at[0] == '(';
    *name = (struct muster_bytes){text.at + 1, text.size - 1};
    return *end ? text.size == 1 : text.at[0] == '(' || text.at[0] == '[';
}

bool muster_sorted_read_bounds(struct muster_call *c, uint32_t i, struct muster_sorted_range *r)
{
    bool swap = r->backwards && r->by != MUSTER_BY_RANK; /* they are given from the greatest on */
    struct muster_bytes min = c->argv[swap ? i + 1 : i];
    struct muster_bytes max = c->argv[swap ? i : i + 1];
    const char *error = NULL;
    switch (r->by) {
    case MUSTER_BY_RANK:
        return muster_argument_integer(c, i, &r->first) &&
               muster_argument_integer(c, i + 1, &r->last);
    case MUSTER_BY_SCORE:
        if (!read_score(min, &r->min, &r->without_min) ||
            !read_score(max, &r->max, &r->without_max))
            error = "ERR min or max is not a float";
        break;
    case MUSTER_BY_NAME:
        if (!read_name(min, &r->min_name, &r->min_end, &r->without_min) ||
            !read_name(max, &r->max_name, &r->max_end, &r->without_max))
            error = "ERR min or max not valid string range item";
        break;
    }
    return muster_no_error(c, error);
}

/* --- finding --- */

/* Whether a member stands before the range. */
static bool is_before(const struct muster_keyspace *k, uint32_t n, const void *what)
{
    const struct muster_sorted_range *r = what;
    if (r->by == MUSTER_BY_SCORE) {
        double score = muster_keyspace_entry(k, n)->score;
        return r->without_min ? score <= r->min : score < r->min;
    }
    if (r->min_end)
        return r->min_end > 0;
    int order = muster_bytes_compare(muster_keyspace_key(k, n), r->min_name);
    return r->without_min ? order <= 0 : order < 0;
}

/* Whether a member does not stand behind the range. */
static bool is_not_behind(const struct muster_keyspace *k, uint32_t n, const void *what)
{
    const struct muster_sorted_range *r = what;
    if (r->by == MUSTER_BY_SCORE) {
        double score = muster_keyspace_entry(k, n)->score;
        return r->without_max ? score < r->max : score <= r->max;
    }
    if (r->max_end)
        return r->max_end > 0;
    int order = muster_bytes_compare(muster_keyspace_key(k, n), r->max_name);
    return r->without_max ? order < 0 : order <= 0;
}

static bool is_walked(const struct muster_keyspace *k, uint32_t n,
                      const struct muster_sorted_range *r)
{
    return r->by == MUSTER_BY_NAME && muster_keyspace_entry(k, n)->count <= WALKED;
}

/* By name, in a set whose members have different scores: names are then in no order, and what Redis
 * finds depends on where it begins to look. What LIMIT skips need not be in the range. */
static void walk(const struct muster_keyspace *k, uint32_t n, const struct muster_sorted_range *r,
                 uint32_t *from, uint32_t *count)
{
    uint32_t length = muster_keyspace_entry(k, n)->count;
    if (is_before(k, muster_tree_at(k, n, length - 1), r) ||
        !is_not_behind(k, muster_tree_at(k, n, 0), r))
        return;
    uint32_t m = muster_tree_at(k, n, r->backwards ? length - 1 : 0);
    uint32_t at = 0;
    while (m && (r->backwards ? !is_not_behind(k, m, r) : is_before(k, m, r))) {
        m = r->backwards ? muster_tree_previous(k, m) : muster_tree_next(k, m);
        at++;
    }
    for (int64_t left = r->skip; m && left != 0; left--) {
        m = r->backwards ? muster_tree_previous(k, m) : muster_tree_next(k, m);
        at++;
    }
    while (m && (r->backwards ? !is_before(k, m, r) : is_not_behind(k, m, r))) {
        m = r->backwards ? muster_tree_previous(k, m) : muster_tree_next(k, m);
        (*count)++;
    }
    *from = r->backwards ? length - at - *count : at;
}

void muster_sorted_find(const struct muster_keyspace *k, uint32_t n,
                        const struct muster_sorted_range *r, uint32_t *from, uint32_t *count)
{
    uint32_t length = n ? muster_keyspace_entry(k, n)->count : 0;
    *from = *count = 0;
    if (!n)
        return;
    if (r->by == MUSTER_BY_RANK) {
        (void)muster_range(r->first, r->last, length, from, count);
        if (r->backwards)
            *from = length - *from - *count;
        return;
    }
    if (is_walked(k, n, r)) {
        walk(k, n, r, from, count);
        return;
    }
    *from = muster_tree_search(k, n, is_before, r);
    uint32_t end = muster_tree_search(k, n, is_not_behind, r);
    *count = end > *from ? end - *from : 0;
}

/* What LIMIT leaves of a range. */
static void limit(const struct muster_sorted_range *r, bool has_skipped, uint32_t *from,
                  uint32_t *count)
{
    uint32_t skip = r->skip < 0 || r->skip > *count ? *count : (uint32_t)r->skip;
    skip = has_skipped ? 0 : skip;
    uint32_t left = *count - skip;
    uint32_t most = r->most < 0 || r->most > left ? left : (uint32_t)r->most;
    *from = r->backwards ? *from + left - most : *from + skip;
    *count = most;
}

/* --- replying --- */

void muster_sorted_reply(struct muster_call *c, uint32_t n, uint32_t from, uint32_t count,
                         bool backwards, bool scores)
{
    const struct muster_keyspace *k = c->r->keys;
    bool pairs = scores && c->protocol == 3;
    muster_flat_array(c->reply, scores && !pairs ? 2 * count : count);
    uint32_t m = count ? muster_tree_at(k, n, backwards ? from + count - 1 : from) : 0;
    for (; count > 0; count--) {
        if (pairs)
            muster_flat_array(c->reply, 2);
        muster_reply_bulk(c, muster_keyspace_key(k, m));
        if (scores)
            muster_reply_decimal(c, muster_sorted_score(k, m));
        m = backwards ? muster_tree_previous(k, m) : muster_tree_next(k, m);
    }
}

/* --- ZRANGE and its kind --- */

struct options {
    struct muster_sorted_range range;
    bool any_kind; /* BYSCORE, BYLEX and REV are options */
    bool stores;
    bool scores;
};

static bool read_options(struct muster_call *c, uint32_t i, struct options *o)
{
    struct muster_sorted_range *r = &o->range;
    bool any_direction = o->any_kind;
    for (; i < c->argc; i++) {
        if (!o->stores && muster_text_is(c->argv[i], "withscores")) {
            o->scores = true;
        } else if (i + 2 < c->argc && muster_text_is(c->argv[i], "limit")) {
            if (!muster_argument_integer(c, i + 1, &r->skip) ||
                !muster_argument_integer(c, i + 2, &r->most))
                return false;
            i += 2;
        } else if (any_direction && muster_text_is(c->argv[i], "rev")) {
            r->backwards = true;
            any_direction = false;
        } else if (o->any_kind && muster_text_is(c->argv[i], "bylex")) {
            r->by = MUSTER_BY_NAME;
            o->any_kind = false;
        } else if (o->any_kind && muster_text_is(c->argv[i], "byscore")) {
            r->by = MUSTER_BY_SCORE;
            o->any_kind = false;
        } else {
            return muster_reply_error(c, MUSTER_SYNTAX);
        }
    }
    const char *error = NULL;
    if (r->most != -1 && r->by == MUSTER_BY_RANK)
        error = "ERR syntax error, LIMIT is only supported in combination with either BYSCORE or "
                "BYLEX";
    else if (o->scores && r->by == MUSTER_BY_NAME)
        error = "ERR syntax error, WITHSCORES not supported in combination with BYLEX";
    return muster_no_error(c, error);
}

static void store(struct muster_call *c, uint32_t n, uint32_t from, uint32_t count)
{
    struct muster_keyspace *k = c->r->keys;
    uint32_t result = muster_result_open(c, MUSTER_ENTRY_SORTED);
    uint32_t m = count && result ? muster_tree_at(k, n, from) : 0;
    for (; result && count > 0; count--) {
        uint32_t copy = muster_keyspace_put_like(k, result, m);
        if (!copy) {
            muster_keyspace_remove(k, result);
            result = 0;
            break;
        }
        muster_sorted_place(k, result, copy, muster_sorted_score(k, m), false);
        m = muster_tree_next(k, m);
    }
    if (result)
        muster_result_store(c, result, c->argv[1]);
    else
        muster_reply_error(c, MUSTER_OOM);
}

/* The set is argument i, its bounds follow. */
static void run_range(struct muster_call *c, uint32_t i, struct options *o)
{
    uint32_t n;
    uint32_t from;
    uint32_t count;
    o->range.most = -1;
    if (!read_options(c, i + 3, o) || !muster_sorted_read_bounds(c, i + 1, &o->range) ||
        !muster_lookup_own(c, c->argv[i], &n))
        return;
    muster_sorted_find(c->r->keys, n, &o->range, &from, &count);
    if (n && o->range.by != MUSTER_BY_RANK)
        limit(&o->range, is_walked(c->r->keys, n, &o->range), &from, &count);
    if (o->stores)
        store(c, n, from, count);
    else
        muster_sorted_reply(c, n, from, count, o->range.backwards, o->scores);
}

void muster_run_zrange(struct muster_call *c)
{
    struct options o = {.any_kind = true};
    run_range(c, 1, &o);
}

void muster_run_zrangestore(struct muster_call *c)
{
    struct options o = {.any_kind = true, .stores = true};
    run_range(c, 2, &o);
}

void muster_run_zrevrange(struct muster_call *c)
{
    struct options o = {.range = {.backwards = true}};
    run_range(c, 1, &o);
}

void muster_run_zrangebyscore(struct muster_call *c)
{
    struct options o = {.range = {.by = MUSTER_BY_SCORE}};
    run_range(c, 1, &o);
}

void muster_run_zrevrangebyscore(struct muster_call *c)
{
    struct options o = {.range = {.by = MUSTER_BY_SCORE, .backwards = true}};
    run_range(c, 1, &o);
}

void muster_run_zrangebylex(struct muster_call *c)
{
    struct options o = {.range = {.by = MUSTER_BY_NAME}};
    run_range(c, 1, &o);
}

void muster_run_zrevrangebylex(struct muster_call *c)
{
    struct options o = {.range = {.by = MUSTER_BY_NAME, .backwards = true}};
    run_range(c, 1, &o);
}

/* --- counting and removing --- */

static void count_range(struct muster_call *c, struct muster_sorted_range r)
{
    uint32_t n;
    uint32_t from;
    uint32_t count;
    if (!muster_sorted_read_bounds(c, 2, &r) || !muster_lookup_own(c, c->argv[1], &n))
        return;
    muster_sorted_find(c->r->keys, n, &r, &from, &count);
    muster_reply_integer(c, count);
}

MUSTER_COMMAND(zcount, count_range(c, (struct muster_sorted_range){.by = MUSTER_BY_SCORE}))
MUSTER_COMMAND(zlexcount, count_range(c, (struct muster_sorted_range){.by = MUSTER_BY_NAME}))

static void remove_range(struct muster_call *c, struct muster_sorted_range r)
{
    uint32_t n;
    uint32_t from;
    uint32_t count;
    struct muster_keyspace *k = c->r->keys;
    if (!muster_sorted_read_bounds(c, 2, &r) || !muster_lookup_own(c, c->argv[1], &n))
        return;
    muster_sorted_find(k, n, &r, &from, &count);
    for (uint32_t i = 0; i < count; i++)
        muster_keyspace_remove(k, muster_tree_at(k, n, from));
    if (count) {
        muster_changed(c);
        muster_drop_empty(c, n);
    }
    muster_reply_integer(c, count);
}

MUSTER_COMMAND(zremrangebyrank, remove_range(c, (struct muster_sorted_range){.by = MUSTER_BY_RANK}))
MUSTER_COMMAND(zremrangebyscore,
               remove_range(c, (struct muster_sorted_range){.by = MUSTER_BY_SCORE}))
MUSTER_COMMAND(zremrangebylex, remove_range(c, (struct muster_sorted_range){.by = MUSTER_BY_NAME}))
