/* SPDX-License-Identifier: Apache-2.0 */
/* The durable history: an SQLite table that people query and that the core reads back.
 *
 *   history(id INTEGER PRIMARY KEY, wall TEXT, kind TEXT, intent INTEGER UNIQUE, action TEXT,
 *           subject TEXT, result TEXT, epoch INTEGER, attempts INTEGER, began_ns INTEGER,
 *           ended_ns INTEGER, reason TEXT, line TEXT, boot TEXT)
 *
 *   kind      `ended`: the terminal record of an intent, written by the core; `started`: replaced
 *             by the `ended` row of the same intent; `skipped`: ended_ns is when the block ends;
 *             `leader`; `mode`; `work`: the final result of the item whose ID is in `subject`;
 *             `command`: the outcome of a request or message, whose name is in `action`.
 *             Only `ended` and `started` have an intent.
 *   id        grows in the order of writing; an intent's row moves to where it ended
 *   wall      ISO 8601 in UTC with milliseconds, for people only
 *   *_ns      on the member's lease clock, within the boot that `boot` names
 * A missing text is NULL. A table of version 1 has no `boot`; the column is added on opening.
 *
 * Use it from one thread at a time; the disk does so from its own. With WAL and synchronous=FULL,
 * an acknowledged commit survives a power cut. TRIM removes lines of the core and everything older.
 * The table is limited to MUSTER_LIVE_HISTORY_ROWS rows and MUSTER_LIVE_HISTORY_BYTES: the oldest
 * go first, and rows that are not `ended` before all others.
 */
#ifndef MUSTER_LIVE_DISK_HISTORY_TABLE_H
#define MUSTER_LIVE_DISK_HISTORY_TABLE_H

#include "core/config.h"

#define MUSTER_LIVE_HISTORY_VERSION 2 /* SQLite's user_version */
#define MUSTER_LIVE_HISTORY_NEWEST  3 /* also stored with the table of version 2 */
#define MUSTER_LIVE_HISTORY_ROWS    100000
#define MUSTER_LIVE_HISTORY_BYTES   (52 << 20) /* with its log, the state directory has 64 MiB */

struct muster_live_history;

struct muster_live_history_line {
    uint64_t wall; /* ms since 1970 */
    char kind[16];
    char action[32], subject[MUSTER_NODE_NAME_MAX + 1], result[32];
    uint64_t intent; /* 0: none */
    uint64_t epoch, attempts;
    uint64_t began_ns, ended_ns;
    char reason[1400]; /* a command to a policy and the reason for its refusal fit */
};

/* Open or create the database. Null, with an explanation in `text`, if it is no SQLite database,
 * belongs to another program, was made by a later version, or cannot be written. */
struct muster_live_history *muster_live_history_open(const char *path, char *text, size_t size);
/* Discards uncommitted changes. h may be null. */
void muster_live_history_close(struct muster_live_history *h);

/* Add one or more lines of the core (core/recovery/history.h). A line without a valid checksum is
 * the rest of a torn write and is left out. wall: ms since 1970. Returns enum muster_status: OK,
 * NOSPACE or IOERROR.
 *
 * The lines are durable when the next commit returns OK. Any failure rolls back everything since
 * the last commit; every call then fails until the next commit, which returns the failure, too.
 */
uint32_t muster_live_history_append(struct muster_live_history *h, struct muster_bytes lines,
                                    uint64_t wall);
uint32_t muster_live_history_add(struct muster_live_history *h,
                                 const struct muster_live_history_line *line);
/* Keep only the newest `most` lines of the core, and none that is as old as the newest line that
 * ended before `before` in this boot: times of another boot cannot be compared. Returns and fails
 * as muster_live_history_append does. */
uint32_t muster_live_history_trim(struct muster_live_history *h, uint64_t most, uint64_t before);
uint32_t muster_live_history_commit(struct muster_live_history *h);
/* Read the newest lines of the core that fit into `size` bytes, oldest first, each with a line
 * break. Returns enum muster_status; *ret_size is 0 unless it is OK. */
uint32_t muster_live_history_read(struct muster_live_history *h, char *room, size_t size,
                                  size_t *ret_size);
/* The reason of the last failure, for the log. Valid until the next call. */
const char *muster_live_history_why(const struct muster_live_history *h);

#endif
