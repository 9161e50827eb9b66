/* SPDX-License-Identifier: Apache-2.0 */
/* See scenario_hash.h. */
#include "sim/world/scenario_hash.h"

#include "sim/world/named_random.h"

#include <assert.h>
#include <string.h>

uint64_t muster_hash_mix(uint64_t hash, const char *text, uint64_t number)
{
    struct muster_random r = muster_random_named(hash, text ? text : "", number);
    return muster_random_next(&r);
}

uint64_t muster_hash_document(uint64_t hash, const struct muster_doc *node)
{
    if (!node)
        return hash;
    hash = muster_hash_mix(muster_hash_mix(hash, node->key, node->kind), node->text,
                           node->children);
    for (const struct muster_doc *child = node->first; child; child = child->next)
        hash = muster_hash_document(hash, child);
    return hash;
}

uint64_t muster_hash_sections(const struct muster_doc *root, bool (*is_left_out)(const char *key))
{
    uint64_t sum = 0;
    for (const struct muster_doc *section = root->first; section; section = section->next) {
        if (strcmp(section->key, "cluster") == 0)
            for (const struct muster_doc *one = section->first; one; one = one->next)
                sum += muster_hash_document(1, one);
        else if (!is_left_out(section->key))
            sum += muster_hash_document(0, section);
    }
    return sum;
}

const struct muster_doc *muster_entry_item(const struct muster_scenario *s,
                                           const struct muster_entry *e)
{
    const struct muster_doc *item = muster_doc_get(s->root, "timeline")->first;
    while (item && (item->mark.source != e->mark.source || item->mark.line != e->mark.line ||
                    item->mark.column != e->mark.column))
        item = item->next;
    assert(item);
    return item;
}

/* Records name an entry by its index. */
uint64_t muster_hash_entry(uint64_t hash, const struct muster_scenario *s, uint32_t index)
{
    const struct muster_entry *e = &s->timeline[index];
    /* Variants of a scenario change these after it has been loaded. */
    const uint64_t fields[] = {index, e->binding, e->optional, e->verb, e->at, e->lasts, e->count,
                               e->new_address, e->verb == MUSTER_DO_CRASH ? e->crash.disk : 0};
    for (size_t i = 0; i < sizeof fields / sizeof *fields; i++)
        hash = muster_hash_mix(hash, i == 0 ? muster_entry_unmasked(e) : NULL, fields[i]);
    return muster_hash_document(hash, muster_entry_item(s, e));
}
