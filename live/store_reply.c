/* SPDX-License-Identifier: Apache-2.0 */
/* RESP, from and to flat values (core/flat.h). */
#include "live/store_reply.h"

#include "core/base/text.h"
#include "live/memory_or_exit.h"
#include "live/store_common.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

/* ---- replies ---- */

#if HIREDIS_MAJOR >= 1
typedef size_t array_count;
#else
typedef int array_count;
#endif

/* The value that hiredis takes for the reply: not null, unless the room was too small, or the
 * value is of RESP3. A member never asks for RESP3, and hiredis 0.14 refuses it by itself. */
static void *written(const redisReadTask *task)
{
    struct muster_flat_writer *reply = task->privdata;
    bool is_resp2 = task->type == REDIS_REPLY_STRING || task->type == REDIS_REPLY_ARRAY ||
                    task->type == REDIS_REPLY_INTEGER || task->type == REDIS_REPLY_STATUS ||
                    task->type == REDIS_REPLY_ERROR;
    return is_resp2 && !reply->full ? reply : NULL;
}

static void *put_string(const redisReadTask *task, char *text, size_t size)
{
    struct muster_flat_writer *reply = task->privdata;
    enum muster_flat_type type = task->type == REDIS_REPLY_ERROR    ? MUSTER_FLAT_ERROR
                                 : task->type == REDIS_REPLY_STATUS ? MUSTER_FLAT_STATUS
                                                                    : MUSTER_FLAT_BULK;
    muster_flat_bytes(reply, type, text, size);
    return written(task);
}

static void *put_integer(const redisReadTask *task, long long value)
{
    struct muster_flat_writer *reply = task->privdata;
    muster_flat_integer(reply, value);
    return written(task);
}

static void *put_nil(const redisReadTask *task)
{
    struct muster_flat_writer *reply = task->privdata;
    muster_flat_nil(reply);
    return written(task);
}

static void *put_array(const redisReadTask *task, array_count count)
{
    struct muster_flat_writer *reply = task->privdata;
    uint32_t depth = 1;
    for (const redisReadTask *t = task->parent; t; t = t->parent)
        depth++;
    assert((uint64_t)count <= UINT32_MAX); /* the limit of hiredis */
    muster_flat_array(reply, (uint32_t)count);
    if (count > 0 && depth == MUSTER_STORE_NESTING_MAX)
        reply->full = true;
    return written(task);
}

#if HIREDIS_MAJOR >= 1
/* Without these two, hiredis would skip such a value and report success. */
static void *refuse_double(const redisReadTask *task, double value, char *text, size_t size)
{
    (void)value, (void)text, (void)size;
    return written(task);
}

static void *refuse_bool(const redisReadTask *task, int value)
{
    (void)value;
    return written(task);
}
#endif

static void forget(void *reply)
{
    (void)reply; /* the reply is not on the heap */
}

redisReader *store_reply_reader(struct muster_flat_writer *reply)
{
    static redisReplyObjectFunctions functions = {
        .createString = put_string,
        .createArray = put_array,
        .createInteger = put_integer,
        .createNil = put_nil,
        .freeObject = forget,
#if HIREDIS_MAJOR >= 1
        .createDouble = refuse_double,
        .createBool = refuse_bool,
#endif
    };
    redisReader *reader = live_need(redisReaderCreateWithFunctions(&functions));
    reader->privdata = reply;
    return reader;
}

const char *store_reply_error(const redisReader *reader)
{
    const struct muster_flat_writer *reply = reader->privdata;
    if (reply->full)
        return "a reply too long or nested too deep";
    /* hiredis takes every refusal of a value for a lack of memory. */
    return reader->err == REDIS_ERR_OOM ? "Protocol error, a reply in RESP3" : reader->errstr;
}

enum store_push store_reply_push(struct muster_bytes flat)
{
    struct muster_flat_value kind, channel, last;
    struct muster_flat_reader r = muster_flat_reader_of(flat);
    if (muster_flat_next(&r, &kind) != 0 || kind.count != 3 || muster_flat_next(&r, &kind) != 0 ||
        muster_flat_next(&r, &channel) != 0 || muster_flat_next(&r, &last) != 0 ||
        kind.type != MUSTER_FLAT_BULK || channel.type != MUSTER_FLAT_BULK)
        return STORE_PUSH_NONE;
    if (last.type == MUSTER_FLAT_BULK && muster_text_equal(kind.bytes, "message"))
        return STORE_PUSH_MESSAGE;
    if (last.type == MUSTER_FLAT_INTEGER && muster_text_equal(kind.bytes, "subscribe"))
        return STORE_PUSH_CONFIRMATION;
    return STORE_PUSH_NONE;
}

bool store_reply_is_replica(struct muster_bytes flat)
{
    struct muster_flat_value v;
    struct muster_flat_reader r = muster_flat_reader_of(flat);
    if (muster_flat_next(&r, &v) != 0 || v.type != MUSTER_FLAT_ARRAY)
        return false;
    for (uint32_t i = 0; i + 1 < v.count; i += 2) { /* pairs of name and value */
        struct muster_flat_value name, value;
        struct muster_flat_reader at;
        if (muster_flat_next(&r, &name) != 0 || !muster_flat_is_text(&name))
            return false;
        at = r;
        if (muster_flat_skip(&r) != 0 || muster_flat_next(&at, &value) != 0)
            return false;
        if (muster_text_equal(name.bytes, "role"))
            return muster_flat_is_text(&value) && (muster_text_equal(value.bytes, "replica") ||
                                                   muster_text_equal(value.bytes, "slave"));
    }
    return false;
}

struct muster_bytes store_reply_harmless(struct muster_bytes text, const char *password)
{
    static const char arguments[] = ", with args beginning with:";
    const uint8_t *at = memmem(text.at, text.size, arguments, strlen(arguments));
    if (at)
        text.size = (size_t)(at - text.at);
    at = password[0] ? memmem(text.at, text.size, password, strlen(password)) : NULL;
    if (at)
        text.size = (size_t)(at - text.at);
    return text;
}

/* ---- commands ---- */

char *store_reply_command(struct muster_bytes argv, size_t *ret_size)
{
    struct muster_flat_value v;
    struct muster_flat_reader r = muster_flat_reader_of(argv);
    if (muster_flat_next(&r, &v) != 0 || v.count == 0 || v.count > argv.size / MUSTER_FLAT_HEAD)
        return NULL;
    uint32_t count = v.count, got = 0;
    const char **argument = live_alloc(count * sizeof *argument);
    size_t *size = live_alloc(count * sizeof *size);
    for (; got < count && muster_flat_next(&r, &v) == 0 && v.type == MUSTER_FLAT_BULK; got++) {
        argument[got] = (const char *)v.bytes.at;
        size[got] = v.bytes.size;
    }
    char *command = NULL;
    if (got == count && r.left.size == 0)
        *ret_size = (size_t)redisFormatCommandArgv(&command, (int)count, argument, size);
    free(argument);
    free(size);
    return command;
}
