/* SPDX-License-Identifier: Apache-2.0 */
/* Follows a client of MySQL or MariaDB: see call_protocol.h. */
#include "sim/wire/sql_calls.h"

#include <stdio.h>

#define LATEST_STATEMENT "\xff\xff\xff\xff" /* MariaDB's number for the one prepared last */

enum { HEAD = 4, LOGIN_MIN = 36, FILLER = 13, FILLER_SIZE = 19, ID_SIZE = 4 };
enum { COM_QUIT = 1, COM_QUERY = 3, COM_PING = 14, COM_PREPARE = 22, COM_EXECUTE, COM_CLOSE = 25 };

struct mysql_stream {
    struct sql_stream sql;
    bool awaits_number; /* of the latest prepared statement */
};
static_assert(sizeof(struct mysql_stream) <= CALL_STATE_SIZE);

static uint64_t length_of(const uint8_t *head)
{
    return call_take_little(&(struct muster_bytes){head, 3}, 3);
}

static enum call_verdict see_start(struct sql_stream *s, struct call_write *w)
{
    static const uint8_t filler[FILLER_SIZE];
    const struct muster_bytes data = w->data;
    if (!w->is_first || data.size < LOGIN_MIN || data.at[3] != 1 ||
        length_of(data.at) + HEAD != data.size ||
        memcmp(data.at + FILLER, filler, sizeof filler) != 0)
        return CALL_DECLINED;
    s->has_begun = data.size > LOGIN_MIN;
    muster_text_add(&w->name, s->has_begun ? "Login" : "SSLRequest");
    return s->has_begun ? CALL_FOLLOWED : CALL_LAST;
}

static struct sql_clue read_command(struct mysql_stream *s, struct muster_bytes body)
{
    const unsigned command = (unsigned)call_take_big(&body, 1);
    char name[sizeof "Command 4294967295"];
    if (command == COM_QUERY) {
        if (body.size > 2 && body.at[0] == 0 && body.at[1] == 1) /* it has no attributes */
            call_take(&body, 2);
        return sql_clue_of_statement(body);
    }
    if (command == COM_PREPARE) {
        const struct sql_clue statement = sql_clue_of_statement(body);
        sql_keep_statement(&s->sql, muster_text_bytes(LATEST_STATEMENT), &statement);
        s->awaits_number = true;
        return sql_clue_of_preparation(&statement);
    }
    if (command == COM_EXECUTE)
        return sql_find_statement(&s->sql, call_take(&body, ID_SIZE));
    if (command == COM_QUIT || command == COM_CLOSE) /* which get no reply */
        return (struct sql_clue){SQL_NO_CLUE};
    (void)snprintf(name, sizeof name, "Command %u", command);
    return sql_clue_of_type(command == COM_PING ? "Ping" : name);
}

static enum call_verdict see_write(const struct call_protocol *, void *state, struct call_write *w)
{
    struct mysql_stream *x = state;
    struct sql_stream *s = &x->sql;
    struct sql_clue first = {SQL_NO_CLUE}, work = {SQL_NO_CLUE};
    const bool begins = !sql_is_within_message(s);
    if (!s->has_begun)
        return see_start(s, w);
    for (struct muster_bytes data = w->data; sql_take_head(s, &data, HEAD);) {
        struct muster_bytes rest = data;
        s->skipped = length_of(s->head);
        if (s->head[3] != 0) /* not the first packet of a command */
            continue;
        const struct sql_clue clue = read_command(x, call_take(&rest, s->skipped));
        first = first.rank == SQL_NO_CLUE ? clue : first;
        work = work.rank == SQL_NO_CLUE && sql_clue_is_work(&clue) ? clue : work;
    }
    if (begins)
        sql_name_write(w, &first, &work);
    w->is_partial = sql_is_within_message(s);
    return CALL_FOLLOWED;
}

static const struct call_protocol *see_reply(void *state, struct muster_bytes *data)
{
    struct mysql_stream *s = state;
    if (s->awaits_number && data->size > HEAD + ID_SIZE && data->at[HEAD] == 0) {
        const struct sql_clue statement =
            sql_find_statement(&s->sql, muster_text_bytes(LATEST_STATEMENT));
        sql_keep_statement(&s->sql, (struct muster_bytes){data->at + HEAD + 1, ID_SIZE},
                           &statement);
    }
    s->awaits_number = false;
    return NULL;
}

const struct call_protocol mysql_calls = {see_write, see_reply, .forget = sql_forget};
