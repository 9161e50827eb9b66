/* SPDX-License-Identifier: Apache-2.0 */
/* The section `luck` of a scenario: instants from which another seed decides, and spans of time in
 * which the file decides what the seed decides otherwise.
 *
 * In such a span every latency takes its least value, no datagram is lost, duplicated or reordered
 * by chance, and the events of an instant happen in their usual order. A list of steps says where
 * the run differs from that. `muster explore` writes such lists. */
#ifndef MUSTER_SIM_LUCK_H
#define MUSTER_SIM_LUCK_H

#include "config/diagnostics.h"

/* The events that a step can name. An event belongs to one member: the one that it comes to, or
 * whose request or action it is. */
#define MUSTER_STEP_EVENTS(X)                                                                      \
    X(TIMER, "timer")                                                                              \
    X(MESSAGE, "message")         /* a datagram arrives */                                         \
    X(REQUEST, "request")         /* a request arrives at Redis */                                 \
    X(REPLY, "reply")             /* a request ends, also by a timeout */                          \
    X(PUSH, "push")               /* a message of a subscription arrives */                        \
    X(CONNECT, "connect")         /* a step towards a connection to Redis */                       \
    X(DISK, "disk")               /* a disk operation ends */                                      \
    X(ACTION, "action")           /* an action gets a step further */                              \
    X(PROGRAM, "program")         /* a guard or its program does something */                      \
    X(INPUT, "input")             /* the start, or an operator's command */                        \
    X(REPLICATION, "replication") /* of no member: a replica or the AOF gets a change */           \
    X(TIMELINE, "timeline")       /* of no member: a fault begins or ends; an expectation */

#define MUSTER_STEP_FAULTS(X)                                                                      \
    X(CRASH, "crash") /* a power cut: data that was not synced is lost */                          \
    X(CUT, "cut")     /* the member reaches neither members nor Redis nor targets */               \
    X(PAUSE, "pause")

enum muster_step_kind {
#define X(id, name) MUSTER_STEP_##id,
    MUSTER_STEP_EVENTS(X) MUSTER_STEP_FAULTS(X)
#undef X
        MUSTER_STEP_KINDS
};
#define MUSTER_STEP_FIRST_FAULT MUSTER_STEP_CRASH

/* By enum muster_step_kind. */
extern const char *const muster_step_names[MUSTER_STEP_KINDS];

/* A step can make so many of its latencies late; further ones take their least value. */
#define MUSTER_STEP_DRAWS_MAX 64

/* One event that happens next, or one fault that begins. */
struct muster_luck_step {
    muster_time at;
    muster_dur lasts; /* of a fault; 0: it does not end */
    uint64_t late;    /* a bit for each latency that the event draws: set, it takes the greatest */
    uint32_t kind;    /* enum muster_step_kind */
    uint32_t process; /* MUSTER_NOBODY: the event belongs to no member */
    uint32_t nth;     /* among the events of this kind and process that can be next, from 0 */
    bool lost;        /* a datagram is dropped; a connection to Redis breaks with all it carries */
};

struct muster_luck {
    muster_time at, until;               /* both belong to the span */
    const struct muster_luck_step *step; /* ordered by time */
    const struct muster_mark *mark;      /* of each step */
    uint32_t step_count;
};

/* From an instant on, the world draws from a seed that is made of the one so far and this one. What
 * has been drawn stays: a packet on its way, or a member's own generator. */
struct muster_luck_change {
    muster_time at; /* later than 0 */
    uint64_t seed;
    bool is_start_up; /* real programs that start later also get it as MUSTER_SEED */
};

#endif
