/* SPDX-License-Identifier: Apache-2.0 */
/* The control messages (ancillary data) of sendmsg and recvmsg. */
#include "sim/supervisor/kernel/kernel.h"
#include "sim/supervisor/net/socket_state.h"
#include "sim/supervisor/tracee/tracee.h"

#include <assert.h>

#define CONTROL_MAX 4096

/* ---- Sending ---- */

static bool is(const struct cmsghdr *c, int level, int type)
{
    return c->cmsg_level == level && c->cmsg_type == type;
}

/* A byte of the IP header. For IPv6, -1 selects the default. */
static long parse_header_field(const struct cmsghdr *c, bool *is_set, uint8_t *field)
{
    int value;
    if (c->cmsg_len == CMSG_LEN(1) && is(c, SOL_IP, IP_TOS))
        value = *CMSG_DATA(c);
    else if (c->cmsg_len == CMSG_LEN(sizeof value))
        memcpy(&value, CMSG_DATA(c), sizeof value);
    else
        return -EINVAL;
    *is_set = value >= 0;
    *field = (uint8_t)value;
    return value < (c->cmsg_level == SOL_IPV6 ? -1 : 0) || value > UINT8_MAX ? -EINVAL : 0;
}

static long parse_ancillary(const struct cmsghdr *c, struct sv_ancillary *a)
{
    if (is(c, SOL_IP, IP_TTL) || is(c, SOL_IPV6, IPV6_HOPLIMIT))
        return parse_header_field(c, &a->has_ttl, &a->ttl);
    if (is(c, SOL_IP, IP_TOS) || is(c, SOL_IPV6, IPV6_TCLASS))
        return parse_header_field(c, &a->has_tos, &a->tos);
    if (is(c, SOL_SOCKET, SCM_CREDENTIALS)) {
        if (c->cmsg_len != CMSG_LEN(sizeof a->sender))
            return -EINVAL;
        memcpy(&a->sender, CMSG_DATA(c), sizeof a->sender);
        return a->sender.pid > 0 ? 0 : -EINVAL;
    }
    if (is(c, SOL_IP, IP_PKTINFO)) {
        struct in_pktinfo info;
        if (c->cmsg_len != CMSG_LEN(sizeof info))
            return -EINVAL;
        memcpy(&info, CMSG_DATA(c), sizeof info);
        a->local.host = ntohl(info.ipi_spec_dst.s_addr);
        return 0;
    }
    if (is(c, SOL_IPV6, IPV6_PKTINFO)) {
        struct in6_pktinfo info;
        if (c->cmsg_len < CMSG_LEN(sizeof info))
            return -EINVAL;
        memcpy(&info, CMSG_DATA(c), sizeof info);
        a->local = sv_address_of_ipv6(&info.ipi6_addr, 0);
        return 0;
    }
    return sv_refuse_option(sv.current, c->cmsg_level, c->cmsg_type, EINVAL);
}

long sv_control_parse(const char *control, size_t size, int fds[RIGHTS_MAX],
                      struct sv_ancillary *ancillary)
{
    size_t count = 0;
    for (size_t at = 0; at + sizeof(struct cmsghdr) <= size;) {
        const struct cmsghdr *c = (const struct cmsghdr *)(control + at);
        if (c->cmsg_len < sizeof *c || c->cmsg_len > size - at)
            return -EINVAL;
        if (is(c, SOL_SOCKET, SCM_RIGHTS)) {
            const size_t more = (c->cmsg_len - sizeof *c) / sizeof *fds;
            if (more > RIGHTS_MAX - count)
                return -EINVAL;
            memcpy(fds + count, CMSG_DATA(c), more * sizeof *fds);
            count += more;
        } else if (parse_ancillary(c, ancillary) < 0) {
            return -EINVAL;
        }
        at += CMSG_ALIGN(c->cmsg_len);
    }
    return (long)count;
}

void sv_control_take(struct sv_thread *t, const struct msghdr *message,
                     struct sv_envelope *envelope)
{
    const size_t size = message->msg_controllen;
    assert(!envelope->rights);
    if (size < sizeof(struct cmsghdr))
        return;
    if (size > CONTROL_MAX)
        sv_reject(ENOBUFS);
    char *control = sv_scratch(size);
    int fds[RIGHTS_MAX] = {0};
    sv_peek(t, (uint64_t)message->msg_control, control, size);
    const long count = sv_control_parse(control, size, fds, &envelope->ancillary);
    if (count < 0)
        sv_reject((int)-count);
    const struct ucred *claimed = &envelope->ancillary.sender; /* the receiver gets the true one */
    if (claimed->pid && sv.uid &&
        (claimed->pid != t->process->id ||
         (claimed->uid != sv.uid && claimed->uid != t->process->user.uid.real)))
        sv_reject(EPERM);
    if (count > 0)
        envelope->rights = sv_rights_take(t, fds, count);
}

/* ---- Receiving ---- */

struct writer {
    struct sv_thread *thread;
    struct msghdr *message; /* msg_controllen counts what is written */
    size_t left;
};

static void put(struct writer *w, int level, int type, const void *data, size_t size)
{
    const uint64_t at = (uint64_t)w->message->msg_control + w->message->msg_controllen;
    const struct cmsghdr header = {.cmsg_len = MIN(CMSG_LEN(size), w->left),
                                   .cmsg_level = level,
                                   .cmsg_type = type};
    if (w->left < CMSG_LEN(size))
        w->message->msg_flags |= MSG_CTRUNC;
    if (w->left < sizeof header)
        return;
    POKE(w->thread, at, header);
    sv_poke(w->thread, at + sizeof header, data, header.cmsg_len - sizeof header);
    const size_t used = MIN(CMSG_SPACE(size), w->left);
    w->message->msg_controllen += used;
    w->left -= used;
}

static void put_arrival_time(struct writer *w, const struct sv_socket_options *o, int64_t at)
{
    const struct timespec fine = {.tv_sec = at / SECOND, .tv_nsec = at % SECOND};
    const struct timeval coarse = {.tv_sec = at / SECOND, .tv_usec = at % SECOND / MICROSECOND};
    if (o->wants_timespec)
        put(w, SOL_SOCKET, SO_TIMESTAMPNS, &fine, sizeof fine);
    else if (o->wants_timeval)
        put(w, SOL_SOCKET, SO_TIMESTAMP, &coarse, sizeof coarse);
}

static void put_ip_header(struct writer *w, const struct sv_socket *s, const struct sv_ancillary *a)
{
    const bool is_v6 = a->local.is_v6;
    const struct sv_ip_options *o = &s->options.ip[is_v6];
    const int interface = sv_is_loopback(a->local.host) ? 1 : 2, ttl = a->ttl, tos = a->tos;
    const struct in_addr host = {.s_addr = htonl(a->local.host)};
    const struct in_pktinfo v4 = {.ipi_ifindex = interface, .ipi_spec_dst = host, .ipi_addr = host};
    const struct in6_pktinfo v6 = {.ipi6_addr = sv_name_of(AF_INET6, a->local).in6.sin6_addr,
                                   .ipi6_ifindex = interface};
    if (s->options.ip[1].wants_destination) /* also for IPv4, as a mapped address */
        put(w, SOL_IPV6, IPV6_PKTINFO, &v6, sizeof v6);
    if (o->wants_destination && !is_v6)
        put(w, SOL_IP, IP_PKTINFO, &v4, sizeof v4);
    if (o->wants_ttl)
        put(w, is_v6 ? SOL_IPV6 : SOL_IP, is_v6 ? IPV6_HOPLIMIT : IP_TTL, &ttl, sizeof ttl);
    if (o->wants_tos && is_v6)
        put(w, SOL_IPV6, IPV6_TCLASS, &tos, sizeof tos);
    else if (o->wants_tos)
        put(w, SOL_IP, IP_TOS, &a->tos, sizeof a->tos);
}

static void put_rights(struct writer *w, const struct sv_rights *rights)
{
    int fds[RIGHTS_MAX];
    size_t count = w->left > CMSG_LEN(0) ? (w->left - CMSG_LEN(0)) / sizeof *fds : 0;
    if (!sv_rights_give(w->thread, rights, w->message->msg_flags & MSG_CMSG_CLOEXEC, fds, &count))
        w->message->msg_flags |= MSG_CTRUNC;
    if (count > 0)
        put(w, SOL_SOCKET, SCM_RIGHTS, fds, count * sizeof *fds);
}

void sv_control_give(struct sv_thread *t, const struct sv_socket *s,
                     const struct sv_envelope *envelope, struct msghdr *message)
{
    const struct sv_ancillary *a = &envelope->ancillary;
    struct writer w = {.thread = t,
                       .message = message,
                       .left = message->msg_control ? message->msg_controllen : 0};
    message->msg_controllen = 0;
    if (a->arrived_at) {
        put_arrival_time(&w, &s->options, a->arrived_at);
        put_ip_header(&w, s, a);
    }
    if (a->sender.pid && s->options.wants_credentials)
        put(&w, SOL_SOCKET, SCM_CREDENTIALS, &a->sender, sizeof a->sender);
    if (envelope->rights)
        put_rights(&w, envelope->rights);
}
