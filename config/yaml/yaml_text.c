/* SPDX-License-Identifier: Apache-2.0 */
/* Prepares a source for libyaml: see yaml_text.h. */
#include "config/yaml/yaml_text.h"

#include "config/yaml/source_text.h"
#include "config/yaml/utf8.h"
#include "core/base/text.h"

#include <string.h>

#define ESCAPE ((size_t)6) /* bytes of \uXXXX */
/* The parser refuses far less, and the scanner gets slower with every level. */
#define FLOW_DEPTH_MAX 2048

const char *muster_text_cursor_seek(struct muster_text_cursor *c, const yaml_mark_t *mark)
{
    if (mark->line < c->line || (mark->line == c->line && mark->column < c->column))
        *c = (struct muster_text_cursor){.text = c->text};
    while (c->text[c->at] && (c->line < mark->line || c->column < mark->column)) {
        const char *at = c->text + c->at;
        const size_t line_end = muster_line_end_size(at);
        if (line_end > 0 && c->line == mark->line)
            break;
        c->at += line_end > 0 ? line_end : muster_utf8_length(at, strnlen(at, 4));
        c->line += line_end > 0;
        c->column = line_end > 0 ? 0 : c->column + 1;
    }
    return c->text + c->at;
}

/* The number of a \uXXXX at the front of a text if it is within first..first + 0x3ff; else 0. */
static uint32_t read_surrogate(const char *text, uint32_t first)
{
    uint64_t value = 0;
    if (strnlen(text, ESCAPE) < ESCAPE || text[0] != '\\' || text[1] != 'u' ||
        muster_text_parse_hex((struct muster_bytes){(const uint8_t *)text + 2, 4}, &value) != 0)
        return 0;
    return value >= first && value <= first + 0x3ff ? (uint32_t)value : 0;
}

/* The character of a pair of escapes at the front of a text; 0: there is none. */
static uint32_t read_pair(const char *text)
{
    const uint32_t high = read_surrogate(text, 0xd800);
    const uint32_t low = high ? read_surrogate(text + ESCAPE, 0xdc00) : 0;
    return low ? 0x10000 + ((high - 0xd800) << 10) + (low - 0xdc00) : 0;
}

/* Write each pair in a text in double quotes as \U0001f600; blanks behind it fill the rest. */
static void join_pairs(char *from, const char *end)
{
    char *to = from;
    while (from < end) {
        const uint32_t character = read_pair(from);
        char escape[16];
        size_t size = *from == '\\' ? 2 : 1;
        if (character)
            size = (size_t)snprintf(escape, sizeof escape, "\\U%08x", (unsigned)character);
        memmove(to, character ? escape : from, size);
        to += size;
        from += character ? 2 * ESCAPE : size;
    }
    memset(to, ' ', (size_t)(from - to));
}

/* Only in double quotes is a pair an escape. libyaml's scanner finds these in a copy in which the
 * pairs are harmless. Its errors are left to the parser. */
static void join_pairs_in_quotes(char *text, size_t size, struct muster_memory *m)
{
    char *harmless = muster_memory_copy(m, text, size);
    struct muster_text_cursor cursor = {.text = harmless};
    yaml_parser_t scanner;
    yaml_token_t token;
    for (char *at = harmless; (at = strchr(at, '\\')); at++)
        if (read_pair(at))
            at[2] = at[ESCAPE + 2] = '1';
    if (!yaml_parser_initialize(&scanner))
        muster_memory_short();
    yaml_parser_set_encoding(&scanner, YAML_UTF8_ENCODING);
    yaml_parser_set_input_string(&scanner, (const unsigned char *)harmless, size);
    for (bool more = true; more && yaml_parser_scan(&scanner, &token); yaml_token_delete(&token)) {
        more = token.type != YAML_STREAM_END_TOKEN && scanner.flow_level <= FLOW_DEPTH_MAX;
        if (token.type != YAML_SCALAR_TOKEN ||
            token.data.scalar.style != YAML_DOUBLE_QUOTED_SCALAR_STYLE)
            continue;
        char *from = text + (muster_text_cursor_seek(&cursor, &token.start_mark) - harmless);
        join_pairs(from, text + (muster_text_cursor_seek(&cursor, &token.end_mark) - harmless));
    }
    if (scanner.error == YAML_MEMORY_ERROR)
        muster_memory_short();
    yaml_parser_delete(&scanner);
}

const char *muster_yaml_text(const struct muster_source *source, struct muster_memory *m)
{
    const char *text = muster_source_text(source);
    if (!strstr(text, "\\ud") && !strstr(text, "\\uD"))
        return text;
    char *joined = muster_memory_copy(m, text, strlen(text));
    join_pairs_in_quotes(joined, strlen(text), m);
    return joined;
}
