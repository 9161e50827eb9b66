/* SPDX-License-Identifier: Apache-2.0 */
/* The files in the disk's folder: plain files, the history, the lock. Every function blocks. Only
 * the disk's thread calls them (live/disk/disk.c). */
#ifndef MUSTER_LIVE_DISK_DISK_FILES_H
#define MUSTER_LIVE_DISK_DISK_FILES_H

#include "core/port.h"
#include "live/disk/history_table.h"

#define DISK_FILE_VOTER   0 /* a voter's state */
#define DISK_FILE_HISTORY 1
#define DISK_END          UINT64_MAX /* as an offset: append */
#define DISK_WHY_MAX      256

struct disk_file {
    int fd;        /* -1: the file does not exist, or must be opened anew */
    uint64_t room; /* bytes that are still to be kept free for it */
    bool written;  /* since the last successful sync, or since the folder was opened */
    bool dropped;  /* a sync failed, so the data may be lost; another sync could not tell */
};

struct disk_files {
    int folder, lock; /* -1: none */
    bool unnamed;     /* a file was created since the folder was last synced */
    struct disk_file file[MUSTER_DISK_FILES]; /* the history's entry is not used */
    struct muster_live_history *history;
    bool appended;          /* lines of the core wait for a sync */
    uint32_t lost;          /* enum muster_status of a failed commit that lost such lines */
    char why[DISK_WHY_MAX]; /* the last failure, as text for the log */
};

/* Open the folder and create missing files. False, with an explanation in `text`, on failure. When
 * it returns true, data that an earlier process wrote without a sync is either durable or gone. */
bool disk_files_open(struct disk_files *d, const char *folder, char *text, size_t size);
/* Works after a failed open, too. */
void disk_files_close(struct disk_files *d);

/* Make the file, and keep so many bytes free for it, also where it is still shorter: writes there
 * need no new space on a disk that is full by then. If there is no room now, the next write tries
 * again. File systems that write everything to a new place (Btrfs, ZFS) may refuse all the same. */
uint32_t disk_files_reserve(struct disk_files *d, uint64_t file, uint64_t size);

/* The disk operations of core/port.h. file: below MUSTER_DISK_FILES. They return enum
 * muster_status. */
uint32_t disk_files_write(struct disk_files *d, uint64_t file, uint64_t offset,
                          struct muster_bytes data, uint64_t wall);
uint32_t disk_files_sync(struct disk_files *d, uint64_t file);
/* room: MUSTER_DISK_READ_MAX bytes. The history ignores the offset. */
uint32_t disk_files_read(struct disk_files *d, uint64_t file, uint64_t offset, uint8_t *room,
                         size_t *ret_size);

uint32_t disk_files_trim(struct disk_files *d, uint64_t file, uint64_t most, uint64_t before);

/* Add a line for people. It is committed with the next sync of the history or by
 * disk_files_commit_notes. */
uint32_t disk_files_note(struct disk_files *d, const struct muster_live_history_line *line);
uint32_t disk_files_commit_notes(struct disk_files *d);

#endif
