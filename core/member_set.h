/* SPDX-License-Identifier: Apache-2.0 */
/* A set of members, by their indexes. A zeroed struct is the empty set. */
#ifndef MUSTER_CORE_MEMBER_SET_H
#define MUSTER_CORE_MEMBER_SET_H

#include "core/config.h"

#include <assert.h>

#ifdef __cplusplus
extern "C" {
#endif

#define MUSTER_MEMBER_SET_WORDS (MUSTER_MEMBERS_MAX / 64)

struct muster_member_set {
    uint64_t word[MUSTER_MEMBER_SET_WORDS]; /* member i is bit i % 64 of word i / 64 */
};

/* member: below MUSTER_MEMBERS_MAX (asserted), here and in muster_member_set_remove. */
static inline void muster_member_set_add(struct muster_member_set *s, uint32_t member)
{
    assert(member < MUSTER_MEMBERS_MAX);
    s->word[member / 64] |= UINT64_C(1) << member % 64;
}

static inline void muster_member_set_remove(struct muster_member_set *s, uint32_t member)
{
    assert(member < MUSTER_MEMBERS_MAX);
    s->word[member / 64] &= ~(UINT64_C(1) << member % 64);
}

/* member: any number. */
static inline bool muster_member_set_has(struct muster_member_set s, uint32_t member)
{
    return member < MUSTER_MEMBERS_MAX && (s.word[member / 64] >> member % 64 & 1) != 0;
}

static inline uint32_t muster_member_set_count(struct muster_member_set s)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < MUSTER_MEMBER_SET_WORDS; i++)
        count += s.word[i] != 0 ? (uint32_t)__builtin_popcountll(s.word[i]) : 0;
    return count;
}

/* The member that has n lower ones before it in the set; MUSTER_MEMBERS_MAX: there is none. */
static inline uint32_t muster_member_set_at(struct muster_member_set s, uint32_t n)
{
    uint32_t member = 0;
    while (member < MUSTER_MEMBERS_MAX && (!muster_member_set_has(s, member) || n-- > 0))
        member++;
    return member;
}

/* The members 0 to count - 1. */
static inline struct muster_member_set muster_member_set_first(uint32_t count)
{
    struct muster_member_set s = {{0}};
    assert(count <= MUSTER_MEMBERS_MAX);
    for (uint32_t i = 0; 64 * i < count; i++)
        s.word[i] = count - 64 * i < 64 ? (UINT64_C(1) << count % 64) - 1 : UINT64_MAX;
    return s;
}

/* The members that are in a or in b; in both; in a but not in b. */
static inline struct muster_member_set muster_member_set_union(struct muster_member_set a,
                                                               struct muster_member_set b)
{
    for (uint32_t i = 0; i < MUSTER_MEMBER_SET_WORDS; i++)
        a.word[i] |= b.word[i];
    return a;
}

static inline struct muster_member_set muster_member_set_common(struct muster_member_set a,
                                                                struct muster_member_set b)
{
    for (uint32_t i = 0; i < MUSTER_MEMBER_SET_WORDS; i++)
        a.word[i] &= b.word[i];
    return a;
}

static inline struct muster_member_set muster_member_set_without(struct muster_member_set a,
                                                                 struct muster_member_set b)
{
    for (uint32_t i = 0; i < MUSTER_MEMBER_SET_WORDS; i++)
        a.word[i] &= ~b.word[i];
    return a;
}

#ifdef __cplusplus
}
#endif

#endif
