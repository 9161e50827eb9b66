/* SPDX-License-Identifier: Apache-2.0 */
/* What a command says: to its client, and to the replicas. */
#include "sim/redis/call.h"

#include <assert.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

/* --- replies --- */

void muster_reply_quote(char *to, size_t most, struct muster_bytes part)
{
    size_t i = 0;
    for (; i < part.size && i < most && part.at[i]; i++)
        to[i] = part.at[i] == '\r' || part.at[i] == '\n' ? ' ' : (char)part.at[i];
    to[i] = '\0';
}

void muster_reply_fill(char text[MUSTER_REPLY_LINE], const char *format, struct muster_bytes part)
{
    char quoted[MUSTER_REPLY_PART + 1];
    muster_reply_quote(quoted, MUSTER_REPLY_PART, part);
    const char *hole = strstr(format, "%s");
    assert(hole);
    int used = snprintf(text, MUSTER_REPLY_LINE, "%.*s%s%s", (int)(hole - format), format, quoted,
                        hole + 2);
    assert(used > 0 && used < MUSTER_REPLY_LINE);
}

bool muster_reply_errorf(struct muster_call *c, const char *format, struct muster_bytes part)
{
    char text[MUSTER_REPLY_LINE];
    while (part.size > 0 && (part.at[part.size - 1] == '\r' || part.at[part.size - 1] == '\n') &&
           strcmp(format + strlen(format) - 2, "%s") == 0)
        part.size--;
    muster_reply_fill(text, format, part);
    return muster_reply_error(c, text);
}

bool muster_reply_errorf2(struct muster_call *c, const char *format, struct muster_bytes first,
                          struct muster_bytes second)
{
    char texts[2][MUSTER_REPLY_PART + 1];
    char line[MUSTER_REPLY_LINE];
    muster_reply_quote(texts[0], MUSTER_REPLY_PART, first);
    muster_reply_quote(texts[1], MUSTER_REPLY_PART, second);
    const char *hole = strstr(format, "%s");
    const char *next = strstr(hole + 2, "%s");
    (void)snprintf(line, sizeof(line), "%.*s%s%.*s%s%s", (int)(hole - format), format, texts[0],
                   (int)(next - hole - 2), hole + 2, texts[1], next + 2);
    return muster_reply_error(c, line);
}

void muster_reply_flat(struct muster_call *c, struct muster_bytes flat)
{
    struct muster_flat_writer *w = c->reply;
    if (w->full || flat.size > w->size - w->used) {
        w->full = true;
        return;
    }
    memcpy(w->at + w->used, flat.at, flat.size);
    w->used += flat.size;
}

void muster_reply_boolean(struct muster_call *c, bool v)
{
    if (c->protocol == 3)
        muster_flat_bytes(c->reply, (enum muster_flat_type)MUSTER_REPLY_BOOLEAN, v ? "t" : "f", 1);
    else
        muster_reply_integer(c, v);
}

void muster_reply_ok(struct muster_call *c)
{
    muster_flat_bytes(c->reply, MUSTER_FLAT_STATUS, "OK", 2);
}

void muster_reply_many(struct muster_call *c, enum muster_reply_type type, uint32_t count)
{
    bool knows = c->protocol == 3;
    enum muster_flat_type written = knows ? (enum muster_flat_type)type : MUSTER_FLAT_ARRAY;
    (void)muster_flat_put_head(c->reply, written, count, 0);
}

void muster_reply_no_array(struct muster_call *c)
{
    enum muster_flat_type type =
        c->protocol == 2 ? (enum muster_flat_type)MUSTER_REPLY_NO_ARRAY : MUSTER_FLAT_NIL;
    (void)muster_flat_put_head(c->reply, type, 0, 0);
}

/* --- replies whose size is known at their end --- */

size_t muster_reply_begin(struct muster_call *c, uint32_t type)
{
    size_t mark = c->reply->used;
    (void)muster_flat_put_head(c->reply, (enum muster_flat_type)type, 0, 0);
    return mark;
}

void muster_reply_end(struct muster_call *c, size_t mark, uint32_t length)
{
    if (!c->reply->full)
        muster_flat_put_u32(c->reply->at + mark + 1, length);
}

size_t muster_reply_begin_text(struct muster_call *c)
{
    size_t mark = muster_reply_begin(c, c->protocol == 3 ? MUSTER_REPLY_VERBATIM
                                                         : (uint32_t)MUSTER_FLAT_BULK);
    if (c->protocol == 3)
        muster_reply_print(c, "txt:");
    return mark;
}

void muster_reply_end_text(struct muster_call *c, size_t mark)
{
    muster_reply_end(c, mark, (uint32_t)(c->reply->used - mark - MUSTER_FLAT_HEAD));
}

void muster_reply_print(struct muster_call *c, const char *format, ...)
{
    struct muster_flat_writer *w = c->reply;
    size_t left = w->size - w->used;
    va_list arguments;
    va_start(arguments, format);
    int used = w->full ? -1 : vsnprintf((char *)w->at + w->used, left, format, arguments);
    va_end(arguments);
    if (used < 0 || (size_t)used >= left)
        w->full = true;
    else
        w->used += (size_t)used;
}

bool muster_argument_decimal(struct muster_call *c, uint32_t i, double *v)
{
    bool good = muster_text_decimal(c->argv[i], v);
    if (!good)
        muster_reply_error(c, "ERR value is not a valid float");
    return good;
}

bool muster_argument_count(struct muster_call *c, uint32_t i, int64_t least, const char *error,
                           int64_t *v)
{
    bool number = muster_text_integer(c->argv[i], v);
    if (number && *v >= least)
        return true;
    return muster_reply_error(c, error ? error : "ERR value is out of range, must be positive");
}

bool muster_argument_option_count(struct muster_call *c, uint32_t i, int64_t *count)
{
    if (i + 1 < c->argc && muster_text_is(c->argv[i], "count")) {
        if (!muster_argument_count(c, i + 1, 1, "ERR count should be greater than 0", count))
            return false;
        if (i + 2 == c->argc)
            return true;
    }
    return muster_reply_error(c, MUSTER_SYNTAX);
}

bool muster_argument_integer(struct muster_call *c, uint32_t i, int64_t *v)
{
    assert(i < c->argc);
    bool good = muster_text_integer(c->argv[i], v);
    if (!good)
        muster_reply_error(c, MUSTER_NOT_INTEGER);
    return good;
}

/* --- the stream --- */

static void put_entry(struct muster_flat_writer *stream, uint32_t argc,
                      const struct muster_bytes *argv)
{
    muster_flat_array(stream, argc);
    for (uint32_t i = 0; i < argc; i++)
        muster_flat_bytes(stream, MUSTER_FLAT_BULK, argv[i].at, argv[i].size);
}

static void put_select(struct muster_flat_writer *stream, uint32_t database)
{
    char room[24];
    struct muster_bytes argv[2] = {muster_text("SELECT")};
    argv[1] = muster_integer_text(database ? UINT32_MAX - database : 0, room);
    put_entry(stream, 2, argv);
}

/* Entries are of database 0, or stand between two SELECTs. */
void muster_stream_put(struct muster_redis *r, struct muster_flat_writer *stream, uint32_t argc,
                       const struct muster_bytes *argv)
{
    if (!stream)
        return;
    if (r->database)
        put_select(stream, r->database);
    put_entry(stream, argc, argv);
    r->offset++;
    if (r->database)
        put_select(stream, 0);
}

void muster_stream(struct muster_call *c, uint32_t argc, const struct muster_bytes *argv)
{
    muster_stream_put(c->r, c->stream, argc, argv);
}

void muster_stream_verbatim(struct muster_call *c)
{
    muster_stream(c, c->argc, c->argv);
}

void muster_stream_expired(struct muster_redis *r, struct muster_flat_writer *stream,
                           struct muster_bytes key)
{
    const struct muster_bytes argv[2] = {muster_text("UNLINK"), key};
    muster_stream_put(r, stream, 2, argv);
}

void muster_stream_del(struct muster_redis *r, struct muster_flat_writer *stream,
                       struct muster_bytes key)
{
    const struct muster_bytes argv[2] = {muster_text("DEL"), key};
    muster_stream_put(r, stream, 2, argv);
}
