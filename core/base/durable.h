/* SPDX-License-Identifier: Apache-2.0 */
/* A record that outlives its process: a voter's promise, the ledger, an operator's orders.
 *
 * Each record has its own file with two places. A new version goes to the place that does not have
 * the newest one, and counts once it is written and synced. So a torn or failed write destroys no
 * other version. Of two valid versions the later one counts. A place, little-endian:
 *   0 magic  8 sequence  16 size of the record  24 CRC-32C of bytes 0..23 and of the record
 *   32 the record
 *
 * A stamp may follow the record and tell when its owner learned it:
 *   0 sequence  8 boot of the machine  16 time of the lease clock  24 CRC-32C of bytes 0..23
 *
 * A record that was read at a start is not durable yet. A former process may have written it and
 * been killed before its sync; the record is then only in the memory of the machine, until the
 * power fails. So a start reads and syncs. Before that sync has ended, nobody may be told of the
 * record or rely on it. Nothing may be written either, because one of the two versions may not be
 * on the disk, and then neither place is free. Failed steps are repeated.
 *
 * The disk must keep two promises (port.h). A successful SYNC covers everything that any process of
 * this machine has written to the file. And after a failed SYNC, a later one succeeds only if
 * nothing is missing.
 *
 *   start: READ -FOUND-> SYNC -SURE-> ready        ready: WRITE, SYNC -WRITTEN or FAILED-> ready */
#ifndef MUSTER_CORE_BASE_DURABLE_H
#define MUSTER_CORE_BASE_DURABLE_H

#include "core/port.h"

#define MUSTER_DURABLE_HEAD      32
#define MUSTER_DURABLE_STAMP     32
#define MUSTER_DURABLE_PLACE_MAX (MUSTER_DISK_READ_MAX / 2) /* one READ gets both */

/* ---- the bytes of a file ---- */

/* Write the bytes of a place: head and record. Returns their number: MUSTER_DURABLE_HEAD +
 * record.size. */
size_t muster_durable_encode(uint64_t sequence, struct muster_bytes record, uint8_t *bytes);
/* Read a place. *ret_record is a span of its bytes. Returns the sequence of the record; 0: there is
 * no valid record. */
uint64_t muster_durable_decode(struct muster_bytes place, struct muster_bytes *ret_record);

/* A time that another life of the process can read. `boot` names the boot of the machine, because
 * the lease clock begins anew with each (muster_durable_boot). All 0: no stamp. */
struct muster_stamp {
    uint64_t boot;
    muster_time at; /* lease clock */
};

/* The number of a boot, from the data of START (port.h). Never 0. */
uint64_t muster_durable_boot(struct muster_bytes name);
/* The time of a stamp on the present lease clock. `now` if that cannot be known: there is no stamp,
 * or the machine has booted since. */
muster_time muster_stamp_time(struct muster_stamp stamp, uint64_t boot, muster_time now);

struct muster_durable_view {
    uint64_t sequence[2];          /* of the valid versions, the newest first; 0: none */
    struct muster_bytes record[2]; /* spans of the file, in the same order; null: none */
    struct muster_stamp stamp[2];  /* in the same order */
    uint32_t damaged;              /* number of places with torn or other invalid bytes */
    bool is_new;                   /* the file is empty */
    bool is_cut_short;             /* the first write was cut short: no version was ever valid */
};

/* Read both places of a file. place: the size of each, with its head. */
void muster_durable_parse(struct muster_durable_view *v, struct muster_bytes file, uint32_t place);

/* ---- reading and writing a file ---- */

enum muster_durable_step {
    MUSTER_DURABLE_TO_READ,
    MUSTER_DURABLE_TO_SYNC,
    MUSTER_DURABLE_READY,
};

/* Constant; set by the owner. */
struct muster_durable_setup {
    uint32_t file;    /* number of the file */
    uint32_t place;   /* size of each place in bytes, at most MUSTER_DURABLE_PLACE_MAX */
    uint8_t tag;      /* low byte of a READ's tag; those of WRITE and SYNC follow */
    muster_dur again; /* pause after a failure */
};

struct muster_durable {
    struct muster_durable_setup setup;
    enum muster_durable_step step;
    uint64_t kept;    /* sequence of the version that must not be overwritten */
    uint64_t highest; /* the highest sequence that may be on the disk, failed writes included */
    uint64_t tags;    /* number of tags that were used */
    uint64_t open[2]; /* tags of the effects under way; 0: none */
    enum muster_status status; /* the first failure of the last or present step */
    muster_time from;          /* begin no effect before; or when the present one began */
    muster_time
        owed_since; /* an effect began then, and none has succeeded since; 0: none is owed */
};

enum muster_durable_event {
    MUSTER_DURABLE_NOTHING, /* more effects are under way */
    MUSTER_DURABLE_FOUND,   /* start: *ret_view shows the file, during the call */
    MUSTER_DURABLE_SURE,    /* start: the record that was found is durable */
    MUSTER_DURABLE_UNSURE,  /* start: reading or syncing has failed, and will be repeated */
    MUSTER_DURABLE_WRITTEN, /* the new version is durable */
    /* The new version may be on disk or not (`status`); the next one overwrites it. */
    MUSTER_DURABLE_FAILED,
};

void muster_durable_init(struct muster_durable *d, const struct muster_durable_setup *setup);

/* True if the record that was found at the start is durable. */
static inline bool muster_durable_is_sure(const struct muster_durable *d)
{
    return d->step == MUSTER_DURABLE_READY;
}
static inline bool muster_durable_is_busy(const struct muster_durable *d)
{
    return (d->open[0] | d->open[1]) != 0;
}
/* For how long the disk has refused what it was asked for, or has not answered; 0: it does not. */
static inline muster_dur muster_durable_owes(const struct muster_durable *d, muster_time now)
{
    return d->owed_since > 0 ? muster_time_since(now, d->owed_since) : 0;
}

/* Call this on FOUND if the newest version makes no sense to the owner: use another version of the
 * view. */
static inline void muster_durable_go_by(struct muster_durable *d, uint64_t sequence)
{
    d->kept = sequence;
}

/* Begin the next step of the start; called by muster_durable_advance. */
void muster_durable_begin_step(struct muster_durable *d, struct muster_effects *out);

/* Begin the next step of the start if it is due. True: a record may be written now. */
static inline bool muster_durable_advance(struct muster_durable *d, muster_time now,
                                          struct muster_effects *out)
{
    if (muster_durable_is_busy(d) || now < d->from)
        return false;
    d->from = now;
    if (muster_durable_is_sure(d))
        return true;
    muster_durable_begin_step(d, out);
    return false;
}

/* When to call `advance` at the latest. news: there is a record to write. */
static inline muster_time muster_durable_deadline(const struct muster_durable *d, bool news)
{
    bool due = (news || !muster_durable_is_sure(d)) && !muster_durable_is_busy(d);
    return due ? d->from : MUSTER_NEVER;
}

/* Write the next version, at most place - MUSTER_DURABLE_HEAD bytes. Returns the WRITE effect. */
struct muster_effect *muster_durable_write(struct muster_durable *d, struct muster_bytes record,
                                           struct muster_effects *out);
/* The same with a stamp, which takes MUSTER_DURABLE_STAMP bytes more. boot 0: without one. */
void muster_durable_write_stamped(struct muster_durable *d, struct muster_bytes record,
                                  struct muster_stamp stamp, struct muster_effects *out);

/* True if a DISK input with this tag belongs to this file. */
bool muster_durable_owns(const struct muster_durable *d, uint64_t tag);
enum muster_durable_event muster_durable_ended(struct muster_durable *d,
                                               const struct muster_input *in,
                                               struct muster_durable_view *ret_view,
                                               struct muster_effects *out);

#endif
