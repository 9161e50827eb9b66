/* SPDX-License-Identifier: Apache-2.0 */
/* Which member gets a work item. A strategy is a constant table; a program can plug in its own
 * (struct muster_parts of core/node.h).
 *
 * The shipped one is weighted rendezvous hashing (Thaler and Ravishankar 1998): the hash of item
 * and name gives each candidate a number u in (0, 1), and the largest weight / -log2(u) wins. So a
 * member wins with a probability proportional to its weight. When a member leaves, only its own
 * items move; when one joins, it takes a fair share from each. Computed in integers.
 */
#ifndef MUSTER_CORE_WORK_WORK_CHOOSE_H
#define MUSTER_CORE_WORK_WORK_CHOOSE_H

#include "core/config.h"

#ifdef __cplusplus
extern "C" {
#endif

/* A member that may get the item: live, healthy, not shutting down. */
struct muster_work_candidate {
    const char *name;
    uint32_t weight; /* its health score, ppm: 1..MUSTER_PPM */
};

struct muster_work_strategy {
    const char *name;
    /* The position of the winner. count is at least 1. The same arguments give the same answer. */
    uint32_t (*choose)(const char *id, const struct muster_work_candidate *candidate,
                       uint32_t count);
};

extern const struct muster_work_strategy muster_work_rendezvous;

/* -log2(u / 2^64) in units of 2^-24, at least 1; u 0 counts as 1. It never rises with u. For
 * tests. */
uint64_t muster_work_neglog2(uint64_t u);

#ifdef __cplusplus
}
#endif

#endif
