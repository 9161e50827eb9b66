/* SPDX-License-Identifier: Apache-2.0 */
/* Faults as layers. A node, link, target or health source has a list of layers, each of which sets
 * one parameter on behalf of one timeline entry. Layers with different parameters or equal values
 * coexist, so ending one fault never ends another. A new value replaces those of earlier entries.
 *
 * A list is a pointer to its oldest layer; null is empty. Layers live in the world's arena.
 * One mechanism with world_inside.h. */
#ifndef MUSTER_SIM_WORLD_MACHINES_LAYERS_H
#define MUSTER_SIM_WORLD_MACHINES_LAYERS_H

#include "sim/scenario.h"

#define LAYER_BIT(parameter) (UINT32_C(1) << (parameter))
#define LAYERS_ALL           UINT32_MAX

enum node_parameter {
    NODE_DOWN,
    NODE_PAUSED,
    NODE_DELAY,
    NODE_LEASE_DRIFT,
    NODE_WALL_DRIFT,
    NODE_DISK_FULL,
    NODE_DISK_ERROR,
    NODE_DISK_READ_ONLY,
    NODE_DISK_DELAY,
    NODE_DISK_DAMAGED, /* only tells whether the damage is ever read */
    NODE_PROGRAM_EXITS_AFTER,
    NODE_PROGRAM_CODE,
    NODE_PROGRAM_STOPS_IN,
    NODE_PROGRAM_CALL_TAKES,
    NODE_DNS_DELAY,
    NODE_DNS_ERROR, /* 1 + `dns.error` of the entry */
    NODE_DNS_STALE, /* 1 + the time since when */
    NODE_HTTP_STATUS,
    NODE_SHORT_READS,
};

struct setting {
    uint32_t parameter; /* below 32; each kind of list has its own enum */
    uint64_t value;
    uint64_t usual;   /* the value without any layer */
    const char *name; /* distinguishes parameters with the same number; may be null */
};

struct layer {
    struct layer *above;
    struct setting sets;
    uint32_t by;      /* entry_number of its entry; 0: none */
    muster_time ends; /* MUSTER_NEVER: it is permanent */
};

/* Add a layer for an entry that fires now, and mark the entries that it cuts short. With a null
 * entry it sets a baseline, which applies again after temporary layers. */
void layers_add(struct muster_world *w, struct layer **list, const struct muster_entry *e,
                struct setting s);
/* Remove the layers of an entry. False if it had none. */
bool layers_remove(struct muster_world *w, struct layer **list, const struct muster_entry *e);
/* Remove all layers of the parameters, a LAYER_BIT each. */
void layers_clear(struct muster_world *w, struct layer **list, uint32_t parameters);
/* Like layers_clear, and mark the entries with a `for` as cut short. */
void layers_cut_short(struct muster_world *w, struct layer **list, uint32_t parameters);

uint64_t layers_value(const struct layer *list, uint32_t parameter, uint64_t usual);
/* When the last layer of a parameter ends; 0: it has none. */
muster_time layers_end(const struct layer *list, uint32_t parameter);
/* Whether a node's disk hangs, by a fault that has no `for`. */
static inline bool layers_hold_disk(const struct layer *list)
{
    return list && layers_value(list, NODE_DISK_DELAY, 0) == MUSTER_NEVER &&
           layers_end(list, NODE_DISK_DELAY) == MUSTER_NEVER;
}
/* The number of the entry that set a parameter last; 0: none. */
uint32_t layers_owner(const struct layer *list, uint32_t parameter);

/* A node has observed the parameters: the entries that changed them to their current values have
 * had an effect. `if_lowered` are further parameters that count only if they were decreased. */
void layers_observe(struct muster_world *w, const struct layer *list, uint32_t parameters,
                    uint32_t if_lowered);

#endif
