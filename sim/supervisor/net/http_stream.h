/* SPDX-License-Identifier: Apache-2.0 */
/* Finds where messages begin in one direction of an HTTP/1.1 connection (RFC 9112). The result does
 * not depend on how the bytes are split into calls. */
#ifndef MUSTER_SIM_SUPERVISOR_NET_HTTP_STREAM_H
#define MUSTER_SIM_SUPERVISOR_NET_HTTP_STREAM_H

#include <stddef.h>
#include <stdint.h>

#define HTTP_LINE_KEPT 64 /* bytes */

enum sv_http_part {
    HTTP_FIRST_LINE,
    HTTP_HEADERS,
    HTTP_CHUNK_SIZE,
    HTTP_TRAILERS,
    /* These last for the rest of the stream. */
    HTTP_TLS,
    HTTP_2,
    HTTP_OTHER,
};

/* At the start when zeroed. */
struct sv_http_stream {
    enum sv_http_part part;
    uint64_t skipped; /* bytes of a body that have yet to pass, before that part */
    uint64_t content_length;
    bool is_chunked;
    uint8_t version_matched; /* bytes of " HTTP/1." in a request line */
    uint8_t used;
    char line[HTTP_LINE_KEPT]; /* the start of the unfinished line, as a string */
};

/* Whether this byte, as the next of a client, would be the first of a request. */
bool sv_http_is_at_request(const struct sv_http_stream *s, char next);
/* Take bytes of a client, up to the start of a further request. Returns how many: at least 1. */
size_t sv_http_read_request(struct sv_http_stream *s, const char *data, size_t size);
/* Whether the unfinished first line is too short to tell a request from another protocol. `line`
 * then has all of it. */
bool sv_http_is_undecided(const struct sv_http_stream *s);
/* Whether the current message is known to be a request. */
bool sv_http_is_request(const struct sv_http_stream *s);

/* Take a byte of a server that begins to respond. `part` is then HTTP_FIRST_LINE while `line` holds
 * too little to tell, HTTP_HEADERS within an interim response, and HTTP_OTHER in a final one. */
void sv_http_read_response(struct sv_http_stream *s, char c);

#endif
