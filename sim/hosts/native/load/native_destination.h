/* SPDX-License-Identifier: Apache-2.0 */
/* Tells whether a redirect leads to another service, which must not get a request's credentials. */
#ifndef MUSTER_SIM_HOSTS_NATIVE_LOAD_NATIVE_DESTINATION_H
#define MUSTER_SIM_HOSTS_NATIVE_LOAD_NATIVE_DESTINATION_H

#include "sim/hosts/native/native_run.h"

struct native_destination {
    uint32_t address; /* IPv4, in host byte order; a node's own in place of a loopback address */
    uint32_t node;    /* the first with that address, or MUSTER_ANY */
    uint16_t port;
};

/* Where a connection from a node goes now. */
struct native_destination native_destination_of(const struct native_node *from, uint32_t address,
                                                uint16_t port);
/* The nodes of a group are one service, so that a follower can send a client to its leader. They
 * must be reached at the same port, or each at its own `PORT`. */
bool native_is_one_service(const struct native_run *run, struct native_destination a,
                           struct native_destination b);

#endif
