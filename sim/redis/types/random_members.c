/* SPDX-License-Identifier: Apache-2.0 */
/* Members that are drawn. The generator is the server's own: the same commands draw the same. */
#include "sim/redis/keys/key_members.h"
#include "sim/redis/types/sorted.h"

uint32_t muster_draw(struct muster_redis *r, uint32_t below)
{
    uint64_t z = r->random += UINT64_C(0x9e3779b97f4a7c15);
    z = (z ^ z >> 30) * UINT64_C(0xbf58476d1ce4e5b9);
    z = (z ^ z >> 27) * UINT64_C(0x94d049bb133111eb);
    return (uint32_t)((((z ^ z >> 31) >> 32) * below) >> 32);
}

static uint32_t draw_member(struct muster_call *c, uint32_t n)
{
    const struct muster_keyspace *k = c->r->keys;
    uint32_t rank = muster_draw(c->r, muster_member_count(k, n));
    if (muster_type_is_tree(muster_keyspace_entry(k, n)->type))
        return muster_tree_at(k, n, rank);
    uint32_t m = muster_member_first(k, n);
    while (rank-- > 0)
        m = muster_member_next(k, m);
    return m;
}

/* --- SPOP --- */

static void pop(struct muster_call *c, uint32_t m)
{
    struct muster_bytes argv[3] = {muster_text("SREM"), c->argv[1]};
    argv[2] = muster_keyspace_key(c->r->keys, m);
    muster_reply_bulk(c, argv[2]);
    muster_stream(c, 3, argv);
    muster_keyspace_remove(c->r->keys, m);
}

void muster_run_spop(struct muster_call *c)
{
    uint32_t n;
    int64_t count = 0;
    struct muster_keyspace *k = c->r->keys;
    if (muster_error_if(c, c->argc > 3, MUSTER_SYNTAX))
        return;
    if ((c->argc == 3 && !muster_argument_count(c, 2, 0, NULL, &count)) ||
        !muster_lookup_own(c, c->argv[1], &n))
        return;
    if (c->argc == 2) {
        if (n)
            pop(c, draw_member(c, n));
        else
            muster_flat_nil(c->reply);
    } else {
        uint32_t left = muster_member_count(k, n);
        uint32_t wanted = count < left ? (uint32_t)count : left;
        uint32_t next = 0;
        muster_reply_many(c, MUSTER_REPLY_SET, wanted);
        for (uint32_t m = muster_member_first(k, n); wanted > 0; m = next, left--) {
            next = muster_member_next(k, m);
            if (muster_draw(c->r, left) >= wanted)
                continue;
            pop(c, m);
            wanted--;
        }
    }
    if (n) {
        muster_touch(c->r, c->argv[1]);
        muster_drop_empty(c, n);
    }
}

/* --- SRANDMEMBER, HRANDFIELD, ZRANDMEMBER --- */

struct sample {
    enum muster_entry_type type;
    const char *more; /* the option that asks for values or scores */
    bool with_more;
};

static void reply_member(struct muster_call *c, const struct sample *s, uint32_t m)
{
    const struct muster_keyspace *k = c->r->keys;
    if (s->with_more && c->protocol == 3)
        muster_flat_array(c->reply, 2);
    muster_reply_bulk(c, muster_keyspace_key(k, m));
    if (s->with_more && s->type == MUSTER_ENTRY_SORTED)
        muster_reply_decimal(c, muster_sorted_score(k, m));
    else if (s->with_more)
        muster_reply_value(c, m);
}

/* A positive count: different members; a negative one: any, as often as they are drawn. */
static void reply_sample(struct muster_call *c, const struct sample *s, uint32_t n, int64_t count)
{
    const struct muster_keyspace *k = c->r->keys;
    uint32_t left = muster_member_count(k, n);
    uint32_t each = s->with_more && c->protocol != 3 ? 2 : 1;
    if (count < 0 && n) {
        muster_flat_array(c->reply, each * (uint32_t)-count);
        for (; count < 0 && !c->reply->full; count++)
            reply_member(c, s, draw_member(c, n));
        return;
    }
    uint32_t wanted = n && count < left ? (uint32_t)count : left;
    muster_flat_array(c->reply, each * wanted);
    for (uint32_t m = muster_member_first(k, n); wanted > 0; m = muster_member_next(k, m), left--) {
        if (muster_draw(c->r, left) >= wanted)
            continue;
        reply_member(c, s, m);
        wanted--;
    }
}

static void run_sample(struct muster_call *c, struct sample s)
{
    uint32_t n;
    int64_t count = 0;
    if (c->argc > 2) {
        if (!muster_argument_integer(c, 2, &count))
            return;
        if (muster_error_if(c, count == INT64_MIN,
                            "ERR value is out of range, value must between "
                            "-9223372036854775807 and 9223372036854775807"))
            return;
        s.with_more = c->argc == 4 && s.more && muster_text_is(c->argv[3], s.more);
        if (muster_error_if(c, c->argc > 3 && !s.with_more, MUSTER_SYNTAX))
            return;
        if (muster_error_if(c, s.with_more && (count < -INT64_MAX / 2 || count > INT64_MAX / 2),
                            "ERR value is out of range"))
            return;
    }
    if (!muster_lookup_own(c, c->argv[1], &n))
        return;
    if (c->argc > 2)
        reply_sample(c, &s, n, count);
    else if (n)
        muster_reply_bulk(c, muster_keyspace_key(c->r->keys, draw_member(c, n)));
    else
        muster_flat_nil(c->reply);
}

MUSTER_COMMAND(srandmember, run_sample(c, (struct sample){.type = MUSTER_ENTRY_SET}))
MUSTER_COMMAND(hrandfield,
               run_sample(c, (struct sample){.type = MUSTER_ENTRY_HASH, .more = "withvalues"}))
MUSTER_COMMAND(zrandmember,
               run_sample(c, (struct sample){.type = MUSTER_ENTRY_SORTED, .more = "withscores"}))

void muster_run_randomkey(struct muster_call *c)
{
    const struct muster_keyspace *k = c->r->keys;
    uint32_t last = muster_keyspace_last(k);
    uint32_t from = last ? muster_draw(c->r, last) : 0;
    for (uint32_t i = 0; i < last; i++) {
        uint32_t n = 1 + (from + i) % last;
        const struct muster_keyspace_entry *e = muster_keyspace_entry(k, n);
        if (e->type != MUSTER_ENTRY_FREE && e->owner == c->r->database &&
            !muster_entry_expired(e, c->r->now_ms)) {
            muster_reply_bulk(c, muster_keyspace_key(k, n));
            return;
        }
    }
    muster_flat_nil(c->reply);
}
