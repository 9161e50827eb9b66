/* SPDX-License-Identifier: Apache-2.0 */
/* RESP, from and to flat values (core/flat.h). */
#include "live/redis/store_reply.h"

#include "core/base/text.h"
#include "live/port_memory.h"
#include "live/redis/store_common.h"
#include "live/reserve.h"

#include <assert.h>
#include <stdio.h>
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
    static const char denied[] = "ERR ACL failure in script: ";
    const size_t prefix = strlen(denied);
    if (type == MUSTER_FLAT_ERROR && size > prefix && memcmp(text, denied, prefix) == 0) {
        char line[TEXT_MAX];
        (void)snprintf(line, sizeof line, "NOPERM %.*s", (int)(size - prefix), text + prefix);
        muster_flat_text(reply, type, line);
    } else {
        muster_flat_bytes(reply, type, text, size);
    }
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

static void *refuse_bool(const redisReadTask *task, int)
{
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
    redisReader *reader = redisReaderCreateWithFunctions(&functions);
    if (!reader)
        return live_memory_failed(), NULL;
    reader->privdata = reply;
    reader->maxbuf = 0; /* hiredis 0.14 aborts if it cannot replace a large buffer */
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

bool store_reply_has_field(struct muster_bytes flat, const char *field, const char *text)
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
        if (muster_text_equal(name.bytes, field))
            return muster_flat_is_text(&value) && muster_text_equal(value.bytes, text);
    }
    return false;
}

/* The text of a reply of this type, else empty. */
static struct muster_bytes text_of(struct muster_bytes flat, enum muster_flat_type type)
{
    struct muster_flat_value v;
    struct muster_flat_reader r = muster_flat_reader_of(flat);
    return muster_flat_next(&r, &v) == 0 && v.type == type ? v.bytes : muster_text_bytes("");
}

bool store_reply_is_error(struct muster_bytes flat, const char *code)
{
    struct muster_bytes rest = text_of(flat, MUSTER_FLAT_ERROR);
    return muster_text_equal(muster_text_token(&rest), code);
}

static bool set_node(struct muster_store_place *node, struct muster_bytes host, uint64_t port)
{
    if (port == 0 || port > UINT16_MAX || host.size >= sizeof node->host ||
        memchr(host.at, 0, host.size) || muster_text_equal(host, "?"))
        return false;
    *node = (struct muster_store_place){.port = (uint16_t)port};
    memcpy(node->host, host.at, host.size);
    return true;
}

bool store_reply_redirect(struct muster_bytes flat, struct muster_store_place *ret_node)
{
    struct muster_bytes rest = text_of(flat, MUSTER_FLAT_ERROR);
    const struct muster_bytes code = muster_text_token(&rest);
    uint64_t number;
    if (!muster_text_equal(code, "MOVED") && !muster_text_equal(code, "ASK"))
        return false;
    (void)muster_text_token(&rest);                              /* the slot */
    const struct muster_bytes target = muster_text_token(&rest); /* IPv6 has no brackets here */
    const uint8_t *colon = target.size > 0 ? memrchr(target.at, ':', target.size) : NULL;
    if (!colon)
        return false;
    const struct muster_bytes host = {target.at, (size_t)(colon - target.at)},
                              port = {colon + 1, target.size - host.size - 1};
    return muster_text_parse_u64(port, &number) == 0 && set_node(ret_node, host, number);
}

/* Only the array of a node begins with a host (or nil) and an integer. */
static bool read_node(struct muster_flat_reader r, struct muster_store_place *node)
{
    struct muster_flat_value host, port;
    if (muster_flat_next(&r, &host) != 0 || muster_flat_next(&r, &port) != 0 ||
        port.type != MUSTER_FLAT_INTEGER)
        return false;
    if (host.type == MUSTER_FLAT_NIL)
        return set_node(node, muster_text_bytes(""), (uint64_t)port.integer);
    return host.type == MUSTER_FLAT_BULK && set_node(node, host.bytes, (uint64_t)port.integer);
}

uint32_t store_reply_nodes(struct muster_bytes flat, struct muster_store_place *node, uint32_t most)
{
    struct muster_flat_value v;
    struct muster_flat_reader r = muster_flat_reader_of(flat);
    uint32_t count = 0;
    while (count < most && muster_flat_next(&r, &v) == 0) {
        if (v.type != MUSTER_FLAT_ARRAY || v.count < 2 || !read_node(r, &node[count]))
            continue;
        uint32_t same = 0;
        while (node[same].port != node[count].port ||
               strcmp(node[same].host, node[count].host) != 0)
            same++;
        count += same == count;
    }
    return count;
}

static struct muster_bytes info_value(struct muster_bytes info, const char *label)
{
    const uint8_t *at = memmem(info.at, info.size, label, strlen(label));
    const uint8_t *end = at ? memchr(at, '\r', info.size - (size_t)(at - info.at)) : NULL;
    if (!end)
        return muster_text_bytes("");
    at += strlen(label);
    return (struct muster_bytes){at, (size_t)(end - at)};
}

struct muster_bytes store_reply_eviction(struct muster_bytes flat)
{
    const struct muster_bytes info = text_of(flat, MUSTER_FLAT_BULK);
    struct muster_bytes policy = info_value(info, "\nmaxmemory_policy:");
    if (muster_text_equal(policy, "noeviction") ||
        muster_text_equal(info_value(info, "\nmaxmemory:"), "0"))
        policy.size = 0;
    return policy;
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
