/* SPDX-License-Identifier: Apache-2.0 */
/* Sorts what real programs do in a run into kinds of operation, such as "a server renames a
 * snapshot". Each kind has one row, however often it occurs. Results hold no pointers and are valid
 * after each record, so they can be shared with a worker that may crash. */
#ifndef MUSTER_SIM_COVERAGE_OPERATION_KINDS_H
#define MUSTER_SIM_COVERAGE_OPERATION_KINDS_H

#include "core/config.h"
#include "core/random.h"
#include "sim/coverage/event_order.h"
#include "sim/scenario/entry_trigger.h"

#define MUSTER_OPERATIONS_PER_FAMILY 192 /* in one run; later kinds are not targets */
#define MUSTER_OPERATION_SLOTS       2048
#define MUSTER_OPERATION_MEMORY      16
#define MUSTER_CALL_KINDS            128

#define MUSTER_PEER_STORE    (MUSTER_MEMBERS_MAX + 1) /* as a callee: the simulated Redis */
#define MUSTER_EVENT_PRINTED (MUSTER_EVENT_NOTE + MUSTER_NOTE_CUSTOM + 1) /* by a real program */

enum muster_operation_family {
    MUSTER_FAMILY_FILE,
    MUSTER_FAMILY_NETWORK, /* Redis commands too */
    MUSTER_FAMILY_EVENT,   /* those that the scenario defines, and elections */
    MUSTER_FAMILY_OUTPUT,
    MUSTER_FAMILIES,
};

/* The same operation is of another kind in another phase, unless it is routine. */
enum muster_operation_phase { MUSTER_BEFORE_FAULTS, MUSTER_AFTER_FAULT, MUSTER_AFTER_RESTART };

/* One occurrence, with the values of a trigger that waits for it. */
struct muster_occurrence {
    muster_time after; /* its microsecond */
    muster_dur then;
    uint32_t nth;
    uint32_t site; /* a hash of the event, the filters and the kind of node */
    uint16_t kind, node;
    uint16_t peer; /* a node, or MUSTER_NOBODY */
    uint16_t port; /* 0: no filter */
    char path[64]; /* a glob that needs no escapes between double quotes; empty: no filter */
};

struct muster_operation {
    uint32_t key, count;
    uint8_t family, phase;
    bool has_connection; /* traffic that a reset would interrupt */
    muster_time last;
    struct muster_occurrence sample;
};

/* A kind of file operation, further divided by the code that performs it. */
struct muster_file_site {
    struct muster_operation op;
    char stack[MUSTER_TRIGGER_STACK_SIZE]; /* for a trigger; empty: not known */
};

/* Counts distinct hashes. Beyond a few thousand it misses some. Empty when zeroed. */
struct muster_key_set {
    uint64_t bits[512];
};

/* Returns whether it is new. */
static inline bool muster_key_set_add(struct muster_key_set *s, uint32_t key)
{
    uint64_t *word = &s->bits[key / 64 % 512];
    const bool is_new = !(*word >> key % 64 & 1);
    *word |= UINT64_C(1) << key % 64;
    return is_new;
}

/* The calls of one name, from one kind of node to a port of another kind or of their own. */
struct muster_call_kind {
    char name[MUSTER_CALL_SIZE];
    uint16_t node, peer; /* of the latest */
    uint16_t port;
    bool has_connection;
    bool gets_reply;
    uint32_t openings; /* calls that were the first on their connection … */
    uint32_t all;      /* … of so many, start-up included */
    uint32_t lasting; /* connections with such a call that were not closed at once */
    uint32_t key;
    muster_time first, last;
    /* In the period for faults: */
    uint32_t count, at_position[MUSTER_CALL_POSITIONS]; /* by position in a burst, from 0 */
    struct muster_member_set callers;
};

/* Empty when zeroed up to `at`. */
struct muster_operations {
    struct muster_member_set talkers; /* nodes with traffic to another node or to Redis */
    struct muster_member_set writers, syncers; /* nodes that change a file, and that sync one */
    struct muster_member_set partners[MUSTER_MEMBERS_MAX]; /* with which each node has traffic */
    uint64_t bytes[MUSTER_MEMBERS_MAX]; /* that each node exchanges with others until faults end */
    uint64_t programs, restarts; /* executed, and of nodes, since the period for faults began */
    bool sends, uses_store, uses_disk;
    struct {
        char name[MUSTER_NAME_MAX + 1];
        muster_time started; /* first after a fault; 0: never */
    } action[MUSTER_ACTIONS_MAX]; /* of daemons */
    uint32_t count, site_count, call_count, action_count;
    /* Kinds, also those that did not fit; sites only once half of the period has passed. */
    uint32_t calls_seen, late_sites;
    struct muster_operation at[MUSTER_FAMILIES * MUSTER_OPERATIONS_PER_FAMILY];
    struct muster_file_site site[MUSTER_OPERATIONS_PER_FAMILY]; /* only of the baseline */
    /* All of the baseline, start-up included. Of other runs, those after the first fault. */
    struct muster_call_kind call[MUSTER_CALL_KINDS];
};

/* The observer of one run. Zero it and *result, and set the first group of fields. */
struct muster_operation_watch {
    struct muster_operations *result;
    const struct muster_features *routine; /* keys; null in the baseline, which defines them */
    const uint16_t *kind_of;               /* by node; equal for nodes that are alike */
    uint32_t members;
    muster_time from, until; /* the period for faults */
    struct muster_random random;

    uint8_t phase;
    uint32_t rows[MUSTER_FAMILIES];
    uint16_t slot[MUSTER_OPERATION_SLOTS]; /* a hash table of 1 + index in the result */
    struct muster_key_set kinds;
    muster_time instant;
    uint32_t trigger[MUSTER_OPERATION_MEMORY], trigger_count; /* that match in this microsecond */
    uint8_t previous[MUSTER_OPERATION_SLOTS]; /* the last record's kind, by hash of node and file */
    struct muster_call_connection {
        uint64_t number;
        muster_time first_call;
        uint16_t caller, latest;                /* a node, and an index of `call` */
        uint64_t kinds[MUSTER_CALL_KINDS / 64]; /* a bit for each such index */
    } connection[256];                          /* recent ones, by their number */
    struct {
        struct muster_occurrence at;
        uint32_t key, syncs_left;
    } unusual[MUSTER_MEMBERS_MAX]; /* each node's latest file operation that is not routine */
};

/* Take any record into account. */
void muster_operations_record(struct muster_operation_watch *x, const struct muster_record *r);
/* Add the actions in a list with spaces, which may be null, as never started. */
void muster_operations_add_actions(struct muster_operations *all, const char *names);
/* The period for faults begins only at `from`, so drop what was counted for it so far. */
void muster_operations_restart(struct muster_operation_watch *x, muster_time from);

#endif
