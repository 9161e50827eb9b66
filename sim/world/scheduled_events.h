/* SPDX-License-Identifier: Apache-2.0 */
/* The events that a world has scheduled, and the pool that holds them. */
#ifndef MUSTER_SIM_WORLD_SCHEDULED_EVENTS_H
#define MUSTER_SIM_WORLD_SCHEDULED_EVENTS_H

#include "core/types.h"

/* The types of events. */
enum event_type {
    EV_FREE = 0,
    EV_INPUT,       /* an input is delivered to a process */
    EV_CONNECT,     /* a step towards a connection to Redis */
    EV_COMMAND,     /* a request arrives at Redis */
    EV_REPLICATE,   /* a part of the replication stream arrives at a replica or the AOF */
    EV_DATAGRAM,    /* a datagram arrives, unless a partition drops it */
    EV_DISK,        /* a disk operation ends */
    EV_EXECUTE,     /* the executor is about to start an action */
    EV_TARGET,      /* an action arrives at its target */
    EV_TARGET_WAIT, /* an action looks again whether its target is busy */
    EV_TARGET_END,  /* a target has finished an action */
    EV_ENTRY,       /* a timeline entry fires */
    EV_ENTRY_END,   /* the `for` of a timeline entry ends */
    EV_HEALTH,      /* a health source changes */
    EV_START,       /* a member starts for the first time, later than at 0, or after its exit */
    EV_EXPECT,      /* expectations are checked */
    EV_GUARD,       /* a program or its guard has something to do (programs.h) */
    EV_FAULT_END,   /* the `for` of a fault of `luck` ends (steering.h) */
    EV_LUCK,        /* another seed decides from now on (sim/luck.h) */
    EV_WORKLOAD,    /* a client is due for an operation, or one times out (sim/history) */
    EV_HARM,        /* an action begins or ceases to harm its subject (action_harm.h) */
};

/* A scheduled event. The slot in the queue is its index. Its data is a buffer of the pool. It takes
 * two cache lines; the first has everything that a timer needs. */
struct event {
    alignas(64) uint8_t type;
    bool late;        /* it has been delayed by a slow process or Redis; or its action was killed */
    uint16_t process; /* the receiver or the sender */
    uint16_t other;   /* the other party: instance of Redis, target, index of a request … */
    uint16_t status;
    uint16_t kind;        /* EV_INPUT: enum muster_input_kind */
    uint8_t to;           /* index of the process's connection to Redis that carries it … */
    uint32_t incarnation; /* of the process, when the event was created */
    uint32_t generation;  /* of the request or run */
    uint32_t from;        /* EV_INPUT over a link: 1 + the sending endpoint; else 0 */
    uint32_t next;        /* next event of a list */
    uint32_t size;
    uint64_t tag;
    uint64_t message, cause;
    uint8_t *data;
    uint64_t arg[4];
    uint32_t connection; /* … and that connection's number; 0: none carries it */
    struct {
        bool keeps_busy;       /* it counts among the `running` of its target */
        bool overdue;          /* the target ends it, because it has outlived its timeout */
        muster_time not_after; /* true time */
        union {
            muster_dur timeout;  /* until the target accepts it */
            muster_time ends_at; /* from then on: when the target has finished; true time */
        };
    } action; /* EV_TARGET and the events that it becomes */
};

/* Events and buffers for reuse. Sizes of buffers are powers of two from 64 bytes to SCRATCH. */
#define BUFFER_CLASSES  16
#define BUFFER_MIN_BITS 6
#define BUFFER_MAX      65536 /* for the data of an event */
struct pool {
    struct event *event; /* the first `count` have been used */
    uint32_t count, capacity, free;
    uint8_t *buffer[BUFFER_CLASSES]; /* heads of free lists; the next pointer is in the buffer */
};

#endif
