/* SPDX-License-Identifier: Apache-2.0 */
/* The ledger: what a new leader must know about the cluster actions of former leaders (R16).
 *
 * The ledger is a text of the orchestrator (recovery/intents.h); no other part reads it. The times
 * in it are ages: how long ago something ended when the text was written. A reader adds the time
 * since it read the text, but not the time that the text spent on its way or on a disk. So an age
 * is never higher than the truth.
 *
 * The version of a ledger only rises, like that of a pause (pause.h): the epoch of the leader that
 * wrote it, and a number that this leader counts. A newer ledger contains everything in an older
 * one that still matters, because a leader begins with the newest version that a majority has
 * stored (ledger_replication.h).
 *
 * On disk the ledger is a record in its own file (core/base/durable.h), little-endian:
 *   0 cluster hash  8 epoch  16 count  24 the text
 *
 * In the store it has a key for each voter, with the value "L <epoch> <count> <CRC-32C> <text>". */
#ifndef MUSTER_CORE_RECORDS_LEDGER_H
#define MUSTER_CORE_RECORDS_LEDGER_H

#include "core/base/text.h"
#include "core/types.h"

#ifdef __cplusplus
extern "C" {
#endif

/* Number of the file; voter_state.h has the others. */
#define MUSTER_LEDGER_FILE  3
#define MUSTER_LEDGER_PLACE 4096 /* bytes of each of its two places */
#define MUSTER_LEDGER_MAX   3840 /* bytes of the text */
#define MUSTER_LEDGER_HEAD  24   /* bytes before the text in the record */
/* Bytes of the value in the store, with the final 0. */
#define MUSTER_LEDGER_VALUE_MAX (MUSTER_LEDGER_MAX + 64)

struct muster_ledger_version {
    uint64_t epoch; /* of the leader that wrote it; 0: no ledger was ever written */
    uint64_t count; /* 1, 2, … for each version of that leader */
};

static inline bool muster_ledger_is_newer(struct muster_ledger_version a,
                                          struct muster_ledger_version b)
{
    return a.epoch != b.epoch ? a.epoch > b.epoch : a.count > b.count;
}

struct muster_ledger {
    struct muster_ledger_version version;
    muster_time read_at; /* own clock: when this member read or wrote it */
    /* The disk has bytes that cannot be read: assume that every action has just run. */
    bool damaged;
    uint32_t size;
    uint8_t text[MUSTER_LEDGER_MAX];
};

static inline struct muster_bytes muster_ledger_text(const struct muster_ledger *l)
{
    return (struct muster_bytes){l->text, l->size};
}

/* Write the record for the disk. Returns its size. */
size_t muster_ledger_encode(const struct muster_ledger *l, uint64_t cluster,
                            uint8_t record[MUSTER_LEDGER_HEAD + MUSTER_LEDGER_MAX]);
/* Read a record; does not change read_at and damaged. MUSTER_E_NOTFOUND: it is no ledger, or of
 * another cluster; *l is unchanged. */
int muster_ledger_decode(struct muster_ledger *l, uint64_t cluster, struct muster_bytes record);

/* Append the value for the store: less than MUSTER_LEDGER_VALUE_MAX bytes. */
void muster_ledger_write(const struct muster_ledger *l, struct muster_text *t);
/* Parse a value. MUSTER_E_INVALID: it is no ledger; *l is unchanged. */
int muster_ledger_parse(struct muster_ledger *l, struct muster_bytes value);

#ifdef __cplusplus
}
#endif

#endif
