/* SPDX-License-Identifier: Apache-2.0 */
/* TCP with the timers of Linux: handshake, acknowledgments, flow control, go-back-N retransmission
 * with exponential backoff, keepalive, FIN and RST. Each end knows only what packets tell it.
 * There is no congestion control or delayed ACK.
 *
 * With `realistic_tcp`, the seed splits and coalesces the data between two nodes, and a closed
 * connection holds its port in TIME_WAIT. */
#include "sim/supervisor/net/socket_state.h"

#define SYN_TIMEOUT     SECOND
#define DATA_TIMEOUT    (200 * MILLISECOND) /* TCP_RTO_MIN */
#define TIMEOUT_MAX     (120 * SECOND)      /* TCP_RTO_MAX */
#define DATA_RETRIES    15                  /* net.ipv4.tcp_retries2 */
#define SYN_ACK_RETRIES 5                   /* net.ipv4.tcp_synack_retries */
#define ORPHAN_RETRIES  8                   /* net.ipv4.tcp_orphan_retries */
#define FIN_TIMEOUT     (60 * SECOND)       /* net.ipv4.tcp_fin_timeout */
#define INITIAL_WINDOW  10                  /* packets: TCP_INIT_CWND */
#define SPLITS_MAX      3                   /* of one transmission; each may cost a read */
#define HEADER_BYTES    8                   /* short reads often end within a length prefix */
#define GAP_MIN         (12 * MICROSECOND)  /* between its parts: a segment at 1 Gbit/s */
#define GAP_MAX         (200 * MICROSECOND)

enum { SYN = 1, FIN = 2, RST = 4, PROBE = 8, FROM_CLIENT = 16 }; /* a probe asks for an ACK */

static void on_packet(const struct sv_packet *p, const char *data);

static int64_t local_time(const struct sv_socket *s)
{
    return sv_read_clock(s->file.node, CLOCK_MONOTONIC);
}

static bool is_opening(const struct sv_socket *s)
{
    return s->state == CONNECTING || s->state == ACCEPTING;
}

static bool is_active(const struct sv_socket *s)
{
    return s->protocol == &sv_tcp && (s->state == CONNECTED || is_opening(s));
}

static bool is_outstanding(const struct sv_socket *s)
{
    return is_opening(s) || s->tcp.acknowledged < s->tcp.end + s->output_ended;
}

/* ---- Sending ---- */

static uint64_t window_end(const struct sv_socket *s)
{
    const size_t capacity = sv_socket_capacity(s, false);
    const size_t unread = s->input_bytes + s->tcp.fault.held.size;
    return MAX(s->tcp.received + capacity - MIN(unread, capacity), s->tcp.advertised);
}

static void transmit(struct sv_socket *s, unsigned flags, size_t size)
{
    struct sv_tcp *c = &s->tcp;
    const struct sv_packet p = {
        .route = {s->file.node, c->remote_node, s->local, s->remote},
        .arrive = on_packet,
        .size = size,
        .flags = flags | (c->is_client ? FROM_CLIENT : 0),
        .connection = c->connection,
        .sequence = c->sent,
        .acknowledged = c->received,
        .limit = window_end(s),
        .sent_at = sv_now(),
        .echo = c->echo,
    };
    const char *data = size ? c->output.at + c->output.start + (c->sent - c->acknowledged) : NULL;
    c->advertised = p.limit;
    c->echo = 0;
    c->burst += size > 0;
    c->closed_first |= (flags & FIN) && !c->has_fin;
    c->sent += size + ((flags & FIN) != 0);
    if (!c->is_silenced)
        c->last_arrival = sv_ip_send(&p, data, c->last_arrival);
    else
        sv_notify_packet(&p, MUSTER_SV_LOST, NULL);
}

static bool is_segmented(const struct sv_socket *s)
{
    return sv.options.realistic_tcp && !sv_share_network(s->tcp.remote_node, s->file.node);
}

/* Send some of the next `size` bytes ahead, and return how many are left. A network splits data
 * only between segments, so a small write on an idle connection arrives whole. A proxy may split it
 * anywhere. */
static size_t transmit_parts(struct sv_socket *s, size_t size)
{
    struct sv_tcp *c = &s->tcp;
    const struct muster_supervisor_callbacks *calls = &sv.options.callbacks;
    const bool is_short = size > 1 && calls->has_short_reads &&
                          !sv_share_network(c->remote_node, s->file.node) &&
                          !(c->connection & BUILTIN_CLIENT) &&
                          calls->has_short_reads(sv.options.cookie, c->remote_node->index);
    const size_t unit = is_short ? 1 : SEGMENT_MAX;
    for (int i = 0; i < SPLITS_MAX && size > unit && (is_short || is_segmented(s)); i++) {
        if (!(is_short && i == 0) && muster_random_below(&c->random, 2))
            break;
        size_t most = (size - 1) / unit;
        if (is_short && muster_random_below(&c->random, 3) == 0)
            most = MIN(most, HEADER_BYTES);
        const size_t part = unit * muster_random_between(&c->random, 1, most);
        transmit(s, 0, part);
        c->last_arrival += (int64_t)muster_random_between(&c->random, GAP_MIN, GAP_MAX);
        size -= part;
    }
    return size;
}

/* Whether the `size` bytes just written wait for the next acknowledgment, as they can because of
 * Nagle's algorithm or the congestion window. Further writes join them, up to a segment. */
static bool coalesces(struct sv_socket *s, size_t size)
{
    struct sv_tcp *c = &s->tcp;
    const uint64_t unsent = c->end - c->sent;
    if (!is_segmented(s) || s->endpoint || c->sent == c->acknowledged || unsent >= SEGMENT_MAX ||
        (s->options.no_delay && c->burst < INITIAL_WINDOW))
        return false;
    return unsent > size || muster_random_below(&c->random, 2);
}

/* Send what the peer's window allows. Returns false if that is nothing. */
static bool transmit_pending(struct sv_socket *s)
{
    const struct sv_tcp *c = &s->tcp;
    const uint64_t stop = MIN(c->end, c->limit);
    const size_t size = stop > c->sent ? stop - c->sent : 0;
    const unsigned flags = is_opening(s)                                 ? SYN
                           : s->output_ended && c->sent + size == c->end ? FIN
                                                                         : 0;
    if (size || flags)
        transmit(s, flags, transmit_parts(s, size));
    return size || flags;
}

static void disconnect(struct sv_socket *s, int error)
{
    sv_notify_end(s, error);
    if (s->is_orphan || s->state == ACCEPTING) {
        sv_socket_free(s);
        return;
    }
    s->state = DISCONNECTED;
    s->error = error;
    s->input_ended = s->output_ended = true;
    sv_event_cancel(&s->tcp.retransmission);
    sv_event_cancel(&s->tcp.keepalive);
    sv_socket_changed(s, ANY_EVENT);
}

void sv_tcp_release(struct sv_socket *s)
{
    sv_event_cancel(&s->tcp.retransmission);
    sv_event_cancel(&s->tcp.keepalive);
    sv_event_cancel(&s->tcp.fault.timer);
    sv_free(s->tcp.output.at);
    sv_free(s->tcp.fault.held.at);
    if (s->tcp.requests)
        sv.options.request_reader->forget(s->tcp.requests);
    s->tcp.requests = NULL;
    sv_tls_release(s);
}

/* ---- Timers ---- */

static int64_t user_time_left(const struct sv_socket *s, int64_t since)
{
    const int64_t timeout = s->options.user_timeout_ms * MILLISECOND;
    return timeout ? since + timeout - local_time(s) : INT64_MAX;
}

/* The estimator of RFC 6298. */
static void sample_round_trip(struct sv_tcp *c, int64_t sample)
{
    const int64_t error = sample - c->round_trip;
    c->variation += c->round_trip ? (MAX(error, -error) - c->variation) / 4 : sample / 2;
    c->round_trip += c->round_trip ? error / 8 : sample;
}

static void arm_retransmission(struct sv_socket *s)
{
    const struct sv_tcp *c = &s->tcp;
    const int64_t estimate = MIN(c->round_trip + MAX(4 * c->variation, MILLISECOND), TIMEOUT_MAX);
    const int64_t base = is_opening(s) ? SYN_TIMEOUT : MAX(estimate, DATA_TIMEOUT);
    const int64_t timeout = base << MIN(c->backoff, 10);
    const int64_t left = user_time_left(s, s->tcp.waiting_since);
    sv_event_after(&s->tcp.retransmission, s->file.node, MIN(MIN(timeout, TIMEOUT_MAX), left));
}

static int retries_allowed(const struct sv_socket *s)
{
    if (is_opening(s))
        return s->tcp.is_client ? s->options.syn_retries : SYN_ACK_RETRIES;
    return s->options.user_timeout_ms ? INT_MAX : s->is_orphan ? ORPHAN_RETRIES : DATA_RETRIES;
}

static void on_retransmission(struct sv_event *e)
{
    struct sv_socket *s = OWNER(e, sv_socket, tcp.retransmission);
    if (s->tcp.retries++ >= retries_allowed(s) || user_time_left(s, s->tcp.waiting_since) <= 0) {
        disconnect(s, ETIMEDOUT);
        return;
    }
    s->tcp.backoff++;
    s->tcp.sent = s->tcp.acknowledged;
    if (!transmit_pending(s))
        transmit(s, PROBE, 0);
    arm_retransmission(s);
}

/* After a timeout, new data waits until a retransmission has succeeded. */
static void flush(struct sv_socket *s)
{
    if (s->tcp.backoff == 0)
        transmit_pending(s);
    if (is_outstanding(s) && !s->tcp.retransmission.slot) {
        s->tcp.waiting_since = local_time(s);
        s->tcp.retransmission.fire = on_retransmission;
        arm_retransmission(s);
    }
}

static void on_keepalive(struct sv_event *e)
{
    struct sv_socket *s = OWNER(e, sv_socket, tcp.keepalive);
    const bool is_dead = s->options.user_timeout_ms
                             ? s->tcp.probes && user_time_left(s, s->tcp.heard_at) <= 0
                             : s->tcp.probes >= s->options.keepalive_count;
    if (is_outstanding(s)) /* retransmission decides, and an ACK restarts this timer */
        return;
    if (s->is_orphan) {
        disconnect(s, 0);
    } else if (is_dead) {
        transmit(s, RST, 0);
        disconnect(s, ETIMEDOUT);
    } else {
        s->tcp.probes++;
        transmit(s, PROBE, 0);
        sv_event_after(e, s->file.node, s->options.keepalive_interval * SECOND);
    }
}

/* An orphan uses the timer to stop waiting for the peer's FIN. */
void sv_tcp_update_keepalive(struct sv_socket *s)
{
    const int64_t due = s->is_orphan ? local_time(s) + FIN_TIMEOUT
                                     : s->tcp.heard_at + s->options.keepalive_idle * SECOND;
    s->tcp.keepalive.fire = on_keepalive;
    if (s->protocol != &sv_tcp || s->state != CONNECTED || !(s->options.keepalive || s->is_orphan))
        sv_event_cancel(&s->tcp.keepalive);
    else if (!s->tcp.probes || !s->tcp.keepalive.slot)
        sv_event_at_reading(&s->tcp.keepalive, s->file.node, CLOCK_MONOTONIC, due);
}

/* ---- Receiving ---- */

static void begin(struct sv_socket *s, const struct sv_route *route, uint64_t connection)
{
    sv_ip_attach(s, route);
    s->tcp.connection = connection;
    sv_socket_index(s, BY_CONNECTION, connection);
    s->tcp.remote_node = route->to;
    const int ends[] = {route->from->index, route->to->index, s->local.port, s->remote.port};
    s->tcp.random.state = sv_hash(sv.options.seed, ends, sizeof ends);
    flush(s);
}

static void on_unknown_connection(const struct sv_packet *p)
{
    const struct sv_route back = sv_ip_reverse(&p->route);
    struct sv_socket *listener =
        p->flags == (SYN | FROM_CLIENT) ? sv_ip_receiver(&p->route, &sv_tcp) : NULL;
    if (listener && listener->waiting < listener->backlog) {
        struct sv_socket *s = sv_socket_spawn(listener);
        s->tcp.echo = p->sent_at;
        sv_socket_index(s, BY_INHERITED_PORT, back.source.port);
        begin(s, &back, p->connection);
    } else if (!listener && (p->size || (p->flags & (SYN | FIN | PROBE)))) {
        sv_ip_send(&(struct sv_packet){back, on_packet, .flags = RST | (~p->flags & FROM_CLIENT),
                                       .connection = p->connection},
                   NULL, 0);
    }
}

void sv_tcp_reset(struct sv_socket *s)
{
    if (s->tcp.has_fin)
        disconnect(s, s->output_ended ? 0 : EPIPE);
    else
        disconnect(s, s->state == CONNECTING ? ECONNREFUSED : ECONNRESET);
}

static void take_acknowledgment(struct sv_socket *s, const struct sv_packet *p)
{
    struct sv_tcp *c = &s->tcp;
    const bool was_full = sv_tcp.is_full(s);
    const bool was_closed = c->limit <= c->acknowledged; /* the window; also before the handshake */
    c->heard_at = local_time(s);
    c->probes = 0;
    if (p->echo)
        sample_round_trip(c, sv_now() - p->echo);
    if (was_closed) /* a peer that answers may keep it closed for any time */
        c->retries = 0;
    if (p->acknowledged > c->acknowledged || (was_closed && p->limit > c->limit)) {
        sv_bytes_drop(&c->output, MIN(p->acknowledged - c->acknowledged, c->output.size));
        c->acknowledged = p->acknowledged;
        c->sent = MAX(c->sent, c->acknowledged);
        c->retries = c->backoff = 0;
        c->burst = 0;
        sv_event_cancel(&c->retransmission);
    }
    c->limit = p->limit;
    if (was_full && !sv_tcp.is_full(s))
        sv_socket_changed(s, POLLOUT);
}

void sv_tcp_end_input(struct sv_socket *s)
{
    s->tcp.has_fin = s->input_ended = true;
    sv_socket_changed(s, ANY_EVENT);
}

static void deliver(struct sv_socket *s, const char *data, size_t size)
{
    const size_t admitted = sv_proxy_admits(s, size);
    if (admitted > 0)
        sv_socket_enqueue(s, data, admitted);
    s->tcp.received_at = sv_now();
    sv_notify_receipt(s, s->tcp.received, data, size);
}

static void take_data(struct sv_socket *s, const struct sv_packet *p, const char *data)
{
    struct sv_tcp *c = &s->tcp;
    const uint64_t end = p->sequence + p->size;
    if (p->sequence <= c->received && end > c->received) {
        data += c->received - p->sequence;
        if (c->fault.stage == REPLY_HELD)
            sv_bytes_add(&c->fault.held, data, end - c->received);
        else
            deliver(s, data, end - c->received);
        c->received = end;
        sv_proxy_after_input(s);
    }
    if ((p->flags & FIN) && end == c->received) {
        c->received++;
        c->fault.holds_fin = c->fault.stage == REPLY_HELD;
        if (!c->fault.holds_fin)
            sv_tcp_end_input(s);
    }
}

static void on_segment(struct sv_socket *s, const struct sv_packet *p, const char *data)
{
    if (is_opening(s)) {
        s->tcp.remote_node = p->route.from; /* another may share the address that it has dialed */
        sv_notify_stream(s, MUSTER_SV_OPENED);
        sv_socket_establish(s);
    }
    take_acknowledgment(s, p);
    take_data(s, p, data);
    if (p->size || (p->flags & (SYN | FIN | PROBE))) {
        s->tcp.echo = p->sent_at;
        transmit(s, 0, 0);
    }
    flush(s);
    sv_tcp_update_keepalive(s);
    if (s->tcp.has_fin && s->output_ended && !is_outstanding(s)) {
        if (s->tcp.closed_first && sv.options.realistic_tcp)
            sv_time_wait_add(s);
        disconnect(s, 0);
    }
}

static void on_packet(const struct sv_packet *p, const char *data)
{
    struct sv_socket *s = NULL;
    FOR_EACH_CANDIDATE (end, BY_CONNECTION, p->connection) /* the last match is the oldest */
        if (end->tcp.connection == p->connection && end->tcp.is_client == !(p->flags & FROM_CLIENT))
            s = end;
    if (s && s->tcp.is_silenced) {
        sv_notify_packet(p, MUSTER_SV_LOST, NULL);
    } else if (!s || !is_active(s)) {
        on_unknown_connection(p);
    } else if (p->flags & RST) {
        if (s->tcp.fault.stage != REQUEST_CUT) /* else its reset follows the part of a request */
            sv_tcp_reset(s);
    } else if (s->state == ACCEPTING && (p->flags & SYN)) {
        transmit(s, SYN, 0);
    } else if ((s->is_orphan || (s->input_ended && s->output_ended)) && p->size &&
               p->sequence + p->size > s->tcp.received) {
        transmit(s, RST, 0);
        disconnect(s, ECONNRESET);
    } else if (!sv_reply_fault_drops(s, p, data)) {
        const struct sv_packet part = sv_reply_fault_trim(s, p);
        on_segment(s, &part, data);
    }
}

struct sv_socket *sv_tcp_find_end(uint64_t connection, bool is_client)
{
    FOR_EACH_CANDIDATE (end, BY_CONNECTION, connection)
        if (end->tcp.connection == connection && end->tcp.is_client == is_client &&
            (end->state == CONNECTED || end->state == ACCEPTING))
            return end;
    return NULL;
}

int sv_tcp_break(struct sv_node *n, const struct sv_node *other, bool is_silent)
{
    int count = 0;
    struct sv_socket *s;
    TAILQ_FOREACH (s, &n->sockets, in_node) {
        if (!is_active(s) || s->state == CONNECTING || s->tcp.remote_node != other)
            continue;
        count += !s->is_orphan;
        if (is_silent)
            s->tcp.is_silenced = true;
        else
            sv_tcp_reset(s);
    }
    return count;
}

/* ---- The protocol's operations ---- */

long sv_tcp_connect(struct sv_socket *s, struct sv_address to)
{
    struct sv_route route;
    const long result = sv_ip_route(s, to, &route);
    if (result < 0)
        return result;
    s->state = CONNECTING;
    s->tcp.is_client = s->tcp.is_connect_pending = true;
    begin(s, &route, ++sv.connections | (sv_endpoint_is_silent(s->endpoint) ? BUILTIN_CLIENT : 0));
    return -EINPROGRESS;
}

void sv_tcp_cancel_connect(struct sv_socket *s)
{
    disconnect(s, 0);
    s->error = ECONNRESET;
}

static long tcp_connect(struct sv_socket *s, const struct sv_name *name)
{
    if (s->state == FRESH)
        return sv_tcp_connect(s, sv_address_of(s, name));
    if (s->state == CONNECTING)
        return -EALREADY;
    if (!s->tcp.is_connect_pending)
        return -EISCONN;
    s->tcp.is_connect_pending = false;
    if (s->state == CONNECTED)
        return 0;
    sv_tcp_release(s);
    sv_socket_drop_input(s);
    s->tcp = (struct sv_tcp){0};
    s->state = FRESH;
    s->input_ended = s->output_ended = false;
    return s->error ? -sv_socket_take_error(s) : -ECONNABORTED;
}

void sv_tcp_put(struct sv_socket *s, struct sv_payload p)
{
    sv_record_data(s->file.node, p.data, p.size);
    sv_notify_write(s, p);
    sv_reply_fault_see_write(s);
    sv_bytes_add(&s->tcp.output, p.data, p.size);
    s->tcp.end += p.size;
    if (!coalesces(s, p.size))
        flush(s);
}

void sv_tcp_write(struct sv_socket *s, const void *data, size_t size)
{
    if (s->tcp.tls)
        sv_tls_write(s, data, size);
    else
        sv_tcp_put(s, (struct sv_payload){data, size, data, size});
}

static bool tcp_is_full(const struct sv_socket *s)
{
    return s->tcp.output.size >= sv_socket_capacity(s, true);
}

static long tcp_send(struct sv_socket *s, struct sv_io *io)
{
    if (s->state == CONNECTING || tcp_is_full(s))
        return -EAGAIN;
    if (s->state != CONNECTED)
        return -EPIPE;
    const size_t size = MIN(io->size, sv_socket_capacity(s, true) - s->tcp.output.size);
    if (size == 0 ||
        (!sv_tls_takes_output(s, io->data, size) && !sv_proxy_takes_output(s, io->data, size)))
        sv_tcp_write(s, io->data, size);
    return (long)size;
}

static bool is_worth_advertising(const struct sv_socket *s, uint64_t end)
{
    return s->state == CONNECTED && end >= s->tcp.advertised + sv_socket_capacity(s, false) / 4;
}

bool sv_tcp_owes_window(const struct sv_socket *s)
{
    return is_worth_advertising(s, s->tcp.received + sv_socket_capacity(s, false));
}

static void tcp_drained(struct sv_socket *s)
{
    if (is_worth_advertising(s, window_end(s)))
        transmit(s, 0, 0);
}

static void tcp_close(struct sv_socket *s)
{
    const struct linger *linger = &s->options.linger;
    const bool aborts = s->input_bytes || s->listener || (linger->l_onoff && !linger->l_linger);
    sv_notify_end(s, 0);
    s->is_orphan = s->output_ended = true;
    if (aborts && is_active(s))
        transmit(s, RST, 0);
    if (aborts || s->state != CONNECTED) {
        disconnect(s, 0);
        return;
    }
    flush(s);
    sv_tcp_update_keepalive(s);
}

const struct sv_protocol sv_tcp = {IPPROTO_TCP, sv_ip_bind,  tcp_connect, tcp_send,
                                   tcp_is_full, tcp_drained, flush,       tcp_close};
