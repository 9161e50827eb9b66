/* SPDX-License-Identifier: Apache-2.0 */
/* Follows a connection of HTTP/2 without TLS, as gRPC uses it. A call is a request, or a later
 * message on its stream. Control frames are neither calls nor replies. It only observes. */
#ifndef MUSTER_SIM_WIRE_HTTP2_CALLS_H
#define MUSTER_SIM_WIRE_HTTP2_CALLS_H

#include "core/base/text.h"

struct http2_calls;

/* If the data begins with a client's preface, removes that and returns a new state, which the
 * caller passes to http2_calls_free. Otherwise returns null. */
struct http2_calls *http2_calls_open(struct muster_bytes *data);
void http2_calls_free(struct http2_calls *x); /* accepts null */

/* Takes a write of the client at a time in ns, and appends the name of the first call that it
 * begins. Returns whether the latest named call needs another write. */
bool http2_calls_write(struct http2_calls *x, struct muster_text *name, struct muster_bytes data,
                       int64_t now);
/* Takes the next data of the server. */
void http2_calls_receive(struct http2_calls *x, struct muster_bytes data);
/* The stream of the latest named call; 0: there has been none. */
uint32_t http2_calls_latest(const struct http2_calls *x);
/* Whether the next data of the server has a message on a stream, or its end. Changes nothing. */
bool http2_calls_is_reply(const struct http2_calls *x, uint32_t stream, struct muster_bytes data);

#endif
