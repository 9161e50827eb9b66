/* SPDX-License-Identifier: Apache-2.0 */
/* A work item as a line of text: see work_record.h. */
#include "core/work/work_record.h"

#include "core/base/digits.h"

#include <assert.h>

#define BLOCK     16 /* bytes of a vector register */
#define NAME_ROOM (1 + MUSTER_NAME_MAX)
#define HEAD_ROOM (2 + 6 * MUSTER_FIELD_MAX + NAME_ROOM)

static const char letters[] = "OARD"; /* by state */

/* ---- writing ---- */

/* A blank and a name. Names are short, so a loop is faster than calls. */
static uint8_t *put_name(uint8_t *at, const char *name)
{
    *at++ = ' ';
    while (*name)
        *at++ = (uint8_t)*name++;
    return at;
}

/* Write the head without its last blank. */
static uint8_t *put_head(uint8_t *at, const struct muster_work_record *r)
{
    assert(muster_work_is_intent(r->intent));
    *at++ = (uint8_t)letters[r->state];
    at = muster_put_field(at, r->number);
    at = muster_put_field(at, r->epoch);
    at = muster_put_hex_field(at, r->life, 1);
    at = put_name(at, r->assignee[0] ? r->assignee : "-");
    at = muster_put_field(at, r->grant);
    at = muster_put_field(at, r->result);
    *at++ = ';';
    return muster_put_hex(at, r->intent, 1);
}

void muster_work_record_head(const struct muster_work_record *r, struct muster_text *t)
{
    uint8_t room[HEAD_ROOM], *at = put_head(room, r);
    *at++ = ' ';
    muster_text_add_bytes(t, muster_bytes_between(room, at));
}

void muster_work_record_write(const struct muster_work_record *r, struct muster_text *t)
{
    uint8_t room[HEAD_ROOM + 4 * NAME_ROOM], *at = put_head(room, r);
    at = put_name(at, r->submitter);
    at = put_name(at, r->idempotent ? "y" : "n");
    at = put_name(at, r->id);
    at = put_name(at, r->action);
    muster_text_add_bytes(t, muster_bytes_between(room, at));
    if (r->params[0]) {
        muster_text_add(t, " ");
        muster_text_add(t, r->params);
    }
}

/* ---- reading ---- */

/* Copy a text of 1 to size - 1 bytes, with a final 0; false when it is shorter or longer. */
static bool copy(char *to, size_t size, struct muster_bytes from)
{
    if (from.size == 0 || from.size >= size)
        return false;
    memcpy(to, from.at, from.size);
    to[from.size] = 0;
    return true;
}

static inline bool has_control(const uint8_t *at, size_t size)
{
    uint8_t found = 0;
    for (size_t i = 0; i < size; i++)
        found |= (uint8_t)((at[i] < ' ') | (at[i] == 0x7f));
    return found != 0;
}

/* The compiler checks a block of a constant size at once. The last block may overlap another. */
static bool is_printable(struct muster_bytes text)
{
    if (text.size < BLOCK)
        return !has_control(text.at, text.size);
    for (size_t i = 0; i < text.size - BLOCK; i += BLOCK)
        if (has_control(text.at + i, BLOCK))
            return false;
    return !has_control(text.at + text.size - BLOCK, BLOCK);
}

/* Skip a field that ends at `at` and the blank behind it; false when something else stands there.
 * Every member reads the whole board again and again, so fields are parsed in place. */
static inline bool step(struct muster_bytes *rest, const uint8_t *at)
{
    const uint8_t *end = rest->at + rest->size;
    bool whole = at > rest->at && (at == end || *at == ' ');
    at += at < end;
    *rest = (struct muster_bytes){at, (size_t)(end - at)};
    return whole;
}

/* name comes zeroed. */
static inline bool take_name(struct muster_bytes *rest, char name[MUSTER_NAME_MAX + 1])
{
    const uint8_t *at = rest->at;
    const size_t most = rest->size < MUSTER_NAME_MAX ? rest->size : MUSTER_NAME_MAX;
    size_t i = 0;
    for (; i < most && at[i] != ' '; i++)
        name[i] = (char)at[i];
    return step(rest, at + i);
}

static inline bool take_number(struct muster_bytes *rest, uint64_t *value)
{
    const uint8_t *at = rest->at, *end = at + rest->size;
    uint64_t sum = 0;
    for (; at < end && (uint8_t)(*at - '0') < 10 && sum <= MUSTER_INTEGER_MAX; at++)
        sum = sum * 10 + (uint8_t)(*at - '0');
    *value = sum;
    return step(rest, at) && sum <= MUSTER_INTEGER_MAX;
}

static inline bool take_hex(struct muster_bytes *rest, uint64_t *value)
{
    const struct muster_hex hex = muster_get_hex(*rest, MUSTER_ANY_CASE);
    *value = hex.value;
    return step(rest, rest->at + hex.digits);
}

/* Read the changing part, which is before the semicolon. */
static bool parse_state(struct muster_work_record *r, struct muster_bytes rest)
{
    uint64_t result;
    const char *at = rest.size > 0 ? memchr(letters, rest.at[0], sizeof letters - 1) : NULL;
    if (!at || !step(&rest, rest.at + 1))
        return false;
    r->state = (enum muster_work_state)(at - letters);
    if (!take_number(&rest, &r->number) || !take_number(&rest, &r->epoch) ||
        !take_hex(&rest, &r->life) || !take_name(&rest, r->assignee) ||
        !take_number(&rest, &r->grant) || muster_text_parse_u64(rest, &result) != 0 ||
        result > MUSTER_RESULT_UNKNOWN)
        return false;
    r->result = (enum muster_result)result;
    if (memcmp(r->assignee, "-", sizeof "-") == 0)
        r->assignee[0] = 0;
    return r->assignee[0] || (r->state != MUSTER_WORK_ASSIGNED && r->state != MUSTER_WORK_RUNNING);
}

int muster_work_record_parse(struct muster_work_record *r, struct muster_bytes text)
{
    struct muster_bytes changing, yes, rest = text;
    *r = (struct muster_work_record){0}; /* equal records are equal bytes, also behind a name */
    if (text.size >= MUSTER_WORK_RECORD_MAX || !is_printable(text) ||
        !muster_text_split(&rest, ';', &changing) || !parse_state(r, changing) ||
        !take_hex(&rest, &r->intent) || !muster_work_is_intent(r->intent) ||
        !take_name(&rest, r->submitter))
        return MUSTER_E_INVALID;
    muster_text_split(&rest, ' ', &yes);
    r->idempotent = muster_text_equal(yes, "y");
    if ((!r->idempotent && !muster_text_equal(yes, "n")) || !take_name(&rest, r->id) ||
        !take_name(&rest, r->action))
        return MUSTER_E_INVALID;
    if (rest.size > 0 && !copy(r->params, sizeof r->params, rest))
        return MUSTER_E_INVALID;
    return 0;
}

int muster_work_record_parse_changing(struct muster_work_record *r, struct muster_bytes changing)
{
    memset(r->assignee, 0, sizeof r->assignee);
    bool valid = parse_state(r, changing) && is_printable(changing) &&
                 !memchr(changing.at, ';', changing.size);
    return valid ? 0 : MUSTER_E_INVALID;
}

/* ---- submissions ---- */

static bool is_word(struct muster_bytes text)
{
    for (size_t i = 0; i < text.size; i++) {
        uint8_t b = text.at[i];
        bool letter = (b >= 'a' && b <= 'z') || (b >= 'A' && b <= 'Z') || (b >= '0' && b <= '9');
        if (!letter && b != '_' && b != '-' && b != '.' && b != ':')
            return false;
    }
    return text.size > 0;
}

/* The value of "key=value"; false when it is another token. */
static bool value_of(struct muster_bytes token, const char *key, struct muster_bytes *value)
{
    size_t size = strlen(key);
    if (token.size < size || memcmp(token.at, key, size) != 0)
        return false;
    *value = (struct muster_bytes){token.at + size, token.size - size};
    return true;
}

static bool take_word(char *to, struct muster_bytes value)
{
    return to[0] == 0 && is_word(value) && copy(to, MUSTER_NAME_MAX + 1, value);
}

static bool take_parameters(struct muster_work_record *r, struct muster_bytes rest)
{
    while (rest.size > 0 && rest.at[0] == ' ') {
        rest.at++;
        rest.size--;
    }
    return rest.size == 0 || (is_printable(rest) && copy(r->params, sizeof r->params, rest));
}

int muster_work_record_submit(struct muster_work_record *r, struct muster_bytes text)
{
    struct muster_bytes rest = text, value;
    bool said = false;
    for (;;) {
        struct muster_bytes before = rest, token = muster_text_token(&rest);
        bool good = true;
        if (value_of(token, "id=", &value)) {
            good = take_word(r->id, value);
        } else if (value_of(token, "action=", &value)) {
            good = take_word(r->action, value);
        } else if (value_of(token, "idempotent=", &value)) {
            r->idempotent = muster_text_equal(value, "yes");
            good = !said && (r->idempotent || muster_text_equal(value, "no"));
            said = true;
        } else {
            good = take_parameters(r, before);
            return good && r->id[0] && r->action[0] ? 0 : MUSTER_E_INVALID;
        }
        if (!good)
            return MUSTER_E_INVALID;
    }
}
