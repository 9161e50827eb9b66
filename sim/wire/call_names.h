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
/* The first words of a statement, or "SQL". */
void call_name_statement(struct muster_text *name, struct muster_bytes sql);
/* The verb of a line, or else the magnitude of the size. The data is not empty. */
void call_name_other(struct muster_text *name, struct muster_bytes data);

/* Remove so many bytes from the start of *rest, or all that it has, and return them. */
static inline struct muster_bytes call_take(struct muster_bytes *rest, uint64_t size)
{
    const struct muster_bytes head = {rest->at, size < rest->size ? (size_t)size : rest->size};
    rest->at += head.size;
    rest->size -= head.size;
    return head;
}

#endif
