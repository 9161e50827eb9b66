/* SPDX-License-Identifier: Apache-2.0 */
/* Sorted sets: members in the order of their scores, and of their names where those are equal. */
#ifndef MUSTER_SIM_REDIS_TYPES_SORTED_H
#define MUSTER_SIM_REDIS_TYPES_SORTED_H

#include "sim/redis/call.h"
#include "sim/redis/keys/keyspace_tree.h"

/* Give member m its score and its place; it has a place already when `moves`. */
void muster_sorted_place(struct muster_keyspace *k, uint32_t n, uint32_t m, double score,
                         bool moves);

/* A member's score as it is told. */
double muster_sorted_score(const struct muster_keyspace *k, uint32_t m);

/* What a command asks for: members by rank, by score or by name, from the first to the last or
 * backwards. */
struct muster_sorted_range {
    enum { MUSTER_BY_RANK, MUSTER_BY_SCORE, MUSTER_BY_NAME } by;
    bool backwards;
    bool without_min, without_max; /* the bounds themselves do not count */
    int64_t first, last;
    double min, max;
    struct muster_bytes min_name, max_name; /* at: null for the least and the greatest */
    int8_t min_end, max_end;                /* -1: '-', 1: '+', 0: a name */
    int64_t skip, most;                     /* LIMIT; most: negative for all */
};

/* Read the bounds in arguments i and i + 1; false after replying what is wrong. */
bool muster_sorted_read_bounds(struct muster_call *c, uint32_t i, struct muster_sorted_range *r);
/* The ranks that a range covers, without regard to its LIMIT (but by name in a small set, where the
 * first `skip` are left out). */
void muster_sorted_find(const struct muster_keyspace *k, uint32_t n,
                        const struct muster_sorted_range *r, uint32_t *from, uint32_t *count);

/* Reply the members of a sorted set from rank `from` on, and remove the set when it is a result. */
void muster_sorted_reply(struct muster_call *c, uint32_t n, uint32_t from, uint32_t count,
                         bool backwards, bool scores);

#endif
