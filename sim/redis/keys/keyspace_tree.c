/* SPDX-License-Identifier: Apache-2.0 */
/* The order of members: see keyspace_tree.h. */
#include "sim/redis/keys/keyspace_tree.h"

#include "sim/redis/keys/keyspace_inside.h"

#include <assert.h>

/* Any two numbers have different ones. */
static uint32_t priority(uint32_t n)
{
    n = (n ^ n >> 16) * UINT32_C(0x85ebca6b);
    n = (n ^ n >> 13) * UINT32_C(0xc2b2ae35);
    return n ^ n >> 16;
}

static uint32_t size_of(const struct muster_keyspace *k, uint32_t n)
{
    return n ? muster_entry(k, n)->count : 0;
}

/* Put `n` where `old` hangs: below a parent, or as the owner's root. */
static void replace(struct muster_keyspace *k, uint32_t owner, uint32_t parent, uint32_t old,
                    uint32_t n)
{
    struct muster_keyspace_entry *p = muster_entry(k, parent ? parent : owner);
    if (!parent || p->first == old)
        p->first = n;
    else
        p->last = n;
    if (n)
        muster_entry(k, n)->next = parent;
}

/* A node takes the place of its parent, which becomes its child. */
static void rotate_up(struct muster_keyspace *k, uint32_t n)
{
    struct muster_keyspace_entry *e = muster_entry(k, n);
    uint32_t parent = e->next;
    struct muster_keyspace_entry *p = muster_entry(k, parent);
    replace(k, e->owner, p->next, parent, n);
    uint32_t *inner = p->first == n ? &e->last : &e->first;
    uint32_t *outer = p->first == n ? &p->first : &p->last;
    *outer = *inner;
    if (*inner)
        muster_entry(k, *inner)->next = parent;
    *inner = parent;
    p->next = n;
    e->count = p->count;
    p->count = 1 + size_of(k, p->first) + size_of(k, p->last);
}

void muster_tree_insert(struct muster_keyspace *k, uint32_t owner, uint32_t rank, uint32_t n)
{
    struct muster_keyspace_entry *o = muster_entry(k, owner);
    struct muster_keyspace_entry *e = muster_entry(k, n);
    assert(muster_type_is_tree(o->type));
    assert(rank <= o->count);
    assert(e->owner == owner);
    uint32_t parent = 0;
    uint32_t *link = &o->first;
    while (*link) {
        parent = *link;
        struct muster_keyspace_entry *p = muster_entry(k, parent);
        uint32_t before = size_of(k, p->first);
        p->count++;
        link = rank <= before ? &p->first : &p->last;
        if (rank > before)
            rank -= before + 1;
    }
    *link = n;
    e->next = parent;
    e->first = 0;
    e->last = 0;
    e->count = 1;
    o->count++;
    while (e->next && priority(n) > priority(e->next))
        rotate_up(k, n);
}

void muster_tree_remove(struct muster_keyspace *k, uint32_t n)
{
    struct muster_keyspace_entry *e = muster_entry(k, n);
    while (e->first || e->last) {
        bool first = !e->last || (e->first && priority(e->first) > priority(e->last));
        rotate_up(k, first ? e->first : e->last);
    }
    replace(k, e->owner, e->next, n, 0);
    for (uint32_t p = e->next; p; p = muster_entry(k, p)->next)
        muster_entry(k, p)->count--;
    muster_entry(k, e->owner)->count--;
    e->next = 0;
    e->count = 0;
}

/* Leaf after leaf: nothing needs to stay in balance. */
void muster_tree_clear(struct muster_keyspace *k, uint32_t owner)
{
    struct muster_keyspace_entry *o = muster_entry(k, owner);
    uint32_t n = o->first;
    while (n) {
        struct muster_keyspace_entry *e = muster_entry(k, n);
        if (e->first || e->last) {
            n = e->first ? e->first : e->last;
            continue;
        }
        uint32_t parent = e->next;
        if (parent)
            replace(k, owner, parent, n, 0);
        e->count = 0;
        muster_entry_drop(k, n);
        n = parent;
    }
    o->first = 0;
    o->count = 0;
}

uint32_t muster_tree_at(const struct muster_keyspace *k, uint32_t owner, uint32_t rank)
{
    uint32_t n = muster_entry(k, owner)->first;
    while (n) {
        const struct muster_keyspace_entry *e = muster_entry(k, n);
        uint32_t before = size_of(k, e->first);
        if (rank == before)
            return n;
        n = rank < before ? e->first : e->last;
        if (rank > before)
            rank -= before + 1;
    }
    return 0;
}

uint32_t muster_tree_rank(const struct muster_keyspace *k, uint32_t n)
{
    uint32_t rank = size_of(k, muster_entry(k, n)->first);
    for (uint32_t parent = muster_entry(k, n)->next; parent; parent = muster_entry(k, n)->next) {
        const struct muster_keyspace_entry *p = muster_entry(k, parent);
        if (p->last == n)
            rank += 1 + size_of(k, p->first);
        n = parent;
    }
    return rank;
}

uint32_t muster_tree_next(const struct muster_keyspace *k, uint32_t n)
{
    const struct muster_keyspace_entry *e = muster_entry(k, n);
    if (e->last) {
        for (n = e->last; muster_entry(k, n)->first;)
            n = muster_entry(k, n)->first;
        return n;
    }
    while (e->next && muster_entry(k, e->next)->last == n) {
        n = e->next;
        e = muster_entry(k, n);
    }
    return e->next;
}

uint32_t muster_tree_previous(const struct muster_keyspace *k, uint32_t n)
{
    const struct muster_keyspace_entry *e = muster_entry(k, n);
    if (e->first) {
        for (n = e->first; muster_entry(k, n)->last;)
            n = muster_entry(k, n)->last;
        return n;
    }
    while (e->next && muster_entry(k, e->next)->first == n) {
        n = e->next;
        e = muster_entry(k, n);
    }
    return e->next;
}

uint32_t muster_tree_search(const struct muster_keyspace *k, uint32_t owner,
                            bool (*is_before)(const struct muster_keyspace *k, uint32_t n,
                                              const void *what),
                            const void *what)
{
    uint32_t rank = 0;
    uint32_t n = muster_entry(k, owner)->first;
    while (n) {
        const struct muster_keyspace_entry *e = muster_entry(k, n);
        bool before = is_before(k, n, what);
        if (before)
            rank += 1 + size_of(k, e->first);
        n = before ? e->last : e->first;
    }
    return rank;
}
