/* SPDX-License-Identifier: Apache-2.0 */
/* Relays: each is one address of Redis for one client, and carries its connections as the world's
 * links would. A partition holds bytes back until it ends, a slow link delays them, and an instance
 * that is down refuses connections. */
#ifndef MUSTER_REAL_RELAY_H
#define MUSTER_REAL_RELAY_H

#include "sim/hosts/real/real_run.h"

/* Open the address at which a member finds a master, or an instance finds the master that it
 * follows. Each returns the port; both may give up the run. */
uint16_t relay_for_member(struct real_run *run, uint32_t member, uint32_t master);
uint16_t relay_for_replica(struct real_run *run, uint32_t instance);

/* Pass on what is due. Returns when more will be; MUSTER_NEVER if nothing is on its way. */
muster_time relays_forward(struct real_run *run);

struct relay_reset {
    uint32_t member;
    uint32_t instance;       /* only connections to this one; MUSTER_ANY: to any */
    bool subscriptions_only; /* only those that have subscribed */
    bool silent;             /* they stay open, but nothing gets through any more */
    bool by_exit;            /* the server's process has ended */
};
/* False if there was no such connection. */
bool relays_reset(struct real_run *run, const struct relay_reset *which);
/* Close the members' connections that lead elsewhere than a new one would. False if none did. */
bool relays_reroute(struct real_run *run);

#endif
