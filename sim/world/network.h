/* SPDX-License-Identifier: Apache-2.0 */
/* Links and partitions of a simulated world. */
#ifndef MUSTER_SIM_WORLD_NETWORK_H
#define MUSTER_SIM_WORLD_NETWORK_H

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
/* Change the links that a rule names. by: number of the entry that does it; 0: the scenario. */
void network_link(struct muster_world *w, const struct muster_link_rule *rule, uint32_t by);
/* Let links behave as usual again, but those that a later entry has changed. */
void network_link_restore(struct muster_world *w, const struct muster_link_rule *rule, uint32_t by);
void network_restore(struct muster_world *w, uint32_t from, uint32_t to, uint32_t by);
/* How the link between two endpoints behaves when no entry changes it. */
struct muster_link_config network_usual(const struct muster_world *w, uint32_t from, uint32_t to);
/* Copy the parts of a link's config that `says` has a bit for (MUSTER_LINK_*). */
void network_change(struct muster_link_config *to, const struct muster_link_config *from,
                    uint32_t says);
/* Set the link between two endpoints, both ways. */
void network_set(struct muster_world *w, uint32_t from, uint32_t to,
                 const struct muster_link_config *link, uint32_t by);
/* How many packets were sent over a link so far; struck: how many chance has struck. */
uint64_t network_packets(const struct muster_world *w, const struct muster_link_rule *rule,
                         bool struck);
uint64_t network_packets_between(const struct muster_world *w, uint32_t from, uint32_t to,
                                 bool struck);

/* Draw how long a packet of `size` bytes takes. */
static inline muster_dur network_draw(struct muster_world *w, uint32_t from, uint32_t to,
                                      size_t size, struct muster_random *r)
{
    const struct muster_link_config *l = &w->link[way(w, from, to)];
    muster_dur d = world_draw(w, &l->latency, r);
    if (l->bandwidth > 0)
        d += size * MUSTER_SECOND / l->bandwidth;
    return d;
}

/* Send a packet: the time that it takes. */
static inline muster_dur network_latency(struct muster_world *w, uint32_t from, uint32_t to,
                                         size_t size, struct muster_random *r)
{
    w->traffic[way(w, from, to)].passed++;
    return network_draw(w, from, to, size, r);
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
