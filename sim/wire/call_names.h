/* SPDX-License-Identifier: Apache-2.0 */
/* Names a request from its first bytes: "SET", "POST /orders", "INSERT INTO jobs". A name is
 * printable ASCII, and has no arguments, literals or ids. Any input may be cut off anywhere.
 *
 * Each function appends to an empty text with room for MUSTER_CALL_SIZE bytes. */
#ifndef MUSTER_SIM_WIRE_CALL_NAMES_H
#define MUSTER_SIM_WIRE_CALL_NAMES_H

#include "core/base/text.h"
#include "sim/match/call_patterns.h"
#include "trace/record.h"

#define CALL_NAME_MAX (MUSTER_CALL_SIZE - 1 - CALL_POSITION_ROOM) /* bytes */
#define CALL_PAUSE    (20 * (int64_t)MUSTER_MILLISECOND) /* between requests that get no reply */

/* What names a request in any version of HTTP. Any part may be empty. */
struct call_http_request {
    struct muster_bytes method, target, operation;
    bool is_grpc;
};

/* Take a header or a pseudo-header into account. *r then points into the value. */
void call_http_take_field(struct call_http_request *r, struct muster_bytes name,
                          struct muster_bytes value);

/* False, and nothing is appended, if the data is not of that protocol. */
bool call_name_redis_command(struct muster_text *name, struct muster_bytes data);
bool call_name_http_request(struct muster_text *name, struct muster_bytes data);
bool call_name_http(struct muster_text *name, const struct call_http_request *r);
/* The first words of a statement, or "SQL". The alias takes any FROM for that of the table, even
 * the one in `EXTRACT(epoch FROM x)`. */
void call_name_statement(struct muster_text *name, struct muster_text *alias,
                         struct muster_bytes sql);
/* The verb of a line, or else the magnitude of the size. The data is not empty. */
void call_name_other(struct muster_text *name, struct muster_bytes data);

/* These two add to a name that has begun, after a blank. What does not fit is left out. */
void call_add_word(struct muster_text *name, struct muster_bytes word);
/* A topic, queue or collection, with "N" for each part that is an id or may be a secret. */
void call_add_subject(struct muster_text *name, struct muster_bytes subject);
/* Whether it could be the name of a method or an operation, which only code chooses. */
bool call_is_symbol(struct muster_bytes text);

static inline bool call_begins_with(struct muster_bytes data, const char *start)
{
    return data.size >= strlen(start) && memcmp(data.at, start, strlen(start)) == 0;
}

/* Remove so many bytes from the start of *rest, or all that it has, and return them. */
static inline struct muster_bytes call_take(struct muster_bytes *rest, uint64_t size)
{
    const struct muster_bytes head = {rest->at, size < rest->size ? (size_t)size : rest->size};
    rest->at += head.size;
    rest->size -= head.size;
    return head;
}

/* Take a number of up to 8 bytes, in either byte order. 0 if it is cut off. */
static inline uint64_t call_take_big(struct muster_bytes *rest, size_t size)
{
    const struct muster_bytes bytes = call_take(rest, size);
    uint64_t value = 0;
    for (size_t i = 0; i < size && bytes.size == size; i++)
        value = value << 8 | bytes.at[i];
    return value;
}

static inline uint64_t call_take_little(struct muster_bytes *rest, size_t size)
{
    return __builtin_bswap64(call_take_big(rest, size)) >> (64 - 8 * size);
}

/* Take a big-endian length of so many bytes, and the text that it counts. Empty if that is cut. */
static inline struct muster_bytes call_take_counted(struct muster_bytes *rest, size_t size)
{
    const uint64_t length = call_take_big(rest, size);
    const struct muster_bytes text = call_take(rest, length);
    return text.size == length ? text : call_take(rest, 0);
}

#endif
