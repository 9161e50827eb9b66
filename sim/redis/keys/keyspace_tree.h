/* SPDX-License-Identifier: Apache-2.0 */
/* What a list, a sorted set or a stream holds, in order: a treap of entries that counts, so that a
 * member is found by its rank, and its rank by the member, in O(log n).
 *
 * Ranks begin at 0. Links are the entries' own: next is the parent, first and last are the
 * children, count is the size of the subtree. Priorities are a function of the entry's number, so
 * the shape depends on the history of commands alone. The tree and keyspace.c are one mechanism:
 * removing an entry takes it out of its tree, and removes the tree that it holds. */
#ifndef MUSTER_SIM_REDIS_KEYS_KEYSPACE_TREE_H
#define MUSTER_SIM_REDIS_KEYS_KEYSPACE_TREE_H

#include "sim/redis/keys/keyspace.h"

static inline bool muster_type_is_tree(uint32_t type)
{
    return type >= MUSTER_ENTRY_LIST && type <= MUSTER_ENTRY_INDEX;
}

/* Give member n of an owner its place: 0 <= rank <= the owner's count. */
void muster_tree_insert(struct muster_keyspace *k, uint32_t owner, uint32_t rank, uint32_t n);
/* Take it out of the order; the entry stays. */
void muster_tree_remove(struct muster_keyspace *k, uint32_t n);
/* Remove all members and free their entries. */
void muster_tree_clear(struct muster_keyspace *k, uint32_t owner);

/* 0 when there is none. */
uint32_t muster_tree_at(const struct muster_keyspace *k, uint32_t owner, uint32_t rank);
uint32_t muster_tree_rank(const struct muster_keyspace *k, uint32_t n);
uint32_t muster_tree_next(const struct muster_keyspace *k, uint32_t n);
uint32_t muster_tree_previous(const struct muster_keyspace *k, uint32_t n);

/* The rank of the first member that is not before `what`; the owner's count when all are. */
uint32_t muster_tree_search(const struct muster_keyspace *k, uint32_t owner,
                            bool (*is_before)(const struct muster_keyspace *k, uint32_t n,
                                              const void *what),
                            const void *what);

#endif
