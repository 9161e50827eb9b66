/* SPDX-License-Identifier: Apache-2.0 */
/* Aliases, shared networks, address changes and DNS faults. */
#include "sim/hosts/native/native_run.h"

#include "config/yaml/fields.h"
#include "sim/hosts/native/nodes/native_lifecycle.h"
#include "sim/os/external_tool.h"
#include "sim/supervisor/containers.h"
#include "sim/world/timeline/entry_effects.h"

#include <stdlib.h>
#include <strings.h>

#define HOST_NAME_BYTES 253
#define LABEL_BYTES     63
#define LABEL_CHARS     "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_"

/* A `dns: move` that has begun. The list starts with the latest. */
struct native_move {
    struct native_move *earlier;
    const struct muster_entry *entry; /* null once it has ended */
    uint32_t from, to;
    muster_time ends;
};

/* ---- the scenario's aliases ---- */

/* The first in the list of aliases of a node's group, or null. */
static const struct muster_doc *aliases_of(const struct muster_scenario *s, uint32_t node)
{
    const struct muster_doc *list =
        muster_service_group_config(s, muster_group_of(s, node))->aliases;
    return list ? list->first : NULL;
}

static bool is_first_of_group(const struct muster_scenario *s, uint32_t node)
{
    return node == s->groups[muster_group_of(s, node)].first;
}

/* The name that NAME, {all: NAME} or {each: PREFIX} gives a node; else null. It may live in *m. */
static const char *name_of(const struct muster_scenario *s, const struct muster_doc *alias,
                           uint32_t node, struct muster_memory *m)
{
    const struct muster_doc *all = muster_doc_get(alias, "all");
    const struct muster_doc *each = muster_doc_get(alias, "each");
    if (alias->children != 1)
        return alias->text;
    if (each && each->text)
        return muster_tool_format(m, "%s%u", each->text,
                                  node + 1 - s->groups[muster_group_of(s, node)].first);
    return all ? all->text : NULL;
}

bool native_has_store_alias(const struct muster_scenario *s)
{
    for (uint32_t p = 0; p < s->members; p++) {
        for (const struct muster_doc *alias = aliases_of(s, p); alias; alias = alias->next) {
            const struct muster_doc *name = alias->text ? alias : muster_doc_get(alias, "all");
            if (name && strcasecmp(name->text, "store") == 0)
                return true;
        }
    }
    return false;
}

/* The first declaration of a movable alias, and its node. Without one: null, and s->members. */
static const struct muster_doc *find_alias(const struct muster_scenario *s, const char *name,
                                           uint32_t *node)
{
    for (*node = 0; *node < s->members; ++*node)
        for (const struct muster_doc *alias = aliases_of(s, *node); alias; alias = alias->next)
            if (alias->text && strcasecmp(alias->text, name) == 0)
                return alias;
    return NULL;
}

static bool is_host_name(const char *name)
{
    if (strlen(name) > HOST_NAME_BYTES || !name[strspn(name, "0123456789.")])
        return false;
    for (;; name++) {
        const size_t size = strspn(name, LABEL_CHARS);
        name += size;
        if (size == 0 || size > LABEL_BYTES)
            return false;
        if (*name != '.')
            return *name == 0;
    }
}

/* "localhost:PORT", in its only spelling, so that no two aliases have one port. */
static bool is_local_port(const char *name)
{
    static const char prefix[] = "localhost:";
    const char *port = strncmp(name, prefix, strlen(prefix)) == 0 ? name + strlen(prefix) : "";
    return port[0] > '0' && !port[strspn(port, "0123456789")] &&
           strtoul(port, NULL, 10) <= UINT16_MAX;
}

/* Several groups may share an {all: NAME}. */
static bool is_taken(const struct muster_scenario *s, const struct muster_doc *alias,
                     const char *name)
{
    uint32_t node;
    bool taken = find_alias(s, name, &node) != (alias->text ? alias : NULL);
    for (uint32_t p = 0; p < s->members; p++)
        taken |= strcasecmp(name, s->names[p]) == 0;
    for (uint32_t g = 0; g < s->group_count; g++)
        taken |= strcasecmp(name, s->groups[g].name) == 0;
    return taken;
}

static void check_aliases(const struct muster_scenario *s, uint32_t node,
                          struct muster_diagnostics *d)
{
    struct muster_memory m = {0};
    for (const struct muster_doc *alias = aliases_of(s, node); alias; alias = alias->next) {
        const char *name = name_of(s, alias, node, &m);
        if (!is_first_of_group(s, node) && !muster_doc_get(alias, "each"))
            continue;
        if (!name || !(is_host_name(name) || (alias->text && is_local_port(name))))
            muster_refuse(d, alias->mark, "an alias is a host name, such as db.example.com, or "
                                          "{all: NAME}, {each: PREFIX} or 'localhost:PORT'");
        else if (strcasecmp(name, "localhost") == 0)
            muster_refuse(d, alias->mark, "that name is taken; add a port, as in 'localhost:5432'");
        else if (is_taken(s, alias, name))
            muster_refuse(d, alias->mark, "the name '%s' is taken; choose another alias", name);
    }
    muster_memory_free(&m);
}

/* The node that a group's `network` leads to; MUSTER_ANY for an unknown name or a cycle. */
static uint32_t network_owner(const struct muster_scenario *s, uint32_t group)
{
    for (uint32_t steps = 0; steps < s->group_count && group < s->group_count; steps++) {
        const struct muster_doc *name = muster_service_group_config(s, group)->network;
        const uint32_t first = muster_machine_of(s, s->groups[group].first);
        if (!name && first == s->groups[group].first)
            return first;
        if (!name) {
            group = muster_group_of(s, first);
            continue;
        }
        for (group = 0; group < s->group_count; group++)
            if (name->text && strcmp(name->text, s->groups[group].name) == 0)
                break;
    }
    return MUSTER_ANY;
}

void native_dns_validate(const struct muster_scenario *s, struct muster_diagnostics *d)
{
    const struct muster_service_config *config = s->config;
    uint32_t node;
    if (config->aliases && s->groups[config->group].count == 0)
        muster_refuse(d, config->aliases->mark, "all nodes are in groups; move 'aliases' to one");
    for (uint32_t p = 0; p < s->members; p++)
        check_aliases(s, p, d);
    for (uint32_t g = 0; g < s->group_count; g++)
        if (muster_service_group_config(s, g)->network && network_owner(s, g) == MUSTER_ANY)
            muster_refuse(d, muster_service_group_config(s, g)->network->mark,
                          "'network' must name another group under 'cluster.groups', whose own "
                          "'network' does not lead back");
    for (uint32_t i = 0; i < s->entry_count; i++) {
        const struct muster_entry *e = &s->timeline[i];
        if (e->verb != MUSTER_DO_DNS)
            continue;
        if (!config->has_dns)
            muster_refuse(d, e->mark, "'dns' needs 'resolver: dns' in 'cluster.config'");
        else if (e->dns.fault == MUSTER_DNS_MOVE && is_local_port(e->dns.alias))
            muster_refuse(d, e->mark, "a port of localhost is not in DNS; move a host name");
        else if (e->dns.fault == MUSTER_DNS_MOVE && !find_alias(s, e->dns.alias, &node))
            muster_refuse(d, e->mark,
                          "'%.60s' is not an alias of one node; list it under 'aliases'",
                          e->dns.alias);
    }
}

void native_dns_set_running(const struct native_node *n, bool is_running)
{
    const bool is_known = is_running && !n->config->network; /* Docker gives a sidecar no name */
    muster_supervisor_publish_names((int)n->index, is_known || !n->config->image.is_like_docker);
}

void native_dns_open(struct native_run *run)
{
    const struct muster_scenario *s = run->scenario;
    for (uint32_t p = 0; p < s->members; p++) {
        for (const struct muster_doc *one = aliases_of(s, p); one; one = one->next)
            if (!one->text || is_first_of_group(s, p))
                muster_supervisor_add_alias((int)p, name_of(s, one, p, &run->memory));
        native_dns_set_running(&run->node[p], false);
        if (run->node[p].config->network)
            muster_supervisor_share_network((int)p,
                                            (int)network_owner(s, run->node[p].config->group));
    }
    for (uint32_t p = 0; p < s->members; p++)
        if (muster_machine_of(s, p) != p)
            muster_supervisor_share_machine((int)p, (int)muster_machine_of(s, p));
}

/* ---- changes ---- */

/* The move that applies to an alias now. Without one, `entry` is null. */
static struct native_move current_move(const struct native_run *run, const char *alias)
{
    struct native_move none = {0};
    for (const struct native_move *m = run->moves; m; m = m->earlier)
        if (m->entry && strcasecmp(m->entry->dns.alias, alias) == 0)
            return *m;
    (void)find_alias(run->scenario, alias, &none.to);
    return none;
}

void native_move_alias(void *self, uint32_t node, const struct muster_entry *e)
{
    struct native_run *run = self;
    const struct native_move before = current_move(run, e->dns.alias);
    const uint32_t from = before.to;
    assert(from < run->scenario->members);
    for (struct native_move *m = run->moves; m; m = m->earlier)
        m->entry = m->entry == e ? NULL : m->entry;
    if (node != MUSTER_ANY) {
        struct native_move *m = muster_memory_take(&run->memory, sizeof *m);
        *m = (struct native_move){.earlier = run->moves, .entry = e, .from = from, .to = node};
        m->ends = entry_end(run->world, e);
        run->moves = m;
        if (before.entry && before.entry != e && from != node)
            run->world->entry[before.entry - run->scenario->timeline].cut_short |=
                before.ends > run->world->now && before.entry->lasts > 0;
    }
    muster_supervisor_move_alias((int)current_move(run, e->dns.alias).to, e->dns.alias);
}

void native_renew_address(void *self, uint32_t node)
{
    struct native_run *run = self;
    run->node[node].needs_address = true;
}

void native_dns_start(struct native_node *n)
{
    if (!n->needs_address)
        return;
    n->needs_address = false;
    n->has_moved = true;
    muster_supervisor_change_address((int)n->index);
    const char *address = muster_supervisor_address((int)n->index);
    (void)native_record(n, (struct muster_record){.kind = MUSTER_EVENT_DNS_CHANGED,
                                                  .data = muster_text_bytes(address)});
}

/* ---- queries ---- */

struct muster_supervisor_dns_fault native_no_dns_fault(void *, int)
{
    return (struct muster_supervisor_dns_fault){0};
}

struct muster_supervisor_dns_fault native_dns_fault(void *self, int node)
{
    const struct native_run *run = self;
    const struct layer *layers = run->world->process[node].layers;
    const uint64_t stale = layers_value(layers, NODE_DNS_STALE, 0);
    return (struct muster_supervisor_dns_fault){
        .delay = (int64_t)layers_value(layers, NODE_DNS_DELAY, 0),
        .error = (unsigned)layers_value(layers, NODE_DNS_ERROR, MUSTER_SV_DNS_ANSWERS),
        .is_stale = stale > 0,
        .stale_since = (int64_t)stale - 1};
}

void native_describe_lookup(struct native_run *run, const struct muster_supervisor_event *e,
                            struct muster_record *r)
{
    char name[HOST_NAME_BYTES + 1];
    (void)snprintf(name, sizeof name, "%.*s", (int)strcspn(e->data, " "), e->data);
    const struct native_move move = current_move(run, name);
    r->dns_lookup.addresses = (uint64_t)e->lookup.count;
    r->dns_lookup.first = (uint64_t)e->lookup.first;
    r->dns_lookup.alias = move.to < run->scenario->members;
    r->dns_lookup.stale = e->lookup.is_stale;
    layers_observe(run->world, run->world->process[e->node].layers,
                   LAYER_BIT(NODE_DNS_DELAY) | LAYER_BIT(NODE_DNS_ERROR) |
                       (e->lookup.is_stale ? LAYER_BIT(NODE_DNS_STALE) : 0),
                   0);
    if (move.entry && move.from != move.to && e->lookup.count > 0 && move.to == r->dns_lookup.first)
        muster_outside_acted(run->world, move.entry);
}
