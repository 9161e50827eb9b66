/* SPDX-License-Identifier: Apache-2.0 */
/* See trie.h. */
#define MUSTER_BANNED_ALLOW_HEAP
#include "core/banned.h"

#include "config/yaml/memory.h"
#include "sim/history/trie.h"

static uint32_t append(struct muster_trie *t, struct muster_trie_node node)
{
    if (t->count == t->room) {
        t->room = 2 * t->room + 64;
        const uint64_t size = (uint64_t)t->room * sizeof node;
        void *larger = t->room > t->count && size == (size_t)size ? realloc(t->node, size) : NULL;
        if (!larger)
            muster_memory_short();
        t->node = larger;
    }
    t->node[t->count] = node;
    return t->count++;
}

static uint32_t child_of(const struct muster_trie *t, uint32_t parent, uint8_t byte)
{
    uint32_t at = t->node[parent].child;
    while (at != MUSTER_TRIE_ABSENT && t->node[at].byte != byte)
        at = t->node[at].sibling;
    return at;
}

uint32_t muster_trie_add(struct muster_trie *t, struct muster_bytes text)
{
    uint32_t at = MUSTER_TRIE_ROOT;
    while (t->count <= MUSTER_TRIE_ROOT)
        (void)append(t, (struct muster_trie_node){0});
    for (size_t i = 0; i < text.size; i++) {
        uint32_t child = child_of(t, at, text.at[i]);
        if (child == MUSTER_TRIE_ABSENT) {
            child = append(t, (struct muster_trie_node){.sibling = t->node[at].child,
                                                        .byte = text.at[i],
                                                        .first_byte = text.at[0]});
            t->node[at].child = child;
        }
        at = child;
    }
    return at;
}

uint32_t *muster_trie_value(struct muster_trie *t, struct muster_bytes text)
{
    const uint32_t at = muster_trie_add(t, text);
    return &t->node[at].value;
}

uint32_t muster_trie_follow(const struct muster_trie *t, uint32_t from, struct muster_bytes text)
{
    for (size_t i = 0; i < text.size && from != MUSTER_TRIE_ABSENT; i++)
        from = child_of(t, from, text.at[i]);
    return from;
}

void muster_trie_free(struct muster_trie *t)
{
    free(t->node);
    *t = (struct muster_trie){0};
}
