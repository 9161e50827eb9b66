/* SPDX-License-Identifier: Apache-2.0 */
/* Parts of documents: see document_parts.h. */
#include "sim/document/document_parts.h"

#include "config/yaml/document_write.h"
#include "core/base/text.h"
#include "sim/system.h"

bool muster_word_is_one_of(const char *word, const char *const *words)
{
    for (; word && *words; words++)
        if (strcmp(*words, word) == 0)
            return true;
    return false;
}

const struct muster_doc *muster_doc_child(const struct muster_doc *collection, uint32_t index)
{
    const struct muster_doc *child = collection ? collection->first : NULL;
    for (; child && index > 0; index--)
        child = child->next;
    return child;
}

struct muster_doc *muster_doc_without(const struct muster_doc *mapping, const char *const *keys,
                                      struct muster_memory *m)
{
    struct muster_doc *copy = muster_doc_collection(MUSTER_NODE_MAPPING, m);
    for (const struct muster_doc *one = mapping->first; one; one = one->next)
        if (!muster_word_is_one_of(one->key, keys))
            muster_doc_append(copy, one->key, one, m);
    return copy;
}

const struct muster_doc *muster_doc_of_number(uint64_t number, struct muster_memory *m)
{
    char text[24];
    struct muster_text t = muster_text_in(text, sizeof text);
    muster_text_add_u64(&t, number);
    return muster_doc_scalar(text, false, m);
}

const struct muster_doc *muster_doc_of_duration(muster_dur duration, struct muster_memory *m)
{
    char text[48];
    struct muster_text t = muster_text_in(text, sizeof text);
    muster_text_add_duration(&t, duration);
    return muster_doc_scalar(text, false, m);
}

void muster_doc_append_text(struct muster_doc *collection, const char *key, const char *text,
                            struct muster_memory *m)
{
    muster_doc_append(collection, key, muster_doc_scalar(text, false, m), m);
}

bool muster_doc_runs_programs(const struct muster_doc *root)
{
    const struct muster_doc *process = muster_doc_get(muster_doc_get(root, "cluster"), "process");
    return process && process->text && strcmp(process->text, "command") == 0;
}

bool muster_doc_runs_default_system(const struct muster_doc *root)
{
    const struct muster_doc *process = muster_doc_get(muster_doc_get(root, "cluster"), "process");
    return !process ||
           (process->text && strcmp(process->text, muster_default_system->process->name) == 0);
}

const char *muster_text_joined(const char *a, const char *b, struct muster_memory *m)
{
    const size_t size = strlen(a) + strlen(b) + 1;
    struct muster_text t = muster_text_in(muster_memory_take(m, size), size);
    muster_text_add(&t, a);
    muster_text_add(&t, b);
    return t.at;
}

const char *muster_doc_path(const char *path, const char *key, struct muster_memory *m)
{
    return path[0] ? muster_text_joined(muster_text_joined(path, ".", m), key, m) : key;
}

const struct muster_doc *muster_doc_with(const struct muster_doc *mapping, const char *key,
                                         const struct muster_doc *value, struct muster_memory *m)
{
    const struct muster_doc_edit edit = {muster_doc_get(mapping, key), value};
    struct muster_doc *copy =
        mapping ? (struct muster_doc *)(uintptr_t)muster_doc_copy(mapping, &edit, 1, m)
                : muster_doc_collection(MUSTER_NODE_MAPPING, m);
    if (!edit.at && value)
        muster_doc_append(copy, key, value, m);
    return copy;
}

bool muster_doc_equals(const struct muster_doc *a, const struct muster_doc *b)
{
    if (!a || !b || a->kind != b->kind || a->children != b->children)
        return false;
    if (a->text)
        return strcmp(a->text, b->text) == 0 || (muster_doc_is_null(a) && muster_doc_is_null(b));
    for (const struct muster_doc *x = a->first, *y = b->first; x; x = x->next, y = y->next)
        if (!muster_doc_equals(x, x->key ? muster_doc_get(b, x->key) : y))
            return false;
    return true;
}

const char *muster_doc_yaml(const struct muster_doc *root, struct muster_memory *m)
{
    return muster_document_write(root, &(struct muster_document_style){0}, m, &(size_t){0});
}

const char *muster_text_heading(const char *text, struct muster_memory *m)
{
    const char *at = text;
    while (*at == '#' && strchr(at, '\n'))
        at = strchr(at, '\n') + 1;
    return muster_memory_copy(m, text, (size_t)(at - text));
}
