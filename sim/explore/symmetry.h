/* SPDX-License-Identifier: Apache-2.0 */
/* Exchanges members for each other, so that states which differ only in who plays which part get
 * one digest: the least among those of all renamings (Ip and Dill 1996). */
#ifndef MUSTER_SIM_EXPLORE_SYMMETRY_H
#define MUSTER_SIM_EXPLORE_SYMMETRY_H

#include "sim/scenario.h"

#define MUSTER_SYMMETRY_MEMBERS_MAX 5 /* a digest costs members! times as much */

/* Null if the members of a scenario can be exchanged; else why not, as a phrase. */
const char *muster_symmetry_obstacle(const struct muster_scenario *s);

struct muster_renaming {
    uint32_t count;
    uint32_t renamed[MUSTER_SYMMETRY_MEMBERS_MAX];  /* by index of a member: its new index */
    uint32_t original[MUSTER_SYMMETRY_MEMBERS_MAX]; /* the inverse */
};

/* The renaming that changes nothing. */
struct muster_renaming muster_renaming_first(uint32_t members);
/* Go on to the next renaming. False after the last one. */
bool muster_renaming_next(struct muster_renaming *r);

/* For the index of a process or an endpoint. r may be null; an index of no member stays. */
static inline uint64_t muster_renamed(const struct muster_renaming *r, uint64_t index)
{
    return r && index < r->count ? r->renamed[index] : index;
}

static inline uint32_t muster_original(const struct muster_renaming *r, uint32_t index)
{
    return r && index < r->count ? r->original[index] : index;
}

#endif
