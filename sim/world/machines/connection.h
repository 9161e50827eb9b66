/* SPDX-License-Identifier: Apache-2.0 */
/* The state of one connection of a process to Redis; store_client.h says what happens to it. */
#ifndef MUSTER_SIM_WORLD_MACHINES_CONNECTION_H
#define MUSTER_SIM_WORLD_MACHINES_CONNECTION_H

#include "core/coordinator/reconnect.h"
#include "core/port.h"
#include "sim/world/queue.h"

/* How far a connection is. */
enum connection_step : uint8_t {
    CONNECTION_CLOSED,
    CONNECTION_OPENING,  /* the server has not accepted it yet */
    CONNECTION_GREETING, /* the login and the question for the server's role are under way */
    CONNECTION_READY,    /* requests are sent as they come */
};
struct connection {
    uint32_t number; /* different for each connection of the world; 0: closed */
    enum connection_step step;
    bool hung;       /* the last step took too long; the next may take twice that */
    bool silent;     /* nothing gets through any more, and neither end is told */
    uint32_t master;     /* index of the master that it is for … */
    uint32_t instance;   /* … and the instance that it leads to */
    uint32_t late;       /* requests that have timed out and may still be answered */
    muster_dur patience; /* how long a step or a late answer may take */
    muster_time due;     /* on the lease clock: the end of that time; MUSTER_NEVER: none runs */
    struct event_list waiting;              /* commands until it is READY, or behind WAIT */
    muster_time sent_until, received_until; /* keep the order within the stream */
    muster_time arrives;      /* everything sent over earlier connections has arrived by then */
    muster_time queued_until; /* a slow Redis has its commands queued until then */
    uint32_t in_vain;         /* connections lost since Redis last accepted a write */
    muster_time began;        /* true time */
    muster_time connect_at;   /* true time: earliest start of the next connection */
    struct muster_reconnect reconnect;
};
/* RESP2 demands a connection of its own for a subscription. */
#define SUBSCRIPTION    MUSTER_MASTERS_MAX
#define CONNECTIONS_MAX (MUSTER_MASTERS_MAX + 1)

#endif
