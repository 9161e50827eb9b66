/* SPDX-License-Identifier: Apache-2.0 */
/* A public header: properties for any implementation of Raft (Ongaro and Ousterhout 2014).
 *
 * They know nothing of the library but the notes below. A wrapped library (wrap/wrap.h) need not
 * put these out itself: it calls muster_raft_observe from its `observe`. Notes wait for a blocking
 * sync like all effects, so the properties judge what others could have heard of.
 *
 * `raft_commit_is_final` and `raft_progress` take all members for voters. For a cluster that
 * changes its members, leave them out of the list, or copy sim/hosts/library/raft_properties.c and
 * change it. */
#ifndef MUSTER_WRAP_RAFT_PROPERTIES_H
#define MUSTER_WRAP_RAFT_PROPERTIES_H

#include "wrap/wrap.h"

#ifdef __cplusplus
extern "C" {
#endif

/* All of them; ends with null. All but `raft_progress` are judged in every scenario. */
extern const struct muster_property *const muster_raft_properties[];

/* Beside these stand leader_elected and leader_lost, with the term as their epoch. */
enum muster_raft_note {
    MUSTER_RAFT_TERM = MUSTER_NOTE_CUSTOM, /* term, vote: one of them has changed */
    MUSTER_RAFT_COMPACTED,                 /* index, term: a snapshot has the log up to here */
    MUSTER_RAFT_CUT,                       /* index: the entries after it were removed */
    MUSTER_RAFT_LOGGED,                    /* index, term, digest: the log ends with a new entry */
    MUSTER_RAFT_STORED,    /* index: the member takes the log for durable up to it */
    MUSTER_RAFT_LOADED,    /* the notes since the start were what it found on disk */
    MUSTER_RAFT_COMMITTED, /* index: the commit index has risen */
    MUSTER_RAFT_APPLIED,   /* index, digest of the state machine at that index */
    MUSTER_RAFT_NOTES_END, /* further notes of your own begin here */
};
/* The beginning of `note_names`. */
#define MUSTER_RAFT_NOTE_NAMES                                                                     \
    "raft_term", "raft_compacted", "raft_cut", "raft_logged", "raft_stored", "raft_loaded",        \
        "raft_committed", "raft_applied"

struct muster_raft_entry {
    uint64_t term;
    struct muster_bytes data; /* without addresses and padding: it is compared between members */
};

/* What a member has in memory. Indexes count from 1. */
struct muster_raft_status {
    uint64_t term;
    uint64_t vote; /* in this term: any number that names the candidate; 0: none */
    bool leads;
    uint64_t snapshot_index, snapshot_term; /* of the last entry that has left the log; 0: none */
    uint64_t last;                          /* index of the last entry, or `snapshot_index` */
    uint64_t stored;                        /* the member takes its log for durable up to here */
    uint64_t committed, applied;
    uint64_t digest; /* of the state machine: equal on all members that have applied as much */
    /* An entry after the snapshot, up to `last`. state: that of the wrapped member. */
    struct muster_raft_entry (*entry)(void *state, uint64_t index);
};

/* What was observed last. Part of the member's state, and zeroed with it; its fields are private.
 */
struct muster_raft_observer {
    struct muster_raft_status seen;
    bool loaded;
    uint64_t *terms; /* of the entries after the snapshot */
    size_t capacity;
};

/* Put out a note for everything that has changed since the last call. The first call must come
 * when the library has loaded its disk. */
void muster_raft_observe(struct muster_raft_observer *o, const struct muster_raft_status *now);

#ifdef __cplusplus
}
#endif

#endif
