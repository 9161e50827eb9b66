/* SPDX-License-Identifier: Apache-2.0 */
/* Encodings, line ends, and comments in JSON: see saved_text.h. */
#include "config/yaml/saved_text.h"

#include "config/yaml/memory.h"

#include <string.h>

struct encoding {
    uint32_t unit; /* bytes */
    bool is_big_endian;
    size_t mark; /* bytes of the byte-order mark; 0: there is none */
};

/* ---- encodings ---- */

static uint32_t read_unit(const uint8_t *at, struct encoding e)
{
    uint32_t value = 0;
    for (uint32_t i = 0; i < e.unit; i++)
        value = value << 8 | at[e.is_big_endian ? i : e.unit - 1 - i];
    return value;
}

static struct encoding find_encoding(struct muster_bytes saved)
{
    static const struct encoding wide[] = {{4, false}, {4, true}, {2, false}, {2, true}};
    for (size_t i = 0; i < sizeof wide / sizeof *wide; i++) {
        struct encoding e = wide[i];
        const uint32_t first = saved.size >= e.unit ? read_unit(saved.at, e) : 0;
        e.mark = first == 0xfeff ? e.unit : 0;
        if (e.mark > 0 || (first > 0 && first < 0x80 && saved.size >= 2 * (size_t)e.unit &&
                           read_unit(saved.at + e.unit, e) < 0x80))
            return e;
    }
    const bool has_mark = saved.size >= 3 && memcmp(saved.at, "\xef\xbb\xbf", 3) == 0;
    return (struct encoding){.unit = 1, .mark = has_mark ? 3 : 0};
}

static char *put_utf8(char *to, uint32_t c)
{
    static const uint8_t lead[] = {0, 0xc0, 0xe0, 0xf0};
    uint32_t more = c < 0x80 ? 0 : c < 0x800 ? 1 : c < 0x10000 ? 2 : 3;
    *to++ = (char)(lead[more] | c >> 6 * more);
    while (more-- > 0)
        *to++ = (char)(0x80 | (c >> 6 * more & 0x3f));
    return to;
}

/* Returns the end of the UTF-8; null: the text is not in this encoding. A last character that is
 * cut off is left out, as that of a file that is still being written. */
static char *convert(struct muster_bytes saved, struct encoding e, char *to)
{
    for (size_t at = e.mark; saved.size - at >= e.unit; at += e.unit) {
        uint32_t c = read_unit(saved.at + at, e);
        if (e.unit == 2 && c >= 0xd800 && c < 0xdc00) {
            at += e.unit;
            if (saved.size - at < e.unit)
                break;
            const uint32_t low = read_unit(saved.at + at, e);
            if (low < 0xdc00 || low > 0xdfff)
                return NULL;
            c = 0x10000 + ((c - 0xd800) << 10) + (low - 0xdc00);
        }
        if (c == 0 || c > 0x10ffff || (c >= 0xd800 && c <= 0xdfff))
            return NULL;
        to = put_utf8(to, c);
    }
    return to;
}

/* Returns the new size. */
static size_t unify_line_ends(char *text, size_t size)
{
    size_t used = 0;
    for (size_t i = 0; i < size; i++) {
        if (text[i] != '\r')
            text[used++] = text[i];
        else if (i + 1 == size || text[i + 1] != '\n')
            text[used++] = '\n';
    }
    return used;
}

bool muster_saved_text_is_plain(struct muster_bytes saved)
{
    const struct encoding e = find_encoding(saved);
    return e.unit == 1 && e.mark == 0 && (saved.size == 0 || !memchr(saved.at, '\r', saved.size));
}

char *muster_saved_text_copy(struct muster_bytes saved, size_t *ret_size)
{
    const struct encoding e = find_encoding(saved);
    char *text = muster_memory_need(saved.size + (e.unit == 2 ? saved.size / 2 : 0) + 1);
    const char *end = e.unit > 1 ? convert(saved, e, text) : NULL;
    const size_t skipped = e.unit == 1 ? e.mark : 0;
    if (!end && saved.size > 0)
        memcpy(text, saved.at + skipped, saved.size - skipped);
    *ret_size = unify_line_ends(text, end ? (size_t)(end - text) : saved.size - skipped);
    text[*ret_size] = 0;
    return text;
}

/* ---- JSON ---- */

/* The size of the comment that begins a text; 0: none does, or it never ends. */
static size_t comment_size(const char *text, size_t size)
{
    if (size < 2 || text[0] != '/' || (text[1] != '/' && text[1] != '*'))
        return 0;
    for (size_t i = 2; i < size; i++) {
        if (text[1] == '/' && text[i] == '\n')
            return i;
        if (text[1] == '*' && i > 2 && text[i] == '/' && text[i - 1] == '*')
            return i + 1;
    }
    return text[1] == '/' ? size : 0;
}

static size_t string_size(const char *text, size_t size)
{
    size_t i = 1;
    while (i < size && text[i] != '"')
        i += text[i] == '\\' ? 2 : 1;
    return i < size ? i + 1 : size;
}

void muster_saved_text_blank_json_extras(char *json, size_t size)
{
    char *comma = NULL; /* the last thing that is no blank, if it is one */
    bool comments_end = true;
    for (size_t i = 0; i < size;) {
        const size_t comment = comments_end ? comment_size(json + i, size - i) : 0;
        if (comment == 0 && json[i] == '/' && i + 1 < size && json[i + 1] == '*')
            comments_end = false; /* it is an error anyway; do not search the rest again */
        for (const size_t end = i + comment; i < end; i++)
            json[i] = json[i] == '\n' ? '\n' : ' ';
        if (comment > 0)
            continue;
        if (comma && (json[i] == '}' || json[i] == ']'))
            *comma = ' ';
        if (json[i] != ' ' && json[i] != '\t' && json[i] != '\n')
            comma = json[i] == ',' ? json + i : NULL;
        i += json[i] == '"' ? string_size(json + i, size - i) : 1;
    }
}
