/* SPDX-License-Identifier: Apache-2.0 */
/* Completes a scenario of `process: command`: the configs of its groups, its events and its
 * properties. */
#include "sim/hosts/command/command_process.h"

#include "config/node/include.h"
#include "config/yaml/fields.h"
#include "sim/hosts/command/config/command_daemon.h"
#include "sim/hosts/command/config/command_lifecycle.h"
#include "sim/hosts/command/config/command_variables.h"
#include "sim/scenario/group_changes.h"
#include "sim/shared_machines.h"
#include "sim/world.h"

#define NOTES_MAX  MUSTER_SERVICE_NOTES_MAX
#define BUILT_IN   (MUSTER_SERVICE_EVENT - MUSTER_NOTE_CUSTOM)
#define NAME_CHARS "abcdefghijklmnopqrstuvwxyz0123456789_"

const struct muster_service_config *muster_service_config_at(const struct muster_scenario *s,
                                                             uint32_t i)
{
    return ((const struct muster_service_config *)s->config)->all[i];
}

const struct muster_service_config *muster_service_group_config(const struct muster_scenario *s,
                                                                uint32_t group)
{
    assert(group <= s->group_count);
    return muster_service_config_at(s, group < s->group_count ? s->config_count + group : 0);
}

const struct muster_service_config *muster_service_config_of(const struct muster_world *w,
                                                             uint32_t node)
{
    const struct muster_scenario *s = muster_world_scenario(w);
    const uint32_t group = muster_group_of(s, node);
    const struct muster_service_config *c, *named = muster_world_config_of(w, node);
    for (uint32_t i = 0; named->variant > 0 && (c = muster_service_config_at(s, i)); i++)
        if (c->group == group && c->variant == named->variant)
            return c;
    return muster_service_group_config(s, group);
}

static void add_events(const char **names, const struct muster_doc *events,
                       struct muster_diagnostics *d)
{
    for (const struct muster_doc *e = events ? events->first : NULL; e; e = e->next) {
        uint32_t i = 0;
        while (names[i] && strcmp(names[i], e->key) != 0)
            i++;
        if (e->key[0] < 'a' || e->key[strspn(e->key, NAME_CHARS)] ||
            strlen(e->key) > MUSTER_NAME_MAX)
            muster_refuse(d, e->key_mark,
                          "an event name is up to %d lower-case letters, digits and '_', and "
                          "starts with a letter",
                          MUSTER_NAME_MAX);
        else if (i < BUILT_IN || muster_event_by_name(e->key) || strcmp(e->key, "end") == 0)
            muster_refuse(d, e->key_mark, "'%s' is a built-in event; choose another name", e->key);
        else if (i == NOTES_MAX)
            muster_refuse(d, e->key_mark, "more than %d events", NOTES_MAX - BUILT_IN);
        else if (!muster_doc_is_null(e))
            names[i] = e->key;
    }
}

/* The index of the group with this name, or group_count. */
static uint32_t group_named(const struct muster_scenario *s, const struct muster_doc *name)
{
    uint32_t g = 0;
    while (g < s->group_count && (!name->text || strcmp(s->groups[g].name, name->text) != 0))
        g++;
    return g;
}

/* Mark group `g` and all that it waits for, directly or not. */
static void mark_awaited(const struct muster_scenario *s, uint32_t g, bool *awaited)
{
    if (g == s->group_count || awaited[g])
        return;
    awaited[g] = true;
    const struct muster_doc *after = muster_service_group_config(s, g)->after;
    for (const struct muster_doc *name = after ? after->first : NULL; name; name = name->next)
        mark_awaited(s, group_named(s, muster_service_awaited(name)), awaited);
}

/* `own` is the group that waits. */
static void check_after(const struct muster_scenario *s, const struct muster_doc *after,
                        uint32_t own, struct muster_memory *memory, struct muster_diagnostics *d)
{
    for (const struct muster_doc *item = after ? after->first : NULL; item; item = item->next) {
        const struct muster_doc *name = muster_service_awaited(item);
        if (muster_doc_expect(name, MUSTER_NODE_SCALAR, "the name of a group or {started: NAME}",
                              d) != 0)
            continue;
        bool *awaited = muster_memory_take(memory, (s->group_count + 1) * sizeof *awaited);
        const uint32_t g = group_named(s, name);
        mark_awaited(s, g, awaited);
        if (g == s->group_count)
            muster_refuse(d, name->mark, "'%.60s' is not a group", name->text);
        else if (awaited[own])
            muster_refuse(d, name->mark, "'after' forms a cycle: group '%s' would wait for itself",
                          s->groups[own].name);
    }
}

/* Check the values of `env` that differ by node. */
static void check_env(const struct muster_scenario *s, const struct muster_service_config *c,
                      struct muster_diagnostics *d)
{
    const char *keys[MUSTER_MEMBERS_MAX + 2] = {"default"};
    const struct muster_group *group = &s->groups[c->group];
    memcpy(keys + 1, s->names + group->first, group->count * sizeof *keys);
    for (uint32_t i = 0; i < c->env_count; i++) {
        if (c->env[i].value->kind == MUSTER_NODE_MAPPING)
            muster_doc_keys(c->env[i].value, keys, d);
        for (const struct muster_doc *one = c->env[i].value->first; one; one = one->next)
            (void)muster_doc_expect(one, MUSTER_NODE_SCALAR, "a text or a number", d);
    }
}

/* The first node of a machine provides its files and its network. */
static void check_machine(const struct muster_scenario *s, const struct muster_service_config *c,
                          struct muster_diagnostics *d)
{
    static const char *const of_machines[] = {"image",   "root", "mounts", "setup",
                                              "network", "test", NULL};
    const struct muster_doc *name = muster_field_value(c->keys, "machine");
    if (!name || !s->machine)
        return;
    const uint32_t owner = muster_group_of(s, muster_machine_of(s, s->groups[c->group].first));
    for (const char *const *key = of_machines; *key; key++)
        if (muster_field_value(c->keys, *key))
            muster_refuse(d, muster_field_value(c->keys, *key)->key_mark,
                          "'%s' belongs to the group that has the machine; move it to '%s'", *key,
                          s->groups[owner].name);
    if (muster_service_group_config(s, owner)->image.name)
        muster_refuse(d, name->mark, "a container has a disk of its own; to share only its "
                                     "address, write 'network: %s'", s->groups[owner].name);
}

static void check_commands(const struct muster_doc *commands, struct muster_diagnostics *d)
{
    if (commands && commands->kind == MUSTER_NODE_MAPPING)
        for (const struct muster_doc *one = commands->first; one; one = one->next)
            (void)muster_service_command_check(one, d);
}

void muster_service_add_properties(struct muster_service_config *c,
                                   const struct muster_property *const *more,
                                   struct muster_memory *memory)
{
    size_t old = 0, added = 0;
    while (c->properties[old])
        old++;
    while (more[added])
        added++;
    const struct muster_property **all =
        muster_memory_take(memory, (old + added + 1) * sizeof *all);
    for (size_t i = 0; i < old + added; i++)
        all[i] = i < old ? c->properties[i] : more[i - old];
    c->properties = all;
}

/* The keys of a group with one of its `configs` merged over them; null if it has no such config. */
static const struct muster_doc *overridden(const struct muster_doc *group, const char *name,
                                           struct muster_memory *memory,
                                           struct muster_diagnostics *d)
{
    static const char *const fixed[] = {"nodes", "configs", "aliases", "network", "machine",
                                        NULL};
    const struct muster_doc *over = muster_field_value(muster_doc_get(group, "configs"), name);
    if (!over || muster_doc_expect(over, MUSTER_NODE_MAPPING, "keys such as {run: [./v2]}", d))
        return NULL;
    for (const char *const *key = fixed; *key; key++)
        if (muster_doc_get(over, *key))
            muster_refuse(d, over->mark, "config '%.60s' cannot change '%s'", name, *key);
    return muster_doc_merge(group, over, NULL, memory, d);
}

/* Make the list of all configs, each with its keys still unread. */
static void list_configs(struct muster_scenario *s, const struct muster_doc *cluster,
                         struct muster_memory *memory, struct muster_diagnostics *d)
{
    struct muster_service_config *first = s->config;
    uint32_t count = s->config_count;
    first->all =
        muster_memory_take(memory, (count * (s->group_count + 1) + 1) * sizeof *first->all);
    for (uint32_t variant = 0; variant < s->config_count; variant++) {
        first->all[variant] = s->configs[variant];
        first->all[variant]->group = s->group_count;
        first->all[variant]->variant = variant;
        for (uint32_t g = 0; g < s->group_count; g++) {
            const struct muster_doc *keys =
                muster_group_with_shared(cluster, s->groups[g].name, memory, d);
            if (variant > 0)
                keys = overridden(keys, s->config_names[variant], memory, d);
            if (!keys)
                continue;
            struct muster_service_config *c = muster_memory_take(memory, sizeof *c);
            *c = (struct muster_service_config){
                .keys = service_daemon_keys(keys, memory, d),
                .restart.follows_unit = service_daemon_follows_unit(keys),
                .group = g,
                .variant = variant};
            first->all[count++] = c;
        }
    }
}

static void load_config(const struct muster_scenario *s, struct muster_service_config *c,
                        struct muster_memory *memory, struct muster_diagnostics *d)
{
    const struct muster_service_config *first = s->config;
    const struct muster_group *group = &s->groups[c->group];
    const uint32_t errors = d->errors;
    muster_service_group_load(c, group->name, memory, d);
    check_env(s, c, d);
    if (d->errors > errors)
        return;
    if (!group->name && c->timing != first->timing)
        muster_refuse(d, first->keys->mark, "config '%s' cannot change 'time'",
                      s->config_names[c->variant]);
    if (!muster_field_value(c->keys, "run") && !c->image.name && !c->is_idle &&
        (group->count > 0 || c->events || c->acts || muster_service_can_lead(c)))
        muster_refuse(d, c->keys->mark,
                      "%s needs 'run', such as run: [node, worker.js], or 'image'",
                      group->name ? "a group" : "'config'");
}

void muster_service_configure(struct muster_scenario *s, const struct muster_doc *cluster,
                              struct muster_memory *memory, struct muster_diagnostics *d)
{
    static const struct muster_doc refused = {.kind = MUSTER_NODE_MAPPING};
    const struct muster_doc *groups = muster_field_value(cluster, "groups");
    struct muster_service_config *c, *first = s->config;
    struct muster_process *process = muster_memory_take(memory, sizeof *process);
    struct muster_diagnostics *unheard = muster_memory_take(memory, sizeof *unheard);
    const char **names = muster_memory_take(memory, (NOTES_MAX + 1) * sizeof *names);
    const uint32_t errors = d->errors;
    memcpy(names, muster_process_command.note_names, BUILT_IN * sizeof *names);
    first->properties = muster_service_properties;
    list_configs(s, cluster, memory, d);
    for (uint32_t i = 0; (c = first->all[i]); i++) {
        const bool repeats_errors = !c->keys || (c->variant > 0 && d->errors > errors);
        c->keys = c->keys ? c->keys : &refused;
        load_config(s, c, memory, repeats_errors ? unheard : d);
    }
    for (uint32_t i = 0; (c = first->all[i]); i++) {
        add_events(names, c->events, d);
        check_after(s, c->after, c->group, memory, d);
        check_machine(s, c, d);
    }
    if (s->group_count > 0 && first->timing != MUSTER_SERVICE_VIRTUAL_TIME)
        muster_refuse(d, groups->key_mark, "'groups' needs 'time: virtual' in 'cluster.config'");
    check_commands(muster_field_value(cluster, "commands"), d);
    service_check_references(s, cluster, d);
    service_elections_load(s, memory, d);
    *process = muster_process_command;
    process->note_names = names;
    s->process = process;
}
