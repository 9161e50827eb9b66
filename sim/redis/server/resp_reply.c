/* SPDX-License-Identifier: Apache-2.0 */
/* Reads replies as a client does, for a program that listens in on a connection. */
#include "sim/redis/server/resp.h"

#include "core/base/text.h"

/* Take a line without its end. False if it has not come completely. */
static bool take_line(struct muster_bytes *input, struct muster_bytes *ret_line)
{
    const uint8_t *end = input->size > 0 ? memmem(input->at, input->size, "\r\n", 2) : NULL;
    if (!end)
        return false;
    *ret_line = (struct muster_bytes){input->at, (size_t)(end - input->at)};
    *input = (struct muster_bytes){end + 2, input->size - ret_line->size - 2};
    return true;
}

static void put_text(struct muster_flat_writer *to, enum muster_flat_type type,
                     struct muster_bytes text, size_t kept)
{
    muster_flat_bytes(to, type, text.at, text.size < kept ? text.size : kept);
}

static int put_integer(struct muster_flat_writer *to, struct muster_bytes text)
{
    const bool negative = text.size > 0 && text.at[0] == '-';
    uint64_t value;
    if (muster_text_parse_u64((struct muster_bytes){text.at + negative, text.size - negative},
                              &value) != 0)
        return MUSTER_E_CORRUPT;
    muster_flat_integer(to, (int64_t)(negative ? 0 - value : value));
    return 0;
}

/* A text or a collection, whose line says how long it is. *missing: values still to be read. */
static int read_counted(uint8_t type, struct muster_bytes head, struct muster_bytes *input,
                        struct muster_flat_writer *to, uint64_t *missing, size_t kept)
{
    uint64_t length;
    if (muster_text_equal(head, "-1")) {
        muster_flat_nil(to);
        return 0;
    }
    if (muster_text_parse_u64(head, &length) != 0 || length > INT32_MAX)
        return MUSTER_E_CORRUPT;
    if (type != '$' && type != '=' && type != '!') {
        length *= type == '%' ? 2 : 1;
        muster_flat_array(to, (uint32_t)length);
        *missing += length;
        return 0;
    }
    if (input->size < length + 2)
        return MUSTER_E_NOTFOUND;
    put_text(to, type == '!' ? MUSTER_FLAT_ERROR : MUSTER_FLAT_BULK,
             (struct muster_bytes){input->at, length}, kept);
    *input = (struct muster_bytes){input->at + length + 2, input->size - length - 2};
    return 0;
}

static int read_value(struct muster_bytes *input, struct muster_flat_writer *to, uint64_t *missing,
                      size_t kept)
{
    struct muster_bytes line;
    if (!take_line(input, &line))
        return MUSTER_E_NOTFOUND;
    if (line.size == 0)
        return MUSTER_E_CORRUPT;
    const struct muster_bytes rest = {line.at + 1, line.size - 1};
    switch (line.at[0]) {
    case '+':
        put_text(to, MUSTER_FLAT_STATUS, rest, kept);
        return 0;
    case '-':
        put_text(to, MUSTER_FLAT_ERROR, rest, kept);
        return 0;
    case ',':
    case '(':
    case '#':
        put_text(to, MUSTER_FLAT_BULK, rest, kept);
        return 0;
    case '_':
        muster_flat_nil(to);
        return 0;
    case ':':
        return put_integer(to, rest);
    case '$':
    case '=':
    case '!':
    case '*':
    case '~':
    case '>':
    case '%':
        return read_counted(line.at[0], rest, input, to, missing, kept);
    default:
        return MUSTER_E_CORRUPT;
    }
}

int muster_resp_read_reply_keeping(struct muster_bytes input, size_t kept,
                                   struct muster_flat_writer *to, size_t *ret_size)
{
    struct muster_bytes left = input;
    for (uint64_t missing = 1; missing > 0; missing--) {
        const int error = read_value(&left, to, &missing, kept);
        if (error)
            return error;
    }
    *ret_size = input.size - left.size;
    return 0;
}

int muster_resp_read_reply(struct muster_bytes input, struct muster_flat_writer *to,
                           size_t *ret_size)
{
    return muster_resp_read_reply_keeping(input, MUSTER_RESP_TEXT_KEPT, to, ret_size);
}
