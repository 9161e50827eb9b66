/* SPDX-License-Identifier: Apache-2.0 */
/* The moves that a search can make at a state, and which of them cannot matter. Private to
 * sim/explore, and one mechanism with walk.h. */
#ifndef MUSTER_SIM_EXPLORE_MOVES_H
#define MUSTER_SIM_EXPLORE_MOVES_H

#include "sim/explore/walk.h"
#include "sim/world/timeline/steering.h"

#define MOVES_MAX (2 * READY_MAX + MUSTER_PROCESSES_MAX * 3 * (1 + MUSTER_BOUND_LENGTHS_MAX))

/* Events come first, and the very first is the one that happens as a rule. */
struct moves {
    uint32_t count;
    /* The first so many are the events of one member, and the events of others commute with them.
     * If none of the first makes a visible record, the others can wait. */
    uint32_t enough;
    uint32_t left_out; /* faults that are not listed, because a later state lists their equals */
    struct muster_luck_step at[MOVES_MAX];
};

/* Whether events of different members at one instant are independent in this scenario: nothing that
 * one of them does reaches another member at once. */
bool moves_commute(const struct muster_scenario *s);

/* Whether a property may depend on the order between this record and those of other members. */
static inline bool moves_is_visible(const struct muster_record *r)
{
    return r->kind >= MUSTER_EVENT_WORLD;
}

/* List the moves for the ready events, of which there is one at least. faults: a fault may begin.
 * commute: the result of moves_commute, or false to skip nothing. */
void moves_list(struct muster_world *w, const struct muster_bound *bound,
                const struct ready_events *ready, bool faults, bool commute, struct moves *ret);

#endif
