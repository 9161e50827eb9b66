/* SPDX-License-Identifier: Apache-2.0 */
/* The history of a run and its clients, in the arena. Private to sim/history and to the judge of
 * final operations.
 * op_recorder.c and workload.c are one mechanism: a completion schedules the next invocation. */
#ifndef MUSTER_SIM_HISTORY_RECORDER_INSIDE_H
#define MUSTER_SIM_HISTORY_RECORDER_INSIDE_H

#include "sim/history/op_recorder.h"
#include "sim/history/operations.h"
#include "sim/history/workload.h"
#include "sim/world/observe/requests.h"
#include "sim/world/world_inside.h"

/* A sequential client: it has at most one open operation. */
struct history_client {
    uint32_t node;
    const char *process; /* its name in the node's reports; null: the workload drives it */
    uint32_t open;       /* the id of that operation; 0: none */
    /* Of a client that the workload drives: */
    muster_time due; /* its next invocation, or the timeout */
    uint32_t draws, finals_done, key;
    muster_time prompted; /* when `workload.when` last ended its pause; 0: never */
    enum { LOCK_FREE, LOCK_UNKNOWN, LOCK_HELD } lock;
    muster_time finals_began;      /* when the first of the `finals_done` was invoked */
    bool is_answered;              /* its last final read has succeeded, or was rejected */
    const char *final_error;       /* JSON, of its last final read; or null */
    struct rotating_key *target;   /* of its latest operation; null: keys do not rotate */
    /* To overlap a write, it takes a turn early: */
    uint32_t joins;         /* 1 + the `key` of that write; 0: its next operation is free */
    muster_time resumes_at; /* when that turn was due */
    uint32_t skips;         /* turns that it has yet to let pass */
};

/* The last two integers that a key was seen to have; 0: none. */
struct key_values {
    uint64_t latest, previous;
};

struct recorder {
    struct muster_op_history history;
    struct history_client *client;
    uint32_t clients, events;
    volatile bool checking;
    struct muster_digest digest;  /* of all events */
    struct key_values *values;    /* by key */
    struct key_rotation *rotation; /* null: the keys stay the same */
    muster_dur write_time;        /* that the latest successful `write` took */
    uint32_t finals;              /* final operations of each client node */
    uint32_t commits;             /* transactions that have not failed */
    struct muster_lua_model *lua; /* the generator of a Lua model */
    uint32_t victim;              /* 1 + the last result of variation_victim; 0: none */
    bool has_leading_client;      /* a node with clients has led */
    muster_time lock_was_taken;   /* most recently; MUSTER_NEVER: it may stay taken */
    char unexercised[MUSTER_HISTORY_RULES][64]; /* for muster_history_unexercised */
};

/* op_recorder.c */
/* Fail the run because the workload or a report is invalid. */
void recorder_reject(struct muster_world *w, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
/* Append a client; others may move. False if the run has failed for lack of memory. */
bool recorder_add_client(struct muster_world *w, uint32_t node, const char *process);
/* Record an invocation. f, key, value and final are copied from `op`. Returns null or an error. */
const char *recorder_invoke(struct muster_world *w, uint32_t client, struct muster_op op,
                            uint64_t cause);
/* Hand a client's open operation to its node. */
void recorder_deliver(struct muster_world *w, uint32_t client);
/* Complete a client's open operation as `info`, if it has one. error: JSON. */
void recorder_abandon(struct muster_world *w, uint32_t client, const char *error);

/* generators.c: as `generate` in models.h */
void workload_generate_mix(struct muster_world *w, uint32_t client, bool final);
void workload_generate_lock(struct muster_world *w, uint32_t client, bool final);
void workload_generate_transaction(struct muster_world *w, uint32_t client, bool final);
void workload_generate_lua(struct muster_world *w, uint32_t client, bool final);
/* A new generator for each decision of a client. */
struct muster_random workload_random(struct muster_world *w, uint32_t client);
/* Whether operations now only test recovery, so that no final read need see their effects. */
bool workload_follows_finals(const struct muster_world *w);

/* workload.c */
bool workload_start(struct muster_world *w);
/* Schedule a client's next turn. */
void workload_wake_at(struct muster_world *w, uint32_t client, muster_time at);
/* Clients that the workload drives come first. Returns how many of them may do final reads. */
uint32_t workload_count_readers(const struct muster_world *w);
/* Whether a client has final operations left. */
bool workload_has_final_work(const struct muster_world *w, uint32_t client);
/* Add an operation that has just completed to the table of requests. error: JSON, or null. */
void workload_report(struct muster_world *w, const struct muster_op *op, const char *error);
void workload_completed(struct muster_world *w, const struct muster_op *op);
/* Whether the workload has final operations, and no client has completed them all. */
bool workload_lacks_final_reads(const struct muster_world *w);
void workload_orphan(struct muster_world *w, uint32_t client);

#endif
