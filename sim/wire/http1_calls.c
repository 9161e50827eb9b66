/* SPDX-License-Identifier: Apache-2.0 */
/* Follows a client of HTTP/1, up to an upgrade: see call_protocol.h. */
#include "sim/supervisor/http_status.h"
#include "sim/supervisor/net/http_stream.h"
#include "sim/wire/call_protocol.h"

#define SWITCHING_PROTOCOLS 101

struct http1_stream {
    bool has_begun;
    struct sv_http_stream requests;
    bool wants_http2;               /* the latest request asks for it, and has no answer yet */
    struct sv_http_stream response; /* while it does */
};
static_assert(sizeof(struct http1_stream) <= CALL_STATE_SIZE);

static bool asks_for_http2(struct muster_bytes head)
{
    struct muster_bytes line, field;
    while (muster_text_split(&head, '\n', &line) && line.size > 1)
        if (muster_text_split(&line, ':', &field) && word_listed(field, "UPGRADE "))
            return memmem(line.at, line.size, "h2c", strlen("h2c")) != NULL;
    return false;
}

static enum call_verdict see_write(const struct call_protocol *, void *state, struct call_write *w)
{
    struct http1_stream *s = state;
    const bool begins = sv_http_is_at_request(&s->requests, 'A');
    const bool is_named = begins && call_name_http_request(&w->name, w->data);
    if (begins && !is_named && !s->has_begun)
        return CALL_DECLINED;
    /* Without a line's end it may only look like HTTP, and never get any further. */
    if (is_named && !memchr(w->data.at, '\n', w->data.size)) {
        w->is_open = true;
        return CALL_LAST;
    }
    for (struct muster_bytes rest = w->data; rest.size > 0;)
        call_take(&rest, sv_http_read_request(&s->requests, (const char *)rest.at, rest.size));
    if (s->requests.part >= HTTP_TLS) /* as after an upgrade */
        return begins && !is_named ? CALL_DECLINED : CALL_LAST;
    if (begins && !is_named)
        call_name_other(&w->name, w->data);
    if (is_named) {
        s->wants_http2 = asks_for_http2(w->data);
        s->response = (struct sv_http_stream){0};
    }
    s->has_begun = true;
    w->is_partial = !sv_http_is_at_request(&s->requests, 'A');
    return CALL_FOLLOWED;
}

/* The server's frames follow its status 101 at once, before the client's preface. */
static const struct call_protocol *see_reply(void *state, struct muster_bytes *data)
{
    struct http1_stream *s = state;
    struct sv_http_stream *r = &s->response;
    while (s->wants_http2 && data->size > 0) {
        const char c = (char)*call_take(data, 1).at;
        const enum sv_http_part before = r->part;
        sv_http_read_response(r, c);
        if (r->part != HTTP_OTHER)
            continue;
        if (before != HTTP_OTHER)
            s->wants_http2 = http_status_of(r->line, strlen(r->line)) == SWITCHING_PROTOCOLS;
        else if (strcmp(r->line, "\r\n") == 0)
            return &upgraded_http2_calls;
    }
    return NULL;
}

const struct call_protocol http1_calls = {see_write, see_reply};
