/* SPDX-License-Identifier: Apache-2.0 */
/* One mechanism with history_table.h: the prepared statements and the state of the history, shared
 * by history_open.c and history_table.c. */
#ifndef MUSTER_LIVE_DISK_HISTORY_INSIDE_H
#define MUSTER_LIVE_DISK_HISTORY_INSIDE_H

#include "live/disk/history_table.h"
#include "live/os/clock.h"

#include <sqlite3.h>

#define HISTORY_WHY_MAX 200

enum history_statement {
    HISTORY_BEGIN,
    HISTORY_COMMIT,
    HISTORY_ROLLBACK,
    HISTORY_PUT,
    HISTORY_READ,
    HISTORY_COUNT,
    HISTORY_SIZE, /* bytes of the pages in use */
    HISTORY_FORGET_LESSER,
    HISTORY_FORGET_OLDEST,
    HISTORY_TRIM,
    HISTORY_STATEMENTS,
};

struct muster_live_history {
    sqlite3 *db;
    sqlite3_stmt *statement[HISTORY_STATEMENTS];
    uint64_t rows;                    /* an upper bound of the number of rows */
    uint32_t failed;                  /* enum muster_status of the changes since the last commit */
    char boot[MUSTER_LIVE_BOOT_ROOM]; /* muster_live_boot */
    char why[HISTORY_WHY_MAX];
};

/* Run a statement until it ends or returns a row; ret_number: the first column of that row. Returns
 * SQLITE_OK or an extended error code. errno is what the system left, or 0. */
int history_run(struct muster_live_history *h, enum history_statement s, int64_t *ret_number);

#endif
