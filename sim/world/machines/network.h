/* SPDX-License-Identifier: Apache-2.0 */
/* Links and partitions of a simulated world. */
#ifndef MUSTER_SIM_WORLD_MACHINES_NETWORK_H
#define MUSTER_SIM_WORLD_MACHINES_NETWORK_H

#include "sim/world/draws.h"
#include "sim/world/world_inside.h"

bool network_create(struct muster_world *w);
/* The part of network_holds for a world with a partition, or just after one. */
bool network_holds_on_way(struct muster_world *w, uint32_t from, uint32_t to, uint32_t slot);
void network_block(struct muster_world *w, uint32_t from, uint32_t to);
void network_unblock(struct muster_world *w, uint32_t from, uint32_t to, bool all);
void network_send(struct muster_world *w, uint32_t p, const struct muster_effect *e,
                  uint64_t message, uint64_t cause);
void network_datagram(struct muster_world *w, uint32_t slot);
/* How the link between two endpoints behaves when no entry changes it. */
struct muster_link_config network_usual(const struct muster_world *w, uint32_t from, uint32_t to);

enum link_parameter {
    LINK_LOSS,
    LINK_DUPLICATE,
    LINK_REORDER,
    LINK_LATENCY_MIN,
    LINK_LATENCY_MAX,
    LINK_TAIL_SHARE,
    LINK_TAIL_MAX,
    LINK_BANDWIDTH,
    LINK_PARAMETERS,
};
#define LINK_CHANCES (LAYER_BIT(LINK_LOSS) | LAYER_BIT(LINK_DUPLICATE) | LAYER_BIT(LINK_REORDER))

/* The faults of the link between two endpoints, in either order. */
static inline struct layer **network_layers(struct muster_world *w, uint32_t a, uint32_t b)
{
    return &w->traffic[a < b ? way(w, a, b) : way(w, b, a)].layers;
}

/* Queue a packet on a link with a bandwidth. Returns the time until it is transmitted. */
muster_dur network_enqueue(struct muster_world *w, uint32_t from, uint32_t to, size_t size);

/* Send a packet: the time that it takes. */
static inline muster_dur network_latency(struct muster_world *w, uint32_t from, uint32_t to,
                                         size_t size, struct muster_random *r)
{
    const struct layer *layers = *network_layers(w, from, to);
    if (layers)
        layers_observe(w, layers, ~LINK_CHANCES, 0);
    const muster_dur d = world_draw(w, &w->link[way(w, from, to)].latency, r);
    return w->link[way(w, from, to)].bandwidth > 0 ? d + network_enqueue(w, from, to, size) : d;
}

/* True if a packet of a stream has to wait for the end of a partition or behind earlier packets. It
 * is then scheduled again. */
static inline bool network_holds(struct muster_world *w, uint32_t from, uint32_t to, uint32_t slot)
{
    return (w->blocked_ways > 0 || w->now < w->held_until) &&
           network_holds_on_way(w, from, to, slot);
}

/* True if a partition stops a packet. For datagrams and health sources; streams use network_holds.
 */
static inline bool network_blocked(struct muster_world *w, uint32_t from, uint32_t to)
{
    const uint32_t i = way(w, from, to);
    if (w->blocked[i] == 0)
        return false;
    w->traffic[i].stopped++;
    return true;
}

#endif
