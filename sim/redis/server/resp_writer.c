/* SPDX-License-Identifier: Apache-2.0 */
/* Replies as clients read them. Flat values and RESP say the same in the same order, so this is one
 * pass without a memory of its own. */
#include "core/flat.h"
#include "sim/redis/redis.h"
#include "sim/redis/server/resp.h"

#define HEAD_MAX 32

/* A type, a number, the end of the line. */
static void put_head(struct muster_buffer *to, char type, int64_t v)
{
    char text[HEAD_MAX], *end = text + sizeof text, *at = end;
    uint64_t n = v < 0 ? 0 - (uint64_t)v : (uint64_t)v;
    *--at = '\n';
    *--at = '\r';
    do {
        *--at = (char)('0' + n % 10);
        n /= 10;
    } while (n);
    if (v < 0)
        *--at = '-';
    *--at = type;
    muster_buffer_append(to, at, (size_t)(end - at));
}

static void put_line(struct muster_buffer *to, char type, const uint8_t *at, size_t size)
{
    muster_buffer_append(to, &type, 1);
    muster_buffer_append(to, at, size);
    muster_buffer_append(to, "\r\n", 2);
}

static void put_bulk(struct muster_buffer *to, char type, const uint8_t *at, size_t size)
{
    put_head(to, type, (int64_t)size);
    muster_buffer_append(to, at, size);
    muster_buffer_append(to, "\r\n", 2);
}

static void put_nil(struct muster_buffer *to, uint8_t protocol, const char *in_resp2)
{
    muster_buffer_append(to, protocol == 3 ? "_\r\n" : in_resp2, protocol == 3 ? 3 : 5);
}

void muster_resp_write(struct muster_buffer *to, struct muster_bytes flat, uint8_t protocol)
{
    const uint8_t *at = flat.at, *end = flat.at + flat.size;
    while (at < end) {
        uint8_t type = at[0];
        uint32_t length = muster_flat_u32(at + 1);
        const uint8_t *content = at + MUSTER_FLAT_HEAD;
        at = content;
        switch (type) {
        case MUSTER_FLAT_BULK:
        case MUSTER_REPLY_VERBATIM:
            put_bulk(to, (char)type, content, length);
            at += length;
            break;
        case MUSTER_FLAT_STATUS:
        case MUSTER_FLAT_ERROR:
        case MUSTER_REPLY_DOUBLE:
        case MUSTER_REPLY_BOOLEAN:
        case MUSTER_REPLY_BIG_NUMBER:
            put_line(to, (char)type, content, length);
            at += length;
            break;
        case MUSTER_FLAT_INTEGER:
            put_head(to, ':',
                     (int64_t)((uint64_t)muster_flat_u32(content) |
                               (uint64_t)muster_flat_u32(content + 4) << 32));
            at += length;
            break;
        case MUSTER_FLAT_NIL:
            put_nil(to, protocol, "$-1\r\n");
            break;
        case MUSTER_REPLY_NO_ARRAY:
            put_nil(to, protocol, "*-1\r\n");
            break;
        case MUSTER_REPLY_MAP:
            put_head(to, '%', length / 2);
            break;
        default: /* ARRAY, SET, PUSH */
            put_head(to, (char)type, length);
            break;
        }
    }
}

struct muster_bytes muster_resp_behind(struct muster_bytes flat)
{
    const uint8_t *at = flat.at;
    for (uint64_t left = 1; left > 0; left--) {
        uint8_t type = at[0];
        uint32_t length = muster_flat_u32(at + 1);
        bool many = type == MUSTER_FLAT_ARRAY || type == MUSTER_REPLY_MAP ||
                    type == MUSTER_REPLY_SET || type == MUSTER_REPLY_PUSH;
        at += MUSTER_FLAT_HEAD + (many ? 0 : length);
        left += many ? length : 0;
    }
    return (struct muster_bytes){at, flat.size - (size_t)(at - flat.at)};
}
