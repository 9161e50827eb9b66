/* SPDX-License-Identifier: Apache-2.0 */
/* See migration.h. docs/musterd/deployment.md lists all of this. */
#include "sim/scenario/stored/migration.h"

#include "config/node/old_keys.h"
#include "config/yaml/fields.h"
#include "sim/document/document_parts.h"
#include "sim/history/workload.h"
#include "sim/judge/thresholds.h"
#include "sim/scenario/declared_redis.h"
#include "sim/scenario/fuzz_faults.h"
#include "sim/scenario/group_changes.h"
#include "sim/scenario/stored/finding_key.h"
#include "sim/system.h"

#include <string.h>

#define FORMAT_OF_0_9  4 /* of a finding */
#define FORMAT_OF_0_10 5

static const struct muster_old_key old_keys[] = {
    {"defends", "description"},
    {"luck", "schedule"},
    {0},
};

/* What a key of programs applies to. Anywhere else, it would cause an error or a warning. */
enum scope { CLUSTER = 1, NODES = 2, VIRTUAL_NODES = 4 };

/* The defaults of version 1 for programs, other than `root`. */
static const struct {
    const char *key, *value;
    enum scope scope;
} program_defaults[] = {
    {"time", "real", CLUSTER}, {"resolver", "hosts", CLUSTER}, {"tcp", "ideal", CLUSTER},
    {"port", "auto", NODES},   {"slow_stop", "fail", NODES},
    {"child_crash", "ignore", VIRTUAL_NODES},
};

struct migration {
    struct muster_memory *memory;
    struct muster_mark mark; /* of the keys that it adds */
    bool is_virtual;         /* programs run in virtual time */
    bool has_other_configs;
};

/* ---- documents ---- */

static bool is_mapping(const struct muster_doc *node)
{
    return node && node->kind == MUSTER_NODE_MAPPING;
}

static bool says(const struct muster_doc *mapping, const char *key, const char *text)
{
    const struct muster_doc *node = muster_doc_get(mapping, key);
    return node && node->text && strcmp(node->text, text) == 0;
}

static struct muster_doc *placed(const struct migration *x, struct muster_doc *node)
{
    node->mark = node->key_mark = x->mark;
    return node;
}

static const struct muster_doc *word(const struct migration *x, const char *text)
{
    return placed(x, muster_doc_scalar(text, false, x->memory));
}

/* The value of a key, or an empty collection. */
static const struct muster_doc *part(const struct migration *x, const struct muster_doc *mapping,
                                     const char *key, enum muster_node_kind kind)
{
    const struct muster_doc *node = muster_field_value(mapping, key);
    return node ? node : placed(x, muster_doc_collection(kind, x->memory));
}

static const struct muster_doc *with(const struct migration *x, const struct muster_doc *mapping,
                                     const char *key, const struct muster_doc *value)
{
    return is_mapping(mapping) ? muster_doc_with(mapping, key, value, x->memory) : mapping;
}

static const struct muster_doc *with_default(const struct migration *x,
                                             const struct muster_doc *mapping, const char *key,
                                             const char *text)
{
    return muster_field_value(mapping, key) ? mapping : with(x, mapping, key, word(x, text));
}

static bool runs_musterd(const struct muster_doc *root)
{
    const struct muster_doc *name = muster_field_value(muster_doc_get(root, "cluster"), "process");
    return !name || (name->text && muster_system_named(name->text) == muster_default_system);
}

/* ---- version 1 ---- */

/* The value of a key in a config, or in the one that it overrides, which may be null. */
static const struct muster_doc *inherited(const struct muster_doc *own,
                                          const struct muster_doc *base, const char *key)
{
    return muster_field_value(muster_doc_get(own, key) ? own : base, key);
}

/* base: the config, not yet migrated, that `own` overrides, or null. An override inherits the
 * defaults, except where its `null` restores one. scopes: those that the config has. */
static const struct muster_doc *state_program(const struct migration *x,
                                              const struct muster_doc *own,
                                              const struct muster_doc *base, uint32_t scopes)
{
    for (size_t i = 0; i < sizeof program_defaults / sizeof *program_defaults; i++) {
        const char *key = program_defaults[i].key;
        if ((program_defaults[i].scope & scopes) && (!base || muster_doc_get(own, key)))
            own = with_default(x, own, key, program_defaults[i].value);
    }
    if (!(scopes & NODES))
        return own;
    /* An image is a root, and a node on another's machine has that one's. */
    if (!inherited(own, base, "root") && !inherited(own, base, "image") &&
        !inherited(own, base, "machine"))
        return with(x, own, "root", word(x, "shared"));
    return base && !inherited(own, base, "root") ? with(x, own, "root", word(x, "null")) : own;
}

/* parent: `cluster` or a group. base: the config, not yet migrated, that its `configs` override. */
static const struct muster_doc *state_overrides(struct migration *x,
                                                const struct muster_doc *parent,
                                                const struct muster_doc *base, uint32_t scopes)
{
    const struct muster_doc *configs = muster_doc_get(parent, "configs");
    if (!is_mapping(configs))
        return parent;
    x->has_other_configs = true;
    for (const struct muster_doc *one = configs->first; one; one = one->next)
        configs = with(x, configs, one->key, state_program(x, one, base, scopes));
    return with(x, parent, "configs", configs);
}

static const struct muster_doc *state_cluster(struct migration *x, const struct muster_doc *cluster)
{
    const struct muster_doc *config = part(x, cluster, "config", MUSTER_NODE_MAPPING);
    const struct muster_doc *groups = muster_field_value(cluster, "groups");
    if (!muster_field_value(cluster, "config") && !groups)
        return cluster;
    x->is_virtual = says(config, "time", "virtual");
    const uint32_t nodes = NODES | (x->is_virtual ? VIRTUAL_NODES : 0);
    const uint32_t own = CLUSTER | (muster_cluster_has_only_groups(cluster) ? 0 : nodes);
    cluster = with(x, cluster, "config", state_program(x, config, NULL, own));
    cluster = state_overrides(x, cluster, config, own);
    if (!is_mapping(groups))
        return cluster;
    for (const struct muster_doc *one = groups->first; one; one = one->next)
        groups = with(x, groups, one->key,
                      state_overrides(x, state_program(x, one, NULL, nodes), one, nodes));
    return with(x, cluster, "groups", groups);
}

/* The fuzzer restarted programs with another config only if the scenario asked for that. */
static const struct muster_doc *state_restarts(const struct migration *x,
                                               const struct muster_doc *root)
{
    const struct muster_doc *fuzz = part(x, root, "fuzz", MUSTER_NODE_MAPPING);
    const struct muster_doc *without = part(x, fuzz, "without", MUSTER_NODE_SEQUENCE);
    const muster_fault_set named =
        muster_fault_list_of(fuzz, "often").kinds | muster_fault_list_of(fuzz, "without").kinds;
    if (muster_field_value(fuzz, "faults") || (named & MUSTER_FAULT_SET(RESTART)) ||
        without->kind != MUSTER_NODE_SEQUENCE)
        return root;
    struct muster_doc *longer =
        (struct muster_doc *)(uintptr_t)muster_doc_copy(without, NULL, 0, x->memory);
    muster_doc_append(longer, NULL, word(x, "restart"), x->memory);
    return with(x, root, "fuzz", with(x, fuzz, "without", longer));
}

static const struct muster_doc *state_version_1(struct migration *x, const struct muster_doc *root)
{
    if (runs_musterd(root))
        return with_default(x, root, "action_on_crash", "continues");
    if (!muster_doc_runs_programs(root))
        return root;
    root = with(x, root, "cluster", state_cluster(x, muster_doc_get(root, "cluster")));
    const struct muster_doc *disk = part(x, root, "disk", MUSTER_NODE_MAPPING);
    if (x->is_virtual)
        root = with(x, root, "disk", with_default(x, disk, "model", "durable"));
    return x->has_other_configs ? state_restarts(x, root) : root;
}

/* ---- findings up to 0.9.0 ---- */

/* A declared Redis did not keep the variables of the simulated one from a program. */
static const struct muster_doc *state_store_variables(const struct migration *x,
                                                      const struct muster_doc *keys)
{
    static const char *const variables[][2] = {{"REDIS_URL", "$(REDIS_URL)"},
                                               {"REDIS_URLS", "$(REDIS_URLS)"},
                                               {"REDIS_HOST", "$(REDIS_HOST)"},
                                               {"REDIS_PORT", "$(REDIS_PORT)"}};
    const struct muster_doc *env = part(x, keys, "env", MUSTER_NODE_MAPPING);
    for (size_t i = 0; i < sizeof variables / sizeof *variables; i++)
        if (muster_program_gets_store_variable(keys, variables[i][0], false))
            env = with_default(x, env, variables[i][0], variables[i][1]);
    return env->first ? with(x, keys, "env", env) : keys;
}

/* Groups did not get the `env` of `config`. */
static const struct muster_doc *state_old_finding(struct muster_memory *m,
                                                  const struct muster_doc *root)
{
    const struct muster_doc *finding = muster_field_value(root, "finding");
    if (!finding || muster_finding_of(root).format > FORMAT_OF_0_9 ||
        !muster_doc_runs_programs(root))
        return root;
    const struct migration x = {m, finding->key_mark};
    const struct muster_doc *cluster = muster_doc_get(root, "cluster");
    const struct muster_doc *config = muster_field_value(cluster, "config");
    const struct muster_doc *groups = muster_field_value(cluster, "groups");
    const bool has_redis = muster_cluster_declares_redis(cluster);
    if (config && muster_cluster_has_only_groups(cluster))
        cluster = with(&x, cluster, "config", with(&x, config, "env", NULL));
    else if (config && has_redis)
        cluster = with(&x, cluster, "config", state_store_variables(&x, config));
    if (has_redis && is_mapping(groups)) {
        for (const struct muster_doc *one = groups->first; one; one = one->next)
            groups = with(&x, groups, one->key, state_store_variables(&x, one));
        cluster = with(&x, cluster, "groups", groups);
    }
    return with(&x, root, "cluster", cluster);
}

/* ---- the lists of faults up to 0.10.0 ---- */

/* A copy of a list under `fuzz`, to which words can be appended. Null if it is malformed. */
static struct muster_doc *fault_list(const struct migration *x, const struct muster_doc *fuzz,
                                     const char *key)
{
    const struct muster_doc *list = part(x, fuzz, key, MUSTER_NODE_SEQUENCE);
    for (const struct muster_doc *one = list->first; one; one = one->next)
        if (!one->text)
            return NULL;
    return list->kind == MUSTER_NODE_SEQUENCE
               ? (struct muster_doc *)(uintptr_t)muster_doc_copy(list, NULL, 0, x->memory)
               : NULL;
}

/* `faults` listed the only ones to add, and `often` favored some. The migrated lists are there
 * already if a finding has them, while its scenario still has `faults`. */
static const struct muster_doc *state_only_faults(const struct muster_doc *root,
                                                  struct muster_memory *m)
{
    const struct muster_doc *fuzz = muster_doc_get(root, "fuzz");
    if (!muster_doc_get(fuzz, "faults"))
        return root;
    const struct migration x = {m, muster_doc_get(fuzz, "faults")->key_mark};
    if (!muster_field_value(fuzz, "faults"))
        return with(&x, root, "fuzz", with(&x, fuzz, "faults", NULL));
    const struct muster_doc *only = fault_list(&x, fuzz, "faults");
    const struct muster_doc *favored = fault_list(&x, fuzz, "often");
    struct muster_doc *often = fault_list(&x, fuzz, "often");
    struct muster_doc *without = fault_list(&x, fuzz, "without");
    if (!only || !often || !without)
        return root;
    if (!muster_faults_exclude_others(fuzz)) {
        muster_doc_append(without, NULL, word(&x, MUSTER_OTHER_FAULTS), m);
        for (const struct muster_doc *one = favored->first; one; one = one->next)
            muster_doc_append(often, NULL, one, m);
    }
    for (const struct muster_doc *one = only->first; one; one = one->next)
        if (muster_fault_list_count(with(&x, fuzz, "often", often), "often", one->text) == 0)
            muster_doc_append(often, NULL, one, m);
    fuzz = with(&x, with(&x, with(&x, fuzz, "faults", NULL), "often", often), "without", without);
    return with(&x, root, "fuzz", fuzz);
}

/* ---- the entry points ---- */

const struct muster_doc *muster_migrate_last(const struct muster_doc *root, struct muster_memory *m)
{
    return muster_migrate_waivers(state_only_faults(root, m), m);
}

const struct muster_doc *muster_migrate_file(const struct muster_doc *root, struct muster_memory *m,
                                             struct muster_diagnostics *d)
{
    return muster_old_keys_migrate(old_keys, root, m, d);
}

const struct muster_doc *muster_migrate_scenario(const struct muster_doc *root,
                                                 struct muster_memory *m,
                                                 struct muster_diagnostics *d)
{
    const struct muster_doc *node = muster_field_value(root, "version");
    uint64_t version = 0;
    if (!node || muster_doc_integer(node, 0, MUSTER_INTEGER_MAX, &version, d) != 0)
        return root;
    if (version < 1 || version > MUSTER_SCENARIO_VERSION)
        muster_refuse(d, node->mark,
                      "version %.20s is not known; this muster reads versions 1 and 2", node->text);
    root = state_old_finding(m, root);
    const struct muster_doc *found = muster_doc_get(muster_doc_get(root, "finding"), "property");
    if (version == 1 || (found && muster_finding_of(root).format <= FORMAT_OF_0_10))
        root = muster_migrate_rules(root, found ? found->text : NULL, m);
    if (version != 1)
        return root;
    struct migration x = {m, node->key_mark};
    return with(&x, state_version_1(&x, root), "version", word(&x, "2"));
}

const struct muster_doc *muster_migrate_base(const struct muster_doc *base,
                                             const struct muster_doc *root, struct muster_memory *m)
{
    return says(root, "version", "2") && says(base, "version", "1")
               ? muster_migrate_scenario(base, m, &(struct muster_diagnostics){0})
               : base;
}

const struct muster_doc *muster_migrate_configs(const struct muster_doc *root,
                                                struct muster_memory *m)
{
    const struct muster_doc *cluster = muster_doc_get(root, "cluster");
    const struct muster_doc *others = muster_doc_get(cluster, "configs");
    struct muster_diagnostics unheard = {0};
    if (!runs_musterd(root))
        return root;
    const size_t most = 1 + (others ? others->children : 0);
    struct muster_doc_edit *edits = muster_memory_take(m, most * sizeof *edits);
    size_t count = 0;
    for (uint32_t i = 0; i < most; i++) {
        const struct muster_doc *old =
            i == 0 ? muster_doc_get(cluster, "config") : muster_doc_child(others, i - 1);
        const struct muster_doc *now =
            muster_old_keys_migrate(muster_old_config_keys, old, m, &unheard);
        /* Simulations ignore `redis`, and findings and corpora must not copy its password. */
        const struct muster_doc_edit login = {muster_doc_get(now, "redis"), NULL};
        edits[count] =
            (struct muster_doc_edit){old, login.at ? muster_doc_copy(now, &login, 1, m) : now};
        count += edits[count].with != old;
    }
    return count > 0 ? muster_doc_copy(root, edits, count, m) : root;
}

muster_dur muster_old_recovery_time(const struct muster_scenario *s)
{
    const muster_dur duration = muster_stretch_undo(muster_stretch_of(s->root), s->duration);
    const muster_dur old = muster_time_max(muster_time_max(2 * MINUTE, 4 * duration),
                                           s->workload ? 2 * s->workload->within : 0);
    /* Requests and lasting damage had ten minutes anyway. */
    static const char *const hangs[] = {"not_ready",    "crash_loop", "busy_loop",      "violated",
                                        "not_repaired", "no_progress", "command_failed", NULL};
    const struct muster_doc *reason = muster_doc_get(muster_doc_get(s->root, "finding"), "reason");
    const bool is_old_hang = reason && muster_word_is_one_of(reason->text, hangs) &&
                             muster_finding_of(s->root).format <= FORMAT_OF_0_10;
    return old > RECOVERY_TIME || is_old_hang ? old : 0;
}

const char *muster_finding_older_release(const struct muster_doc *root)
{
    static const char *const by_format[MUSTER_FINDING_FORMAT + 1] = {NULL, "0.5.0", "0.6.0",
                                                                     "0.7.0 or 0.8.0"};
    const struct muster_doc *finding = muster_field_value(root, "finding");
    const uint32_t format = muster_finding_of(root).format;
    if (finding && format == 0 && muster_doc_runs_default_system(root))
        return "0.9.0 or earlier";
    if (!finding || !muster_doc_runs_programs(root))
        return NULL;
    return by_format[format > 0 ? format : muster_field_value(finding, "file") ? 2 : 1];
}
