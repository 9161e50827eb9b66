/* SPDX-License-Identifier: Apache-2.0 */
/* Follows a client of PostgreSQL: see call_protocol.h. */
#include "sim/wire/sql_calls.h"

enum { HEAD = 5, MAJOR = 3, SPECIAL = 1234, CANCEL = 5678 };

static_assert(sizeof(struct sql_stream) <= CALL_STATE_SIZE);

static enum call_verdict see_start(struct sql_stream *s, struct call_write *w)
{
    struct muster_bytes rest = w->data;
    if (rest.size < 8 || call_take_big(&rest, 4) != w->data.size)
        return CALL_DECLINED;
    const uint64_t major = call_take_big(&rest, 2), minor = call_take_big(&rest, 2);
    if (major == SPECIAL) {
        muster_text_add(&w->name, minor == CANCEL ? "CancelRequest" : "SSLRequest");
        return CALL_LAST;
    }
    if (major != MAJOR || !memmem(rest.at, rest.size, "user", sizeof "user"))
        return CALL_DECLINED;
    muster_text_add(&w->name, "Startup");
    s->has_begun = true;
    return CALL_FOLLOWED;
}

static struct sql_clue read_message(struct sql_stream *s, uint8_t type, struct muster_bytes body)
{
    static const char *const types[UINT8_MAX + 1] = {
        ['C'] = "Close",    ['D'] = "Describe", ['E'] = "Execute", ['S'] = "Sync",
        ['c'] = "CopyDone", ['d'] = "CopyData", ['p'] = "Password"};
    struct muster_bytes first, second;
    (void)muster_text_split(&body, 0, &first);
    (void)muster_text_split(&body, 0, &second);
    if (type != 'Q' && type != 'P' && type != 'B')
        return types[type] ? sql_clue_of_type(types[type]) : (struct sql_clue){SQL_NO_CLUE};
    struct sql_clue clue = type == 'B' ? sql_find_statement(s, second)
                                       : sql_clue_of_statement(type == 'Q' ? first : second);
    if (type == 'P')
        sql_keep_statement(s, first, &clue);
    if (type == 'P' || strcmp(clue.name, "BEGIN") == 0)
        clue.rank = type == 'P' ? SQL_PREPARATION : SQL_BEGINNING;
    return clue;
}

/* Drivers send BEGIN or DISCARD ALL together with the first statement, which is the better name. */
static enum call_verdict see_write(const struct call_protocol *, void *state, struct call_write *w)
{
    struct sql_stream *s = state;
    struct sql_clue best = {SQL_NO_CLUE}, work = {SQL_NO_CLUE};
    const bool begins = !sql_is_within_message(s) && !w->continues;
    if (!s->has_begun)
        return see_start(s, w);
    for (struct muster_bytes data = w->data; sql_take_head(s, &data, HEAD);) {
        const uint64_t length = call_take_big(&(struct muster_bytes){s->head + 1, 4}, 4);
        struct muster_bytes rest = data;
        s->skipped = length > 4 ? length - 4 : 0;
        const struct sql_clue clue = read_message(s, s->head[0], call_take(&rest, s->skipped));
        best = clue.rank > best.rank ? clue : best;
        work = work.rank == SQL_NO_CLUE && sql_clue_is_work(&clue) ? clue : work;
        w->is_open = memchr("PBDECd", s->head[0], 6);
    }
    if (best.rank == SQL_PREPARATION && !w->is_open && s->skipped == 0)
        best = sql_clue_of_preparation(&best);
    else if (best.rank == SQL_NO_CLUE && s->head_size > 0)
        best = sql_clue_of_type("SQL");
    if (begins)
        sql_name_write(w, &best, &work);
    w->is_partial = sql_is_within_message(s) || (w->is_open && s->head[0] != 'd');
    return CALL_FOLLOWED;
}

/* The server may answer parts of a query, or of a series of messages that ends with Sync, before it
 * has committed them. */
static uint32_t latest(const void *state)
{
    const struct sql_stream *s = state;
    return s->head[0] == 'Q' || s->head[0] == 'S';
}

static bool is_reply(const void *, uint32_t, struct muster_bytes data)
{
    static const char ready_for_query[HEAD] = {'Z', 0, 0, 0, 5};
    return memmem(data.at, data.size, ready_for_query, sizeof ready_for_query) != NULL;
}

const struct call_protocol postgres_calls = {see_write, NULL, latest, is_reply, sql_forget};
