/* SPDX-License-Identifier: Apache-2.0 */
/* The disk on a real machine: a folder with the voter's state and the history.
 *
 * The disk has a thread of its own, which carries out one operation after the other; each ends in a
 * DISK input. Every file but file 1 is a plain file, synced with fdatasync; the folder is synced
 * with fsync when a file is created. File 1, the history, is an SQLite table
 * (live/disk/history_table.h): APPEND takes one or more lines in the format of
 * core/recovery/history.h, SYNC commits them, READ returns the newest lines that fit, oldest first,
 * and TRIM is for the history alone.
 *
 * ENOSPC and EDQUOT are reported as NOSPACE, every other failure as IOERROR. After a failed sync
 * the kernel may have dropped the data, and it reports that only once. So a failed sync is never
 * repeated on the same pages: the file is opened anew and has to be written again.
 *
 * The folder belongs to one process at a time: the disk keeps a lock on the file `lock` in it until
 * it is closed.
 */
#ifndef MUSTER_LIVE_DISK_DISK_H
#define MUSTER_LIVE_DISK_DISK_H

#include "live/os/ports.h"

struct muster_live_disk;

/* Open the folder, or create it with mode 0700 (its parent must exist). Null if it cannot be used;
 * `text` then names the path, the problem and the remedy. room: bytes to keep free for each file;
 * null: none, and no file is made before it is written. */
struct muster_live_disk *muster_live_disk_open(uv_loop_t *loop, const char *folder,
                                               const uint64_t room[MUSTER_DISK_FILES],
                                               const struct muster_live_sink *sink, char *text,
                                               size_t size);

/* Start an operation. e: a DISK effect. Ends in a DISK input with the effect's tag. */
void muster_live_disk_begin(struct muster_live_disk *d, const struct muster_effect *e);

/* Add a line for people to the history, such as a skipped action or a change of leader. It is not
 * acknowledged, and is committed with the next SYNC or within a second. */
struct muster_live_history_line;
void muster_live_disk_note(struct muster_live_disk *d, const struct muster_live_history_line *line);

/* Finish the current operation, close the files and release the lock. Reports nothing more. Blocks
 * as long as the disk does. */
void muster_live_disk_close(struct muster_live_disk *d);

#endif
