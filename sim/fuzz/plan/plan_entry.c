/* SPDX-License-Identifier: Apache-2.0 */
/* Stores and reads the keys of an entry: see plan_entry.h. */
#include "sim/fuzz/plan/plan_entry.h"

#include "core/base/text.h"

#include <assert.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

struct plan_scalar plan_format(const char *format, ...)
{
    struct plan_scalar s;
    va_list ap;
    va_start(ap, format);
    vsnprintf(s.text, sizeof s.text, format, ap);
    va_end(ap);
    return s;
}

struct plan_scalar plan_length(muster_dur d)
{
    struct plan_scalar s = {0};
    struct muster_text t = muster_text_in(s.text, sizeof s.text);
    muster_text_add_duration(&t, d);
    return s;
}

/* ---- storing ---- */

static bool fits(const struct muster_plan_keys *k)
{
    return k->size < sizeof k->tokens;
}

static void add_token(struct muster_plan_keys *k, enum plan_token token, const char *text)
{
    const size_t size = text ? strlen(text) + 1 : 0;
    assert((token >= PLAN_KEY) == (text != NULL));
    if (k->size + 1 + size >= sizeof k->tokens) {
        k->size = sizeof k->tokens;
        return;
    }
    k->tokens[k->size++] = (char)token;
    if (text)
        memcpy(k->tokens + k->size, text, size);
    k->size += (uint32_t)size;
    k->tokens[k->size] = PLAN_NOTHING;
}

bool entry_add(struct muster_plan_entry *e, const struct plan_value *values)
{
    for (const struct plan_value *v = values; v && v->form != PLAN_NOTHING; v++) {
        if (v->form >= PLAN_WORD && !v->text)
            continue;
        if (v->key)
            add_token(&e->keys, PLAN_KEY, v->key);
        add_token(&e->keys, v->form, v->text);
        for (const char *const *word = v->words; word && *word; word++)
            add_token(&e->keys, PLAN_WORD, *word);
        entry_add(e, v->items);
        if (!v->text)
            add_token(&e->keys, PLAN_END, NULL);
    }
    return fits(&e->keys);
}

bool entry_set(struct muster_plan_entry *e, const struct plan_value *values)
{
    assert(!e->given);
    e->keys.size = 0;
    return entry_add(e, values);
}

bool entry_add_doc(struct muster_plan_entry *e, const struct muster_doc *node)
{
    if (node->kind == MUSTER_NODE_SCALAR)
        return ENTRY_ADD(e, {node->quoted ? PLAN_QUOTED : PLAN_WORD, node->key, node->text});
    if (node->key)
        add_token(&e->keys, PLAN_KEY, node->key);
    add_token(&e->keys, node->kind == MUSTER_NODE_MAPPING ? PLAN_MAP : PLAN_LIST, NULL);
    for (const struct muster_doc *child = node->first; child; child = child->next)
        entry_add_doc(e, child);
    add_token(&e->keys, PLAN_END, NULL);
    return fits(&e->keys);
}

/* ---- reading ---- */

static const char *first_token(const struct muster_plan_entry *e)
{
    assert(!e->given && e->keys.size > 0 && fits(&e->keys));
    return e->keys.tokens;
}

static const char *next_token(const char *token)
{
    return token + 1 + (*token >= PLAN_KEY ? strlen(token + 1) + 1 : 0);
}

static const char *next_key(const char *key)
{
    const char *token = next_token(key);
    int depth = 0;
    do {
        depth += (*token == PLAN_LIST || *token == PLAN_MAP) - (*token == PLAN_END);
        token = next_token(token);
    } while (depth > 0);
    return token;
}

static const char *scalar_of(const char *token)
{
    return *token >= PLAN_WORD ? token + 1 : NULL;
}

const char *entry_value(const struct muster_plan_entry *e, const char *key)
{
    if (e->given) {
        const struct muster_doc *value = muster_doc_get(e->given, key);
        return value ? value->text : NULL;
    }
    for (const char *token = first_token(e); *token; token = next_key(token))
        if (strcmp(token + 1, key) == 0)
            return scalar_of(next_token(token));
    return NULL;
}

void entry_remove(struct muster_plan_entry *e, const char *key)
{
    const char *token = next_key(first_token(e));
    while (*token && strcmp(token + 1, key) != 0)
        token = next_key(token);
    if (!*token)
        return;
    const size_t from = (size_t)(token - e->keys.tokens), size = (size_t)(next_key(token) - token);
    e->keys.size -= (uint32_t)size;
    memmove(e->keys.tokens + from, token + size, e->keys.size - from + 1);
}

bool entry_says(const struct muster_plan_entry *e, const char *key, const char *value)
{
    const char *found = entry_value(e, key);
    return found && strcmp(found, value) == 0;
}

const char *entry_subject(const struct muster_plan_entry *e)
{
    return scalar_of(next_token(first_token(e)));
}

bool entry_has_options(const struct muster_plan_entry *e)
{
    return *next_key(first_token(e)) != PLAN_NOTHING;
}

/* A link is one word, A-B. */
static bool has_end(const char *link, const char *name)
{
    const size_t all = strlen(link), size = strlen(name);
    return size < all && ((link[size] == '-' && memcmp(link, name, size) == 0) ||
                          (link[all - size - 1] == '-' && strcmp(link + all - size, name) == 0));
}

uint32_t entry_first_name(const struct muster_plan_entry *e, const char *const *names,
                          uint32_t count)
{
    const char *link = entry_value(e, "link");
    for (const char *token = first_token(e); *token; token = next_token(token)) {
        const char *word = scalar_of(token);
        for (uint32_t i = 0; word && i < count; i++)
            if (word == link ? has_end(link, names[i]) : strcmp(word, names[i]) == 0)
                return i;
    }
    return count;
}

bool entry_same_keys(const struct muster_plan_entry *a, const struct muster_plan_entry *b)
{
    return a->keys.size == b->keys.size &&
           memcmp(first_token(a), first_token(b), a->keys.size) == 0;
}

/* Returns the token that ends the collection. */
static const char *append_items(struct muster_doc *collection, const char *token,
                                struct muster_memory *m)
{
    for (const char *key = NULL; *token && *token != PLAN_END; token = next_token(token)) {
        if (*token == PLAN_KEY) {
            key = token + 1;
        } else if (scalar_of(token)) {
            muster_doc_append(collection, key,
                              muster_doc_scalar(token + 1, *token == PLAN_QUOTED, m), m);
        } else {
            struct muster_doc *inner =
                muster_doc_collection(*token == PLAN_MAP ? MUSTER_NODE_MAPPING
                                                         : MUSTER_NODE_SEQUENCE,
                                      m);
            token = append_items(inner, token + 1, m);
            muster_doc_append(collection, key, inner, m);
        }
    }
    return token;
}

void entry_append_keys(struct muster_doc *mapping, const struct muster_plan_entry *e,
                       struct muster_memory *m)
{
    (void)append_items(mapping, first_token(e), m);
}
