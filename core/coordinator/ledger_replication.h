/* SPDX-License-Identifier: Apache-2.0 */
/* How voters store the leader's ledger (ledger.h), and how a new leader gets the newest version
 * (R16).
 *
 * A leader has each new version stored before it starts a cluster action:
 *
 *   leader    writes the version to its disk and to its own key, then publishes its number in its
 *             member record
 *   voter     sees in a record that another voter has a newer version, reads that voter's key,
 *             writes the text to its disk and to its own key, then publishes the number
 *   leader    counts the records of the voters that back it: a version is stored when a majority
 *             has it on disk
 *
 * Voters write their keys again with every heartbeat, so that a store that has lost them gets them
 * back.
 *
 * No stored version is ever lost. The voters that stored it backed the leader that wrote it, and
 * have promised a new leader only later. So their records, which elect the new leader, show the
 * version. A new leader therefore starts no action until no voter of a majority that has promised
 * its pair has a newer version than its own. Until then it reads the key of every voter that has
 * one.
 *
 * Where the store is the authority, voters promise nothing. A version then counts as stored when it
 * is on the leader's own disk and the store has acknowledged the leader's key. A new leader reads
 * the keys of all voters before it acts. A version that the store loses survives only on disks, so
 * it is missing while the voters that have it are down. */
#ifndef MUSTER_CORE_COORDINATOR_LEDGER_REPLICATION_H
#define MUSTER_CORE_COORDINATOR_LEDGER_REPLICATION_H

#include "core/base/durable.h"
#include "core/lease/lease.h"
#include "core/records/ledger.h"

/* The lifetime of the keys: as long as the longest limit counts back */
#define MUSTER_REPLICATION_TTL (86400 * MUSTER_SECOND)

struct muster_replication {
    struct muster_ledger known; /* the newest that this member has read or written */
    /* The versions on the own disk, and in the own key. */
    struct muster_ledger_version disk, published;

    /* the disk */
    uint64_t cluster; /* hash of the cluster's name */
    uint64_t boot;    /* of this machine (muster_durable_boot), set at START; 0: unknown */
    struct muster_durable file;
    struct muster_ledger_version writing; /* read at the start, or being written: `disk` follows */

    /* the store */
    struct muster_ledger_version publishing;
    bool publish;   /* write the own key */
    bool again;     /* … after the next successful poll */
    uint64_t fetch; /* voters whose keys are to be read, a bit each */
    bool all;       /* `fetch` names every voter */

    /* the leader */
    /* The epoch in which the keys of all voters were read; 0: none. */
    uint64_t all_read_in;
    /* The epoch in which no voter has a newer version than `known`. */
    uint64_t knows_newest_in;
    struct muster_ledger_version stored; /* the newest stored version of this leader */
};

/* A sole voter's key is the only other copy of its ledger, and is the newer one if the disk was
 * lost or restored. True until its first leadership has read the key: it must not write it yet. */
static inline bool muster_replication_key_is_unread(const struct muster_replication *h,
                                                    const struct muster_place *place)
{
    return place->voters == 1 && h->all_read_in == 0;
}

/* tag: the first low byte for its disk effects (muster_durable_setup). */
void muster_replication_init(struct muster_replication *h, const struct muster_config *cfg,
                             uint8_t tag);

/* Add the leader's next version: a text of at most MUSTER_LEDGER_MAX bytes (asserted). Returns its
 * number under this epoch, or UINT64_MAX if a leader of a higher epoch has written already: no
 * version of this epoch can be stored any more. */
uint64_t muster_replication_write(struct muster_replication *h, muster_time now, uint64_t epoch,
                                  struct muster_bytes text);

/* A poll has succeeded, and the lease has taken it into account (muster_lease_polled). Settles a
 * new electorate once this leader knows the newest ledger; until then the voters of the old one
 * count as well. */
void muster_replication_polled(struct muster_replication *h, muster_time now,
                               struct muster_lease *l, const struct muster_lease_view *v,
                               struct muster_effects *out);
/* The keys were read: a flat array of values. all: the epoch in which every voter's key was asked
 * for; 0: only some were. */
void muster_replication_fetched(struct muster_replication *h, muster_time now, uint64_t all,
                                struct muster_bytes reply);

/* Read the disk or write the newest version, when it is due. */
void muster_replication_advance(struct muster_replication *h, muster_time now,
                                struct muster_effects *out);
muster_time muster_replication_deadline(const struct muster_replication *h);
/* An effect of h->file has ended. After SURE and WRITTEN the version in `disk` is durable, and may
 * be published. */
enum muster_durable_event muster_replication_disk_ended(struct muster_replication *h,
                                                        const struct muster_input *in,
                                                        struct muster_effects *out);
/* The SET of the own key has ended. */
void muster_replication_published(struct muster_replication *h, bool well);

#endif
