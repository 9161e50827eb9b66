/* SPDX-License-Identifier: Apache-2.0 */
/* The durable state of a recovery policy: see policy_state.h. */
#include "core/recovery/policy_state.h"

#include "core/recovery/recent_runs.h"

static bool is_in_range(const struct muster_field *f, uint64_t value)
{
    uint64_t words = 0;
    if (f->type != MUSTER_FIELD_WORD)
        return value <= (f->type == MUSTER_FIELD_BOOLEAN ? 1
                         : f->most > 0                   ? f->most
                                                         : UINT64_MAX >> (64 - 8 * f->size));
    while (f->words[words])
        words++;
    return value < words;
}

static bool is_zero(const uint64_t *values)
{
    static const uint8_t zeros[MUSTER_POLICY_STATE_MAX];
    return memcmp(values, zeros, sizeof zeros) == 0;
}

/* ---- decoding ---- */

static struct muster_bytes take(struct muster_bytes *rest, char separator)
{
    struct muster_bytes head;
    (void)muster_text_split(rest, separator, &head);
    return head;
}

static bool decode_value(const struct muster_field *fields, struct muster_bytes key,
                         struct muster_bytes digits, uint64_t *to)
{
    uint64_t value;
    if (muster_text_parse_hex(digits, &value) != 0)
        return false;
    for (const struct muster_field *f = fields; f && f->key; f++) {
        if (muster_text_equal(key, f->key) && is_in_range(f, value)) {
            muster_field_set(f, to, value);
            return true;
        }
    }
    return value == 0;
}

static bool decode_struct(const struct muster_field *fields, struct muster_bytes keys,
                          struct muster_bytes values, uint64_t *to)
{
    bool is_whole = true;
    while (keys.size > 0 || values.size > 0)
        is_whole &= decode_value(fields, take(&keys, ','), take(&values, ','), to);
    return is_whole;
}

bool muster_policy_decode(const struct muster_policy *p, const struct muster_place *place,
                          const char *text, struct muster_policy_values *ret_values)
{
    struct muster_bytes rest = muster_text_bytes(text), keys = take(&rest, ':');
    memset(ret_values->cluster, 0, sizeof ret_values->cluster);
    memset(ret_values->member, 0, place->count * sizeof *ret_values->member);
    bool is_whole = decode_struct(p->state, keys, take(&rest, ':'), ret_values->cluster);
    for (keys = take(&rest, ':'); rest.size > 0;) {
        struct muster_bytes values = take(&rest, ':');
        uint64_t hash = UINT64_MAX;
        (void)muster_text_parse_hex(take(&values, '='), &hash);
        const uint32_t i = muster_member_by_hash(place, hash);
        is_whole &=
            i < place->count && decode_struct(p->member_state, keys, values, ret_values->member[i]);
    }
    return is_whole;
}

/* ---- encoding ---- */

static const char *check_struct(const struct muster_field *fields, const uint64_t *values)
{
    uint64_t unlisted[MUSTER_POLICY_STATE_MAX / sizeof(uint64_t)];
    memcpy(unlisted, values, sizeof unlisted);
    for (const struct muster_field *f = fields; f && f->key; f++) {
        if (!is_in_range(f, muster_field_get(f, values)))
            return "it sets a field of its state to a value outside of that field's range";
        muster_field_set(f, unlisted, 0);
    }
    return is_zero(unlisted) ? NULL
                             : "it writes to its state outside of the fields in `state` and "
                               "`member_state`: list every field, and assign them one by one";
}

/* Append the values, or with null the keys. */
static void encode_list(const struct muster_field *fields, const uint64_t *values,
                        struct muster_text *t)
{
    for (const struct muster_field *f = fields; f && f->key; f++) {
        muster_text_add(t, f == fields ? "" : ",");
        if (values)
            muster_text_add_hex(t, muster_field_get(f, values), 1);
        else
            muster_text_add(t, f->key);
    }
}

const char *muster_policy_encode(const struct muster_policy *p, const struct muster_place *place,
                                 const struct muster_policy_values *values,
                                 char ret_text[MUSTER_POLICY_TEXT_MAX + 1])
{
    struct muster_text t = muster_text_in(ret_text, MUSTER_POLICY_TEXT_MAX + 1);
    const char *problem = check_struct(p->state, values->cluster);
    bool is_empty = is_zero(values->cluster);
    encode_list(p->state, NULL, &t);
    muster_text_add(&t, ":");
    encode_list(p->state, values->cluster, &t);
    muster_text_add(&t, ":");
    encode_list(p->member_state, NULL, &t);
    for (uint32_t i = 0; i < place->count && !problem; i++) {
        if (is_zero(values->member[i]))
            continue;
        is_empty = false;
        problem = check_struct(p->member_state, values->member[i]);
        muster_text_add(&t, ":");
        muster_text_add_hex(&t, muster_name_hash(place->names[i]), 1);
        muster_text_add(&t, "=");
        encode_list(p->member_state, values->member[i], &t);
    }
    if (is_empty)
        memset(ret_text, 0, MUSTER_POLICY_TEXT_MAX);
    return muster_text_is_cut(&t) ? "its state needs over 1024 bytes of the ledger: reset the "
                                    "state of members that need none to 0"
                                  : problem;
}

/* ---- the ledger ---- */

void muster_policy_to_ledger(const struct muster_policy *p, const struct muster_policy_state *s,
                             struct muster_text *t)
{
    muster_text_add(t, " @policy:");
    muster_text_add(t, p->name);
    muster_text_add(t, ":");
    muster_text_add(t, s->text);
    muster_text_add_number(t, " ", s->is_lost);
}

void muster_policy_from_ledger(const struct muster_policy *p, const struct muster_place *place,
                               struct muster_bytes ledger, struct muster_policy_state *ret_state)
{
    struct muster_policy_values values;
    struct muster_bytes text;
    uint64_t was_lost;
    *ret_state = (struct muster_policy_state){.is_lost = true};
    if (!muster_ledger_find_entry(ledger, "@policy", &text, &was_lost) ||
        !muster_text_equal(take(&text, ':'), p->name) || text.size > MUSTER_POLICY_TEXT_MAX)
        return;
    struct muster_text copy = muster_text_in(ret_state->text, sizeof ret_state->text);
    muster_text_add_bytes(&copy, text);
    ret_state->is_lost = was_lost || !muster_policy_decode(p, place, ret_state->text, &values);
}

/* ---- for people ---- */

static void describe_struct(const struct muster_field *fields, const char *owner,
                            const uint64_t *values, struct muster_text *t)
{
    for (const struct muster_field *f = fields; f && f->key; f++) {
        const uint64_t value = muster_field_get(f, values);
        if (value == 0)
            continue;
        muster_text_add(t, " ");
        muster_text_add(t, owner);
        muster_text_add(t, ".");
        muster_text_add(t, f->key);
        muster_text_add(t, "=");
        if (f->type == MUSTER_FIELD_NUMBER)
            muster_text_add_u64(t, value);
        else if (f->type == MUSTER_FIELD_TIME)
            muster_text_add_duration(t, value);
        else
            muster_text_add(t, f->type == MUSTER_FIELD_WORD ? f->words[value] : "true");
    }
}

void muster_policy_describe(const struct muster_policy *p, const struct muster_place *place,
                            const struct muster_policy_state *s, struct muster_text *t)
{
    struct muster_policy_values values;
    (void)muster_policy_decode(p, place, s->text, &values);
    describe_struct(p->state, "cluster", values.cluster, t);
    for (uint32_t i = 0; i < place->count; i++)
        describe_struct(p->member_state, place->names[i], values.member[i], t);
}
