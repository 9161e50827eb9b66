/* SPDX-License-Identifier: Apache-2.0 */
/* A trie that numbers byte strings and their prefixes, and keeps an integer for each. */
#ifndef MUSTER_SIM_HISTORY_TRIE_H
#define MUSTER_SIM_HISTORY_TRIE_H

#include "core/types.h"

#define MUSTER_TRIE_ABSENT 0 /* a node without children that stands for all other strings */
#define MUSTER_TRIE_ROOT   1 /* the empty string */

struct muster_trie_node {
    uint32_t child, sibling;
    uint32_t value; /* the caller's; initially 0 */
    uint8_t byte, first_byte;
};

/* Empty when zeroed. */
struct muster_trie {
    struct muster_trie_node *node; /* moves when a string is added */
    uint32_t count, room;
};

/* Add a string if it is new, and return its node. Ends the program if memory is short. */
uint32_t muster_trie_add(struct muster_trie *t, struct muster_bytes text);
/* The same, but return its integer, which is valid until the next addition. */
uint32_t *muster_trie_value(struct muster_trie *t, struct muster_bytes text);
/* The node of the string `from` followed by `text`, in a trie that is not empty. */
uint32_t muster_trie_follow(const struct muster_trie *t, uint32_t from, struct muster_bytes text);
void muster_trie_free(struct muster_trie *t);

#endif
