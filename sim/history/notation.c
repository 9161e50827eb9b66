/* SPDX-License-Identifier: Apache-2.0 */
/* See notation.h. */
#define MUSTER_BANNED_ALLOW_HEAP
#include "core/banned.h"

#include "config/yaml/memory.h"
#include "core/base/text.h"
#include "sim/history/notation.h"

#include <jansson.h>

#define DEPTH_MAX 64
#define ABSENT    SIZE_MAX

struct muster_notation muster_notation_open(struct muster_bytes text)
{
    const char *at = text.size > 0 ? (const char *)text.at : "";
    return (struct muster_notation){.at = at, .end = at + text.size};
}

void muster_notation_close(struct muster_notation *n)
{
    free(n->out);
    n->out = NULL;
}

static bool fail(struct muster_notation *n, const char *error)
{
    n->error = error;
    return false;
}

static inline void put(struct muster_notation *n, const char *text, size_t size)
{
    if (n->room - n->used <= size) {
        n->room = 2 * (n->room + size) + 256;
        char *larger = realloc(n->out, n->room);
        if (!larger)
            muster_memory_short();
        n->out = larger;
    }
    memcpy(n->out + n->used, text, size);
    n->used += size;
}

static bool is_blank(char c)
{
    return c == ' ' || c == ',' || c == '\t' || c == '\n' || c == '\r';
}

int muster_notation_peek(struct muster_notation *n)
{
    for (bool comment = false; n->at < n->end; n->at++) {
        comment = *n->at == ';' || (comment && *n->at != '\n');
        if (!comment && !is_blank(*n->at))
            return (uint8_t)*n->at;
    }
    return -1;
}

/* ---- values ---- */

static struct muster_bytes take_token(struct muster_notation *n)
{
    static const bool ends[256] = {
        [','] = true, [';'] = true, ['"'] = true, ['\\'] = true, ['('] = true,
        [')'] = true, ['['] = true, [']'] = true, ['{'] = true,  ['}'] = true};
    const char *start = n->at;
    for (; n->at < n->end && (uint8_t)*n->at > ' ' && !ends[(uint8_t)*n->at]; n->at++)
        n->irregular |= (uint8_t)*n->at > '~';
    return (struct muster_bytes){(const uint8_t *)start, (size_t)(n->at - start)};
}

static bool read_string(struct muster_notation *n)
{
    const char *at = n->at + 1;
    for (; at < n->end && *at != '"'; at++) {
        if (*at != '\\' && (uint8_t)*at >= ' ' && (uint8_t)*at <= '~')
            continue;
        n->irregular = true;
        at += *at == '\\' && at + 1 < n->end;
    }
    if (at == n->end)
        return fail(n, "a string is not closed");
    put(n, n->at, (size_t)(at + 1 - n->at));
    n->at = at + 1;
    return true;
}

/* Integers of any size are kept as written; 1.0 and EDN's 1N are 1. */
static void put_number(struct muster_notation *n, const char *text, size_t size)
{
    const size_t sign = text[0] == '-';
    size_t end = sign;
    while (end < size && text[end] >= '0' && text[end] <= '9')
        end++;
    const struct muster_bytes rest = {(const uint8_t *)text + end, size - end};
    if (muster_text_equal(rest, "N") || muster_text_equal(rest, ".0"))
        size = end;
    n->irregular |= end < size || (text[sign] == '0' && size > 1);
    put(n, text, size);
}

static bool read_atom(struct muster_notation *n)
{
    const struct muster_bytes token = take_token(n);
    const char *text = (const char *)token.at;
    if (token.size == 0)
        return fail(n, "expected a value");
    const char first = text[text[0] == '-' && token.size > 1];
    if (first >= '0' && first <= '9') {
        put_number(n, text, token.size);
    } else if (muster_text_equal(token, "nil") || muster_text_equal(token, "null")) {
        put(n, "null", 4);
    } else if (muster_text_equal(token, "true") || muster_text_equal(token, "false")) {
        put(n, text, token.size);
    } else {
        put(n, "\"", 1);
        put(n, text + (first == ':'), token.size - (first == ':'));
        put(n, "\"", 1);
    }
    return true;
}

static bool read_value(struct muster_notation *n, int depth);

/* Replace the output from `start` with a value, which is released. */
static bool replace(struct muster_notation *n, size_t start, json_t *value)
{
    char *text =
        json_dumps(value, JSON_COMPACT | JSON_SORT_KEYS | JSON_ENSURE_ASCII | JSON_ENCODE_ANY);
    json_decref(value);
    if (!text)
        return fail(n, "invalid number or string, or a duplicate key");
    n->used = start;
    put(n, text, strlen(text));
    free(text);
    return true;
}

/* After a string, a colon is JSON's separator unless it starts a keyword, as in {"a" :b}. */
static void skip_separator(struct muster_notation *n)
{
    const char *key_end = n->at;
    if (muster_notation_peek(n) != ':')
        return;
    const char *colon = n->at++;
    if (colon == key_end)
        return;
    const struct muster_bytes word = take_token(n);
    const bool is_keyword = word.size > 0 && word.at[0] >= 'A' &&
                            !muster_text_equal(word, "null") && !muster_text_equal(word, "true") &&
                            !muster_text_equal(word, "false");
    n->at = colon + !is_keyword;
}

static bool read_key(struct muster_notation *n, int depth)
{
    const size_t start = n->used;
    const bool quoted = muster_notation_peek(n) == '"';
    /* Quoting doubles the escapes in a key, so keys within keys get little depth. */
    if (!read_value(n, depth + DEPTH_MAX / 4))
        return false;
    if (quoted)
        skip_separator(n);
    return n->out[start] == '"' || replace(n, start, json_stringn(n->out + start, n->used - start));
}

static bool read_collection(struct muster_notation *n, char close, bool is_map, int depth)
{
    n->at++;
    n->irregular |= is_map;
    put(n, is_map ? "{" : "[", 1);
    for (size_t count = 0; muster_notation_peek(n) != close; count++) {
        put(n, ",", count > 0);
        if (is_map && !read_key(n, depth))
            return false;
        put(n, ":", is_map);
        if (!read_value(n, depth + 1))
            return false;
    }
    n->at++;
    put(n, is_map ? "}" : "]", 1);
    return true;
}

static bool read_value(struct muster_notation *n, int depth)
{
    if (depth > DEPTH_MAX)
        return fail(n, "a value is nested too deeply");
    switch (muster_notation_peek(n)) {
    case -1:
        return fail(n, "the event is incomplete");
    case '"':
        return read_string(n);
    case '[':
        return read_collection(n, ']', false, depth);
    case '(':
        return read_collection(n, ')', false, depth);
    case '{':
        return read_collection(n, '}', true, depth);
    case '#': {
        const struct muster_bytes tag = take_token(n);
        if (tag.size == 1 && muster_notation_peek(n) == '{')
            return read_collection(n, '}', false, depth);
        if (tag.size == 1 || tag.at[1] == '_' || tag.at[1] == '#')
            return fail(n, "'#' is supported only for sets and tags");
        return read_value(n, depth + 1);
    }
    default:
        return read_atom(n);
    }
}

/* ---- events ---- */

static void begin(struct muster_notation *n, size_t offset[MUSTER_OP_FIELDS])
{
    n->used = 0;
    for (size_t i = 0; i < MUSTER_OP_FIELDS; i++)
        offset[i] = ABSENT;
}

static bool read_field(struct muster_notation *n, size_t field, size_t offset[MUSTER_OP_FIELDS])
{
    const size_t start = n->used, flags = JSON_DECODE_ANY | JSON_ALLOW_NUL | JSON_REJECT_DUPLICATES;
    if (offset[field] != ABSENT)
        return fail(n, "a key appears twice");
    n->irregular = false;
    if (!read_value(n, 0))
        return false;
    if (n->irregular) {
        json_t *value = json_loadb(n->out + start, n->used - start, flags, NULL);
        if (!value && field == MUSTER_OP_ERROR) /* such as a printed Java object */
            value = json_stringn(n->out + start, n->used - start);
        if (!replace(n, start, value))
            return false;
    }
    const bool is_name = field == MUSTER_OP_TYPE || field == MUSTER_OP_F;
    if (is_name && n->out[start] != '"')
        return fail(n, "'type' and 'f' must be strings or keywords");
    offset[field] = start + is_name;
    n->used -= is_name;
    put(n, "", 1);
    return true;
}

static bool finish(struct muster_notation *n, const size_t offset[MUSTER_OP_FIELDS])
{
    for (size_t i = 0; i < MUSTER_OP_FIELDS; i++)
        n->field[i] = offset[i] == ABSENT ? NULL : n->out + offset[i];
    if (n->field[MUSTER_OP_KEY] && strcmp(n->field[MUSTER_OP_KEY], "null") == 0)
        n->field[MUSTER_OP_KEY] = NULL;
    return true;
}

static size_t find_field(const char *name, size_t size)
{
    static const char *const names[MUSTER_OP_FIELDS] = {"type",  "f",     "process",
                                                        "value", "key",   "id",
                                                        "final", "error", "independent"};
    const struct muster_bytes key = {(const uint8_t *)name, size};
    size_t i = 0;
    while (i < MUSTER_OP_FIELDS && (names[i][0] != name[0] || !muster_text_equal(key, names[i])))
        i++;
    return muster_text_equal(key, "final?") ? MUSTER_OP_FINAL : i;
}

bool muster_notation_map(struct muster_notation *n)
{
    size_t offset[MUSTER_OP_FIELDS];
    begin(n, offset);
    if (muster_notation_peek(n) == '#') { /* #jepsen.history.Op{…} */
        const struct muster_bytes tag = take_token(n);
        if (tag.size == 1 || tag.at[1] == '_')
            return fail(n, "expected an event in braces");
    }
    if (muster_notation_peek(n) != '{')
        return fail(n, "expected an event in braces");
    for (n->at++; muster_notation_peek(n) != '}';) {
        const size_t start = n->used;
        if (!read_key(n, 0))
            return false;
        const size_t field = find_field(n->out + start + 1, n->used - start - 2);
        if (!(field < MUSTER_OP_FIELDS ? read_field(n, field, offset) : read_value(n, 0)))
            return false;
    }
    n->at++;
    return finish(n, offset);
}

bool muster_notation_columns(struct muster_notation *n)
{
    size_t offset[MUSTER_OP_FIELDS];
    begin(n, offset);
    return read_field(n, MUSTER_OP_PROCESS, offset) && read_field(n, MUSTER_OP_TYPE, offset) &&
           read_field(n, MUSTER_OP_F, offset) && read_field(n, MUSTER_OP_VALUE, offset) &&
           finish(n, offset);
}

bool muster_notation_value(struct muster_notation *n)
{
    size_t offset[MUSTER_OP_FIELDS];
    begin(n, offset);
    return read_field(n, MUSTER_OP_VALUE, offset) && finish(n, offset);
}

/* ---- canonical values ---- */

bool muster_notation_item(const char **cursor, struct muster_bytes *ret_item)
{
    if ((**cursor != '[' && **cursor != ',') || (*cursor)[1] == ']')
        return false;
    const char *start = *cursor + 1, *at = start;
    for (int depth = 0; depth > 0 || (*at != ',' && *at != ']'); at++) {
        depth += (*at == '[' || *at == '{') - (*at == ']' || *at == '}');
        if (*at == '"')
            for (at++; *at != '"'; at++)
                at += *at == '\\';
    }
    *ret_item = (struct muster_bytes){(const uint8_t *)start, (size_t)(at - start)};
    *cursor = at;
    return true;
}

bool muster_notation_pair(const char *value, struct muster_bytes ret[2])
{
    return muster_notation_item(&value, &ret[0]) && muster_notation_item(&value, &ret[1]) &&
           *value == ']';
}
