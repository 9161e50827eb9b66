/* SPDX-License-Identifier: Apache-2.0 */
/* The network interfaces of a node, lo and eth0, as netlink and ioctl describe them. */
#include "sim/supervisor/net/network_files.h"
#include "sim/supervisor/net/socket_state.h"
#include "sim/supervisor/tracee/tracee.h"

#include <linux/rtnetlink.h>
#include <linux/sockios.h>
#include <net/if.h>
#include <net/if_arp.h>
#include <sys/ioctl.h>

#define INTERFACES 2
#define GATEWAY    0x0a0000feU /* of the default route, as in /proc/net/route; it does not exist */

struct interface {
    char name[IFNAMSIZ];
    uint32_t host, mtu;
    uint8_t prefix[2]; /* IPv4, IPv6 */
    uint8_t scope;
    unsigned short type, flags;
    uint8_t hardware[6];
};

/* `index` counts from 1. */
static struct interface interface_of(const struct sv_node *n, int index)
{
    if (index == 1)
        return (struct interface){"lo",
                                  INADDR_LOOPBACK,
                                  65536,
                                  {8, 128},
                                  RT_SCOPE_HOST,
                                  ARPHRD_LOOPBACK,
                                  IFF_UP | IFF_RUNNING | IFF_LOOPBACK};
    return (struct interface){"eth0",
                              sv_host_of(n),
                              1500,
                              {16, 64},
                              RT_SCOPE_UNIVERSE,
                              ARPHRD_ETHER,
                              IFF_UP | IFF_RUNNING,
                              {2, 0, 0, 0, 0, n->index + 1}};
}

/* ---- netlink ---- */

struct reply {
    struct nlmsghdr header;
    char body[128];
};

static void append(struct reply *r, const void *data, size_t size)
{
    memcpy((char *)r + r->header.nlmsg_len, data, size);
    r->header.nlmsg_len += NLMSG_ALIGN(size);
}

static void append_attribute(struct reply *r, int type, const void *data, size_t size)
{
    append(r, &(struct rtattr){RTA_LENGTH(size), type}, sizeof(struct rtattr));
    append(r, data, size);
}

static struct sv_name netlink_name(uint32_t port)
{
    struct sv_name name = {sizeof(struct sockaddr_nl)};
    memcpy(&name.storage, &(struct sockaddr_nl){AF_NETLINK, .nl_pid = port}, name.size);
    return name;
}

static void send_reply(struct sv_socket *s, struct reply *r, int type)
{
    r->header.nlmsg_type = type;
    sv_socket_enqueue(s, r, r->header.nlmsg_len)->envelope.name = netlink_name(0);
}

static void describe_link(struct sv_socket *s, struct reply r, int index)
{
    const struct interface i = interface_of(s->file.node, index);
    const struct ifinfomsg link = {.ifi_type = i.type, .ifi_index = index, .ifi_flags = i.flags};
    append(&r, &link, sizeof link);
    append_attribute(&r, IFLA_IFNAME, i.name, strlen(i.name) + 1);
    append_attribute(&r, IFLA_MTU, &i.mtu, sizeof i.mtu);
    append_attribute(&r, IFLA_ADDRESS, i.hardware, sizeof i.hardware);
    send_reply(s, &r, RTM_NEWLINK);
}

static void describe_address(struct sv_socket *s, struct reply r, int index, int family)
{
    const bool is_v6 = family == AF_INET6;
    const struct interface i = interface_of(s->file.node, index);
    const struct sv_name name = sv_name_of(family, (struct sv_address){i.host, 0, is_v6});
    const struct ifaddrmsg address = {family, i.prefix[is_v6], IFA_F_PERMANENT, i.scope, index};
    append(&r, &address, sizeof address);
    if (is_v6) {
        append_attribute(&r, IFA_ADDRESS, &name.in6.sin6_addr, sizeof name.in6.sin6_addr);
    } else {
        append_attribute(&r, IFA_ADDRESS, &name.in.sin_addr, sizeof name.in.sin_addr);
        append_attribute(&r, IFA_LOCAL, &name.in.sin_addr, sizeof name.in.sin_addr);
        append_attribute(&r, IFA_LABEL, i.name, strlen(i.name) + 1);
    }
    send_reply(s, &r, RTM_NEWADDR);
}

/* The IPv4 route to a network or, with a prefix of 32, to one host. */
static void describe_route(struct sv_socket *s, struct reply r, uint32_t to, uint8_t prefix)
{
    const struct sv_node *n = s->file.node;
    const bool is_local = prefix == 32 && sv_is_local(n, to);
    const bool is_direct = is_local || to >> 16 == FIRST_HOST >> 16;
    const uint32_t source = sv_is_loopback(to) ? INADDR_LOOPBACK : sv_host_of(n);
    const struct rtmsg route = {.rtm_family = AF_INET,
                                .rtm_dst_len = prefix,
                                .rtm_table = RT_TABLE_MAIN,
                                .rtm_protocol = is_direct ? RTPROT_KERNEL : RTPROT_BOOT,
                                .rtm_scope = is_direct ? RT_SCOPE_LINK : RT_SCOPE_UNIVERSE,
                                .rtm_type = is_local ? RTN_LOCAL : RTN_UNICAST,
                                .rtm_flags = prefix == 32 ? RTM_F_CLONED : 0};
    append(&r, &route, sizeof route);
    if (prefix) {
        append_attribute(&r, RTA_DST, &(uint32_t){htonl(to)}, sizeof to);
        append_attribute(&r, RTA_PREFSRC, &(uint32_t){htonl(source)}, sizeof to);
    }
    if (!is_direct)
        append_attribute(&r, RTA_GATEWAY, &(uint32_t){htonl(GATEWAY)}, sizeof to);
    const int interface = is_local ? 1 : INTERFACES;
    append_attribute(&r, RTA_OIF, &interface, sizeof interface);
    send_reply(s, &r, RTM_NEWROUTE);
}

/* Whether the request is that of `ip route get`, whose first attribute is an IPv4 destination. */
static bool asks_for_route(const struct sv_io *io, uint32_t *to)
{
    struct {
        struct nlmsghdr header;
        struct rtmsg route;
        struct rtattr attribute;
        uint32_t host;
    } request = {0};
    memcpy(&request, io->data, MIN(io->size, sizeof request));
    *to = ntohl(request.host);
    return request.header.nlmsg_type == RTM_GETROUTE && request.route.rtm_family == AF_INET &&
           !(request.header.nlmsg_flags & NLM_F_DUMP) && request.attribute.rta_type == RTA_DST;
}

/* The index of the one link that the request asks for, or 0. */
static int asks_for_link(const struct sv_io *io)
{
    struct {
        struct nlmsghdr header;
        struct ifinfomsg link;
    } request = {0};
    memcpy(&request, io->data, MIN(io->size, sizeof request));
    const bool asks = request.header.nlmsg_type == RTM_GETLINK &&
                      !(request.header.nlmsg_flags & NLM_F_DUMP);
    return asks && (unsigned)request.link.ifi_index <= INTERFACES ? request.link.ifi_index : 0;
}

static long netlink_bind(struct sv_socket *s, const struct sv_name *name)
{
    (void)name; /* the interfaces never change, so a subscriber misses nothing */
    s->name = netlink_name(s->creator.pid);
    return 0;
}

static long netlink_send(struct sv_socket *s, struct sv_io *io)
{
    struct nlmsghdr request;
    if (io->size <= sizeof request)
        return -EINVAL;
    memcpy(&request, io->data, sizeof request);
    const int type = request.nlmsg_type, family = (uint8_t)io->data[sizeof request];
    struct reply r = {{sizeof r.header, 0, 0, request.nlmsg_seq, s->creator.pid}};
    uint32_t to = 0;
    const int link = asks_for_link(io);
    if (link || asks_for_route(io, &to)) {
        if (link)
            describe_link(s, r, link);
        else
            describe_route(s, r, to, 32);
        if (request.nlmsg_flags & NLM_F_ACK) {
            append(&r, &(struct nlmsgerr){.msg = request}, sizeof(struct nlmsgerr));
            send_reply(s, &r, NLMSG_ERROR);
        }
        return (long)io->size;
    }
    if ((type != RTM_GETLINK && type != RTM_GETADDR && type != RTM_GETROUTE) ||
        !(request.nlmsg_flags & NLM_F_DUMP))
        return sv_unsupported(sv.current,
                              "a netlink request other than a list of links, addresses or routes",
                              EOPNOTSUPP);
    r.header.nlmsg_flags = NLM_F_MULTI;
    if (type == RTM_GETROUTE && family != AF_INET6) {
        describe_route(s, r, INADDR_ANY, 0);
        describe_route(s, r, FIRST_HOST - 1, 16);
    }
    for (int index = 1; index <= INTERFACES; index++) {
        if (type == RTM_GETLINK)
            describe_link(s, r, index);
        if (type == RTM_GETADDR && family != AF_INET6)
            describe_address(s, r, index, AF_INET);
        if (type == RTM_GETADDR && family != AF_INET)
            describe_address(s, r, index, AF_INET6);
    }
    append(&r, &(int){0}, sizeof(int));
    send_reply(s, &r, NLMSG_DONE);
    return (long)io->size;
}

const struct sv_protocol sv_netlink = {0, netlink_bind, netlink_bind, netlink_send};

/* ---- ioctl ---- */

/* Returns false for an unknown request. */
static bool describe(const struct sv_node *n, int index, unsigned request, struct ifreq *r)
{
    const struct interface i = interface_of(n, index);
    const uint32_t host = request == SIOCGIFNETMASK ? ~0U << (32 - i.prefix[0])
                          : request == SIOCGIFADDR  ? i.host
                                                    : 0;
    const struct sv_name name = sv_name_of(AF_INET, (struct sv_address){host});
    memset(r, 0, sizeof *r);
    memcpy(r->ifr_name, i.name, sizeof i.name);
    if (request == SIOCGIFADDR || request == SIOCGIFNETMASK || request == SIOCGIFBRDADDR) {
        memcpy(&r->ifr_addr, &name.in, sizeof name.in);
    } else if (request == SIOCGIFHWADDR) {
        r->ifr_hwaddr.sa_family = i.type;
        memcpy(r->ifr_hwaddr.sa_data, i.hardware, sizeof i.hardware);
    } else if (request == SIOCGIFFLAGS) {
        r->ifr_flags = (short)i.flags;
    } else if (request == SIOCGIFTXQLEN || request == SIOCGIFMETRIC || request == SIOCGIFMAP) {
        r->ifr_qlen = request == SIOCGIFTXQLEN ? 1000 : 0;
    } else if (request == SIOCGIFMTU) {
        r->ifr_mtu = (int)i.mtu;
    } else {
        r->ifr_ifindex = index;
        return request == SIOCGIFINDEX || request == SIOCGIFNAME;
    }
    return true;
}

static long list_interfaces(struct sv_thread *t)
{
    struct ifconf list;
    struct ifreq all[INTERFACES];
    PEEK(t, t->arg[2], list);
    for (int index = 1; index <= INTERFACES; index++)
        describe(t->node, index, SIOCGIFADDR, &all[index - 1]);
    const size_t count = list.ifc_req ? MIN(list.ifc_len / sizeof *all, INTERFACES) : INTERFACES;
    list.ifc_len = (int)(count * sizeof *all);
    sv_poke(t, (uint64_t)list.ifc_req, all, list.ifc_len);
    return POKE(t, t->arg[2], list);
}

long sv_socket_ioctl(struct sv_thread *t, struct sv_socket *s)
{
    const unsigned request = t->arg[1];
    const struct sv_message *first = STAILQ_FIRST(&s->input);
    struct ifreq r;
    if (request == FIONREAD && s->state == LISTENING)
        return -EINVAL;
    if (request == FIONREAD)
        return POKE(t, t->arg[2],
                    (int){first && s->type == SOCK_DGRAM ? first->size : s->input_bytes});
    if (request == TIOCOUTQ)
        return POKE(t, t->arg[2], (int){s->tcp.output.size});
    if (request == SIOCOUTQNSD)
        return POKE(t, t->arg[2], (int){s->tcp.end - MIN(s->tcp.sent, s->tcp.end)});
    if (request == SIOCATMARK) /* there is no urgent data */
        return POKE(t, t->arg[2], (int){0});
    if (request == SIOCGIFCONF)
        return list_interfaces(t);
    if (_IOC_TYPE(request) != _IOC_TYPE(SIOCGIFCONF))
        return -ENOTTY;
    if (!describe(t->node, 1, request, &r))
        return sv_refuse_request(t, request);
    PEEK(t, t->arg[2], r);
    for (int index = 1; index <= INTERFACES; index++) {
        const struct interface i = interface_of(t->node, index);
        if (request == SIOCGIFNAME ? r.ifr_ifindex == index
                                   : strncmp(r.ifr_name, i.name, IFNAMSIZ) == 0) {
            describe(t->node, index, request, &r);
            return POKE(t, t->arg[2], r);
        }
    }
    return -ENODEV;
}

void sv_write_hardware_address(FILE *out, struct sv_thread *t)
{
    const struct interface i = interface_of(t->node, INTERFACES);
    for (size_t at = 0; at < sizeof i.hardware; at++)
        fprintf(out, "%02x%c", i.hardware[at], at + 1 < sizeof i.hardware ? ':' : '\n');
}
