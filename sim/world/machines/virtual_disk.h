/* SPDX-License-Identifier: Apache-2.0 */
/* The virtual disk of one process: MUSTER_DISK_FILES files of a limited size. It survives crashes
 * of the process.
 *
 * A write changes the page cache, a sync makes it durable. After a crash the durable data is left;
 * with a torn disk also nothing, all or a random part of the rest. A cut at the beginning of a file
 * takes effect with the next sync; with a torn disk it may take effect if everything written before
 * it has survived.
 *
 * A full disk takes what needs no new space: bytes written over, and the room that was kept free
 * for a file while there was space.
 */
#ifndef MUSTER_SIM_WORLD_MACHINES_VIRTUAL_DISK_H
#define MUSTER_SIM_WORLD_MACHINES_VIRTUAL_DISK_H

#include "core/port.h"
#include "sim/arena.h"
#include "sim/crash_modes.h"
#include "sim/world/named_random.h"

#define MUSTER_DISK_FILE_MAX 65536 /* bytes of a file, unless the scenario says otherwise */

struct muster_disk_file {
    uint8_t *cached, *durable; /* `capacity` bytes each, from the arena */
    uint32_t capacity;
    uint32_t cached_size, durable_size;
    uint32_t dirty_low, dirty_high; /* cached bytes that differ from the durable ones */
    uint32_t needed, room; /* bytes that its process needs, and that are kept free for them */
    uint32_t cut;          /* bytes at the beginning that the next sync removes */
    uint64_t gone;         /* bytes removed so far */
};

struct muster_disk {
    struct muster_disk_file file[MUSTER_DISK_FILES];
    uint32_t file_max; /* bytes that a file can have; 0: MUSTER_DISK_FILE_MAX */
    bool full;         /* writes beyond the end of a file and its room fail with NOSPACE */
    bool read_only;    /* writes fail with IOERROR */
    bool error;        /* syncs fail with IOERROR */
    muster_dur slow;   /* added to the time of every operation */
};

/* The data that is left after a crash. KEPT: synced data. TORN: synced data and a part of the rest.
 * GONE: nothing. CACHED: everything, because only the process died; data that was not synced is
 * lost with the next crash of the machine. */
/* Keep so many bytes free for a file: now, or as soon as the disk has space again. */
void muster_disk_reserve(struct muster_disk *d, uint32_t file, uint32_t size);

/* Write at an offset, or append with offset MUSTER_DISK_END. Gaps read as zero. Returns
 * MUSTER_STATUS_OK, NOSPACE or IOERROR. */
#define MUSTER_DISK_END UINT64_MAX
enum muster_status muster_disk_write(struct muster_disk *d, struct muster_arena *a, uint32_t file,
                                     uint64_t offset, struct muster_bytes data);
/* Remove the first `size` bytes of a file. size: at most its length. */
void muster_disk_cut(struct muster_disk *d, uint32_t file, size_t size);
/* Make a file durable. If `error` is set, returns IOERROR, and nothing, all or a random part has
 * become durable. */
enum muster_status muster_disk_sync(struct muster_disk *d, uint32_t file, struct muster_random *r);
/* Read up to MUSTER_DISK_READ_MAX bytes from the cached contents. */
struct muster_bytes muster_disk_read(const struct muster_disk *d, uint32_t file, uint64_t offset);
/* The whole cached or durable contents. */
struct muster_bytes muster_disk_cached(const struct muster_disk *d, uint32_t file);
struct muster_bytes muster_disk_durable(const struct muster_disk *d, uint32_t file);

/* Whether such a crash can lose any data. */
bool muster_disk_can_lose(const struct muster_disk *d, enum muster_disk_crash how);
void muster_disk_crash(struct muster_disk *d, enum muster_disk_crash how, struct muster_random *r);
/* Flip a random bit in every file, in the cached and the durable data. A byte that is not 0 is
 * preferred, because nobody reads holes. */
void muster_disk_rot(struct muster_disk *d, struct muster_random *r);
/* Make a disk hold what is durable on another one, and nothing else: for a twin, or a backup. */
void muster_disk_copy(struct muster_disk *to, const struct muster_disk *from,
                      struct muster_arena *a);

#endif
