/* SPDX-License-Identifier: Apache-2.0 */
/* The durable history in SQLite: one open transaction, and one INSERT for all kinds of rows. */
#include "live/disk/history_inside.h"

#include "core/base/crc32c.h"
#include "core/base/text.h"
#include "core/port.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <uv.h>

/* Rows that pruning frees beyond need, so that it is rare. */
#define ROWS_SPARE 1000

#define CHECK_MARK   " check="
#define CHECK_DIGITS 8

/* A row to write. The texts belong to the caller. */
struct row {
    uint64_t wall;
    struct muster_bytes kind, action, subject, result, reason, line;
    uint64_t intent, epoch, attempts, began, ended;
};

/* ---- failures ---- */

static void keep_why(struct muster_live_history *h, int system)
{
    char text[80] = "";
    if (system != 0)
        uv_strerror_r(uv_translate_sys_error(system), text, sizeof text);
    (void)snprintf(h->why, sizeof h->why, "%s%s%s", sqlite3_errmsg(h->db), system ? ": " : "",
                   text);
}

/* Roll back everything since the last commit, and remember the failure until the next commit. */
static uint32_t roll_back(struct muster_live_history *h, int code)
{
    int primary = code & 0xff;
    bool by_system = primary == SQLITE_IOERR || primary == SQLITE_CANTOPEN;
    int system = by_system ? errno : 0; /* after a failed commit SQLite has no system error */
    bool full = primary == SQLITE_FULL || system == ENOSPC || system == EDQUOT;
    assert(code != SQLITE_OK);
    keep_why(h, system);
    if (!sqlite3_get_autocommit(h->db)) /* SQLite may have rolled back already */
        (void)history_run(h, HISTORY_ROLLBACK, NULL);
    h->rows = MUSTER_LIVE_HISTORY_ROWS + 1; /* count again before pruning */
    h->failed = full ? MUSTER_STATUS_NOSPACE : MUSTER_STATUS_IOERROR;
    return h->failed;
}

const char *muster_live_history_why(const struct muster_live_history *h)
{
    return h->why;
}

/* ---- lines of the core ---- */

static void read_field(struct muster_bytes name, struct muster_bytes value, struct row *row)
{
    const struct {
        const char *name;
        struct muster_bytes *text;
        uint64_t *number;
    } fields[] = {
        {"intent", NULL, &row->intent},   {"action", &row->action, NULL},
        {"subject", &row->subject, NULL}, {"result", &row->result, NULL},
        {"epoch", NULL, &row->epoch},     {"attempts", NULL, &row->attempts},
        {"began", NULL, &row->began},     {"ended", NULL, &row->ended},
    };
    for (size_t i = 0; i < sizeof fields / sizeof fields[0]; i++) {
        if (!muster_text_equal(name, fields[i].name))
            continue;
        if (fields[i].text)
            *fields[i].text = value;
        else
            (void)muster_text_parse_u64(value, fields[i].number);
    }
}

/* Parse a line. False if its checksum is wrong. A line with a valid checksum is kept even if its
 * fields make no sense: the core relies on it. */
static bool read_line(struct muster_bytes line, struct row *row)
{
    static const char reason_mark[] = " reason=\"";
    const size_t mark = sizeof CHECK_MARK - 1, tail = mark + CHECK_DIGITS;
    uint64_t sum;
    if (line.size < tail)
        return false;
    struct muster_bytes body = {line.at, line.size - tail};
    if (memcmp(body.at + body.size, CHECK_MARK, mark) != 0 ||
        muster_text_parse_hex((struct muster_bytes){body.at + body.size + mark, CHECK_DIGITS},
                              &sum) != 0 ||
        sum != muster_fnv1a(body))
        return false;
    row->kind = muster_text_bytes("ended");
    row->line = line;
    const uint8_t *end = body.at + body.size;
    const uint8_t *reason = memmem(body.at, body.size, reason_mark, sizeof reason_mark - 1);
    if (reason) {
        body.size = (size_t)(reason - body.at);
        reason += sizeof reason_mark - 1;
        row->reason = (struct muster_bytes){reason, (size_t)(end - reason)};
        if (row->reason.size > 0 && end[-1] == '"')
            row->reason.size--;
    }
    for (struct muster_bytes value = muster_text_token(&body); value.size > 0;
         value = muster_text_token(&body)) {
        struct muster_bytes name;
        if (muster_text_split(&value, '=', &name))
            read_field(name, value, row);
    }
    return true;
}

/* ---- writing ---- */

/* Binding cannot fail: the texts are short, and not copied. */
static void bind_text(sqlite3_stmt *s, int at, struct muster_bytes text)
{
    if (text.size > 0)
        (void)sqlite3_bind_text(s, at, (const char *)text.at, (int)text.size, SQLITE_STATIC);
    else
        (void)sqlite3_bind_null(s, at);
}

static void bind_number(sqlite3_stmt *s, int at, uint64_t number)
{
    (void)sqlite3_bind_int64(s, at, number < INT64_MAX ? (int64_t)number : INT64_MAX);
}

/* Open a transaction unless there is one. */
static int begin_once(struct muster_live_history *h)
{
    assert(h->failed == MUSTER_STATUS_OK);
    return sqlite3_get_autocommit(h->db) ? history_run(h, HISTORY_BEGIN, NULL) : SQLITE_OK;
}

static uint32_t put_row(struct muster_live_history *h, const struct row *row)
{
    sqlite3_stmt *s = h->statement[HISTORY_PUT];
    char wall[MUSTER_LIVE_WALL_ROOM];
    int code = begin_once(h);
    if (code == SQLITE_OK) {
        muster_live_wall_text(row->wall, wall);
        bind_text(s, 1, muster_text_bytes(wall));
        bind_text(s, 2, row->kind);
        bind_number(s, 3, row->intent);
        if (row->intent == 0)
            (void)sqlite3_bind_null(s, 3); /* NULL, because intents must be unique */
        bind_text(s, 4, row->action);
        bind_text(s, 5, row->subject);
        bind_text(s, 6, row->result);
        bind_number(s, 7, row->epoch);
        bind_number(s, 8, row->attempts);
        bind_number(s, 9, row->began);
        bind_number(s, 10, row->ended);
        bind_text(s, 11, row->reason);
        bind_text(s, 12, row->line);
        bind_text(s, 13, muster_text_bytes(h->boot));
        code = history_run(h, HISTORY_PUT, NULL);
        (void)sqlite3_clear_bindings(s);
    }
    h->rows++;
    return code == SQLITE_OK ? MUSTER_STATUS_OK : roll_back(h, code);
}

uint32_t muster_live_history_append(struct muster_live_history *h, struct muster_bytes lines,
                                    uint64_t wall)
{
    while (lines.size > 0 && h->failed == MUSTER_STATUS_OK) {
        struct row row = {.wall = wall};
        struct muster_bytes line;
        (void)muster_text_split(&lines, '\n', &line);
        if (read_line(line, &row))
            (void)put_row(h, &row);
    }
    return h->failed;
}

static struct muster_bytes text_in(const char *at, size_t size)
{
    return (struct muster_bytes){(const uint8_t *)at, strnlen(at, size)};
}

uint32_t muster_live_history_add(struct muster_live_history *h,
                                 const struct muster_live_history_line *line)
{
    if (h->failed != MUSTER_STATUS_OK)
        return h->failed;
    struct row row = {
        .wall = line->wall,
        .kind = text_in(line->kind, sizeof line->kind),
        .action = text_in(line->action, sizeof line->action),
        .subject = text_in(line->subject, sizeof line->subject),
        .result = text_in(line->result, sizeof line->result),
        .reason = text_in(line->reason, sizeof line->reason),
        .epoch = line->epoch,
        .attempts = line->attempts,
        .began = line->began_ns,
        .ended = line->ended_ns,
    };
    if (muster_text_equal(row.kind, "started") || muster_text_equal(row.kind, "ended"))
        row.intent = line->intent;
    return put_row(h, &row);
}

uint32_t muster_live_history_trim(struct muster_live_history *h, uint64_t most, uint64_t before)
{
    if (h->failed != MUSTER_STATUS_OK)
        return h->failed;
    if (before == 0 && h->rows <= most)
        return MUSTER_STATUS_OK; /* else a search through all rows delays the voter's state */
    int code = begin_once(h);
    if (code == SQLITE_OK) {
        bind_number(h->statement[HISTORY_TRIM], 1, most);
        bind_number(h->statement[HISTORY_TRIM], 2, before);
        bind_text(h->statement[HISTORY_TRIM], 3, muster_text_bytes(h->boot));
        code = history_run(h, HISTORY_TRIM, NULL);
    }
    return code == SQLITE_OK ? MUSTER_STATUS_OK : roll_back(h, code);
}

static int delete_oldest(struct muster_live_history *h, enum history_statement s, uint64_t *count)
{
    bind_number(h->statement[s], 1, *count);
    int code = history_run(h, s, NULL);
    if (code == SQLITE_OK)
        *count -= (uint64_t)sqlite3_changes(h->db);
    return code;
}

/* Delete that many of the oldest rows, but those of ended actions last. */
static int forget(struct muster_live_history *h, uint64_t count)
{
    uint64_t left = count;
    int code = delete_oldest(h, HISTORY_FORGET_LESSER, &left);
    if (code == SQLITE_OK && left > 0)
        code = delete_oldest(h, HISTORY_FORGET_OLDEST, &left);
    h->rows -= count - left;
    return code;
}

static int limit_rows(struct muster_live_history *h)
{
    int64_t rows = 0;
    if (h->rows <= MUSTER_LIVE_HISTORY_ROWS)
        return SQLITE_OK;
    int code = history_run(h, HISTORY_COUNT, &rows);
    h->rows = (uint64_t)rows;
    if (code != SQLITE_OK || h->rows <= MUSTER_LIVE_HISTORY_ROWS)
        return code;
    return forget(h, h->rows - (MUSTER_LIVE_HISTORY_ROWS - ROWS_SPARE));
}

/* Rows with long commands fill the database before there are too many of them. */
static int limit_size(struct muster_live_history *h)
{
    for (;;) {
        const uint64_t rows = h->rows;
        int64_t size = 0;
        int code = history_run(h, HISTORY_SIZE, &size);
        if (code != SQLITE_OK || size <= MUSTER_LIVE_HISTORY_BYTES)
            return code;
        code = forget(h, ROWS_SPARE);
        if (code != SQLITE_OK || h->rows == rows)
            return code;
    }
}

uint32_t muster_live_history_commit(struct muster_live_history *h)
{
    uint32_t status = h->failed;
    if (status == MUSTER_STATUS_OK && !sqlite3_get_autocommit(h->db)) {
        int code = limit_rows(h);
        if (code == SQLITE_OK)
            code = limit_size(h);
        if (code == SQLITE_OK)
            code = history_run(h, HISTORY_COMMIT, NULL);
        if (code != SQLITE_OK)
            status = roll_back(h, code);
    }
    h->failed = MUSTER_STATUS_OK;
    return status;
}

/* ---- reading ---- */

uint32_t muster_live_history_read(struct muster_live_history *h, char *room, size_t size,
                                  size_t *ret_size)
{
    sqlite3_stmt *s = h->statement[HISTORY_READ];
    size_t start = size; /* newest first, so fill the room from its end */
    int code;
    *ret_size = 0;
    while ((code = sqlite3_step(s)) == SQLITE_ROW) {
        size_t length = (size_t)sqlite3_column_bytes(s, 0);
        if (length + 1 > start)
            break;
        start -= length + 1;
        memcpy(room + start, sqlite3_column_blob(s, 0), length);
        room[start + length] = '\n';
    }
    (void)sqlite3_reset(s);
    if (code != SQLITE_ROW && code != SQLITE_DONE) {
        uint32_t before = h->failed;
        bool nothing_lost = sqlite3_get_autocommit(h->db) != 0;
        uint32_t status = roll_back(h, code);
        h->failed = nothing_lost ? before : status;
        return status;
    }
    *ret_size = size - start;
    memmove(room, room + start, *ret_size);
    return MUSTER_STATUS_OK;
}
