/* SPDX-License-Identifier: Apache-2.0 */
/* A work item as a line of text: see work_record.h. */
#include "core/work/work_record.h"

#include "core/base/digits.h"

#include <assert.h>

#define BLOCK     16 /* bytes of a vector register */
#define NAME_ROOM (1 + MUSTER_NODE_NAME_MAX)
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

static inline bool take_parameters(struct muster_work_record *r, struct muster_bytes text)
{
    return text.size == 0 || (is_printable(text) && copy(r->params, sizeof r->params, text));
}

/* Every member reads the whole board again and again, so fields are parsed in place. The text ends
 * with a 0, which is part of no field. Each function takes one field off *at, and is false if there
 * is none. */

static inline bool take(const uint8_t **at, uint8_t byte)
{
    if (**at != byte)
        return false;
    ++*at;
    return true;
}

/* The name ends at a blank or a control character. */
static inline bool take_name(const uint8_t **at, char *name, size_t room)
{
    const uint8_t *from = *at;
    size_t size = 0;
    memset(name, 0, room); /* equal records are equal bytes */
    for (; size < room - 1 && from[size] > ' ' && from[size] != 0x7f; size++)
        name[size] = (char)from[size];
    *at = from + size;
    return size > 0;
}

static inline bool take_number(const uint8_t **at, uint64_t most, uint64_t *ret_value)
{
    uint64_t sum = (uint64_t) * *at - '0', digit;
    if (sum > 9)
        return false;
    while (sum <= most && (digit = (uint64_t) * ++*at - '0') <= 9)
        sum = sum * 10 + digit;
    *ret_value = sum;
    return sum <= most;
}

static inline bool take_hex(const uint8_t **at, const uint8_t *end, uint64_t *ret_value)
{
    const struct muster_hex hex = muster_get_hex(muster_bytes_between(*at, end), MUSTER_ANY_CASE);
    *ret_value = hex.value;
    *at += hex.digits;
    return hex.digits > 0;
}

static inline bool take_state(const uint8_t **at, enum muster_work_state *ret_state)
{
    for (enum muster_work_state s = MUSTER_WORK_OFFERED; s <= MUSTER_WORK_DONE; s++) {
        *ret_state = s;
        if (take(at, (uint8_t)letters[s]))
            return true;
    }
    return false;
}

static inline bool take_assignee(const uint8_t **at, struct muster_work_record *r)
{
    if (!take_name(at, r->assignee, sizeof r->assignee))
        return false;
    for (const char *c = r->assignee; *c; c++)
        if (*c == ';')
            return false;
    if (memcmp(r->assignee, "-", sizeof "-") != 0)
        return true;
    r->assignee[0] = 0;
    return r->state == MUSTER_WORK_OFFERED || r->state == MUSTER_WORK_DONE;
}

size_t muster_work_record_parse_changing(struct muster_work_record *r, struct muster_bytes text)
{
    const uint8_t *at = text.at, *end = at + text.size;
    uint64_t result;
    if (!take_state(&at, &r->state) || !take(&at, ' ') ||
        !take_number(&at, MUSTER_INTEGER_MAX, &r->number) || !take(&at, ' ') ||
        !take_number(&at, MUSTER_INTEGER_MAX, &r->epoch) || !take(&at, ' ') ||
        !take_hex(&at, end, &r->life) || !take(&at, ' ') || !take_assignee(&at, r) ||
        !take(&at, ' ') || !take_number(&at, MUSTER_INTEGER_MAX, &r->grant) || !take(&at, ' ') ||
        !take_number(&at, MUSTER_RESULT_UNKNOWN, &result) || !take(&at, ';'))
        return 0;
    r->result = (enum muster_result)result;
    return (size_t)(at - text.at);
}

int muster_work_record_parse_fixed(struct muster_work_record *r, struct muster_bytes text)
{
    const uint8_t *at = text.at, *end = at + text.size;
    if (!take_hex(&at, end, &r->intent) || !muster_work_is_intent(r->intent) || !take(&at, ' ') ||
        !take_name(&at, r->submitter, sizeof r->submitter) || !take(&at, ' '))
        return MUSTER_E_INVALID;
    r->idempotent = take(&at, 'y');
    if ((!r->idempotent && !take(&at, 'n')) || !take(&at, ' ') ||
        !take_name(&at, r->id, sizeof r->id) || !take(&at, ' ') ||
        !take_name(&at, r->action, sizeof r->action) || (at < end && !take(&at, ' ')))
        return MUSTER_E_INVALID;
    r->params[0] = 0;
    return take_parameters(r, muster_bytes_between(at, end)) ? 0 : MUSTER_E_INVALID;
}

int muster_work_record_parse(struct muster_work_record *r, struct muster_bytes text)
{
    uint8_t line[MUSTER_WORK_RECORD_MAX];
    if (text.size == 0 || text.size >= sizeof line)
        return MUSTER_E_INVALID;
    memcpy(line, text.at, text.size);
    line[text.size] = 0;
    *r = (struct muster_work_record){0}; /* equal records are equal bytes */
    const size_t changing =
        muster_work_record_parse_changing(r, (struct muster_bytes){line, text.size});
    if (changing == 0)
        return MUSTER_E_INVALID;
    return muster_work_record_parse_fixed(r,
                                          muster_bytes_between(line + changing, line + text.size));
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

static struct muster_bytes without_first_blanks(struct muster_bytes text)
{
    while (text.size > 0 && text.at[0] == ' ') {
        text.at++;
        text.size--;
    }
    return text;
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
            good = take_parameters(r, without_first_blanks(before));
            return good && r->id[0] && r->action[0] ? 0 : MUSTER_E_INVALID;
        }
        if (!good)
            return MUSTER_E_INVALID;
    }
}
