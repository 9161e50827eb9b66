/* SPDX-License-Identifier: Apache-2.0 */
/* The connections of processes to Redis. They behave like those of the daemon (live/redis/store.h):
 * what a new one costs, which server it reaches, when it is left or lost, and how long the next one
 * waits (core/coordinator/reconnect.h). */
#ifndef MUSTER_SIM_WORLD_MACHINES_STORE_CLIENT_H
#define MUSTER_SIM_WORLD_MACHINES_STORE_CLIENT_H

#include "sim/world/world_inside.h"

/* Reset the connections of a process that starts. */
void store_client_start(struct muster_world *w, uint32_t p, uint64_t seed);
/* Close the connections of a process that has ended. What it has sent still arrives. */
void store_client_stop(struct muster_world *w, uint32_t p);
void store_request(struct muster_world *w, uint32_t p, uint32_t request,
                   const struct muster_effect *e, uint64_t cause);
void store_connect(struct muster_world *w, uint32_t slot); /* EV_CONNECT */
/* A process loses its connection to a master, and the subscription with it; or with SUBSCRIPTION
 * that one alone. It learns that at time t: requests that were sent end as UNKNOWN, others as
 * REFUSED. */
void store_disconnect(struct muster_world *w, uint32_t p, uint32_t connection, muster_time t,
                      uint64_t cause);
/* A connection dies without a word: nothing gets through any more, and neither end is told. */
void store_silence(struct muster_world *w, uint32_t p, uint32_t connection);
/* A request has timed out. Its connection outlives that and drops the answer when it comes. */
void store_time_out(struct muster_world *w, uint32_t p, uint32_t request);
/* Give up the connections whose steps or late answers have taken too long by `clock`, the process's
 * lease clock. */
void store_client_expire(struct muster_world *w, uint32_t p, muster_time clock);
/* True if an event is a late answer over a connection that still waits for it. */
bool store_answers_late(const struct muster_world *w, const struct event *e);
/* Such an answer has come; the process is not told. */
void store_answered_late(struct muster_world *w, const struct event *e);
/* Check a reply before it is delivered: if it shows that the server has become a replica, the
 * process disconnects. */
void store_answered(struct muster_world *w, const struct event *e);
/* The time when everything that a process has sent over any connection has arrived. */
muster_time store_client_sent(const struct process *x);

#endif
