/* SPDX-License-Identifier: Apache-2.0 */
/* The ports on which a node's programs accept TCP connections. The conventions of supervisor.h
 * apply. */
#ifndef MUSTER_SIM_SUPERVISOR_LISTENERS_H
#define MUSTER_SIM_SUPERVISOR_LISTENERS_H

#include <stddef.h>
#include <stdint.h>

/* As `other` of a reset: all nodes that do not share the node's localhost. */
#define MUSTER_SUPERVISOR_REMOTE (-2)

struct muster_listener {
    uint16_t port;
    bool is_loopback; /* other nodes cannot reach it */
    bool is_ipv6_only;
};

/* Get the listener at an index, counted from 0. Returns false past the last one. */
bool muster_supervisor_listener(int node, size_t index, struct muster_listener *ret);

#endif
