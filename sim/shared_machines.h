/* SPDX-License-Identifier: Apache-2.0 */
/* Nodes that run on one machine: the key `machine` of a group. */
#ifndef MUSTER_SIM_SHARED_MACHINES_H
#define MUSTER_SIM_SHARED_MACHINES_H

#include "sim/scenario.h"

/* The first node on the machine of a node. Any other endpoint is returned as it is. */
static inline uint32_t muster_machine_of(const struct muster_scenario *s, uint32_t node)
{
    return s->machine && node < s->members ? s->machine[node] : node;
}

/* Whether a node's group has the key `daemon`, and whether any has. */
static inline bool muster_has_daemon(const struct muster_scenario *s, uint32_t node)
{
    const struct muster_doc *groups = muster_doc_get(muster_doc_get(s->root, "cluster"), "groups");
    const char *group =
        groups && node < s->members ? s->groups[muster_group_of(s, node)].name : NULL;
    return group && muster_doc_get(muster_doc_get(groups, group), "daemon");
}

static inline bool muster_is_deployment(const struct muster_scenario *s)
{
    for (uint32_t node = 0; node < s->members; node++)
        if (muster_has_daemon(s, node))
            return true;
    return false;
}

/* Whether a run has the events of this kind from a daemon's log, besides those about actions. */
static inline bool muster_daemon_reports(uint16_t kind)
{
    const int note = kind - MUSTER_EVENT_NOTE;
    return note == MUSTER_NOTE_POLICY_STATE || note == MUSTER_NOTE_MODE_VOTE ||
           note == MUSTER_NOTE_CONSENSUS_APPLIED || note == MUSTER_NOTE_FALLBACK ||
           note == MUSTER_NOTE_PHASE || note == MUSTER_NOTE_WORK_ENDED;
}

#endif
