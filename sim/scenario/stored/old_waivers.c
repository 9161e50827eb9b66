/* SPDX-License-Identifier: Apache-2.0 */
/* The part of migration.h that turns the waivers of 0.10.0 into entries of `allow`. An entry names
 * a command by its number, because its text may have secrets. */
#include "sim/scenario/stored/migration.h"

#include "config/yaml/fields.h"
#include "config/yaml/memory_format.h"
#include "sim/document/document_parts.h"
#include "sim/judge/allowed.h"
#include "sim/scenario/group_changes.h"

#include <string.h>

struct waivers {
    struct muster_memory *memory;
    const struct muster_doc *root;
    struct muster_doc *allow;     /* the scenario's own entries, and then the new ones */
    struct muster_doc_edit *gone; /* the old keys */
    size_t gone_count;
    bool forbids_crashes; /* a test suite has `child_crash: fail` */
};

static bool is(const struct muster_doc *node, const char *text)
{
    return node && node->text && strcmp(node->text, text) == 0;
}

static const struct muster_doc *text_at(const struct waivers *x, const struct muster_doc *place,
                                        const char *text, bool is_quoted)
{
    struct muster_doc *node = muster_doc_scalar(text, is_quoted, x->memory);
    node->mark = node->key_mark = place->mark;
    return node;
}

/* old: the node that the entry replaces. of, about: may be null. */
static void add(struct waivers *x, const struct muster_doc *old, const char *reason, const char *of,
                const char *about)
{
    struct muster_doc *entry = muster_doc_collection(MUSTER_NODE_MAPPING, x->memory);
    entry->mark = old->key ? old->key_mark : old->mark;
    muster_doc_append(entry, "reason", text_at(x, old, reason, false), x->memory);
    if (of)
        muster_doc_append(entry, "of", text_at(x, old, of, false), x->memory);
    if (about)
        muster_doc_append(entry, "about", text_at(x, old, about, true), x->memory);
    for (const struct muster_doc *one = x->allow->first; one; one = one->next)
        if (muster_doc_equals(one, entry))
            return;
    x->allow->mark = x->allow->key_mark = x->allow->first ? x->allow->mark : entry->mark;
    muster_doc_append(x->allow, nullptr, entry, x->memory);
}

static void drop(struct waivers *x, const struct muster_doc *node)
{
    struct muster_doc_edit *all = muster_memory_take(x->memory, (x->gone_count + 1) * sizeof *all);
    for (size_t i = 0; i < x->gone_count; i++)
        all[i] = x->gone[i];
    all[x->gone_count++].at = node;
    x->gone = all;
}

/* Drop a key that is null or a boolean. Returns it if it is true. */
static const struct muster_doc *take_flag(struct waivers *x, const struct muster_doc *mapping,
                                          const char *key)
{
    const struct muster_doc *node = muster_doc_get(mapping, key);
    bool value = false;
    if (node && (muster_doc_is_null(node) ||
                 muster_doc_boolean(node, &value, &(struct muster_diagnostics){}) == 0))
        drop(x, node);
    return value ? node : nullptr;
}

/* ---- programs ---- */

static void take_may_stay(struct waivers *x, const struct muster_doc *list, const char *of)
{
    static const char *const kinds[] = {"leaderless", "silent", "throwing", "flooding", nullptr};
    bool is_valid = list && (list->kind == MUSTER_NODE_SEQUENCE || muster_doc_is_null(list));
    for (const struct muster_doc *one = is_valid ? list->first : nullptr; one; one = one->next) {
        is_valid &= muster_word_is_one_of(one->text, kinds);
        if (is_valid)
            add(x, one, is(one, "silent") ? "stopped_work" : one->text, of, nullptr);
    }
    if (is_valid)
        drop(x, list);
}

static void take_child_crash(struct waivers *x, const struct muster_doc *config, const char *of)
{
    const struct muster_doc *node = muster_doc_get(config, "child_crash");
    const bool warns = is(node, "warn"), is_allowed = warns || is(node, "ignore");
    if (!node || !(is_allowed || is(node, "fail") || muster_doc_is_null(node)))
        return;
    drop(x, node);
    if (is_allowed && !(warns && is(muster_doc_get(x->root, "strict"), "true")))
        add(x, node, "child_crash", of, nullptr);
    if (is_allowed)
        add(x, node, "dead_thread", of, nullptr);
    x->forbids_crashes |= is(node, "fail") && is(muster_doc_get(config, "test"), "true");
}

/* of: null for all nodes. of_crashes: the same for `child_crash`. */
static void take_config(struct waivers *x, const struct muster_doc *config, const char *of,
                        const char *of_crashes)
{
    const struct muster_doc *abort = muster_doc_get(config, "may_abort");
    const size_t before = x->gone_count;
    if (abort && !abort->quoted && take_flag(x, config, "may_abort")) {
        add(x, abort, "aborted", of, nullptr);
    } else if (abort && abort->text && x->gone_count == before) {
        drop(x, abort);
        add(x, abort, "aborted", of, abort->text);
    }
    take_may_stay(x, muster_doc_get(config, "may_stay"), of);
    take_child_crash(x, config, of_crashes);
}

/* parent: `cluster` or a group. A waiver in one of its `configs` comes to hold for all of them. */
static void take_configs(struct waivers *x, const struct muster_doc *parent,
                         const struct muster_doc *config, const char *of, bool all_ignore)
{
    const struct muster_doc *one = muster_doc_child(muster_doc_get(parent, "configs"), 0);
    for (take_config(x, config, of, all_ignore ? nullptr : of); one; one = one->next)
        take_config(x, one, of, all_ignore ? nullptr : of);
}

static void take_programs(struct waivers *x, const struct muster_doc *cluster)
{
    const struct muster_doc *config = muster_doc_get(cluster, "config");
    const struct muster_doc *first = muster_doc_child(muster_doc_get(cluster, "groups"), 0);
    const bool has_own_nodes = !muster_cluster_has_only_groups(cluster);
    /* As in version 1. An entry that names no group lets the shrinker remove any. */
    bool all_ignore = !has_own_nodes || is(muster_doc_get(config, "child_crash"), "ignore");
    for (const struct muster_doc *group = first; group; group = group->next)
        all_ignore &= is(muster_doc_get(group, "child_crash"), "ignore");
    if (has_own_nodes)
        take_configs(x, cluster, config, first ? "nodes" : nullptr, all_ignore);
    for (const char *const *key = (const char *[]){"may_abort", "may_stay", "child_crash", nullptr};
         !has_own_nodes && *key; key++)
        if (muster_doc_get(config, *key)) /* it had no effect */
            drop(x, muster_doc_get(config, *key));
    for (const struct muster_doc *group = first; group && group->key; group = group->next)
        take_configs(x, group, group, group->key, all_ignore);
}

/* ---- commands and histories ---- */

static void take_commands(struct waivers *x, const struct muster_doc *list, bool is_load)
{
    uint32_t number = 1;
    for (const struct muster_doc *one = muster_doc_child(list, 0); one; one = one->next) {
        const char *about = muster_tool_format(
            x->memory, "^%s %u$", is_load ? "workload command" : "final check", number++);
        const struct muster_doc *errors = take_flag(x, one, "expects_errors"),
                                *fails = is_load ? take_flag(x, one, "may_fail") : nullptr;
        if (fails)
            add(x, fails, "requests_fail", nullptr, about);
        if (errors)
            add(x, errors, "error_replies", nullptr, about);
        if (is_load && (fails || errors))
            add(x, fails ? fails : errors, "mostly_fails", nullptr, about);
    }
}

static bool lists(const struct muster_doc *list, const char *text)
{
    const struct muster_doc *one = muster_doc_child(list, 0);
    while (one && !is(one, text))
        one = one->next;
    return one;
}

const struct muster_doc *muster_migrate_rules(const struct muster_doc *root, const char *found,
                                              struct muster_memory *m)
{
    const struct muster_doc *always = muster_doc_get(root, "always");
    const struct muster_doc *own = muster_field_value(root, "allow");
    struct waivers x = {m, root, muster_doc_collection(MUSTER_NODE_SEQUENCE, m)};
    bool names_rule = false;
    for (const struct allow_word *w = allow_words; w->name; w++)
        names_rule |= w->rule && lists(always, w->rule);
    for (const struct allow_word *w = allow_words; names_rule && w->name; w++)
        if (w->rule && !lists(always, w->rule) && !(found && strcmp(found, w->rule) == 0))
            add(&x, always, w->name, nullptr, nullptr);
    return x.allow->first && !own ? muster_doc_with(root, "allow", x.allow, m) : root;
}

const struct muster_doc *muster_migrate_waivers(const struct muster_doc *root,
                                                struct muster_memory *m)
{
    const struct muster_doc *own = muster_field_value(root, "allow");
    const struct muster_doc *workload = muster_doc_get(root, "workload");
    if (own && own->kind != MUSTER_NODE_SEQUENCE)
        return root;
    struct waivers x = {m, root,
                        own ? (struct muster_doc *)(uintptr_t)muster_doc_copy(own, nullptr, 0, m)
                            : muster_doc_collection(MUSTER_NODE_SEQUENCE, m)};
    if (muster_doc_runs_programs(root))
        take_programs(&x, muster_doc_get(root, "cluster"));
    take_commands(&x, muster_doc_get(workload, "commands"), true);
    take_commands(&x, muster_doc_get(root, "finally"), false);
    const struct muster_doc *errors = take_flag(&x, workload, "expects_errors");
    if (errors)
        add(&x, errors, "mostly_fails", nullptr, "^operation ");
    if (x.gone_count == 0)
        return root;
    root = muster_doc_copy(root, x.gone, x.gone_count, m);
    const struct muster_doc *always = muster_field_value(root, "always");
    if (x.forbids_crashes && (!always || always->kind == MUSTER_NODE_SEQUENCE)) {
        struct muster_doc *more = muster_doc_collection(MUSTER_NODE_SEQUENCE, m);
        for (const struct muster_doc *one = muster_doc_child(always, 0); one; one = one->next)
            muster_doc_append(more, nullptr, one, m);
        muster_doc_append(more, nullptr, text_at(&x, root, "no_fatal_signal", false), m);
        root = muster_doc_with(root, "always", more, m);
    }
    return x.allow->first ? muster_doc_with(root, "allow", x.allow, m) : root;
}
