/* SPDX-License-Identifier: Apache-2.0 */
/* See call_stream.h. */
#include "sim/wire/call_stream.h"

#include "config/yaml/memory.h"
#include "sim/redis/server/resp.h"
#include "sim/supervisor/net/http_stream.h"
#include "sim/wire/call_names.h"
#include "sim/wire/http2_calls.h"
#include "trace/inline_xxhash.h"

#include <stdlib.h>

#define STATEMENTS_MAX 1024

enum { TLS_CHANGE_CIPHER = 20, TLS_HANDSHAKE = 22, TLS_MAJOR = 3 };
enum { POSTGRES_HEAD = 5, POSTGRES_MAJOR = 3, POSTGRES_SPECIAL = 1234, POSTGRES_CANCEL = 5678 };
enum { MYSQL_HEAD = 4, MYSQL_LOGIN_MIN = 36, MYSQL_FILLER = 13, MYSQL_FILLER_SIZE = 19 };
enum { COM_QUIT = 1, COM_QUERY = 3, COM_PING = 14, COM_PREPARE = 22, COM_EXECUTE, COM_CLOSE = 25 };

struct call_stream {
    enum { CALLS_OTHER, CALLS_REDIS, CALLS_HTTP, CALLS_POSTGRES, CALLS_MYSQL } protocol;
    bool has_written;
    bool is_open;       /* the next write may belong to the last request */
    int64_t written_at; /* ns */
    uint64_t skipped;   /* bytes of the current message or argument that have yet to pass */
    uint64_t arguments; /* of the current Redis command, whose lengths have yet to come */
    uint8_t head[16], head_size; /* the unfinished header of a message or argument */
    struct sv_http_stream http;
    struct http2_calls *http2; /* null: it has another protocol */
    struct muster_buffer statements; /* struct statement, for those that are prepared */
    size_t replaced;                 /* how many of them have made way for a newer one */
    char prepared[MUSTER_CALL_SIZE]; /* the name of the one whose number MySQL is about to send */
};

static uint32_t big_endian(const uint8_t *at, size_t size)
{
    return size > 0 ? big_endian(at, size - 1) << 8 | at[size - 1] : 0;
}

static uint32_t mysql_length(const uint8_t *head)
{
    return head[0] | head[1] << 8 | head[2] << 16;
}

/* Pass over the rest of a message, and collect the next header. False if the data ends first. */
static bool take_head(struct call_stream *s, struct muster_bytes *data, size_t size)
{
    s->skipped -= call_take(data, s->skipped).size;
    const struct muster_bytes part = call_take(data, size - s->head_size);
    memcpy(s->head + s->head_size, part.at, part.size);
    s->head_size = (uint8_t)((s->head_size + part.size) % size);
    return part.size > 0 && s->head_size == 0;
}

/* As much of the current message's body as the data has. */
static struct muster_bytes body_in(const struct call_stream *s, struct muster_bytes data)
{
    return call_take(&data, s->skipped);
}

/* ---- prepared statements ---- */

struct statement {
    uint64_t key;
    char name[MUSTER_CALL_SIZE];
};

static struct statement *find_statement(const struct call_stream *s, uint64_t key)
{
    struct statement *all = (void *)s->statements.at;
    for (size_t i = 0; i < s->statements.used / sizeof *all; i++)
        if (all[i].key == key)
            return &all[i];
    return NULL;
}

static void keep_statement(struct call_stream *s, struct muster_bytes id, const char *name)
{
    struct statement new = {XXH64(id.at, id.size, 0)}, *old = find_statement(s, new.key);
    memcpy(new.name, name, strlen(name) + 1);
    if (!old && s->statements.used == STATEMENTS_MAX * sizeof new)
        old = (struct statement *)(void *)s->statements.at + s->replaced++ % STATEMENTS_MAX;
    if (old)
        *old = new;
    else
        muster_buffer_append(&s->statements, &new, sizeof new);
}

static const char *statement_name(const struct call_stream *s, struct muster_bytes id)
{
    const struct statement *found = find_statement(s, XXH64(id.at, id.size, 0));
    return found ? found->name : "SQL";
}

/* Append "PREPARE" and as much of a statement's name as fits. */
static void name_preparation(struct muster_text *name, const char *statement)
{
    muster_text_add(name, "PREPARE");
    if (name->length + 1 + strlen(statement) > CALL_NAME_MAX)
        return;
    muster_text_add(name, " ");
    muster_text_add(name, statement);
}

/* ---- Redis ---- */

/* False if the line is not the header that is due. */
static bool take_redis_head(struct call_stream *s)
{
    const struct muster_bytes digits = {s->head + 1, s->head_size > 2 ? s->head_size - 2U : 0};
    uint64_t number;
    s->head_size = 0;
    if (muster_text_parse_u64(digits, &number) != 0)
        return false;
    s->skipped = s->arguments > 0 ? number + 2 : 0;
    s->arguments = s->arguments > 0 ? s->arguments - 1 : number;
    return true;
}

static void follow_redis(struct call_stream *s, struct muster_bytes data)
{
    for (bool is_valid = true; is_valid;) {
        s->skipped -= call_take(&data, s->skipped).size;
        if (data.size == 0)
            return;
        const uint8_t c = *call_take(&data, 1).at;
        is_valid = s->head_size > 0 ? s->head_size < sizeof s->head
                                    : c == (s->arguments > 0 ? '$' : '*');
        if (is_valid && c == '\n')
            is_valid = take_redis_head(s);
        else if (is_valid)
            s->head[s->head_size++] = c;
    }
    s->protocol = CALLS_OTHER;
    s->arguments = s->head_size = 0;
}

/* ---- HTTP ---- */

static void follow_http(struct call_stream *s, struct muster_bytes data)
{
    while (data.size > 0)
        call_take(&data, sv_http_read_request(&s->http, (const char *)data.at, data.size));
    if (s->http.part < HTTP_TLS)
        return;
    s->protocol = CALLS_OTHER; /* as after an upgrade */
    s->http = (struct sv_http_stream){0};
}

/* ---- PostgreSQL ---- */

static bool name_postgres_start(struct call_stream *s, struct muster_text *name,
                                struct muster_bytes data)
{
    if (data.size < 8 || big_endian(data.at, 4) != data.size)
        return false;
    const uint32_t major = big_endian(data.at + 4, 2), minor = big_endian(data.at + 6, 2);
    if (major == POSTGRES_SPECIAL)
        muster_text_add(name, minor == POSTGRES_CANCEL ? "CancelRequest" : "SSLRequest");
    if (major != POSTGRES_MAJOR || !memmem(data.at, data.size, "user", sizeof "user"))
        return name->length > 0;
    muster_text_add(name, "Startup");
    s->protocol = CALLS_POSTGRES;
    return true;
}

/* What a message says about its request. A higher rank says more. */
struct clue {
    enum { NO_CLUE, MESSAGE_TYPE, PREPARATION, BEGINNING, STATEMENT } rank;
    char name[MUSTER_CALL_SIZE];
};

static struct clue read_postgres(struct call_stream *s, uint8_t type, struct muster_bytes body)
{
    static const char *const types[UINT8_MAX + 1] = {
        ['C'] = "Close", ['D'] = "Describe", ['E'] = "Execute",  ['S'] = "Sync",
        ['c'] = "CopyDone", ['d'] = "CopyData", ['p'] = "Password"};
    struct clue clue = {STATEMENT};
    struct muster_text name = muster_text_in(clue.name, sizeof clue.name);
    struct muster_bytes first, second;
    (void)muster_text_split(&body, 0, &first);
    (void)muster_text_split(&body, 0, &second);
    if (type == 'Q' || type == 'P') {
        call_name_statement(&name, type == 'Q' ? first : second);
    } else if (type == 'B') {
        muster_text_add(&name, statement_name(s, second));
    } else {
        muster_text_add(&name, types[type] ? types[type] : "");
        clue.rank = types[type] ? MESSAGE_TYPE : NO_CLUE;
    }
    if (type == 'P')
        keep_statement(s, first, clue.name);
    if (clue.rank == STATEMENT && (type == 'P' || strcmp(clue.name, "BEGIN") == 0))
        clue.rank = type == 'P' ? PREPARATION : BEGINNING;
    return clue;
}

/* Drivers send BEGIN together with the first statement, which is the better name. */
static void follow_postgres(struct call_stream *s, struct muster_text *name,
                            struct muster_bytes data)
{
    struct clue best = {NO_CLUE};
    while (take_head(s, &data, POSTGRES_HEAD)) {
        const uint32_t length = big_endian(s->head + 1, 4);
        s->skipped = length > 4 ? length - 4 : 0;
        const struct clue clue = read_postgres(s, s->head[0], body_in(s, data));
        best = clue.rank > best.rank ? clue : best;
        s->is_open = memchr("PBDECd", s->head[0], 6);
    }
    if (best.rank == PREPARATION && !s->is_open && s->skipped == 0)
        name_preparation(name, best.name);
    else if (best.rank != NO_CLUE || s->head_size > 0)
        muster_text_add(name, best.rank != NO_CLUE ? best.name : "SQL");
}

/* ---- MySQL ---- */

static bool name_mysql_start(struct call_stream *s, struct muster_text *name,
                             struct muster_bytes data)
{
    static const uint8_t filler[MYSQL_FILLER_SIZE];
    if (s->has_written || data.size < MYSQL_LOGIN_MIN || data.at[3] != 1 ||
        mysql_length(data.at) + MYSQL_HEAD != data.size ||
        memcmp(data.at + MYSQL_FILLER, filler, sizeof filler) != 0)
        return false;
    s->protocol = data.size > MYSQL_LOGIN_MIN ? CALLS_MYSQL : CALLS_OTHER;
    muster_text_add(name, s->protocol == CALLS_MYSQL ? "Login" : "SSLRequest");
    return true;
}

static void read_mysql(struct call_stream *s, struct muster_text *name, struct muster_bytes body)
{
    const uint8_t command = body.size > 0 ? *call_take(&body, 1).at : 0;
    if (command == COM_QUERY) {
        if (body.size > 2 && body.at[0] == 0 && body.at[1] == 1) /* it has no attributes */
            call_take(&body, 2);
        call_name_statement(name, body);
    } else if (command == COM_PREPARE) {
        struct muster_text prepared = muster_text_in(s->prepared, sizeof s->prepared);
        call_name_statement(&prepared, body);
        name_preparation(name, s->prepared);
    } else if (command == COM_EXECUTE) {
        muster_text_add(name, statement_name(s, call_take(&body, 4)));
    } else if (command == COM_PING) {
        muster_text_add(name, "Ping");
    } else if (command != COM_QUIT && command != COM_CLOSE) { /* which get no reply */
        muster_text_add_number(name, "Command ", command);
    }
}

static void follow_mysql(struct call_stream *s, struct muster_text *name,
                         struct muster_bytes data)
{
    while (take_head(s, &data, MYSQL_HEAD)) {
        s->skipped = mysql_length(s->head);
        if (name->length == 0 && s->head[3] == 0) /* the first packet of a command */
            read_mysql(s, name, body_in(s, data));
    }
}

/* ---- any protocol ---- */

static bool is_tls_handshake(struct muster_bytes data)
{
    return data.size > 2 && (data.at[0] == TLS_HANDSHAKE || data.at[0] == TLS_CHANGE_CIPHER) &&
           data.at[1] == TLS_MAJOR;
}

/* Name a request of Redis, HTTP or a protocol that is not known yet, and follow it. */
static void recognize(struct call_stream *s, struct muster_text *name, struct muster_bytes data)
{
    if (name_postgres_start(s, name, data) || name_mysql_start(s, name, data))
        return;
    if (call_name_redis_command(name, data)) {
        s->protocol = CALLS_REDIS;
    } else if (call_name_http_request(name, data)) {
        /* Without a line's end it may only look like HTTP, and never get any further. */
        s->is_open = !memchr(data.at, '\n', data.size);
        s->protocol = s->is_open ? CALLS_OTHER : CALLS_HTTP;
    } else if (is_tls_handshake(data)) {
        muster_text_add(name, "TLS handshake");
    } else {
        s->is_open = true;
        call_name_other(name, data);
    }
}

static bool is_within_message(const struct call_stream *s)
{
    return s->skipped > 0 || s->arguments > 0 || s->head_size > 0 ||
           !sv_http_is_at_request(&s->http, 'A');
}

static struct muster_supervisor_request see_write(void **state, const void *bytes, size_t size,
                                                  int64_t now)
{
    struct muster_bytes data = {bytes, size};
    struct muster_supervisor_request part = {0};
    struct muster_text name = muster_text_in(part.name, sizeof part.name);
    static_assert(sizeof part.name == MUSTER_CALL_SIZE, "records hold the same names");
    assert(size > 0);
    if (!state) {
        call_name_other(&name, data);
        return part;
    }
    if (!*state)
        *state = memset(muster_memory_need(sizeof(struct call_stream)), 0,
                        sizeof(struct call_stream));
    struct call_stream *s = *state;
    if (!s->has_written && !s->http2)
        s->http2 = http2_calls_open(&data);
    if (s->http2) {
        part.is_partial = http2_calls_write(s->http2, &name, data, now);
        muster_text_add(&name, name.length == 0 && data.size < size ? "HTTP/2 preface" : "");
        return part;
    }
    const bool begins = !is_within_message(s) && (!s->is_open || now - s->written_at >= CALL_PAUSE);
    s->is_open &= !begins;
    if (s->protocol == CALLS_POSTGRES)
        follow_postgres(s, &name, data);
    else if (s->protocol == CALLS_MYSQL)
        follow_mysql(s, &name, data);
    else if (begins)
        recognize(s, &name, data);
    if (s->protocol == CALLS_REDIS)
        follow_redis(s, data);
    else if (s->protocol == CALLS_HTTP)
        follow_http(s, data);
    assert(!muster_text_is_cut(&name));
    if (!begins)
        part.name[0] = 0;
    part.is_partial = is_within_message(s) ||
                      (s->protocol == CALLS_POSTGRES && s->is_open && s->head[0] != 'd');
    s->has_written = true;
    s->written_at = now;
    return part;
}

static void see_reply(void *state, const void *bytes, size_t size)
{
    struct call_stream *s = state;
    const uint8_t *data = bytes;
    s->is_open = false;
    if (s->http2)
        http2_calls_receive(s->http2, (struct muster_bytes){data, size});
    if (s->prepared[0] && size > MYSQL_HEAD + 4 && data[MYSQL_HEAD] == 0)
        keep_statement(s, (struct muster_bytes){data + MYSQL_HEAD + 1, 4}, s->prepared);
    s->prepared[0] = 0;
}

/* 0: any data is its reply. PostgreSQL may answer parts of a query, or of a series of messages that
 * ends with Sync, before it has committed them. */
static uint32_t latest(const void *state)
{
    const struct call_stream *s = state;
    return s->http2 ? http2_calls_latest(s->http2)
                    : s->protocol == CALLS_POSTGRES && (s->head[0] == 'Q' || s->head[0] == 'S');
}

static bool is_reply(const void *state, uint32_t request, const void *data, size_t size)
{
    static const char ready_for_query[POSTGRES_HEAD] = {'Z', 0, 0, 0, 5};
    const struct call_stream *s = state;
    if (request == 0)
        return true;
    return s->http2 ? http2_calls_is_reply(s->http2, request, (struct muster_bytes){data, size})
                    : memmem(data, size, ready_for_query, sizeof ready_for_query) != NULL;
}

static void forget(void *state)
{
    struct call_stream *s = state;
    http2_calls_free(s->http2);
    free(s->statements.at);
    free(s);
}

const struct muster_supervisor_request_reader call_stream_reader = {see_write, latest, is_reply,
                                                                    see_reply, forget};
