/* SPDX-License-Identifier: Apache-2.0 */
/* The requests of a process that can still appear in a record. Numbers of messages and records
 * differ between runs that reach the same state, so a digest names a request by its place in this
 * list instead. */
#ifndef MUSTER_SIM_WORLD_OBSERVE_OPEN_REQUESTS_H
#define MUSTER_SIM_WORLD_OBSERVE_OPEN_REQUESTS_H

#include "sim/world.h"

#define MUSTER_OPEN_REQUESTS_MAX 128

struct muster_open_requests {
    uint32_t count;
    struct muster_open_request {
        uint64_t message;
        uint64_t cause; /* the record that sent it, while Redis has not executed it; else 0 */
    } at[MUSTER_OPEN_REQUESTS_MAX];
};

/* The requests of all processes that are on their way to Redis. The fields are private. */
#define MUSTER_SENT_REQUESTS_MAX 4096
struct muster_sent_requests {
    bool is_complete;
    uint16_t last[MUSTER_PROCESSES_MAX]; /* 1 + an index of `at`; 0: none */
    struct {
        uint32_t slot;
        uint16_t before; /* of the same process, like `last` */
    } at[MUSTER_SENT_REQUESTS_MAX];
};

/* This looks at every event, so call it once for all processes. */
void muster_world_sent_requests(const struct muster_world *w, struct muster_sent_requests *ret);

/* List those that the process waits for, and those that are on their way to Redis, in the order of
 * sending. If there are too many, the run hash is mixed into *d, so that the state
 * equals no other. */
struct muster_digest;
void muster_world_open_requests(const struct muster_world *w,
                                const struct muster_sent_requests *sent, uint32_t process,
                                struct muster_digest *d, struct muster_open_requests *ret);

/* 1 + the place of a message in the list; 0: it is not there. */
uint32_t muster_open_request_place(const struct muster_open_requests *open, uint64_t message);

#endif
