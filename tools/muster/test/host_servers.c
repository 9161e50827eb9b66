/* SPDX-License-Identifier: Apache-2.0 */
/* Explains connections to servers on the host's loopback, which the simulation cannot reach. It
 * reads the kernel's list of sockets, so those servers notice nothing. */
#include "tools/muster/test/test_command.h"

#include <stdlib.h>
#include <string.h>

#define LISTENING ":0000 0A " /* the peer's port, and the state */

void test_ports_see(struct test_ports *ports, const struct muster_record *r)
{
    if (r->kind == MUSTER_EVENT_NET_REFUSED && r->net_refused.peer == r->process)
        ports->has_refused[(uint16_t)r->net_refused.peer_port] = true;
    if (r->kind == MUSTER_EVENT_NET_OPENED && r->net_opened.accepted)
        ports->has_accepted[(uint16_t)r->net_opened.local_port] = true;
}

/* Lines are "SLOT: ADDRESS:PORT ADDRESS:PORT STATE …", in hexadecimal. */
static void read_listeners(const char *table, bool *listens)
{
    FILE *in = fopen(table, "re");
    if (!in)
        return;
    for (char line[256]; fgets(line, sizeof line, in);) {
        const char *port = strstr(line, LISTENING) ? strchr(strchr(line, ':') + 1, ':') : NULL;
        if (port)
            listens[(uint16_t)strtoul(port + 1, NULL, 16)] = true;
    }
    (void)fclose(in);
}

void test_ports_report(const struct test_ports *ports, FILE *notes)
{
    bool listens[UINT16_MAX + 1] = {0}, has_any = false;
    if (!memchr(ports->has_refused, 1, sizeof ports->has_refused))
        return;
    read_listeners("/proc/net/tcp", listens);
    read_listeners("/proc/net/tcp6", listens);
    for (unsigned port = 1; port <= UINT16_MAX; port++) {
        if (!ports->has_refused[port] || ports->has_accepted[port] || !listens[port])
            continue;
        fprintf(notes, "muster: note: the server at localhost:%u is outside the simulation, so it "
                       "is unreachable\n", port);
        has_any = true;
    }
    if (has_any)
        fputs("  start it inside: muster test -- sh -c 'SERVER & sleep 5; TESTS'\n", notes);
}
