/* SPDX-License-Identifier: Apache-2.0 */
/* Answers an HTTP/1.1 request with an error, as a proxy in front of the server would.
 *
 * The client's end finds the start of a request, and the server's end answers it and closes the
 * connection. While a fault applies, each end holds back the few bytes that it cannot judge yet. */
#include "sim/supervisor/net/socket_state.h"

#define GATEWAY_TIMEOUT 504

/* ---- the client's end ---- */

static int status_for(const struct sv_socket *client, const char *unsupported)
{
    return sv.options.callbacks.proxy_status(sv.options.cookie, client->tcp.remote_node->index,
                                             unsupported);
}

static void arm_server(const struct sv_socket *client, int status, uint64_t from)
{
    FOR_EACH_CANDIDATE (end, BY_CONNECTION, client->tcp.connection)
        if (end != client && end->tcp.connection == client->tcp.connection && !end->tcp.http.status)
            end->tcp.http = (struct sv_http){.status = status, .from = from};
}

static void begin_request(struct sv_socket *s)
{
    struct sv_http *h = &s->tcp.http;
    if (h->has_requested && s->tcp.received == h->received)
        h->written.part = HTTP_OTHER; /* pipelined: an answer could split another */
    h->has_requested = true;
    h->received = s->tcp.received;
    h->pending = h->written.part < HTTP_TLS ? status_for(s, NULL) : 0;
}

static size_t count_held(const struct sv_http *h)
{
    return h->pending && sv_http_is_undecided(&h->written) ? h->written.used : 0;
}

static void send_requests(struct sv_socket *s, const char *data, size_t size)
{
    struct sv_http *h = &s->tcp.http;
    const struct sv_http before = *h;
    for (size_t at = 0, taken; at < size; at += taken) {
        const bool begins = sv_http_is_at_request(&h->written, data[at]);
        taken = sv_http_read_request(&h->written, data + at, size - at);
        if (begins)
            begin_request(s);
        if (h->pending && sv_http_is_request(&h->written)) {
            arm_server(s, h->pending, s->tcp.end + sv_tls_pending(s) + at);
            h->pending = 0;
        }
    }
    if (h->written.part == HTTP_TLS || h->written.part == HTTP_2)
        (void)status_for(s, h->written.part == HTTP_TLS ? "TLS" : "HTTP/2");
    if (count_held(h) >= size)
        return;
    if (count_held(&before) > 0)
        sv_tcp_write(s, before.written.line, count_held(&before));
    sv_tcp_write(s, data, size - count_held(h));
}

/* ---- the server's end ---- */

static void answer(struct sv_socket *s)
{
    const int status = s->tcp.http.status;
    char text[128];
    const int size = snprintf(text, sizeof text,
                              "HTTP/1.1 %d %s\r\nContent-Length: 0\r\nConnection: close\r\n\r\n",
                              status,
                              status == GATEWAY_TIMEOUT ? "Gateway Timeout"
                              : status == 429           ? "Too Many Requests"
                                                        : "Service Unavailable");
    sv_tcp_write(s, text, (size_t)size);
    sv_tls_finish(s);
    s->tcp.http.has_answered = s->output_ended = true;
    s->protocol->end_output(s);
}

static bool is_due(const struct sv_socket *s)
{
    return s->tcp.http.status != 0 && s->tcp.received > s->tcp.http.from && !s->output_ended;
}

/* Interim responses pass, and the final one is replaced. */
static void send_responses(struct sv_socket *s, const char *data, size_t size)
{
    struct sv_http_stream *written = &s->tcp.http.written;
    for (size_t at = 0; at < size && written->part != HTTP_OTHER;) {
        const size_t start = at;
        const enum sv_http_part part = written->part;
        while (at < size && written->part == part)
            sv_http_read_response(written, data[at++]);
        if (part == HTTP_HEADERS)
            sv_tcp_write(s, data + start, at - start);
        else if (written->part == HTTP_HEADERS)
            sv_tcp_write(s, written->line, written->used);
    }
    if (written->part == HTTP_OTHER)
        answer(s);
}

bool sv_proxy_takes_output(struct sv_socket *s, const char *data, size_t size)
{
    if (s->tcp.is_client && sv.options.callbacks.proxy_status &&
        !sv_share_network(s->tcp.remote_node, s->file.node))
        send_requests(s, data, size);
    else if (is_due(s))
        send_responses(s, data, size);
    else
        return s->tcp.http.has_answered;
    return true;
}

size_t sv_proxy_admits(const struct sv_socket *s, size_t size)
{
    const struct sv_http *h = &s->tcp.http;
    if (h->status == 0 || h->status == GATEWAY_TIMEOUT)
        return size;
    return h->from > s->tcp.received ? MIN(size, h->from - s->tcp.received) : 0;
}

void sv_proxy_after_input(struct sv_socket *s)
{
    if (is_due(s) && s->tcp.http.status != GATEWAY_TIMEOUT)
        answer(s);
}
