/* SPDX-License-Identifier: Apache-2.0 */
/* Names and addresses of nodes, and the files in /etc that tell resolvers where to find them. */
#include "sim/supervisor/net/host_names.h"

#include "sim/supervisor/containers.h"
#include "sim/supervisor/net/network_files.h"

#include <assert.h>

const char *muster_supervisor_address(int node)
{
    return sv_host_text(sv_host_of(sv_node_at(node)));
}

static void add_row(const struct sv_node *n, const char *name, int64_t from)
{
    struct sv_host_name *row = sv_alloc(sizeof *row);
    *row = (struct sv_host_name){.name = sv_copy_text(name),
                                 .node = n,
                                 .host = sv_host_of(n),
                                 .from = from,
                                 .until = CURRENT_ANSWER};
    STAILQ_INSERT_TAIL(&sv.names, row, in_table);
}

void muster_supervisor_add_alias(int node, const char *name)
{
    add_row(sv.nodes[node], name, INT64_MIN);
}

void muster_supervisor_move_alias(int node, const char *name)
{
    struct sv_host_name *row;
    STAILQ_FOREACH (row, &sv.names, in_table)
        if (sv_name_is_valid(row, CURRENT_ANSWER) && strcasecmp(row->name, name) == 0)
            row->until = sv_now();
    add_row(sv.nodes[node], name, sv_now());
}

void muster_supervisor_share_network(int node, int owner)
{
    struct sv_node *n = sv.nodes[node];
    struct sv_host_name *row;
    assert(node != owner && sv_network_of(sv.nodes[owner]) == sv.nodes[owner]);
    n->network = sv.nodes[owner]->network = sv.nodes[owner];
    STAILQ_FOREACH (row, &sv.names, in_table)
        if (row->node == n)
            row->host = sv_host_of(n);
}

void muster_supervisor_change_address(int node)
{
    struct sv_node *n = sv.nodes[node];
    const uint32_t old = sv_host_of(n);
    struct sv_host_name *row;
    if (n->network)
        return;
    sv_sockets_power_off(n);
    n->address_changes++;
    assert(sv_host_of(n) != old); /* or the loop would not end */
    STAILQ_FOREACH (row, &sv.names, in_table) {
        if (sv_name_is_valid(row, CURRENT_ANSWER) && row->host == old) {
            row->until = sv_now();
            add_row(n, row->name, sv_now());
        }
    }
}

void sv_write_hosts(FILE *out, struct sv_thread *t)
{
    const struct sv_host_name *row;
    fputs("127.0.0.1 localhost\n::1 ip6-localhost\n", out);
    STAILQ_FOREACH (row, &sv.names, in_table)
        if (sv_name_is_valid(row, CURRENT_ANSWER) &&
            (!sv.dns || strcmp(row->name, t->node->name) == 0))
            fprintf(out, "%s %s\n", sv_host_text(row->host), row->name);
}

void sv_write_resolv_conf(FILE *out, struct sv_thread *t)
{
    (void)t;
    fprintf(out, "nameserver %s\n", sv_host_text(sv.dns ? sv_host_of(sv.dns) : INADDR_LOOPBACK));
}

void sv_write_nsswitch_conf(FILE *out, struct sv_thread *t)
{
    (void)t;
    fprintf(out, "passwd: files\ngroup: files\nhosts: files%s\n", sv.dns ? " dns" : "");
}
