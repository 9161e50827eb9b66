/* SPDX-License-Identifier: Apache-2.0 */
/* Numbers with limits of the scenario's own, complaints of unknown names, and parts of the file as
 * one line. */
#include "sim/scenario/load/scenario_inside.h"
#include "sim/secrets/redaction.h"

#include <string.h>

#define RENDERED_MAX 256

void take_count(struct loader *l, const struct muster_doc *mapping, const char *key, uint32_t min,
                uint32_t max, uint32_t *value)
{
    const struct muster_doc *node = muster_field_value(mapping, key);
    uint64_t read = 0;
    if (node && muster_doc_integer(node, min, max, &read, l->d) == 0)
        *value = (uint32_t)read;
}

void complain_unknown(struct loader *l, const struct muster_doc *node, const char *what,
                      const char *const *candidates)
{
    muster_refuse_word(l->d, node->mark, what, node->text, candidates);
}

/* ---- ranges ---- */

static bool is_blank(char c)
{
    return c == ' ' || c == '\t';
}

bool split_range(struct loader *l, const struct muster_doc *node, struct muster_doc *ret_low,
                 struct muster_doc *ret_high)
{
    const char *dots = node->kind == MUSTER_NODE_SCALAR ? strstr(node->text, "..") : NULL;
    *ret_low = *ret_high = *node;
    if (!dots)
        return node->kind == MUSTER_NODE_SCALAR;
    size_t size = (size_t)(dots - node->text);
    while (size > 0 && is_blank(node->text[size - 1]))
        size--;
    ret_low->text = muster_memory_copy(&l->memory, node->text, size);
    ret_low->quoted = ret_high->quoted = false; /* JSON has every range in quotes */
    ret_high->text = dots + 2;
    while (is_blank(*ret_high->text))
        ret_high->text++;
    return true;
}

bool load_times(struct loader *l, const struct muster_doc *node, muster_dur most,
                muster_dur *ret_least, muster_dur *ret_most)
{
    struct muster_doc low, high;
    muster_dur first = 0, last = 0;
    (void)split_range(l, node, &low, &high);
    if (muster_doc_duration(&low, 0, most, false, &first, l->d) != 0)
        return false;
    if (low.text == high.text)
        last = first;
    else if (muster_doc_duration(&high, 0, most, false, &last, l->d) != 0)
        return false;
    if (first > last) {
        COMPLAIN(l, node->mark, "'%.60s' ends before it begins", node->text);
        return false;
    }
    *ret_least = first;
    *ret_most = last;
    return true;
}

void check_end(struct loader *l, const struct muster_doc *node, muster_time at)
{
    char end[32];
    struct muster_text t = muster_text_in(end, sizeof end);
    muster_text_add_duration(&t, l->s->duration);
    if (at > l->s->duration)
        COMPLAIN(l, node->mark, "'%.40s' is after the end; the scenario lasts %s", node->text, end);
}

/* ---- the hashed text of an entry ---- */

/* Run hashes and the times that seeds draw depend on these bytes, so they must never change. They
 * only look like YAML; muster_document_summary writes a line that can be read back. */

struct line {
    char at[RENDERED_MAX];
    size_t used;
};

static void put(struct line *o, const char *text)
{
    size_t size = strlen(text), room = sizeof o->at - 1 - o->used;
    size = size < room ? size : room;
    memcpy(o->at + o->used, text, size);
    o->used += size;
}

/* In quotes where a bare word would read as something else. */
static void put_scalar(struct line *o, const struct muster_doc *node)
{
    bool bare = *node->text && !strpbrk(node->text, " ,:{}[]\"'#&*\n\t");
    if (!bare)
        put(o, "'");
    put(o, node->text);
    if (!bare)
        put(o, "'");
}

static void put_node(struct line *o, const struct muster_doc *node)
{
    if (node->kind == MUSTER_NODE_SCALAR) {
        put_scalar(o, node);
        return;
    }
    bool mapping = node->kind == MUSTER_NODE_MAPPING;
    put(o, mapping ? "{" : "[");
    for (const struct muster_doc *child = node->first; child; child = child->next) {
        if (mapping) {
            put(o, child->key);
            put(o, ": ");
        }
        put_node(o, child);
        if (child->next)
            put(o, ", ");
    }
    put(o, mapping ? "}" : "]");
}

const char *render_unmasked(struct loader *l, const struct muster_doc *node)
{
    struct line o = {.used = 0};
    put_node(&o, node);
    return muster_memory_copy(&l->memory, o.at, o.used);
}

const struct muster_doc *masked(struct loader *l, const struct muster_doc *node)
{
    return node ? muster_redact_document(l->s->redaction, node, &l->memory) : NULL;
}

const char *render(struct loader *l, const struct muster_doc *node)
{
    return render_unmasked(l, masked(l, node));
}

bool sources_mention(const struct loader *l, const char *word)
{
    for (const struct muster_source *one = l->sources->first; one; one = one->next)
        if (strstr(one->text, word))
            return true;
    return false;
}
