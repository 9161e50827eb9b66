/* SPDX-License-Identifier: Apache-2.0 */
/* Parses the response to one HTTP/1.1 request (RFC 9112), and skips interim responses. The result
 * does not depend on how the bytes are split into calls. */
#ifndef MUSTER_SIM_WIRE_HTTP_RESPONSE_H
#define MUSTER_SIM_WIRE_HTTP_RESPONSE_H

#include <stddef.h>
#include <stdint.h>

#define HTTP_LINE_SIZE 8192 /* the rest of a longer line is not looked at */

enum http_stage {
    RESPONSE_STATUS_LINE,
    RESPONSE_HEADERS,
    RESPONSE_BODY,
    RESPONSE_CHUNK_SIZE,
    RESPONSE_CHUNK,
    RESPONSE_CHUNK_END,
    RESPONSE_TRAILERS,
    RESPONSE_COMPLETE,
    RESPONSE_MALFORMED,
};

/* At the start when zeroed, apart from `is_of_head`. */
struct http_response {
    bool is_of_head; /* the request's method, whose response has no body */
    enum http_stage stage;
    unsigned status;               /* 0: none yet */
    char status_line[120];         /* as far as it has come, or what has come in its place */
    char location[HTTP_LINE_SIZE]; /* the first such header; empty: none */
    bool is_location_cut;          /* it was longer */
    const char *flaw;              /* why it is malformed, if its status line is not; constant */
    bool is_chunked, has_length;
    uint64_t left; /* bytes of the body or of a chunk */
    size_t used;
    char line[HTTP_LINE_SIZE];
};

/* Take bytes from the server. on_body gets the decoded parts of the body, and may be null. */
void http_response_read(struct http_response *r, const char *data, size_t size,
                        void (*on_body)(void *cookie, const char *data, size_t size), void *cookie);
/* The server has closed its end without an error, which ends a body that has no length. */
void http_response_end(struct http_response *r);

#endif
