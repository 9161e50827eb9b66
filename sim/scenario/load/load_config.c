/* SPDX-License-Identifier: Apache-2.0 */
/* The configs of the processes: the one that all begin with, and others that a member may be
 * restarted with. */
#include "sim/scenario/load/scenario_inside.h"

#include "config/node/include.h"
#include "sim/document/document_parts.h"
#include "sim/world/machines/initial_config.h"

#include <string.h>

static bool is_same_message(const struct muster_diagnostic *a, const struct muster_diagnostic *b)
{
    return a->mark.source == b->mark.source && a->mark.line == b->mark.line &&
           a->mark.column == b->mark.column && strcmp(a->text, b->text) == 0;
}

/* Each named config inherits the keys of the first, and with them its warnings and notes. */
static void drop_repeats(struct muster_diagnostics *d, uint32_t from)
{
    uint32_t kept = from;
    for (uint32_t i = from; i < d->count; i++) {
        bool is_repeat = false;
        for (uint32_t k = 0; k < from; k++)
            is_repeat |= is_same_message(&d->at[k], &d->at[i]);
        if (!is_repeat || d->at[i].severity == MUSTER_SEVERITY_ERROR)
            d->at[kept++] = d->at[i];
        else if (d->at[i].severity == MUSTER_SEVERITY_WARNING)
            d->warnings--;
    }
    d->count = kept;
}

static void load_one(struct loader *l, const struct muster_doc *cluster,
                     const struct muster_doc *config, const char *name)
{
    struct muster_scenario *s = l->s;
    const struct muster_process *process = s->process;
    uint32_t errors = l->d->errors, messages = l->d->count, index = s->config_count++;
    s->config_names[index] = name;
    if (process->config_size > 0)
        s->configs[index] = muster_memory_take(&l->memory, process->config_size + 1);
    if (process->config_load && process->config_load(s->configs[index], config, l->d) != 0 &&
        l->d->errors == errors)
        COMPLAIN(l, config ? config->mark : cluster->mark, "process '%s' refuses its config",
                 process->name);
    if (muster_system_of(s)->finish_config)
        muster_system_of(s)->finish_config(s, s->configs[index], cluster->key_mark, l->d);
    drop_repeats(l->d, messages);
}

const struct muster_doc *empty_mapping(struct loader *l, struct muster_mark mark)
{
    struct muster_doc *empty = muster_memory_take(&l->memory, sizeof *empty);
    *empty = (struct muster_doc){.kind = MUSTER_NODE_MAPPING, .mark = mark};
    return empty;
}

/* Groups name their own programs, so they need no `config`. */
static const struct muster_doc *first_config(struct loader *l, const struct muster_doc *cluster)
{
    const struct muster_doc *config = muster_field_value(cluster, "config");
    if (config || l->s->groups[l->s->group_count].count > 0)
        return config;
    return empty_mapping(l, cluster->mark);
}

/* What stands in `configs` is merged over the first one. */
static void load_others(struct loader *l, const struct muster_doc *cluster,
                        const struct muster_doc *first, const struct muster_reading *reading)
{
    first = first ? first : empty_mapping(l, cluster->mark);
    const struct muster_doc *others = muster_field_value(cluster, "configs");
    if (others && muster_doc_expect(others, MUSTER_NODE_MAPPING, "a mapping under 'configs'", l->d))
        return;
    for (const struct muster_doc *one = others ? others->first : NULL; one; one = one->next) {
        if (l->s->config_count > MUSTER_CONFIGS_MAX) {
            COMPLAIN(l, one->key_mark, "more than %d configs beside the first", MUSTER_CONFIGS_MAX);
        } else if (muster_doc_is_null(one)) {
            load_one(l, cluster, first, one->key);
        } else if (muster_doc_expect(one, MUSTER_NODE_MAPPING, "a mapping such as {lease_ttl: 20s}",
                                     l->d) == 0) {
            const struct muster_doc *own = muster_config_overrides(l->s, one, &l->memory);
            const struct muster_doc *over = reading ? muster_config_include(own, reading) : own;
            load_one(l, cluster, muster_doc_merge(first, over, NULL, &l->memory, l->d), one->key);
        }
    }
}

/* The host reads a group's own `configs`. To all other nodes their names mean the first config. */
static void name_group_configs(struct loader *l, const struct muster_doc *cluster, uint32_t group)
{
    const struct muster_scenario *s = l->s;
    const struct muster_doc *configs = muster_field_value(
        muster_doc_get(muster_doc_get(cluster, "groups"), s->groups[group].name), "configs");
    if (!configs || muster_doc_expect(configs, MUSTER_NODE_MAPPING, "named configs", l->d))
        return;
    for (const struct muster_doc *one = configs->first; one; one = one->next) {
        uint32_t i = 1;
        while (i < s->config_count && strcmp(s->config_names[i], one->key) != 0)
            i++;
        if (i > MUSTER_CONFIGS_MAX)
            COMPLAIN(l, one->key_mark, "more than %d names of configs; groups can share a name",
                     MUSTER_CONFIGS_MAX);
        else if (i == s->config_count)
            load_one(l, cluster, first_config(l, cluster), one->key);
    }
}

void load_configs(struct loader *l, const struct muster_doc *cluster)
{
    const struct muster_process *process = l->s->process;
    if (!process)
        return;
    const struct muster_doc *config = first_config(l, cluster);
    const struct muster_reading reading = {l->sources, l->env, &l->memory, l->d};
    const struct muster_system *system = muster_system_of(l->s);
    const struct muster_doc *run = muster_field_value(config, "run");
    if (run && system == muster_default_system) { /* `process` was probably forgotten */
        COMPLAIN(l, run->key_mark,
                 "unknown key 'run'; to run a program of your own, add 'process: command' to "
                 "'cluster'");
        config = NULL; /* its other keys are that program's, too */
    }
    if (system->config_includes)
        config = muster_config_include(config, &reading);
    uint32_t errors = l->d->errors;
    load_one(l, cluster, config, NULL);
    l->s->config = l->s->configs[0];
    if (system->check_config)
        system->check_config(l->s, config, l->d);
    if (!process->config_load && config)
        COMPLAIN(l, config->mark, "process '%s' has no config", process->name);
    if (l->d->errors == errors) /* else each of the others would say the same again */
        load_others(l, cluster, config, system->config_includes ? &reading : NULL);
    for (uint32_t g = 0; g < l->s->group_count && l->d->errors == errors; g++)
        name_group_configs(l, cluster, g);
}

const struct muster_doc *inline_configs_quietly(struct loader *l, const struct muster_doc *root)
{
    struct muster_diagnostics *d = l->d, unheard;
    if (!root || !muster_doc_runs_default_system(root))
        return root;
    l->d = memset(&unheard, 0, sizeof unheard);
    root = inline_configs(l, root, muster_default_system);
    l->d = d;
    return root;
}

const struct muster_doc *inline_configs(struct loader *l, const struct muster_doc *root,
                                        const struct muster_system *system)
{
    const struct muster_reading reading = {l->sources, l->env, &l->memory, l->d};
    const struct muster_doc *cluster = muster_field_value(root, "cluster"),
                            *others = muster_field_value(cluster, "configs");
    struct muster_doc_edit edits[1 + MUSTER_CONFIGS_MAX];
    size_t count = 0;
    for (uint32_t i = 0; system->config_includes && i <= MUSTER_CONFIGS_MAX; i++) {
        const struct muster_doc *one =
            i == 0 ? muster_field_value(cluster, "config") : muster_doc_child(others, i - 1);
        if (muster_doc_get(one, "include"))
            edits[count++] = (struct muster_doc_edit){one, muster_config_include(one, &reading)};
    }
    return count > 0 ? muster_doc_copy(root, edits, count, &l->memory) : root;
}
