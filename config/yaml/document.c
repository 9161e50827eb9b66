/* SPDX-License-Identifier: Apache-2.0 */
/* From libyaml's events to a tree, under limits of our own, so that hostile files end at once. */
#include "config/document.h"
#include "config/yaml/base64.h"
#include "config/yaml/document_inside.h"
#include "config/yaml/memory.h"
#include "config/yaml/odd_characters.h"
#include "config/yaml/source_text.h"
#include "config/yaml/yaml_text.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>
#include <yaml.h>

#define DEPTH_MAX       32
#define NODES_MAX       100000
#define ALIAS_NODES_MAX 10000
#define MERGED_KEYS_MAX 1000
#define ANCHORS_MAX     1000
#define ALIAS_TEXT_UNIT ((size_t)64 * 1024)
#define BINARY_TAG      "tag:yaml.org,2002:binary"

/* A collection that is still open. */
struct frame {
    struct muster_doc *node, *last;
    const char *key; /* waits for its value */
    struct muster_mark key_mark;
    bool is_flow;                    /* it is in {…} or […] */
    bool key_merges;                 /* the key is `<<` */
    const struct muster_doc *merged; /* the value of `<<`; null: there is none */
};

struct anchor {
    const char *name;
    const struct muster_doc *node;
    bool open; /* the node's end has not come yet */
};

struct builder {
    const struct muster_source *source;
    struct muster_text_cursor cursor; /* in the text that libyaml reads */
    const struct muster_doc *env;
    bool raw;     /* leave ${…} alone */
    bool is_json; /* it begins as JSON does: with a brace, and then a key in quotes or a comment */
    struct muster_diagnostics *d;
    struct muster_memory memory;
    bool whole;         /* all of it was built */
    size_t substituted; /* bytes of text that came from variables */
    uint32_t nodes, alias_nodes, anchors, depth;
    struct muster_doc *root;
    struct frame frame[DEPTH_MAX];
    struct anchor anchor[ANCHORS_MAX];
};

static struct muster_mark mark_at(const struct builder *b, const yaml_mark_t *m)
{
    return (struct muster_mark){b->source, (uint32_t)m->line + 1, (uint32_t)m->column + 1};
}

static int refuse(struct builder *b, struct muster_mark mark, const char *why)
{
    (void)muster_refuse(b->d, mark, "%s", why);
    return MUSTER_E_INVALID;
}

/* ---- nodes ---- */

static void append_child(struct frame *f, struct muster_doc *node)
{
    if (f->last)
        f->last->next = node;
    else
        f->node->first = node;
    f->last = node;
    f->node->children++;
}

/* Hang a node into the open collection, or make it the root. */
static void attach(struct builder *b, struct muster_doc *node)
{
    if (b->depth == 0) {
        assert(!b->root);
        b->root = node;
        return;
    }
    struct frame *f = &b->frame[b->depth - 1];
    node->key = f->key;
    node->key_mark = f->key_mark;
    f->key = NULL;
    if (f->key_merges)
        f->merged = node;
    else
        append_child(f, node);
}

static int node_new(struct builder *b, enum muster_node_kind kind, struct muster_mark mark,
                    struct muster_doc **ret_node)
{
    if (b->depth == DEPTH_MAX && kind != MUSTER_NODE_SCALAR)
        return refuse(b, mark, "nested deeper than 32 levels");
    if (++b->nodes > NODES_MAX)
        return refuse(b, mark, "more than 100000 values in one file");
    struct muster_doc *node = muster_memory_take(&b->memory, sizeof *node);
    node->kind = kind;
    node->mark = mark;
    *ret_node = node;
    return 0;
}

static int anchor_new(struct builder *b, const yaml_char_t *name, const struct muster_doc *node)
{
    if (!name)
        return 0;
    if (b->anchors == ANCHORS_MAX)
        return refuse(b, node->mark, "more than 1000 anchors in one file");
    const char *text = (const char *)name;
    b->anchor[b->anchors++] = (struct anchor){
        .name = muster_memory_copy(&b->memory, text, strlen(text)),
        .node = node,
        .open = node->kind != MUSTER_NODE_SCALAR,
    };
    return 0;
}

/* Copy a node for an alias; `depth` counts the levels above it. */
static int copy_node(struct builder *b, const struct muster_doc *from, uint32_t depth,
                     struct muster_mark mark, struct muster_doc **ret_copy)
{
    const size_t size = (from->key ? strlen(from->key) : 0) + (from->text ? strlen(from->text) : 0);
    b->alias_nodes += (uint32_t)(size / ALIAS_TEXT_UNIT); /* a long text counts as several */
    if (++b->alias_nodes > ALIAS_NODES_MAX)
        return refuse(b, mark, "aliases expand to more than 10000 values");
    if (depth == DEPTH_MAX && from->kind != MUSTER_NODE_SCALAR)
        return refuse(b, mark, "nested deeper than 32 levels");
    struct muster_doc *copy = muster_memory_take(&b->memory, sizeof *copy), *last = NULL;
    *copy = *from;
    copy->first = copy->next = NULL;
    for (const struct muster_doc *child = from->first; child; child = child->next) {
        struct muster_doc *more = NULL;
        if (copy_node(b, child, depth + 1, mark, &more) != 0)
            return MUSTER_E_INVALID;
        if (last)
            last->next = more;
        else
            copy->first = more;
        last = more;
    }
    *ret_copy = copy;
    return 0;
}

static int on_alias(struct builder *b, const char *name, struct muster_mark mark)
{
    const struct frame *f = b->depth > 0 ? &b->frame[b->depth - 1] : NULL;
    if (f && f->node->kind == MUSTER_NODE_MAPPING && !f->key)
        return refuse(b, mark, "a key must be a plain word, not an alias");
    for (uint32_t i = b->anchors; i-- > 0;) {
        if (strcmp(b->anchor[i].name, name) != 0)
            continue;
        if (b->anchor[i].open)
            return refuse(b, mark, "an alias inside of the very value it stands for");
        struct muster_doc *copy = NULL;
        if (copy_node(b, b->anchor[i].node, b->depth, mark, &copy) != 0)
            return MUSTER_E_INVALID;
        attach(b, copy);
        return 0;
    }
    return muster_refuse(b->d, mark, "no anchor '&%.60s' stands above this alias", name);
}

/* ---- merge keys ---- */

/* Give a mapping those keys of another that it lacks. The nodes are shared with their anchor. */
static int merge_mapping(struct builder *b, struct frame *f, const struct muster_doc *from)
{
    if (from->kind != MUSTER_NODE_MAPPING)
        return refuse(b, f->merged->key_mark,
                      "'<<' merges a mapping, such as '<<: *name', or a list of them");
    if (from->children > MERGED_KEYS_MAX || f->node->children > MERGED_KEYS_MAX)
        return refuse(b, f->merged->key_mark, "more than 1000 keys to merge");
    for (const struct muster_doc *one = from->first; one; one = one->next) {
        if (muster_doc_get(f->node, one->key))
            continue;
        struct muster_doc *copy = muster_memory_take(&b->memory, sizeof *copy);
        *copy = *one;
        copy->next = NULL;
        append_child(f, copy);
    }
    return 0;
}

/* A mapping's own keys win over merged ones, and of a list the earlier mapping wins. */
static int merge_keys(struct builder *b, struct frame *f)
{
    if (f->merged->kind != MUSTER_NODE_SEQUENCE)
        return merge_mapping(b, f, f->merged);
    for (const struct muster_doc *one = f->merged->first; one; one = one->next)
        if (merge_mapping(b, f, one) != 0)
            return MUSTER_E_INVALID;
    return 0;
}

/* ---- scalars and keys ---- */

static bool has_tag(const yaml_event_t *e, const char *tag)
{
    return e->data.scalar.tag && strcmp((const char *)e->data.scalar.tag, tag) == 0;
}

/* YAML takes a non-breaking space for a letter. Around a value without quotes it is meant as a
 * blank. */
static void trim_odd_blanks(const char **text, size_t *size)
{
    const char *first = NULL, *end = *text;
    for (const char *at = *text; *at;) {
        struct muster_odd_character odd = {.size = 0};
        if ((uint8_t)*at >= 0xc2)
            odd = muster_odd_character_at(at);
        const bool is_blank = *at == ' ' || (odd.size > 0 && odd.kind == MUSTER_ODD_BLANK);
        first = first || is_blank ? first : at;
        at += odd.size > 0 ? odd.size : 1;
        end = is_blank ? end : at;
    }
    *text = first ? first : end;
    *size = (size_t)(end - *text);
}

/* Within {…} a ',' ends a value, and what follows it is a key. */
static void warn_of_lone_key(struct builder *b, const struct frame *f, const yaml_event_t *e)
{
    const char *at = muster_text_cursor_seek(&b->cursor, &e->start_mark);
    if (!f->key || !f->is_flow || (at > b->cursor.text && at[-1] == ':'))
        return;
    const bool has_colon = strchr(f->key, ':'), has_digit = *f->key >= '0' && *f->key <= '9';
    muster_complain(b->d, MUSTER_SEVERITY_WARNING, f->key_mark,
                    "'%.60s' is read as a key without a value; %s", f->key,
                    has_colon   ? "write a blank behind the ':'"
                    : has_digit ? "write 0.5 with a point, and 1000 without a comma"
                                : "put a text with a ',' in quotes");
}

/* Forms that are valid YAML, but seldom meant. */
static void check_plain_value(struct builder *b, const yaml_event_t *e, struct muster_mark mark,
                              const char *text)
{
    const struct muster_odd_character odd = muster_odd_character_at(text);
    if (odd.size > 0 && odd.kind == MUSTER_ODD_QUOTE)
        muster_complain(b->d, MUSTER_SEVERITY_WARNING, mark, "this becomes part of the text: %s",
                        odd.advice);
    if (b->depth > 0 && e->data.scalar.length == 0 && !e->data.scalar.anchor && !e->data.scalar.tag)
        warn_of_lone_key(b, &b->frame[b->depth - 1], e);
}

/* Within {…} and […], YAML takes a comment of JavaScript for a text, or for a part of one. JSON
 * has no text without quotes. */
static bool has_json_comment(const struct builder *b, const char *text)
{
    return b->is_json && ((strstr(text, "//") && !strstr(text, "://")) ||
                          (strstr(text, "/*") && strstr(text, "*/")));
}

static int on_key(struct builder *b, const yaml_event_t *e, struct muster_mark mark,
                  const char *text)
{
    struct frame *f = &b->frame[b->depth - 1];
    const bool is_plain = e->data.scalar.style == YAML_PLAIN_SCALAR_STYLE && !e->data.scalar.tag;
    const struct muster_odd_character odd =
        muster_odd_character_at((const char *)e->data.scalar.value);
    if (is_plain && odd.size > 0 && odd.kind == MUSTER_ODD_BLANK && !f->is_flow)
        return muster_refuse(b->d, mark, "this line is indented with %s", odd.advice);
    if (is_plain && f->is_flow && has_json_comment(b, text))
        return refuse(b, mark, MUSTER_YAML_COMMENT_ADVICE);
    f->key = text;
    f->key_mark = mark;
    f->key_merges = is_plain && strcmp(text, "<<") == 0;
    if (f->key_merges && f->merged)
        return refuse(b, mark, "'<<' stands here a second time; write '<<: [*first, *second]'");
    return 0;
}

static int take_text(struct builder *b, const yaml_event_t *e, struct muster_mark mark,
                     const char **ret_text)
{
    const char *text = (const char *)e->data.scalar.value;
    size_t size = e->data.scalar.length;
    if (has_tag(e, BINARY_TAG)) {
        const struct muster_bytes bytes = muster_base64_decode(text, &b->memory);
        if (!bytes.at)
            return refuse(b, mark, "'!!binary' needs base64");
        text = (const char *)bytes.at;
        size = bytes.size;
    }
    if (memchr(text, 0, size))
        return refuse(b, mark, "a text with a NUL byte in it");
    if (e->data.scalar.style == YAML_PLAIN_SCALAR_STYLE && !has_tag(e, BINARY_TAG))
        trim_odd_blanks(&text, &size);
    *ret_text = muster_memory_copy(&b->memory, text, size);
    return 0;
}

static int on_scalar(struct builder *b, const yaml_event_t *e, struct muster_mark mark)
{
    const char *text = NULL;
    if (take_text(b, e, mark, &text) != 0)
        return MUSTER_E_INVALID;
    const struct frame *f = b->depth > 0 ? &b->frame[b->depth - 1] : NULL;
    if (f && f->node->kind == MUSTER_NODE_MAPPING && !f->key)
        return on_key(b, e, mark, text);
    struct muster_doc *node = NULL;
    if (node_new(b, MUSTER_NODE_SCALAR, mark, &node) != 0)
        return MUSTER_E_INVALID;
    node->text = text;
    node->quoted = e->data.scalar.style != YAML_PLAIN_SCALAR_STYLE || e->data.scalar.tag;
    if (!node->quoted && f && f->is_flow && has_json_comment(b, text))
        return refuse(b, mark, MUSTER_YAML_COMMENT_ADVICE);
    if (!node->quoted)
        check_plain_value(b, e, mark, text);
    node->quoted &= *text || !has_tag(e, YAML_NULL_TAG);
    if (!b->raw && strstr(text, "${") && !has_tag(e, BINARY_TAG)) {
        uint32_t errors = b->d->errors;
        node->text = muster_substitute(&b->memory, text, b->env, mark, &b->substituted, b->d);
        node->unresolved = b->d->errors > errors;
        /* ${X} needs quotes in {…}, so only a tag says that its value is a string. */
        node->quoted = e->data.scalar.tag != NULL;
        if (!node->text)
            return MUSTER_E_INVALID;
    }
    attach(b, node);
    return anchor_new(b, e->data.scalar.anchor, node);
}

static int on_start(struct builder *b, enum muster_node_kind kind, const yaml_char_t *anchor,
                    bool is_flow, struct muster_mark mark)
{
    const struct frame *f = b->depth > 0 ? &b->frame[b->depth - 1] : NULL;
    if (f && f->node->kind == MUSTER_NODE_MAPPING && !f->key)
        return refuse(b, mark, "a key must be a plain word, not a list or a mapping");
    struct muster_doc *node = NULL;
    if (node_new(b, kind, mark, &node) != 0)
        return MUSTER_E_INVALID;
    attach(b, node);
    b->frame[b->depth++] = (struct frame){.node = node, .is_flow = is_flow};
    return anchor_new(b, anchor, node);
}

static int on_end(struct builder *b)
{
    assert(b->depth > 0);
    struct frame *f = &b->frame[--b->depth];
    const struct muster_doc *node = f->node;
    for (uint32_t i = 0; i < b->anchors; i++) {
        if (b->anchor[i].node == node)
            b->anchor[i].open = false;
    }
    if (node->kind == MUSTER_NODE_MAPPING)
        muster_doc_unique(node, &b->memory, b->d);
    return f->merged ? merge_keys(b, f) : 0;
}

/* ---- events ---- */

/* A scalar may also be `!!binary`, or an empty `!!null`. Other tags have no meaning here. */
static int check_tag(struct builder *b, const yaml_char_t *tag, struct muster_mark mark)
{
    if (!tag || strcmp((const char *)tag, "!") == 0 || strcmp((const char *)tag, YAML_STR_TAG) == 0)
        return 0;
    return muster_refuse(b->d, mark, "the tag '%.60s' has no meaning here", (const char *)tag);
}

static int on_event(struct builder *b, const yaml_event_t *e)
{
    struct muster_mark mark = mark_at(b, &e->start_mark);
    switch (e->type) {
    case YAML_DOCUMENT_START_EVENT:
        return b->root ? refuse(b, mark, "a second document; one file holds one") : 0;
    case YAML_ALIAS_EVENT:
        return on_alias(b, (const char *)e->data.alias.anchor, mark);
    case YAML_SCALAR_EVENT:
        if (has_tag(e, BINARY_TAG) || (has_tag(e, YAML_NULL_TAG) && e->data.scalar.length == 0))
            return on_scalar(b, e, mark);
        return check_tag(b, e->data.scalar.tag, mark) ? MUSTER_E_INVALID : on_scalar(b, e, mark);
    case YAML_SEQUENCE_START_EVENT:
        return check_tag(b, e->data.sequence_start.tag, mark)
                   ? MUSTER_E_INVALID
                   : on_start(b, MUSTER_NODE_SEQUENCE, e->data.sequence_start.anchor,
                              e->data.sequence_start.style == YAML_FLOW_SEQUENCE_STYLE, mark);
    case YAML_MAPPING_START_EVENT:
        return check_tag(b, e->data.mapping_start.tag, mark)
                   ? MUSTER_E_INVALID
                   : on_start(b, MUSTER_NODE_MAPPING, e->data.mapping_start.anchor,
                              e->data.mapping_start.style == YAML_FLOW_MAPPING_STYLE, mark);
    case YAML_SEQUENCE_END_EVENT:
    case YAML_MAPPING_END_EVENT:
        return on_end(b);
    default:
        return 0;
    }
}

static int build(struct builder *b)
{
    yaml_parser_t parser;
    if (!yaml_parser_initialize(&parser))
        muster_memory_short();
    yaml_parser_set_encoding(&parser, YAML_UTF8_ENCODING);
    yaml_parser_set_input_string(&parser, (const unsigned char *)b->cursor.text,
                                 strlen(b->cursor.text));
    int result = 0;
    for (bool more = true; more && result == 0;) {
        yaml_event_t event;
        if (!yaml_parser_parse(&parser, &event)) {
            muster_yaml_explain(&parser, b->source, b->cursor.text, b->d);
            result = MUSTER_E_INVALID;
            break;
        }
        more = event.type != YAML_STREAM_END_EVENT;
        result = on_event(b, &event);
        yaml_event_delete(&event);
    }
    yaml_parser_delete(&parser);
    return result;
}

static bool begins_like_json(const char *text)
{
    text += strspn(text, " \t\r\n");
    if (*text != '{')
        return false;
    text += 1 + strspn(text + 1, " \t\r\n");
    return *text == '"' || (*text == '/' && (text[1] == '/' || text[1] == '*'));
}

static int parse(struct muster_document *doc, const struct muster_source *source, bool raw,
                 const struct muster_doc *env, struct muster_diagnostics *d)
{
    *doc = (struct muster_document){0};
    if (!muster_source_expect_text(source, d))
        return MUSTER_E_INVALID;
    struct muster_memory own = {0};
    struct builder *b = muster_memory_take(&own, sizeof *b);
    *b = (struct builder){.source = source, .env = env, .raw = raw, .d = d};
    b->cursor.text = muster_yaml_text(source, &own);
    b->is_json = begins_like_json(b->cursor.text);
    uint32_t errors = d->errors;
    if ((b->whole = build(b) == 0) && !b->root)
        refuse(b, (struct muster_mark){source, 0, 0}, "the file is empty");
    else
        doc->root = b->whole ? b->root : NULL;
    doc->nodes = b->memory.newest;
    muster_memory_free(&own);
    return d->errors == errors ? 0 : MUSTER_E_INVALID;
}

int muster_document_parse(struct muster_document *doc, const struct muster_source *source,
                          const struct muster_doc *env, struct muster_diagnostics *d)
{
    return parse(doc, source, false, env, d);
}

int muster_document_parse_raw(struct muster_document *doc, const struct muster_source *source,
                              struct muster_diagnostics *d)
{
    return parse(doc, source, true, NULL, d);
}

void muster_document_free(struct muster_document *doc)
{
    struct muster_memory memory = {doc->nodes};
    muster_memory_free(&memory);
    *doc = (struct muster_document){0};
}
