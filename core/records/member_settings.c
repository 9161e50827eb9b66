/* SPDX-License-Identifier: Apache-2.0 */
/* A member's settings as text: see member_settings.h. */
#include "core/records/member_settings.h"

#define DIGITS 16 /* of each half of an incarnation */

const char *muster_eligibility_text(enum muster_eligibility eligibility)
{
    static const char *const words[] = {"none", "ready", "stable", "degraded", "failed"};
    return eligibility <= MUSTER_ELIGIBILITY_FAILED ? words[eligibility] : "?";
}

/* A word of a later version counts as none. */
static enum muster_eligibility parse_eligibility(struct muster_bytes word)
{
    enum muster_eligibility e = MUSTER_ELIGIBILITY_FAILED;
    while (e > MUSTER_ELIGIBILITY_NONE && !muster_text_equal(word, muster_eligibility_text(e)))
        e--;
    return e;
}

static void write_question(struct muster_text *t, const char *word, struct muster_question q)
{
    if (q.epoch == 0)
        return;
    muster_text_add_number(t, word, q.epoch);
    muster_text_add_number(t, ".", q.number);
}

static bool parse_question(struct muster_question *q, struct muster_bytes value)
{
    struct muster_bytes epoch;
    return muster_text_split(&value, '.', &epoch) && muster_text_parse_u64(epoch, &q->epoch) == 0 &&
           muster_text_parse_u64(value, &q->number) == 0;
}

void muster_member_settings_write(const struct muster_member_settings *s,
                                  const struct muster_place *place, struct muster_text *t)
{
    muster_text_add(t, "M ");
    muster_text_add_hex(t, s->incarnation.high, DIGITS);
    muster_text_add_hex(t, s->incarnation.low, DIGITS);
    muster_text_add_milliseconds(t, " lease_ttl=", s->lease_ttl);
    muster_text_add_milliseconds(t, " longest=", s->longest);
    muster_text_add(t, s->trusts_store ? " authority=store" : " authority=voters");
    muster_text_add(t, s->hold_history ? " hold_history=on" : " hold_history=off");
    muster_text_add(t, s->is_blank ? " blank=yes" : "");
    write_question(t, " asks=", s->asks);
    write_question(t, " answers=", s->answers);
    if (s->unreached != 0) {
        muster_text_add(t, " unreached=");
        muster_text_add_hex(t, s->unreached, DIGITS);
    }
    if (s->eligibility != MUSTER_ELIGIBILITY_NONE) {
        muster_text_add(t, " health=");
        muster_text_add(t, muster_eligibility_text(s->eligibility));
    }
    if (s->uses != 0) {
        muster_text_add(t, " uses=");
        muster_text_add_hex(t, s->uses, 1);
    }
    muster_cluster_memory_write(&s->memory, place, t);
}

/* False: the value of a known word is malformed. */
static bool parse_setting(struct muster_member_settings *s, const struct muster_place *place,
                          struct muster_bytes key, struct muster_bytes value)
{
    if (muster_text_equal(key, "lease_ttl"))
        return muster_text_parse_milliseconds(value, &s->lease_ttl);
    if (muster_text_equal(key, "longest"))
        return muster_text_parse_milliseconds(value, &s->longest);
    if (muster_text_equal(key, "asks"))
        return parse_question(&s->asks, value);
    if (muster_text_equal(key, "answers"))
        return parse_question(&s->answers, value);
    if (muster_text_equal(key, "unreached"))
        return muster_text_parse_hex(value, &s->unreached) == 0;
    if (muster_text_equal(key, "uses"))
        return muster_text_parse_hex(value, &s->uses) == 0;
    if (muster_text_equal(key, "authority"))
        s->trusts_store = muster_text_equal(value, "store");
    else if (muster_text_equal(key, "hold_history"))
        s->hold_history = muster_text_equal(value, "on");
    else if (muster_text_equal(key, "blank"))
        s->is_blank = muster_text_equal(value, "yes");
    else if (muster_text_equal(key, "health"))
        s->eligibility = parse_eligibility(value);
    return muster_cluster_memory_parse(&s->memory, place, key, value);
}

static bool parse_incarnation(struct muster_bytes word, struct muster_incarnation *ret)
{
    return word.size == 2 * DIGITS &&
           muster_text_parse_hex((struct muster_bytes){word.at, DIGITS}, &ret->high) == 0 &&
           muster_text_parse_hex((struct muster_bytes){word.at + DIGITS, DIGITS}, &ret->low) == 0;
}

int muster_member_settings_parse(struct muster_member_settings *s, const struct muster_place *place,
                                 struct muster_bytes text)
{
    memset(s, 0, sizeof *s);
    bool valid = text.size < MUSTER_SETTINGS_MAX &&
                 muster_text_equal(muster_text_token(&text), "M") &&
                 parse_incarnation(muster_text_token(&text), &s->incarnation);
    while (valid) {
        struct muster_bytes key, value = muster_text_token(&text);
        if (value.size == 0)
            break;
        valid = muster_text_split(&value, '=', &key) && parse_setting(s, place, key, value);
    }
    if (valid && s->lease_ttl > 0 && s->longest >= s->lease_ttl)
        return 0;
    memset(s, 0, sizeof *s);
    return MUSTER_E_INVALID;
}

bool muster_member_settings_equal(const struct muster_member_settings *a,
                                  const struct muster_member_settings *b)
{
    return muster_incarnation_equal(a->incarnation, b->incarnation) &&
           a->lease_ttl == b->lease_ttl && a->longest == b->longest &&
           a->trusts_store == b->trusts_store && a->hold_history == b->hold_history &&
           a->is_blank == b->is_blank && memcmp(&a->asks, &b->asks, sizeof a->asks) == 0 &&
           memcmp(&a->answers, &b->answers, sizeof a->answers) == 0 &&
           a->eligibility == b->eligibility && a->unreached == b->unreached && a->uses == b->uses &&
           memcmp(&a->memory, &b->memory, sizeof a->memory) == 0;
}
