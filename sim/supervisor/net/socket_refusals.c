/* SPDX-License-Identifier: Apache-2.0 */
/* The names of the socket families, options and ioctl requests that are not supported. */
#include "sim/supervisor/net/socket_state.h"

#include <linux/netlink.h>
#include <linux/sockios.h>
#include <netinet/tcp.h>
#include <netinet/udp.h>

#define NAMED(constant) .number = (constant), .name = #constant

/* Besides these, each level of options is a scope. */
enum { FAMILY = INT_MIN, TYPE, INET_PROTOCOL, NETLINK_PROTOCOL, LEVEL, REQUEST };

static const struct constant {
    int scope, number;
    const char *name;
    bool is_probe; /* programs try it, and do without it */
} constants[] = {
    {FAMILY, NAMED(AF_UNIX)},
    {FAMILY, NAMED(AF_INET)},
    {FAMILY, NAMED(AF_INET6)},
    {FAMILY, NAMED(AF_NETLINK)},
    {FAMILY, NAMED(AF_PACKET)},
    {FAMILY, NAMED(AF_ALG)},
    {FAMILY, NAMED(AF_VSOCK)},
    {TYPE, NAMED(SOCK_STREAM)},
    {TYPE, NAMED(SOCK_DGRAM)},
    {TYPE, NAMED(SOCK_RAW)},
    {TYPE, NAMED(SOCK_SEQPACKET)},
    {INET_PROTOCOL, NAMED(IPPROTO_ICMP)},
    {INET_PROTOCOL, NAMED(IPPROTO_ICMPV6)},
    {INET_PROTOCOL, NAMED(IPPROTO_UDPLITE)},
    {INET_PROTOCOL, NAMED(IPPROTO_RAW)},
    {NETLINK_PROTOCOL, NAMED(NETLINK_GENERIC)},
    {NETLINK_PROTOCOL, NAMED(NETLINK_NETFILTER)},
    {NETLINK_PROTOCOL, NAMED(NETLINK_KOBJECT_UEVENT)},
    {LEVEL, NAMED(SOL_SOCKET)},
    {LEVEL, NAMED(SOL_IP)},
    {LEVEL, NAMED(SOL_IPV6)},
    {LEVEL, NAMED(SOL_TCP)},
    {LEVEL, NAMED(SOL_UDP)},
    {LEVEL, NAMED(SOL_NETLINK)},
    {REQUEST, NAMED(SIOCGSTAMP_OLD)},
    {REQUEST, NAMED(SIOCGARP)},
    {REQUEST, NAMED(SIOCADDRT)},
    {REQUEST, NAMED(SIOCSIFADDR)},
    {REQUEST, NAMED(SIOCSIFFLAGS)},
    {REQUEST, NAMED(SIOCSIFMTU)},
    {SOL_SOCKET, NAMED(SO_BINDTODEVICE)},
    {SOL_SOCKET, NAMED(SO_RCVLOWAT)},
    {SOL_SOCKET, NAMED(SO_PEEK_OFF)},
    {SOL_SOCKET, NAMED(SO_ATTACH_FILTER)},
    {SOL_SOCKET, NAMED(SO_MARK)},
    {SOL_IP, NAMED(IP_ADD_MEMBERSHIP)},
    {SOL_IP, NAMED(IP_DROP_MEMBERSHIP)},
    {SOL_IP, NAMED(IP_ADD_SOURCE_MEMBERSHIP)},
    {SOL_IP, NAMED(MCAST_JOIN_GROUP)},
    {SOL_IP, NAMED(IP_HDRINCL)},
    {SOL_IP, NAMED(IP_OPTIONS)},
    {SOL_IP, NAMED(IP_TRANSPARENT)},
    {SOL_IP, NAMED(IP_RECVORIGDSTADDR)},
    {SOL_IPV6, NAMED(IPV6_JOIN_GROUP)},
    {SOL_IPV6, NAMED(IPV6_LEAVE_GROUP)},
    {SOL_IPV6, NAMED(MCAST_JOIN_GROUP)},
    {SOL_IPV6, NAMED(IPV6_TRANSPARENT)},
    {SOL_TCP, NAMED(TCP_MD5SIG)},
    {SOL_TCP, NAMED(TCP_REPAIR)},
    {SOL_UDP, NAMED(UDP_CORK)},
    {INET_PROTOCOL, NAMED(IPPROTO_SCTP), .is_probe = true},
    {NETLINK_PROTOCOL, NAMED(NETLINK_AUDIT), .is_probe = true},
    {NETLINK_PROTOCOL, NAMED(NETLINK_SOCK_DIAG), .is_probe = true},
    {REQUEST, NAMED(SIOCETHTOOL), .is_probe = true},
    {SOL_SOCKET, NAMED(SO_ZEROCOPY), .is_probe = true},
    {SOL_SOCKET, NAMED(SO_TIMESTAMPING), .is_probe = true},
    {SOL_SOCKET, NAMED(SO_TXTIME), .is_probe = true},
    {SOL_SOCKET, NAMED(SO_RXQ_OVFL), .is_probe = true},
    {SOL_SOCKET, NAMED(SO_MEMINFO), .is_probe = true},
    {SOL_SOCKET, NAMED(SO_COOKIE), .is_probe = true},
    {SOL_SOCKET, NAMED(SO_PEERSEC), .is_probe = true},
    {SOL_SOCKET, NAMED(SO_PEERGROUPS), .is_probe = true},
    {SOL_SOCKET, NAMED(SO_ATTACH_REUSEPORT_CBPF), .is_probe = true},
    {SOL_TCP, NAMED(TCP_ULP), .is_probe = true},
    {SOL_TCP, NAMED(TCP_INQ), .is_probe = true},
    {SOL_UDP, NAMED(UDP_SEGMENT), .is_probe = true},
    {SOL_UDP, NAMED(UDP_GRO), .is_probe = true},
};

/* An unknown constant is named by `noun` and its number. */
static struct constant find(int scope, int number, const char *noun)
{
    for (size_t i = 0; i < COUNT(constants); i++)
        if (constants[i].scope == scope && constants[i].number == number)
            return constants[i];
    return (struct constant){.name = scope == REQUEST ? sv_format("%s %#x", noun, number)
                                                      : sv_format("%s %d", noun, number)};
}

static long refuse(const struct sv_thread *t, struct constant c, int error)
{
    return c.is_probe ? sv_refuse_probe(t, c.name, error) : sv_unsupported(t, c.name, error);
}

long sv_refuse_socket(const struct sv_thread *t, int family, int type, int protocol)
{
    const bool has_family = family == AF_INET || family == AF_INET6 || family == AF_NETLINK;
    struct constant c =
        find(family == AF_NETLINK ? NETLINK_PROTOCOL : INET_PROTOCOL, protocol, "protocol");
    c.name = sv_format("%s, %s and %s", find(FAMILY, family, "family").name,
                       find(TYPE, type, "type").name, c.name);
    return refuse(t, c, has_family ? EPROTONOSUPPORT : EAFNOSUPPORT);
}

long sv_refuse_option(const struct sv_thread *t, int level, int name, int error)
{
    const char *noun = sv_format("%s and option", find(LEVEL, level, "level").name);
    return refuse(t, find(level, name, noun), error);
}

long sv_refuse_request(const struct sv_thread *t, unsigned request)
{
    return refuse(t, find(REQUEST, (int)request, "request"), ENOTTY);
}
