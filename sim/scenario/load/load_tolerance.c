/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the key `tolerates`, and checks the entries with `until_progress`. */
#include "sim/scenario/load/load_finally.h"

#include "sim/document/search_keys.h"
#include "sim/history/workload.h"
#include "sim/judge/recovery/majority_wait.h"
#include "sim/scenario/load/scenario_inside.h"
#include "sim/shared_machines.h"

#include <string.h>

static uint32_t size_of_group(const struct muster_scenario *s, uint32_t group)
{
    uint32_t count = 0;
    for (uint32_t p = 0; p < s->members; p++)
        count += muster_group_of(s, p) == group;
    return count;
}

static void load_count(struct loader *l, const struct muster_doc *value, uint32_t group,
                       struct muster_tolerance *t)
{
    const uint32_t size = size_of_group(l->s, group);
    uint64_t most = (size - (size > 0)) / 2;
    const bool is_minority = value->text && strcmp(value->text, "minority") == 0;
    if (!is_minority && muster_doc_integer(value, 0, MUSTER_MEMBERS_MAX, &most, l->d) != 0)
        return;
    if (most >= size)
        COMPLAIN(l, value->mark, "this group has %u nodes, and at least one must remain", size);
    t->most[group] = (uint32_t)most;
}

static void load_voters(struct loader *l, const struct muster_doc *value,
                        struct muster_tolerance *t)
{
    const char *const *names = l->s->process->note_names;
    bool follows = false;
    if (muster_doc_boolean(value, &follows, l->d) != 0 || !follows)
        return;
    for (uint32_t i = 0; names && names[i]; i++)
        if (strcmp(names[i], "voters") == 0)
            t->voters_event = (uint16_t)(MUSTER_EVENT_NOTE + MUSTER_NOTE_CUSTOM + i);
    if (!t->voters_event)
        COMPLAIN(l, value->key_mark, "'voters' needs an event of that name which lists them, such "
                                     "as events: {voters: '^voters (.*)'}");
}

static void complain_of_group(struct loader *l, const struct muster_doc *pair)
{
    const char **names = muster_memory_take(&l->memory, (l->s->group_count + 2) * sizeof *names);
    for (uint32_t i = 0; i < l->s->group_count; i++)
        names[i] = l->s->groups[i].name;
    names[l->s->group_count] = "nodes";
    muster_complain_of_word(l->d, MUSTER_SEVERITY_ERROR, pair->key_mark, pair->key, names,
                            "there is no group '%.40s' ('nodes' stands for cluster.nodes)",
                            pair->key);
}

/* Returns whether it is meant for a group. */
static bool load_pair(struct loader *l, const struct muster_doc *pair, struct muster_tolerance *t)
{
    uint32_t group = 0;
    while (group < l->s->group_count && strcmp(l->s->groups[group].name, pair->key) != 0)
        group++;
    const bool is_voters = group == l->s->group_count && strcmp(pair->key, "voters") == 0;
    if (group < l->s->group_count || strcmp(pair->key, "nodes") == 0)
        load_count(l, pair, group, t);
    else if (is_voters)
        load_voters(l, pair, t);
    else
        complain_of_group(l, pair);
    return !is_voters;
}

static void find_idle_nodes(struct loader *l, const struct muster_doc *root,
                            struct muster_tolerance *t)
{
    const struct muster_doc *groups = muster_doc_get(muster_doc_get(root, "cluster"), "groups");
    for (uint32_t i = 0; i < l->s->group_count; i++) {
        const struct muster_group *g = &l->s->groups[i];
        const struct muster_doc *key = muster_field_value(muster_doc_get(groups, g->name), "idle");
        bool is_idle = false;
        if (key && !muster_host_of(l->s)->script_suffix)
            (void)muster_doc_boolean(key, &is_idle, l->d);
        for (uint32_t p = g->first; is_idle && p < g->first + g->count; p++)
            muster_member_set_add(&t->idle, p);
    }
}

/* A client program is lost with the machine of its server, which `tolerates` allows. */
static void add_local_clients(const struct muster_scenario *s, struct muster_tolerance *t)
{
    for (uint32_t p = 0; s->workload && p < s->members; p++)
        if (s->workload->is_client[p] && t->most[muster_group_of(s, p)] == 0 &&
            t->most[muster_group_of(s, muster_machine_of(s, p))] > 0)
            muster_member_set_add(&t->idle, p);
}

static void check_entry(struct loader *l, const struct muster_entry *e)
{
    const bool hangs_disk = majority_hangs_disk(e) && muster_host_of(l->s)->records_activity;
    if (!majority_can_hold(l->s, e->verb == MUSTER_DO_PAUSE))
        COMPLAIN(l, e->mark, "'until_progress' needs the top-level key 'tolerates'");
    if (!(majority_is_outage(e->verb) || hangs_disk) || e->lasts > 0 || e->count > 1)
        COMPLAIN(l, e->mark,
                 "'until_progress' replaces 'for' in a crash, stop, pause or partition, or in the "
                 "hang of a program's disk, without 'every'");
}

static const char *largest_group(const struct muster_scenario *s)
{
    uint32_t best = s->group_count;
    for (uint32_t i = 0; i < s->group_count; i++)
        best = size_of_group(s, i) > size_of_group(s, best) ? i : best;
    return best < s->group_count ? s->groups[best].name : "nodes";
}

void load_tolerance(struct loader *l, const struct muster_doc *root)
{
    struct muster_scenario *s = l->s;
    const struct muster_doc *key = muster_field_value(root, "tolerates");
    struct muster_tolerance *t = key ? muster_memory_take(&l->memory, sizeof *t) : NULL;
    s->tolerance = t;
    for (uint32_t i = 0; i < s->entry_count; i++)
        if (s->timeline[i].until_progress)
            check_entry(l, &s->timeline[i]);
    if (!key || l->d->errors > 0)
        return;
    if (!muster_recovery_applies(root) && !muster_host_of(s)->script_suffix)
        COMPLAIN(l, key->key_mark, "'tolerates' needs 'process: command', a Lua model, or a "
                                   "'workload' with 'clients'");
    find_idle_nodes(l, root, t);
    const bool is_mapping = key->kind == MUSTER_NODE_MAPPING;
    bool has_group = false;
    for (const struct muster_doc *pair = key->first; is_mapping && pair; pair = pair->next)
        has_group |= load_pair(l, pair, t);
    if (!is_mapping && size_of_group(s, muster_group_of(s, 0)) == s->members)
        load_count(l, key, muster_group_of(s, 0), t);
    else if (!has_group)
        COMPLAIN(l, key->mark, "name the group, as in tolerates: {%s: 1}", largest_group(s));
    add_local_clients(s, t);
}
