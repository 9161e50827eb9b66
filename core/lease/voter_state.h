/* SPDX-License-Identifier: Apache-2.0 */
/* The durable state of a voter, in its own file (core/base/durable.h; R7).
 *
 * The record consists of little-endian words:
 *   0 cluster hash  8 disk id (2 words)  24 electorate digest  32 promised epoch
 *   40 promised attempt  48 highest epoch known  56 pause epoch  64 pause count
 *   72 generation of the electorate  80 newest generation that is known to be settled
 *   88 length of the longest lease that the voter may have backed before this state
 *
 * The last word may be missing, and is then 0. The local coordinator, which backs no lease of
 * another member, leaves it out.
 *
 * A voter writes and syncs its state before it publishes what the state says (Raft's rule for term
 * and vote, Ongaro and Ousterhout 2014, section 5). */
#ifndef MUSTER_CORE_LEASE_VOTER_STATE_H
#define MUSTER_CORE_LEASE_VOTER_STATE_H

#include "core/base/durable.h"
#include "core/records/pause.h"
#include "core/types.h"

/* Numbers of the files: the voter's; 1 is the history, 2 work, 3 the ledger, 4 orders, 5 the memory
 * of the cluster, 6 the local ledger. */
#define MUSTER_VOTER_STATE_FILE  0
#define MUSTER_VOTER_STATE_PLACE 128 /* bytes of each of its two places */
#define MUSTER_VOTER_STATE_SIZE  96  /* of the record */
#define MUSTER_VOTER_STATE_SHORT 88  /* of a record without the last word */

struct muster_voter_state {
    uint64_t cluster;             /* muster_voter_state_hash of the cluster's name */
    uint64_t disk_high, disk_low; /* drawn once, with the first state */
    uint64_t electorate;          /* digest of the configured voters (R8) */
    uint64_t epoch, attempt;      /* the promise; 0, 0 before the first */
    uint64_t known;               /* highest epoch that this voter knew; at least `epoch` */
    struct muster_pause pause;    /* the newest that it knew; its epoch is at most `known` */
    uint64_t generation, settled; /* of the electorate (electorate.h) */
    /* The length of the longest lease that the voter may have backed before this state. */
    muster_dur length;
};

/* Write the record: MUSTER_VOTER_STATE_SIZE bytes. */
void muster_voter_state_encode(const struct muster_voter_state *s,
                               uint8_t record[MUSTER_VOTER_STATE_SIZE]);

/* Read the newest state in a file.
 * Errors: MUSTER_E_NOTFOUND if the file is empty or has only zeroes, MUSTER_E_CORRUPT if it has
 * other bytes but no state. Then *s is zeroed. */
int muster_voter_state_read(struct muster_voter_state *s, const struct muster_durable_view *v);
/* The same from the bytes of the file. */
int muster_voter_state_decode(struct muster_voter_state *s, struct muster_bytes file);

/* FNV-1a, 64 bits: a hash for names and electorates, not for integrity. */
uint64_t muster_voter_state_hash(uint64_t hash, const void *data, size_t size);
#define MUSTER_VOTER_STATE_HASH_START UINT64_C(0xcbf29ce484222325)

#endif
