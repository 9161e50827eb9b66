/* SPDX-License-Identifier: Apache-2.0 */
/* Answers an HTTP/1.1 request with an error, as a proxy in front of the server would.
 *
 * The answer closes the connection, so only the start of a request has to be found: a write that
 * begins with a method, and is the client's first since it has received something. */
#include "sim/supervisor/net/socket_state.h"

#define GATEWAY_TIMEOUT 504

static bool begins_with(const char *data, size_t size, const char *start)
{
    return size >= strlen(start) && memcmp(data, start, strlen(start)) == 0;
}

static bool is_request(const char *data, size_t size)
{
    const char *end = memchr(data, '\n', size);
    return data[0] >= 'A' && data[0] <= 'Z' && end &&
           memmem(data, (size_t)(end - data), " HTTP/1.", strlen(" HTTP/1."));
}

static void arm_server(const struct sv_socket *client, int status)
{
    FOR_EACH_CANDIDATE (end, BY_CONNECTION, client->tcp.connection)
        if (end != client && end->tcp.connection == client->tcp.connection && !end->tcp.http.status)
            end->tcp.http = (struct sv_http){.status = status, .from = client->tcp.end};
}

static void watch_client(struct sv_socket *s, const char *data, size_t size)
{
    const struct muster_supervisor_callbacks *calls = &sv.options.callbacks;
    struct sv_http *h = &s->tcp.http;
    const bool is_idle = h->protocol == HTTP_UNKNOWN || s->tcp.received > h->received;
    if (h->protocol == HTTP_UNKNOWN)
        h->protocol = is_request(data, size)                    ? HTTP_PLAIN
                      : begins_with(data, size, "\x16\x03")     ? HTTP_TLS
                      : begins_with(data, size, "PRI * HTTP/2") ? HTTP_2
                                                                : HTTP_OTHER;
    if (h->protocol == HTTP_OTHER || (h->protocol == HTTP_PLAIN && !is_request(data, size)))
        return;
    if (h->protocol == HTTP_PLAIN && !is_idle) { /* pipelined: an answer could split another */
        h->protocol = HTTP_OTHER;
        return;
    }
    h->received = s->tcp.received;
    const char *unsupported = h->protocol == HTTP_TLS ? "TLS"
                              : h->protocol == HTTP_2 ? "HTTP/2"
                                                      : NULL;
    const int status =
        calls->proxy_status(sv.options.cookie, s->tcp.remote_node->index, unsupported);
    if (status != 0)
        arm_server(s, status);
}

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
    s->tcp.http.has_answered = s->output_ended = true;
    s->protocol->end_output(s);
}

static bool is_due(const struct sv_socket *s)
{
    return s->tcp.http.status != 0 && s->tcp.received > s->tcp.http.from && !s->output_ended;
}

bool sv_proxy_takes_output(struct sv_socket *s, const char *data, size_t size)
{
    const struct muster_supervisor_callbacks *calls = &sv.options.callbacks;
    if (s->tcp.is_client && calls->proxy_status &&
        !sv_share_network(s->tcp.remote_node, s->file.node))
        watch_client(s, data, size);
    if (is_due(s) && !begins_with(data, size, "HTTP/1.1 100"))
        answer(s);
    return s->tcp.http.has_answered;
}

size_t sv_proxy_admits(const struct sv_socket *s, size_t size)
{
    const struct sv_http *h = &s->tcp.http;
    if (h->status == 0 || (h->status == GATEWAY_TIMEOUT && !h->has_answered))
        return size;
    return h->from > s->tcp.received ? MIN(size, h->from - s->tcp.received) : 0;
}

void sv_proxy_after_input(struct sv_socket *s)
{
    if (is_due(s) && s->tcp.http.status != GATEWAY_TIMEOUT)
        answer(s);
}
