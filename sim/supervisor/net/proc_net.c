/* SPDX-License-Identifier: Apache-2.0 */
/* /proc/net, as ss, netstat and metrics libraries read it. Traffic counters are 0. */
#include "sim/supervisor/net/network_files.h"
#include "sim/supervisor/net/socket_state.h"

#include <netinet/tcp.h>

#define ACCEPTS_CONNECTIONS 0x10000 /* __SO_ACCEPTCON */

struct row {
    struct sv_address local, remote;
    unsigned state;
    size_t output, input;
    uint64_t inode;
};

static void write_address(FILE *out, int family, struct sv_address a)
{
    const struct sv_name name = sv_name_of(family, a);
    if (family == AF_INET)
        fprintf(out, "%08X", name.in.sin_addr.s_addr);
    for (int i = 0; family == AF_INET6 && i < 4; i++)
        fprintf(out, "%08X", a.host ? name.in6.sin6_addr.s6_addr32[i] : 0);
    fprintf(out, ":%04X ", a.port);
}

static void write_row(FILE *out, int family, int number, struct row r)
{
    fprintf(out, "%4d: ", number);
    write_address(out, family, r.local);
    write_address(out, family, r.remote);
    fprintf(out, "%02X %08zX:%08zX 00:00000000 00000000 %5u %8d %lu 1 %016x 0\n", r.state, r.output,
            r.input, sv.uid, 0, r.inode, 0);
}

static void write_sockets(FILE *out, const struct sv_node *n, const struct sv_protocol *protocol,
                          int family)
{
    const struct sv_socket *s;
    const struct sv_time_wait *w;
    const struct sv_address none = {0};
    int count = 0;
    fputs("  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  "
          "timeout inode\n",
          out);
    TAILQ_FOREACH (s, &n->sockets, in_node) {
        const struct row r = {.local = s->local,
                              .remote = s->state == FRESH ? none : s->remote,
                              .state = sv_tcp_state(s),
                              .output = s->tcp.output.size,
                              .input = s->input_bytes + s->waiting,
                              .inode = s->file.references ? s->file.inode : 0};
        if (s->protocol == protocol && s->family == family && s->local.port &&
            (protocol == &sv_udp || r.state != TCP_CLOSE))
            write_row(out, family, count++, r);
    }
    TAILQ_FOREACH (w, &n->time_waits, in_node)
        if (protocol == &sv_tcp && w->family == family && w->until > sv_now())
            write_row(out, family, count++,
                      (struct row){.local = w->local, .remote = w->remote, .state = TCP_TIME_WAIT});
}

void sv_write_net_tcp(FILE *out, struct sv_thread *t)
{
    write_sockets(out, t->node, &sv_tcp, AF_INET);
}

void sv_write_net_tcp6(FILE *out, struct sv_thread *t)
{
    write_sockets(out, t->node, &sv_tcp, AF_INET6);
}

void sv_write_net_udp(FILE *out, struct sv_thread *t)
{
    write_sockets(out, t->node, &sv_udp, AF_INET);
}

void sv_write_net_udp6(FILE *out, struct sv_thread *t)
{
    write_sockets(out, t->node, &sv_udp, AF_INET6);
}

void sv_write_net_unix(FILE *out, struct sv_thread *t)
{
    const struct sv_socket *s;
    fputs("Num       RefCount Protocol Flags    Type St Inode Path\n", out);
    TAILQ_FOREACH (s, &t->node->sockets, in_node) {
        const char *path = s->name.un.sun_path;
        const int size = (int)(s->name.size - sizeof s->name.family);
        if (s->family != AF_UNIX)
            continue;
        fprintf(out, "%016x: 00000002 00000000 %08X %04X %02X %5lu", 0,
                s->state == LISTENING ? ACCEPTS_CONNECTIONS : 0, s->type,
                s->state == CONNECTED ? 3 : 1, s->file.inode);
        if (size > 0)
            fprintf(out, " %c%.*s", path[0] ? path[0] : '@', size - 1, path + 1);
        fputc('\n', out);
    }
}

void sv_write_net_dev(FILE *out, struct sv_thread *)
{
    fputs("Inter-|   Receive                                                |  Transmit\n"
          " face |bytes    packets errs drop fifo frame compressed multicast"
          "|bytes    packets errs drop fifo colls carrier compressed\n"
          "    lo: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0\n"
          "  eth0: 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0\n",
          out);
}

void sv_write_net_route(FILE *out, struct sv_thread *t)
{
    (void)t;
    fputs("Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT\n"
          "eth0\t00000000\tFE00000A\t0003\t0\t0\t0\t00000000\t0\t0\t0\n"
          "eth0\t0000000A\t00000000\t0001\t0\t0\t0\t0000FFFF\t0\t0\t0\n",
          out);
}

void sv_write_net_if_inet6(FILE *out, struct sv_thread *t)
{
    fprintf(out, "%032x 01 80 10 80 lo\nfd%030x 02 40 00 80 eth0\n", 1,
            (uint16_t)sv_host_of(t->node));
}
