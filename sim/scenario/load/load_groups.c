/* SPDX-License-Identifier: Apache-2.0 */
/* The names and nodes of `cluster.groups`. The host reads their other keys. */
#include "sim/scenario/load/scenario_inside.h"

#include "config/node/member_names.h"
#include "sim/scenario/group_changes.h"
#include "sim/shared_machines.h"

static void add_node(struct loader *l, const char *name, struct muster_mark mark)
{
    const struct muster_doc item = {.kind = MUSTER_NODE_SCALAR, .text = name, .mark = mark};
    const struct muster_doc list = {.kind = MUSTER_NODE_SEQUENCE, .children = 1, .first = &item};
    const char *valid[MUSTER_MEMBERS_MAX];
    uint32_t count;
    if (muster_member_names_load(&list, valid, &count, l->d) != 0)
        return;
    if (find_member(l->s, name) != MUSTER_ANY)
        COMPLAIN(l, mark, "there is already a node named '%s'", name);
    else if (l->s->members == MUSTER_MEMBERS_MAX)
        COMPLAIN(l, mark, "more than %d nodes", MUSTER_MEMBERS_MAX);
    else
        l->s->names[l->s->members++] = muster_memory_copy(&l->memory, name, strlen(name));
}

/* The group that the key `machine` names; null without that key, or after a complaint. */
static const struct muster_group *find_machines(struct loader *l, const struct muster_doc *group)
{
    const struct muster_doc *name = muster_field_value(group, "machine");
    for (uint32_t g = 0; name && name->text && g < l->s->group_count; g++)
        if (strcmp(l->s->groups[g].name, name->text) == 0)
            return &l->s->groups[g];
    if (name)
        COMPLAIN(l, name->mark, "'machine' names another group, which has no 'machine'");
    return NULL;
}

/* Put the nodes from `first` on beside those of a group, in order. */
static void share_machines(struct loader *l, const struct muster_doc *group, uint32_t first,
                           const struct muster_group *hosts)
{
    struct muster_scenario *s = l->s;
    if (s->members - first > hosts->count) {
        COMPLAIN(l, group->key_mark, "'%.60s' has more nodes than '%.60s' has machines; remove "
                                     "its 'nodes'", group->key, hosts->name);
        return;
    }
    uint16_t *machine = muster_memory_take(&l->memory, MUSTER_MEMBERS_MAX * sizeof *machine);
    for (uint32_t p = 0; p < MUSTER_MEMBERS_MAX; p++)
        machine[p] = (uint16_t)muster_machine_of(
            s, p >= first && p < s->members ? hosts->first + p - first : p);
    s->machine = machine;
}

/* usual: how many there are without the key `nodes`. */
static void add_nodes(struct loader *l, const struct muster_doc *group, uint32_t usual)
{
    const struct muster_doc *nodes = muster_field_value(group, "nodes");
    const uint32_t errors = l->d->errors;
    uint32_t count = 0;
    char name[96];
    if (!nodes && usual > 1) {
        count = usual;
    } else if (!nodes) {
        if (!muster_member_names_reserved(group->key)) /* load_groups reports that */
            add_node(l, group->key, group->key_mark);
    } else if (nodes->kind == MUSTER_NODE_SEQUENCE && nodes->first) {
        for (const struct muster_doc *one = nodes->first; one; one = one->next)
            if (muster_doc_expect(one, MUSTER_NODE_SCALAR, "a name", l->d) == 0)
                add_node(l, one->text, one->mark);
    } else {
        take_count(l, group, "nodes", 1, MUSTER_MEMBERS_MAX, &count);
    }
    for (uint32_t i = 0; i < count && l->d->errors == errors; i++) {
        snprintf(name, sizeof name, "%.64s%u", group->key, (unsigned)i + 1);
        add_node(l, name, group->key_mark);
    }
}

/* The first node on a machine is its owner, so groups with the key `machine` come last. */
static void add_groups(struct loader *l, const struct muster_doc *all, struct muster_group *groups,
                       bool have_machine)
{
    struct muster_scenario *s = l->s;
    for (const struct muster_doc *one = all->first; one; one = one->next) {
        const uint32_t first = s->members;
        const bool has_machine = muster_field_value(one, "machine");
        if (muster_doc_is_null(one) || has_machine != have_machine ||
            muster_doc_expect(one, MUSTER_NODE_MAPPING, "a group such as {run: [etcd]}", l->d))
            continue;
        const struct muster_group *hosts = find_machines(l, one);
        add_nodes(l, one, hosts ? hosts->count : 1);
        if (hosts)
            share_machines(l, one, first, hosts);
        groups[s->group_count++] = (struct muster_group){one->key, first, s->members - first};
    }
}

void load_groups(struct loader *l, const struct muster_doc *cluster)
{
    struct muster_scenario *s = l->s;
    const struct muster_doc *all = muster_field_value(cluster, "groups");
    struct muster_group *groups =
        muster_memory_take(&l->memory, ((all ? all->children : 0) + 1) * sizeof *groups);
    s->groups = groups;
    groups->count = s->members;
    if (!all || !s->process ||
        muster_doc_expect(all, MUSTER_NODE_MAPPING, "groups such as {db: {run: [etcd]}}", l->d))
        return;
    if (!muster_host_of(s)->configure) {
        COMPLAIN(l, all->key_mark, "'groups' needs 'process: command'");
        return;
    }
    if (muster_cluster_has_only_groups(cluster))
        while (s->members > 0)
            s->names[--s->members] = NULL;
    add_groups(l, all, groups, false);
    add_groups(l, all, groups, true);
    for (const struct muster_group *g = groups; g->name; g++) {
        const uint32_t namesake = find_member(s, g->name);
        if (muster_member_names_reserved(g->name) ||
            (namesake != MUSTER_ANY && (namesake != g->first || g->count > 1)))
            COMPLAIN(l, muster_doc_get(all, g->name)->key_mark,
                     "'%.60s' already selects %s; rename the group", g->name,
                     strcmp(g->name, "store") == 0 ? "the simulated Redis" : "something else");
    }
    if (s->members == 0) /* an error follows, or has been reported */
        s->names[s->members++] = "n1";
    groups[s->group_count].count = s->group_count > 0 ? groups->first : s->members;
    s->voters = s->voters < s->members ? s->voters : s->members;
}
