/* SPDX-License-Identifier: Apache-2.0 */
/* See group_changes.h. */
#include "sim/scenario/group_changes.h"

#include "config/node/include.h"
#include "config/yaml/fields.h"
#include "sim/document/document_parts.h"
#include "sim/hosts.h"

static bool is_mapping(const struct muster_doc *node)
{
    return node && node->kind == MUSTER_NODE_MAPPING;
}

static const struct muster_doc *program_of(const struct muster_doc *config)
{
    const struct muster_doc *run = muster_field_value(config, "run");
    return run ? run : muster_field_value(config, "image");
}

bool muster_cluster_has_only_groups(const struct muster_doc *cluster)
{
    return muster_field_value(cluster, "groups") && !muster_field_value(cluster, "nodes") &&
           !program_of(muster_field_value(cluster, "config"));
}

const struct muster_doc *muster_group_keys(const struct muster_scenario *s, uint32_t group)
{
    const struct muster_doc *cluster = muster_doc_get(s->root, "cluster");
    const char *name = s->groups[group].name;
    return name ? muster_doc_get(muster_doc_get(cluster, "groups"), name)
                : muster_doc_get(cluster, "config");
}

const struct muster_doc *muster_group_with_shared(const struct muster_doc *cluster,
                                                  const char *name, struct muster_memory *m,
                                                  struct muster_diagnostics *d)
{
    static const char *const keys[] = {"env", "files", NULL};
    const struct muster_doc *group = muster_doc_get(muster_doc_get(cluster, "groups"), name);
    if (!is_mapping(group) || !muster_cluster_has_only_groups(cluster))
        return group;
    for (const char *const *key = keys; *key; key++) {
        const struct muster_doc *shared = muster_doc_get(muster_doc_get(cluster, "config"), *key);
        const struct muster_doc *own = muster_doc_get(group, *key);
        if (is_mapping(shared) && (!own || is_mapping(own)))
            group = muster_doc_with(group, *key,
                                    own ? muster_doc_merge(shared, own, NULL, m, d) : shared, m);
    }
    return group;
}

static void check_names(const struct muster_doc *groups, const struct muster_doc *named,
                        struct muster_memory *m, struct muster_diagnostics *d)
{
    const char **names = muster_memory_take(m, (groups->children + 1) * sizeof *names);
    size_t count = 0;
    if (muster_doc_expect(named, MUSTER_NODE_MAPPING, "keys by group, as in groups.db.env.X", d))
        return;
    for (const struct muster_doc *group = groups->first; group; group = group->next)
        if (is_mapping(group))
            names[count++] = group->key;
    muster_doc_keys(named, names, d);
    for (const struct muster_doc *one = named->first; one; one = one->next)
        (void)muster_doc_expect(one, MUSTER_NODE_MAPPING, "keys of the group, such as env.X", d);
}

struct muster_routed_change muster_change_route(const struct muster_doc *cluster,
                                                const struct muster_doc *change,
                                                struct muster_memory *m,
                                                struct muster_diagnostics *d)
{
    const struct muster_host *host = muster_host_named("command");
    const struct muster_doc *groups = muster_field_value(cluster, "groups");
    const struct muster_doc *named = muster_field_value(change, "groups");
    const struct muster_doc *program = program_of(change);
    if (!is_mapping(groups) || !host->group_keys)
        return (struct muster_routed_change){change, NULL};
    if (named)
        check_names(groups, named, m, d);
    const bool has_only_groups = muster_cluster_has_only_groups(cluster);
    if (has_only_groups && program)
        muster_note_once(d, program->key_mark,
                         "this adds nodes beside the groups; to change one, set groups.NAME.%s",
                         program->key);

    struct muster_doc *config = muster_doc_collection(MUSTER_NODE_MAPPING, m);
    struct muster_doc *shared = muster_doc_collection(MUSTER_NODE_MAPPING, m);
    struct muster_doc *by_group = muster_doc_collection(MUSTER_NODE_MAPPING, m);
    config->mark = change->mark;
    for (const struct muster_doc *one = change->first; one; one = one->next) {
        const bool is_shared = has_only_groups && !program &&
                               muster_field_find(host->config_keys, one->key) &&
                               muster_field_find(host->group_keys, one->key);
        if (one != named)
            muster_doc_append(is_shared ? shared : config, one->key, one, m);
    }
    for (const struct muster_doc *group = groups->first; group; group = group->next) {
        const struct muster_doc *own = muster_doc_get(named, group->key);
        const struct muster_doc *keys =
            is_mapping(own) ? muster_doc_merge(shared, own, NULL, m, d) : shared;
        if (is_mapping(group) && keys->first)
            muster_doc_append(by_group, group->key, keys, m);
    }
    return (struct muster_routed_change){config, by_group->first ? by_group : NULL};
}

const struct muster_doc *muster_change_groups(const struct muster_doc *cluster,
                                              const struct muster_doc *groups,
                                              struct muster_memory *m, struct muster_diagnostics *d)
{
    if (!groups)
        return cluster;
    struct muster_doc_edit *edits = muster_memory_take(m, (groups->children + 1) * sizeof *edits);
    size_t count = 0;
    for (const struct muster_doc *one = groups->first; one; one = one->next) {
        const struct muster_doc *old = muster_doc_get(muster_doc_get(cluster, "groups"), one->key);
        assert(is_mapping(old) && is_mapping(one));
        struct muster_doc over = *one;
        over.mark = old->mark;
        over.key_mark = old->key_mark;
        edits[count++] = (struct muster_doc_edit){old, muster_doc_merge(old, &over, NULL, m, d)};
    }
    return muster_doc_copy(cluster, edits, count, m);
}
