/* SPDX-License-Identifier: Apache-2.0 */
/* getsockopt and setsockopt. */
#include "sim/supervisor/differences.h"
#include "sim/supervisor/kernel/kernel.h"
#include "sim/supervisor/net/socket_state.h"
#include "sim/supervisor/tracee/tracee.h"

#include <linux/netlink.h>
#include <netinet/tcp.h>

#define RECEIVE_BUFFER_MIN 2304
#define SEND_BUFFER_MIN    4608

#define FIELD(name) offsetof(struct sv_socket_options, name)

/* Options of type int that have an effect. */
static const struct setting {
    int level, name;
    size_t offset;
    int low, high; /* both 0: a flag */
    int usual;     /* also what -1 stands for, if that is `low` */
} settings[] = {
    {SOL_SOCKET, SO_REUSEADDR, FIELD(reuses_address)},
    {SOL_SOCKET, SO_REUSEPORT, FIELD(reuses_port)},
    {SOL_SOCKET, SO_KEEPALIVE, FIELD(keepalive)},
    {SOL_IPV6, IPV6_V6ONLY, FIELD(is_v6_only)},
    {SOL_TCP, TCP_KEEPIDLE, FIELD(keepalive_idle), 1, 32767, 7200},
    {SOL_TCP, TCP_KEEPINTVL, FIELD(keepalive_interval), 1, 32767, 75},
    {SOL_TCP, TCP_KEEPCNT, FIELD(keepalive_count), 1, 127, 9},
    {SOL_TCP, TCP_SYNCNT, FIELD(syn_retries), 1, 127, 6},
    {SOL_TCP, TCP_USER_TIMEOUT, FIELD(user_timeout_ms), 0, INT_MAX},
    {SOL_TCP, TCP_NODELAY, FIELD(no_delay)},
    {SOL_SOCKET, SO_PASSCRED, FIELD(wants_credentials)},
    {SOL_SOCKET, SO_TIMESTAMP, FIELD(wants_timeval)},
    {SOL_SOCKET, SO_TIMESTAMPNS, FIELD(wants_timespec)},
    {SOL_IP, IP_FREEBIND, FIELD(binds_freely)},
    {SOL_IP, IP_TTL, FIELD(ip[0].ttl), -1, UINT8_MAX, DEFAULT_TTL},
    {SOL_IP, IP_TOS, FIELD(ip[0].tos), INT_MIN, INT_MAX},
    {SOL_IP, IP_PKTINFO, FIELD(ip[0].wants_destination)},
    {SOL_IP, IP_RECVTTL, FIELD(ip[0].wants_ttl)},
    {SOL_IP, IP_RECVTOS, FIELD(ip[0].wants_tos)},
    {SOL_IPV6, IPV6_FREEBIND, FIELD(binds_freely)},
    {SOL_IPV6, IPV6_UNICAST_HOPS, FIELD(ip[1].ttl), -1, UINT8_MAX, DEFAULT_TTL},
    {SOL_IPV6, IPV6_TCLASS, FIELD(ip[1].tos), -1, UINT8_MAX},
    {SOL_IPV6, IPV6_RECVPKTINFO, FIELD(ip[1].wants_destination)},
    {SOL_IPV6, IPV6_RECVHOPLIMIT, FIELD(ip[1].wants_ttl)},
    {SOL_IPV6, IPV6_RECVTCLASS, FIELD(ip[1].wants_tos)},
};

/* Options of type int that tune what the virtual network does not model. They are only stored. */
static const struct {
    int level, name, usual;
    bool is_flag;
} hints[] = {
    {SOL_SOCKET, SO_BROADCAST, .is_flag = true},
    {SOL_SOCKET, SO_PRIORITY},
    {SOL_SOCKET, SO_OOBINLINE, .is_flag = true},
    {SOL_SOCKET, SO_DONTROUTE, .is_flag = true},
    {SOL_SOCKET, SO_DEBUG},
    {SOL_SOCKET, SO_BUSY_POLL},
    {SOL_SOCKET, SO_INCOMING_CPU},
    {SOL_SOCKET, SO_INCOMING_NAPI_ID},
    {SOL_SOCKET, SO_MAX_PACING_RATE, -1},
    {SOL_TCP, TCP_CORK, .is_flag = true},
    {SOL_TCP, TCP_QUICKACK, 1},
    {SOL_TCP, TCP_DEFER_ACCEPT},
    {SOL_TCP, TCP_FASTOPEN},
    {SOL_TCP, TCP_FASTOPEN_CONNECT},
    {SOL_TCP, TCP_NOTSENT_LOWAT},
    {SOL_TCP, TCP_MAXSEG, SEGMENT_MAX},
    {SOL_TCP, TCP_LINGER2, 60},
    {SOL_TCP, TCP_WINDOW_CLAMP},
    {SOL_IP, IP_RECVERR},
    {SOL_IP, IP_MTU, 1500},
    {SOL_IP, IP_MTU_DISCOVER, IP_PMTUDISC_WANT},
    {SOL_IP, IP_BIND_ADDRESS_NO_PORT},
    {SOL_IP, IP_MULTICAST_ALL, 1},
    {SOL_IP, IP_MULTICAST_IF},
    {SOL_IP, IP_MULTICAST_TTL, 1},
    {SOL_IP, IP_MULTICAST_LOOP, 1},
    {SOL_IPV6, IPV6_RECVERR},
    {SOL_IPV6, IPV6_MTU, 1500},
    {SOL_IPV6, IPV6_MTU_DISCOVER, IPV6_PMTUDISC_WANT},
    {SOL_IPV6, IPV6_DONTFRAG},
    {SOL_IPV6, IPV6_MULTICAST_ALL, 1},
    {SOL_IPV6, IPV6_MULTICAST_IF},
    {SOL_IPV6, IPV6_MULTICAST_HOPS, 1},
    {SOL_IPV6, IPV6_MULTICAST_LOOP, 1},
    {SOL_NETLINK, NETLINK_EXT_ACK},
    {SOL_NETLINK, NETLINK_GET_STRICT_CHK},
};
static_assert(COUNT(hints) <= COUNT(((struct sv_socket_options *)0)->hints), "too many hints");

struct sv_socket_options sv_default_socket_options(void)
{
    struct sv_socket_options options = {0};
    for (size_t i = 0; i < COUNT(settings); i++)
        *(int *)((char *)&options + settings[i].offset) = settings[i].usual;
    for (size_t i = 0; i < COUNT(hints); i++)
        options.hints[i] = hints[i].usual;
    return options;
}

static int buffer_size(const struct sv_socket *s, bool sends)
{
    const int usual = s->protocol == &sv_udp ? BUFFER_MAX : BUFFER_BYTES;
    return s->options.buffers[sends] ? s->options.buffers[sends] : usual;
}

size_t sv_socket_capacity(const struct sv_socket *s, bool sends)
{
    /* One read must be able to empty a stream: see CHUNK_MAX. */
    return MIN(buffer_size(s, sends), s->protocol == &sv_udp ? INT_MAX : 2 * BUFFER_MAX);
}

/* Linux doubles the value, to allow for its bookkeeping. */
static void set_buffer_size(struct sv_socket *s, int name, unsigned value)
{
    const bool sends = name == SO_SNDBUF || name == SO_SNDBUFFORCE;
    const unsigned limit = name == SO_SNDBUF || name == SO_RCVBUF ? BUFFER_MAX : INT_MAX / 2;
    s->options.buffers[sends] =
        MAX(2 * (int)MIN(value, limit), sends ? SEND_BUFFER_MIN : RECEIVE_BUFFER_MIN);
    if (sends)
        sv_socket_changed(s, POLLOUT);
}

static struct setting setting_of(const struct sv_thread *t, const struct sv_socket *s)
{
    const int level = (int)t->arg[1], name = (int)t->arg[2];
    if (level != SOL_SOCKET && s->family == AF_UNIX)
        sv_reject(EOPNOTSUPP);
    if ((level == SOL_IPV6 && s->family != AF_INET6) ||
        (level == SOL_TCP && s->protocol != &sv_tcp))
        sv_reject(t->call.number == SYS_getsockopt ? EOPNOTSUPP : ENOPROTOOPT);
    for (size_t i = 0; i < COUNT(settings); i++)
        if (settings[i].level == level && settings[i].name == name)
            return settings[i];
    for (size_t i = 0; i < COUNT(hints); i++)
        if (hints[i].level == level && hints[i].name == name)
            return (struct setting){level, name, FIELD(hints) + i * sizeof(int),
                                    hints[i].is_flag ? 0 : INT_MIN, hints[i].is_flag ? 0 : INT_MAX};
    sv_reject((int)-sv_refuse_option(t, level, name, ENOPROTOOPT));
}

static bool is_option(const struct sv_thread *t, int level, int name)
{
    return (int)t->arg[1] == level && (int)t->arg[2] == name;
}

static long call_setsockopt(struct sv_thread *t)
{
    struct sv_socket *s = sv_socket_of(t);
    const int level = (int)t->arg[1], name = level == SOL_SOCKET ? (int)t->arg[2] : 0;
    const uint64_t value_at = t->arg[3];
    const socklen_t size = t->arg[4];
    int value = 0;
    if (is_option(t, SOL_TCP, TCP_CONGESTION) && s->protocol == &sv_tcp)
        return 0;
    if (size < (level == SOL_IP ? 1 : sizeof value) ||
        (name == SO_LINGER && size < sizeof(struct linger)) ||
        (is_option(t, SOL_IPV6, IPV6_V6ONLY) && s->family == AF_INET6 && s->local.port))
        return -EINVAL;
    sv_peek(t, value_at, &value, size < sizeof value ? 1 : sizeof value);
    if (name == SO_RCVTIMEO || name == SO_SNDTIMEO) {
        s->options.timeouts[name == SO_SNDTIMEO] = sv_peek_time(t, value_at, TIMEVAL);
    } else if (name == SO_LINGER) {
        PEEK(t, value_at, s->options.linger);
    } else if (name == SO_RCVBUF || name == SO_SNDBUF || name == SO_RCVBUFFORCE ||
               name == SO_SNDBUFFORCE) {
        set_buffer_size(s, name, value);
    } else {
        const struct setting x = setting_of(t, s);
        if (x.high && (value < x.low || value > x.high))
            return -EINVAL;
        if (value == -1 && x.low == -1)
            value = x.usual;
        *(int *)((char *)&s->options + x.offset) = x.high ? value : value != 0;
        sv_tcp_update_keepalive(s);
        if (value && level == SOL_TCP && (x.name == TCP_CORK || x.name == TCP_DEFER_ACCEPT))
            sv_report_difference(DIFFERS_CORK);
    }
    return 0;
}

static int int_option(const struct sv_thread *t, struct sv_socket *s, int name)
{
    switch (name) {
    case SO_ERROR:
        return sv_socket_take_error(s);
    case SO_TYPE:
        return s->type;
    case SO_DOMAIN:
        return s->family;
    case SO_PROTOCOL:
        return s->protocol->number;
    case SO_ACCEPTCONN:
        return s->state == LISTENING;
    case SO_RCVBUF:
    case SO_SNDBUF:
        return buffer_size(s, name == SO_SNDBUF);
    case SO_RCVLOWAT:
    case SO_SNDLOWAT:
        return 1;
    default:
        return *(int *)((char *)&s->options + setting_of(t, s).offset);
    }
}

static long reply(const struct sv_thread *t, const void *value, socklen_t size)
{
    socklen_t room; /* unlike an address, a truncated option reports the truncated size */
    PEEK(t, t->arg[4], room);
    return sv_poke_sized(t, t->arg[3], t->arg[4], value, MIN(size, room));
}

uint8_t sv_tcp_state(const struct sv_socket *s)
{
    if (s->state != CONNECTED)
        return s->state == LISTENING    ? TCP_LISTEN
               : s->state == CONNECTING ? TCP_SYN_SENT
               : s->state == ACCEPTING  ? TCP_SYN_RECV
                                        : TCP_CLOSE;
    if (!s->output_ended)
        return s->input_ended ? TCP_CLOSE_WAIT : TCP_ESTABLISHED;
    if (s->tcp.acknowledged < s->tcp.end)
        return s->input_ended ? TCP_LAST_ACK : TCP_FIN_WAIT1;
    return s->input_ended ? TCP_CLOSE : TCP_FIN_WAIT2;
}

static long call_getsockopt(struct sv_thread *t)
{
    struct sv_socket *s = sv_socket_of(t);
    const int name = (int)t->arg[1] == SOL_SOCKET ? (int)t->arg[2] : 0;
    const int64_t timeout = s->options.timeouts[name == SO_SNDTIMEO];
    if (name == SO_RCVTIMEO || name == SO_SNDTIMEO)
        return reply(t, &(struct timeval){timeout / SECOND, timeout % SECOND / MICROSECOND},
                     sizeof(struct timeval));
    if (name == SO_LINGER)
        return reply(t, &s->options.linger, sizeof s->options.linger);
    if (name == SO_PEERCRED)
        return reply(t, &s->peer_creator, sizeof(struct ucred));
    if (name == SO_BINDTODEVICE || is_option(t, SOL_IP, IP_OPTIONS))
        return reply(t, "", 0);
    if (is_option(t, SOL_TCP, TCP_CONGESTION) && s->protocol == &sv_tcp)
        return reply(t, (char[16]){"cubic"}, 16);
    if (is_option(t, SOL_TCP, TCP_INFO) && s->protocol == &sv_tcp) {
        /* The state is the first field. The statistics are not modeled. */
        const uint8_t info[sizeof(struct tcp_info)] = {sv_tcp_state(s)};
        return reply(t, info, sizeof info);
    }
    return reply(t, &(int){int_option(t, s, name)}, sizeof(int));
}

const struct sv_syscall sv_socket_option_calls[] = {
    {SYS(setsockopt), call_setsockopt},
    {SYS(getsockopt), call_getsockopt},
    {0},
};
