/* SPDX-License-Identifier: Apache-2.0 */
/* See native_destination.h. */
#include "sim/hosts/native/load/native_destination.h"

#include <arpa/inet.h>

#define LOOPBACK_NET 127

static uint32_t address_of(uint32_t node)
{
    struct in_addr address = {0};
    (void)inet_pton(AF_INET, muster_supervisor_address((int)node), &address);
    return ntohl(address.s_addr);
}

struct native_destination native_destination_of(const struct native_node *from, uint32_t address,
                                                uint16_t port)
{
    struct native_destination to = {
        address >> 24 == LOOPBACK_NET ? address_of(from->index) : address, MUSTER_ANY, port};
    for (uint32_t i = 0; i < from->run->scenario->members && to.node == MUSTER_ANY; i++)
        to.node = address_of(i) == to.address ? i : MUSTER_ANY;
    return to;
}

bool native_is_one_service(const struct native_run *run, struct native_destination a,
                           struct native_destination b)
{
    if (a.address == b.address || a.node == MUSTER_ANY || b.node == MUSTER_ANY)
        return a.address == b.address && a.port == b.port;
    return muster_group_of(run->scenario, a.node) == muster_group_of(run->scenario, b.node) &&
           (a.port == b.port || (a.port == native_port(&run->node[a.node]) &&
                                 b.port == native_port(&run->node[b.node])));
}
