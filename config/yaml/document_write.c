/* SPDX-License-Identifier: Apache-2.0 */
/* From a tree to YAML: see document_write.h. */
#include "config/yaml/document_write.h"

#include "config/yaml/base64.h"
#include "config/yaml/odd_characters.h"
#include "config/yaml/utf8.h"

#include <stdio.h>
#include <string.h>

#define COLUMNS    100
#define KEY_MAX    1000 /* of a longer one YAML wants to be told that it is a key */
#define FIRST_ROOM 4096

struct out {
    const struct muster_document_style *style;
    struct muster_memory *m;
    struct muster_text *sink; /* takes the text in place of `at`; only for the flow style */
    bool is_summary;
    char *at;
    size_t used, room;
    size_t line; /* where the current line begins */
};

/* ---- bytes ---- */

static void put_bytes(struct out *o, const char *text, size_t size)
{
    if (o->sink) {
        muster_text_add_bytes(o->sink, (struct muster_bytes){(const uint8_t *)text, size});
        return;
    }
    if (o->room - o->used <= size) {
        size_t room = 2 * (o->room + size);
        char *larger = muster_memory_take(o->m, room);
        if (o->used > 0)
            memcpy(larger, o->at, o->used);
        o->at = larger;
        o->room = room;
    }
    memcpy(o->at + o->used, text, size);
    o->used += size;
    o->at[o->used] = 0;
}

static void put(struct out *o, const char *text)
{
    put_bytes(o, text, strlen(text));
}

static void end_line(struct out *o)
{
    put(o, "\n");
    o->line = o->used;
}

static void indent(struct out *o, uint32_t by)
{
    while (by-- > 0)
        put(o, " ");
}

static size_t columns(const char *text, size_t size)
{
    size_t n = 0;
    for (size_t i = 0; i < size; n++)
        i += muster_utf8_length(text + i, size - i);
    return n;
}

/* ---- scalars ---- */

/* A character that stands for itself in a file: no control, no break of a line, no mark of an order
 * of bytes. */
static bool is_printable(uint32_t c)
{
    return c >= 0x20 && (c < 0x7f || c >= 0xa0) && c != 0x2028 && c != 0x2029 && c != 0xfeff &&
           (c & 0xfffe) != 0xfffe;
}

static bool is_word_character(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '_' || c == '.' || c == '-' ||
           c == '%';
}

static bool is_bare(const char *text, bool flow)
{
    size_t size = 0;
    while (is_word_character(text[size]))
        size++;
    if (size > 0 && !text[size] && !strchr("-.%", text[0]))
        return true; /* the usual case, and the fuzzer writes many */
    size += strlen(text + size);
    if (size == 0 || text[0] == ' ' || text[size - 1] == ' ' || text[size - 1] == ':')
        return false;
    if (strchr("?:,[]{}#&*!|>'\"%@`", text[0]) || (text[0] == '-' && (size == 1 || text[1] == ' ')))
        return false;
    if (strncmp(text, "---", 3) == 0 || strncmp(text, "...", 3) == 0 || strcmp(text, "<<") == 0)
        return false;
    if (strstr(text, ": ") || strstr(text, " #") || (flow && strpbrk(text, ",[]{}:")))
        return false;
    if (flow && (strstr(text, "//") || strstr(text, "/*"))) /* the reader may see a comment */
        return false;
    for (size_t i = 0; i < size;) {
        uint32_t c = 0, length = muster_utf8_decode(text + i, &c);
        if (length == 0 || !is_printable(c) || muster_odd_character_at(text + i).size > 0)
            return false;
        i += length;
    }
    return true;
}

static bool is_utf8(const char *text)
{
    uint32_t c, length = 1;
    while (*text && (length = muster_utf8_decode(text, &c)) > 0)
        text += length;
    return length > 0;
}

static bool is_all_printable(const char *text)
{
    while (*text) {
        uint32_t c = 0, length = muster_utf8_decode(text, &c);
        if (length == 0 || !is_printable(c))
            return false;
        text += length;
    }
    return true;
}

/* The text with every ${ so that it comes back as it is. */
static const char *escaped(struct out *o, const char *text)
{
    if (o->style->raw || !strstr(text, "${"))
        return text;
    struct out e = {.style = o->style, .m = o->m};
    for (; *text; text++) {
        if (text[0] == '$' && text[1] == '{')
            put(&e, "$");
        put_bytes(&e, text, 1);
    }
    return e.at;
}

static void put_single_quoted(struct out *o, const char *text)
{
    put(o, "'");
    for (const char *quote; (quote = strchr(text, '\'')); text = quote + 1) {
        put_bytes(o, text, (size_t)(quote - text));
        put(o, "''");
    }
    put(o, text);
    put(o, "'");
}

static void put_double_quoted(struct out *o, const char *text)
{
    put(o, "\"");
    while (*text) {
        char code[12];
        uint32_t c = 0, length = muster_utf8_decode(text, &c);
        if (*text == '"' || *text == '\\') {
            put(o, "\\");
            put_bytes(o, text, 1);
        } else if (*text == '\n') {
            put(o, "\\n");
        } else if (is_printable(c)) {
            put_bytes(o, text, length);
        } else {
            snprintf(code, sizeof code, c > 0xffff ? "\\U%08x" : "\\u%04x", (unsigned)c);
            put(o, code);
        }
        text += length;
    }
    put(o, "\"");
}

/* shown: the text, or what `escaped` makes of it. Variables in keys are never replaced. */
static void put_text(struct out *o, const char *text, const char *shown, bool quoted, bool flow)
{
    if (!quoted && is_bare(shown, flow)) {
        put(o, shown);
    } else if (is_all_printable(shown)) {
        put_single_quoted(o, shown);
    } else if (is_utf8(shown)) {
        put_double_quoted(o, shown);
    } else {
        put(o, "!!binary ");
        put(o, muster_base64_encode(muster_text_bytes(text), o->m));
    }
}

/* Whether a text of several lines can stand as they are behind a '|'. */
static bool is_block(const char *text)
{
    size_t size = strlen(text);
    if (!strchr(text, '\n') || text[0] == '\n' ||
        (size > 1 && strcmp(text + size - 2, "\n\n") == 0))
        return false;
    while (*text) {
        uint32_t c = 0, length = muster_utf8_decode(text, &c);
        if (length == 0 || (c != '\n' && c != '\t' && !is_printable(c)))
            return false;
        text += length;
    }
    return true;
}

static bool has_block(const struct muster_doc *node)
{
    bool found = node->kind == MUSTER_NODE_SCALAR && is_block(node->text);
    for (const struct muster_doc *child = node->first; child && !found; child = child->next)
        found = has_block(child);
    return found;
}

/* `|` and the lines, as far in as `by`; the last one is left open. */
static void put_lines(struct out *o, const char *text, uint32_t by)
{
    const char *at = escaped(o, text);
    put(o, "|");
    put(o, at[0] == ' ' || at[0] == '\t' ? "2" : ""); /* else that is taken for indentation */
    put(o, at[strlen(at) - 1] == '\n' ? "" : "-");
    while (*at) {
        size_t size = strcspn(at, "\n");
        end_line(o);
        indent(o, size > 0 ? by : 0);
        put_bytes(o, at, size);
        at += size + (at[size] == '\n');
    }
}

/* An empty item of a list may be an argument of a program, so it must not come back as "~". */
static void put_scalar(struct out *o, const struct muster_doc *node, bool flow, bool is_item)
{
    const char *text = node->text;
    const bool quoted = o->is_summary ? !*text || strpbrk(text, " \"'#&*") : node->quoted;
    if (!*text && !quoted)
        put(o, is_item ? "!!null ''" : "~");
    else
        put_text(o, text, escaped(o, text), quoted, flow);
}

/* An escape takes up to six characters for a byte. */
static bool is_long_key(const char *key)
{
    const size_t size = strlen(key);
    return size > KEY_MAX || (size > KEY_MAX / 6 && !is_bare(key, true));
}

static void put_flow_key(struct out *o, const char *key)
{
    bool is_long = is_long_key(key);
    put(o, is_long ? "? " : "");
    put_text(o, key, key, false, true);
    put(o, is_long ? " :" : ":");
}

static void put_block_key(struct out *o, const char *key, uint32_t by)
{
    bool is_long = is_long_key(key);
    put(o, is_long ? "? " : "");
    put_text(o, key, key, false, false);
    if (is_long) {
        end_line(o);
        indent(o, by);
    }
    put(o, ":");
}

/* ---- flow and block ---- */

static void put_flow(struct out *o, const struct muster_doc *node, bool is_item)
{
    bool mapping = node->kind == MUSTER_NODE_MAPPING;
    if (node->kind == MUSTER_NODE_SCALAR) {
        put_scalar(o, node, true, is_item);
        return;
    }
    put(o, mapping ? "{" : "[");
    for (const struct muster_doc *child = node->first; child; child = child->next) {
        if (mapping) {
            put_flow_key(o, child->key);
            put(o, " ");
        }
        put_flow(o, child, !mapping);
        if (child->next)
            put(o, ", ");
    }
    put(o, mapping ? "}" : "]");
}

/* Try it in the line that has been begun. */
static bool put_if_it_fits(struct out *o, const struct muster_doc *node, uint32_t depth)
{
    size_t before = o->used;
    bool list = node->kind == MUSTER_NODE_SEQUENCE && node->first;
    if ((depth == 1 && list && node->first->kind == MUSTER_NODE_MAPPING) || has_block(node))
        return false;
    put(o, " ");
    put_flow(o, node, false);
    if (!node->first || columns(o->at + o->line, o->used - o->line) <= COLUMNS)
        return true;
    o->used = before;
    return false;
}

/* A comment has no escapes, so '?' stands for what would end it or make the file invalid. */
static void put_comment_text(struct out *o, const char *text, size_t size)
{
    for (const char *end = text + size; text < end;) {
        uint32_t c = 0;
        const uint32_t length = muster_utf8_decode(text, &c);
        const bool is_kept = length > 0 && (c == '\t' || is_printable(c));
        put_bytes(o, is_kept ? text : "?", is_kept ? length : 1);
        text += length > 0 ? length : 1;
    }
}

static void put_comment_lines(struct out *o, const char *text, uint32_t by)
{
    while (*text) {
        size_t size = strcspn(text, "\n");
        indent(o, by);
        put(o, size > 0 ? "# " : "#");
        put_comment_text(o, text, size);
        end_line(o);
        text += size + (text[size] == '\n');
    }
}

/* Beside the line that was written, or above it when that is too long. `start`: of the value's
 * first line. */
static void put_comment(struct out *o, const struct muster_doc *node, size_t start, uint32_t by)
{
    const char *text = o->style->comment ? o->style->comment(o->style->cookie, node) : NULL;
    bool one_line = start == o->line;
    if (!text)
        return;
    if (one_line && !strchr(text, '\n') &&
        columns(o->at + o->line, o->used - o->line) + 3 + columns(text, strlen(text)) <= COLUMNS) {
        put(o, "  # ");
        put_comment_text(o, text, strlen(text));
        return;
    }
    size_t size = o->used - start;
    char *moved = muster_memory_copy(o->m, o->at + start, size);
    size_t line = o->line - start;
    o->used = o->line = start;
    put_comment_lines(o, text, by);
    o->line += line;
    put_bytes(o, moved, size);
}

static void put_block(struct out *o, const struct muster_doc *node, uint32_t by, uint32_t depth,
                      bool begun);

/* What follows "key:" or "-". The line is left open. */
static void put_value(struct out *o, const struct muster_doc *node, uint32_t by, uint32_t depth)
{
    if (node->kind == MUSTER_NODE_SCALAR) {
        put(o, " ");
        if (is_block(node->text))
            put_lines(o, node->text, by + 2);
        else
            put_scalar(o, node, false, !node->key);
    } else if (!put_if_it_fits(o, node, depth)) {
        end_line(o);
        put_block(o, node, by + 2, depth, false);
    }
}

/* The children, each on lines of its own; the last line is left open. begun: the first one's line
 * has been begun, behind a "- ". */
static void put_block(struct out *o, const struct muster_doc *node, uint32_t by, uint32_t depth,
                      bool begun)
{
    for (const struct muster_doc *child = node->first; child; child = child->next) {
        size_t start = o->line;
        if (!begun)
            indent(o, by);
        begun = false;
        if (node->kind == MUSTER_NODE_MAPPING) {
            put_block_key(o, child->key, by);
            put_value(o, child, by, depth + 1);
        } else if (child->kind == MUSTER_NODE_MAPPING && child->first) {
            put(o, "-");
            if (!put_if_it_fits(o, child, depth + 1)) {
                put(o, " ");
                put_block(o, child, by + 2, depth + 1, true);
            }
        } else {
            put(o, "-");
            put_value(o, child, by, depth + 1);
        }
        put_comment(o, child, start, by);
        if (child->next)
            end_line(o);
    }
}

const char *muster_document_write(const struct muster_doc *root,
                                  const struct muster_document_style *style,
                                  struct muster_memory *m, size_t *ret_size)
{
    struct out o = {.style = style, .m = m, .room = FIRST_ROOM};
    o.at = muster_memory_take(m, o.room);
    if (style->head)
        put_comment_lines(&o, style->head, 0);
    if (root->first)
        put_block(&o, root, 0, 0, false);
    else
        put_flow(&o, root, false);
    end_line(&o);
    *ret_size = o.used;
    return o.at;
}

static void write_line(struct muster_text *t, const char *key, const struct muster_doc *node,
                       bool is_summary)
{
    const struct muster_document_style style = {.raw = is_summary};
    struct muster_memory m = {0};
    struct out o = {.style = &style, .m = &m, .sink = t, .is_summary = is_summary};
    if (key) {
        put_flow_key(&o, key);
        put(&o, " ");
    }
    put_flow(&o, node, false);
    muster_memory_free(&m);
}

void muster_document_write_line(struct muster_text *t, const char *key,
                                const struct muster_doc *node)
{
    write_line(t, key, node, false);
}

void muster_document_write_string(struct muster_text *t, const char *text)
{
    write_line(t, NULL, &(struct muster_doc){.text = text, .quoted = true}, false);
}

static const char *make_line(const struct muster_doc *node, bool is_summary,
                             struct muster_memory *m)
{
    char room[256];
    struct muster_text t = muster_text_in(room, sizeof room);
    write_line(&t, NULL, node, is_summary);
    if (!muster_text_is_cut(&t))
        return muster_memory_copy(m, room, t.length);
    t = muster_text_in(muster_memory_take(m, t.length + 1), t.length + 1);
    write_line(&t, NULL, node, is_summary);
    return t.at;
}

const char *muster_document_string(const char *text, struct muster_memory *m)
{
    return make_line(&(struct muster_doc){.text = text, .quoted = true}, false, m);
}

const char *muster_document_summary(const struct muster_doc *node, struct muster_memory *m)
{
    return make_line(node, true, m);
}
