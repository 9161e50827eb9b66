/* SPDX-License-Identifier: Apache-2.0 */
/* The number of processes that an entry of the timeline can act on, for tables that are laid out
 * before the run. */
#ifndef MUSTER_SIM_WORLD_TIMELINE_ENTRY_REACH_H
#define MUSTER_SIM_WORLD_TIMELINE_ENTRY_REACH_H

#include "sim/scenario.h"

/* True if the entry acts on at most one process each time that it fires. */
static inline bool muster_entry_reaches_one(const struct muster_entry *e)
{
    if (e->who.count != 1 || e->who.at[0].is_endpoint)
        return false;
    const enum muster_select_kind kind = e->who.at[0].selector.kind;
    return kind == MUSTER_SELECT_MEMBER || kind == MUSTER_SELECT_LEADER ||
           kind == MUSTER_SELECT_ANY || kind == MUSTER_SELECT_FOLLOWER ||
           kind == MUSTER_SELECT_NAMED || kind == MUSTER_SELECT_SUBJECT ||
           kind == MUSTER_SELECT_SERVICE;
}

#endif
