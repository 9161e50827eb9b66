/* SPDX-License-Identifier: Apache-2.0 */
/* A small Raft (Ongaro and Ousterhout 2014) that is not ours to ship: an example of a state machine
 * of one's own in the world. Election, replication, commit, and a disk; neither snapshots nor
 * changes of membership.
 *
 * What goes in: datagrams of the other members, and COMMAND with the verb custom, whose text the
 * leader appends; who does not lead notes that it refused. What comes out: datagrams, disk effects,
 * and notes. A disk that fails halts the member: it must be restarted. */
#ifndef MUSTER_EXAMPLES_RAFT_H
#define MUSTER_EXAMPLES_RAFT_H

#include "core/member_set.h"
#include "core/random.h"
#include "sim/process.h"

#define RAFT_LOG_MAX   1024 /* entries */
#define RAFT_LOG_KEPT  128  /* of them for leaders' first entries: commands find it full before */
#define RAFT_TEXT_SIZE 12   /* of a command, with its 0; what is longer is cut off */
#define RAFT_BATCH     4    /* entries in a datagram */

struct raft_entry {
    uint32_t term;
    char text[RAFT_TEXT_SIZE]; /* empty: a new leader's first */
};

enum raft_type {
    RAFT_VOTE_ASK, /* index, index_term: the candidate's last entry; it has voted for itself */
    RAFT_VOTE,     /* granted: who does not grant it says nothing */
    RAFT_APPEND,   /* index, index_term: the entry before these */
    RAFT_APPENDED, /* index: up to here the log is the leader's, and on disk */
    RAFT_MISMATCH, /* index: the log ends here, or is surely the leader's only up to here */
    RAFT_NEWS,     /* the term, for somebody who spoke in an older one */
};

/* A datagram, in this machine's byte order. */
struct raft_message {
    uint32_t term; /* the sender's */
    uint32_t index, index_term;
    uint32_t commit, count;
    struct raft_entry entry[RAFT_BATCH];
};

enum raft_role { RAFT_LOADING, RAFT_FOLLOWER, RAFT_CANDIDATE, RAFT_LEADER, RAFT_HALTED };

/* Notes; beside them stand leader_elected and leader_lost with the term as their epoch, so that
 * `leader` and `followers` can be said in a scenario. They carry no lease: until is now. */
enum raft_note {
    RAFT_LOADED = MUSTER_NOTE_CUSTOM, /* length, term, vote: what was on disk at the start */
    RAFT_ELECTED,                     /* term: a majority has voted for this member */
    RAFT_LOGGED,                      /* index, term: an entry was put into the log */
    RAFT_CUT,                         /* index: the log was cut to that length */
    RAFT_VOTED,                       /* term, member: the vote is durable */
    RAFT_APPLIED,                     /* index, term; the text */
    RAFT_REFUSED,                     /* term: a command could not be taken; why */
    RAFT_STOPPED_BY_DISK,             /* status: the disk failed */
};

struct raft_config {
    muster_dur heartbeat, election; /* a follower waits `election` to twice that */
    muster_dur load;                /* the leader appends a command of its own that often; 0: not */
};

/* The application (register.c). */
struct raft_register {
    uint64_t value; /* 0: never written */
    bool used;      /* a client has submitted an entry here */
    struct raft_request {
        uint32_t id, term;
    } waiting[RAFT_LOG_MAX + 1]; /* by index; id 0: none */
};

struct raft {
    const struct raft_config *config;
    struct muster_place place;
    struct muster_random random;
    enum raft_role role;
    uint32_t term;
    uint32_t vote, leader;                   /* member + 1; 0: none */
    struct raft_entry log[RAFT_LOG_MAX + 1]; /* from 1 on; 0 stands before the first */
    uint32_t length, commit, applied;
    uint32_t matched;               /* of a follower: up to here its log is the leader's */
    struct muster_member_set votes; /* of a candidate */
    uint32_t next[MUSTER_MEMBERS_MAX], match[MUSTER_MEMBERS_MAX]; /* of a leader */
    muster_time due, load_at;
    /* The journal on disk: its records are numbered from 1 on. */
    uint32_t written, synced;          /* up to these */
    uint32_t record[RAFT_LOG_MAX + 1]; /* the one that holds the entry; of 0: term and vote */
    struct raft_register service;
};

/* The door and its timer, as in the table of a process (config/process.h). */
void raft_handle(void *self, const struct muster_input *in, struct muster_effects *out);
muster_time raft_deadline(const void *self);
/* raft_handle, plus the operations of a workload. */
void raft_serve(void *self, const struct muster_input *in, struct muster_effects *out);

extern const struct muster_process raft_process;
extern const struct muster_property *const raft_properties[]; /* ends with null */

#endif
