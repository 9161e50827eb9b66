/* SPDX-License-Identifier: Apache-2.0 */
/* Reads rows of the history for /history. */
#include "live/admin/history_query.h"

#include "live/admin/json_values.h"

#include <limits.h>
#include <sqlite3.h>
#include <stdio.h>

#define BUSY_MS 1000

/* The names of the columns are the keys of the answer. */
static const char query[] =
    "SELECT id, wall AS time, kind, action, subject, result, reason, nullif(epoch, 0) AS epoch,"
    "  intent, nullif(attempts, 0) AS attempts,"
    "  CASE kind WHEN 'ended' THEN (ended_ns - began_ns) / 1000000 / 1000.0 END AS seconds"
    " FROM history WHERE id < ?1 AND ?2 IN ('', kind) AND ?3 IN ('', action)"
    " ORDER BY id DESC LIMIT ?4";

static json_t *read_column(sqlite3_stmt *rows, int i)
{
    switch (sqlite3_column_type(rows, i)) {
    case SQLITE_INTEGER:
        return json_integer(sqlite3_column_int64(rows, i));
    case SQLITE_FLOAT:
        return json_real(sqlite3_column_double(rows, i));
    default:
        return admin_json_text((const char *)sqlite3_column_text(rows, i));
    }
}

/* Returns SQLITE_DONE, or an error. */
static int read_rows(sqlite3 *db, const struct admin_history_filter *f, json_t *list)
{
    sqlite3_stmt *rows;
    (void)sqlite3_busy_timeout(db, BUSY_MS);
    int code = sqlite3_prepare_v2(db, query, -1, &rows, NULL);
    if (code != SQLITE_OK)
        return code;
    (void)sqlite3_bind_int64(rows, 1, f->before != 0 ? (int64_t)f->before : INT64_MAX);
    (void)sqlite3_bind_text(rows, 2, f->kind, -1, SQLITE_STATIC);
    (void)sqlite3_bind_text(rows, 3, f->action, -1, SQLITE_STATIC);
    (void)sqlite3_bind_int64(rows, 4, (int64_t)f->limit);
    while ((code = sqlite3_step(rows)) == SQLITE_ROW) {
        json_t *row = json_object();
        for (int i = 0; i < sqlite3_column_count(rows); i++)
            (void)json_object_set_new(row, sqlite3_column_name(rows, i), read_column(rows, i));
        (void)json_array_append_new(list, row);
    }
    (void)sqlite3_finalize(rows);
    return code;
}

void admin_history_query(struct admin_request *list, const char *state_folder, const char *member)
{
    char path[PATH_MAX];
    sqlite3 *db = NULL;
    (void)snprintf(path, sizeof path, "%s/history.db", state_folder);
    const int opened = sqlite3_open_v2(path, &db, SQLITE_OPEN_READONLY, NULL);
    for (struct admin_request *r = list; r; r = r->next) {
        json_t *rows = json_array();
        const int code = opened == SQLITE_OK ? read_rows(db, &r->filter, rows) : opened;
        if (code == SQLITE_DONE) {
            r->status = 200;
            r->answer = json_pack("{so sO}", "member", admin_json_text(member), "history", rows);
        } else {
            admin_request_fail(r, 503, "history_unreadable", "cannot read %s: %s", path,
                               sqlite3_errstr(code));
        }
        json_decref(rows);
    }
    (void)sqlite3_close(db);
}
