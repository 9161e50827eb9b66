/* SPDX-License-Identifier: Apache-2.0 */
/* Names and addresses of nodes, and the files in /etc that tell resolvers where to find them. */
#include "sim/supervisor/net/host_names.h"

#include "sim/supervisor/containers.h"
#include "sim/supervisor/net/network_files.h"

#include <assert.h>
#include <stdlib.h>

const char *muster_supervisor_address(int node)
{
    return sv_host_text(sv_host_of(sv_node_at(node)));
}

static void add_row(const struct sv_node *n, const char *name, int64_t from)
{
    const char *colon = strchr(name, ':');
    struct sv_host_name *row = sv_alloc(sizeof *row);
    *row = (struct sv_host_name){.name = sv_copy_text(name),
                                 .node = n,
                                 .host = sv_host_of(n),
                                 .from = from,
                                 .until = CURRENT_ANSWER,
                                 .local_port = colon ? (uint16_t)strtoul(colon + 1, NULL, 10) : 0};
    STAILQ_INSERT_TAIL(&sv.names, row, in_table);
}

void muster_supervisor_add_alias(int node, const char *name)
{
    add_row(sv.nodes[node], name, INT64_MIN);
}

const struct sv_node *sv_node_at_local_port(uint16_t port)
{
    const struct sv_host_name *row;
    STAILQ_FOREACH (row, &sv.names, in_table)
        if (port != 0 && row->local_port == port)
            return row->node;
    return NULL;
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

bool sv_names_are_published(const struct sv_node *n, int64_t at)
{
    const int64_t *changes = (const void *)n->container.name_changes.at;
    size_t count = n->container.name_changes.size / sizeof *changes;
    while (count > 0 && changes[count - 1] >= at)
        count--;
    return count % 2 == 0;
}

void muster_supervisor_publish_names(int node, bool is_published)
{
    struct sv_node *n = sv.nodes[node];
    const int64_t now = sv_now();
    if (sv_names_are_published(n, CURRENT_ANSWER) != is_published)
        sv_bytes_add(&n->container.name_changes, &now, sizeof now);
}

void sv_write_hosts(FILE *out, struct sv_thread *t)
{
    const struct sv_host_name *row;
    const char *domain = t->node->container.domain;
    fprintf(out, "127.0.0.1 localhost\n::1 %s\n",
            t->node->container.is_like_docker ? "localhost ip6-localhost ip6-loopback"
                                              : "ip6-localhost");
    STAILQ_FOREACH (row, &sv.names, in_table) {
        const bool is_own = strcmp(row->name, t->node->name) == 0;
        if (!sv_name_is_valid(row, CURRENT_ANSWER))
            continue;
        if (is_own && domain)
            fprintf(out, "%s %s.%s %s\n", sv_host_text(row->host), row->name, domain, row->name);
        else if (is_own || (!sv.dns && sv_names_are_published(row->node, CURRENT_ANSWER)))
            fprintf(out, "%s %s\n", sv_host_text(row->host), row->name);
    }
}

void sv_write_resolv_conf(FILE *out, struct sv_thread *)
{
    fprintf(out, "nameserver %s\n", sv_host_text(sv.dns ? sv_host_of(sv.dns) : INADDR_LOOPBACK));
}

void sv_write_nsswitch_conf(FILE *out, struct sv_thread *)
{
    fprintf(out, "passwd: files\ngroup: files\nhosts: files%s\n", sv.dns ? " dns" : "");
}
