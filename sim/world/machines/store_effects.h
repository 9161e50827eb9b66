/* SPDX-License-Identifier: Apache-2.0 */
/* How active Redis faults reach servers and processes, and which a process has observed. */
#ifndef MUSTER_SIM_WORLD_MACHINES_STORE_EFFECTS_H
#define MUSTER_SIM_WORLD_MACHINES_STORE_EFFECTS_H

#include "sim/world/world_inside.h"

/* Derive the state of a master and its replicas from their faults. */
void store_refresh(struct muster_world *w, uint32_t master);

/* A process runs into the fault of this kind at an instance, which makes the fault effective. Null
 * if there is none. */
const struct store_layer *store_meet_fault(struct muster_world *w, enum muster_store_fault fault,
                                           uint32_t instance, uint32_t p);
/* The entry with this number has changed a master's data or roles. That is effective once a
 * process sends a command there, which store_observe reports. */
void store_changed(struct muster_world *w, uint32_t master, uint32_t number);
void store_observe(struct muster_world *w, uint32_t master);

/* Record the keys that have expired in a replication stream. */
void store_record_expired(struct muster_world *w, uint32_t instance, struct muster_bytes stream);

static inline struct store_group *store_group_of(struct muster_world *w, uint32_t instance)
{
    return &w->store.group[store_master_of(w, instance)];
}

/* The index of an instance within its group. */
static inline uint32_t store_index_of(const struct muster_world *w, uint32_t instance)
{
    return instance - store_master_of(w, instance);
}

/* How long a slow instance delays a command that a process sends now. */
static inline muster_dur store_delay(struct muster_world *w, uint32_t instance, uint32_t p)
{
    if (store_group_of(w, instance)->layers == 0)
        return 0;
    const struct store_layer *l = store_meet_fault(w, MUSTER_STORE_SLOW, instance, p);
    return l ? l->latency : 0;
}

#endif
