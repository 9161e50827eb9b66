/* SPDX-License-Identifier: Apache-2.0 */
/* See message_type.h. */
#include "trace/message_type.h"

#include "core/base/text.h"

static const struct muster_bytes none = {(const uint8_t *)"", 0};

static bool is_letter(uint8_t c)
{
    return ((c | 0x20) >= 'a' && (c | 0x20) <= 'z') || c == '_';
}

/* Take the next token: a quoted string, a word, or one other byte. Empty at the end. */
static struct muster_bytes next_token(struct muster_bytes *rest)
{
    while (rest->size > 0 && (*rest->at == ' ' || *rest->at == '\t' || *rest->at == '\n'))
        rest->at++, rest->size--;
    if (rest->size == 0)
        return none;
    const uint8_t *at = rest->at;
    size_t size = 1;
    if (*at == '"') {
        while (size < rest->size && at[size] != '"')
            size += at[size] == '\\' ? 2 : 1;
        size = size < rest->size ? size + 1 : rest->size;
    }
    while (is_letter(*at) && size < rest->size && (is_letter(at[size]) || at[size] == '-'))
        size++;
    *rest = (struct muster_bytes){at + size, rest->size - size};
    return (struct muster_bytes){at, size};
}

static struct muster_bytes unquoted(struct muster_bytes token)
{
    const bool is_quoted = token.size >= 2 && *token.at == '"';
    return is_quoted ? (struct muster_bytes){token.at + 1, token.size - 2} : token;
}

static struct muster_bytes first_word(struct muster_bytes text)
{
    const struct muster_bytes word = next_token(&text);
    const bool ends = text.size == 0 || (*text.at && strchr(" \t\r\n:;,|=({[/", *text.at));
    return is_letter(*word.at) && ends ? word : none;
}

/* rest: what follows the opening bracket. */
static struct muster_bytes type_field(struct muster_bytes rest)
{
    struct muster_bytes key = next_token(&rest), sign = next_token(&rest), value;
    struct muster_bytes found =
        *key.at == '"' && *sign.at != ':' ? first_word(unquoted(key)) : none;
    int64_t depth = 0, best = found.size > 0 ? 2 : INT64_MAX;
    for (; best > 0 && (value = next_token(&rest)).size > 0; key = sign, sign = value) {
        depth += (*key.at == '{') - (*key.at == '}');
        if (*value.at != '"' || (*sign.at != ':' && *sign.at != '='))
            continue;
        const bool is_kind = muster_text_equal(unquoted(key), "kind");
        if ((is_kind || muster_text_equal(unquoted(key), "type")) && 2 * depth + is_kind < best) {
            best = 2 * depth + is_kind;
            found = unquoted(value);
        }
    }
    return found;
}

struct muster_bytes muster_message_type(const struct muster_record *r, const char *const *names)
{
    for (uint64_t i = 0; names && names[i]; i++)
        if (i == r->out_send.type && strcmp(names[i], "message") != 0)
            return muster_text_bytes(names[i]);
    struct muster_bytes rest = r->data;
    const uint8_t first = *next_token(&rest).at;
    const struct muster_bytes type =
        first == '{' || first == '[' ? type_field(rest) : first_word(r->data);
    return type.size <= MUSTER_MESSAGE_TYPE_MAX ? type : none;
}
