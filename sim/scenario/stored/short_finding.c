/* SPDX-License-Identifier: Apache-2.0 */
/* See short_finding.h. */
#include "sim/scenario/stored/short_finding.h"

#include "config/yaml/fields.h"
#include "config/yaml/path_beside.h"
#include "sim/document/document_parts.h"
#include "sim/scenario/decrypted_nodes.h"
#include "sim/scenario/start_date.h"
#include "sim/scenario/stored/migration.h"
#include "sim/scenario/stored/secret_values.h"
#include "sim/system.h"

#include <limits.h>
#include <string.h>
#include <unistd.h>

#define LEVELS_MAX 32 /* of directories above a finding */

const char *const muster_keys_of_a_run[] = {
    "name",   "description",    "tags",       "seeds",   "duration", "timeline", "schedule",
    "expect", "expect_failure", "must_reach", "finding", "origin",   "include",  "stretch",
    NULL};

/* ---- finding the scenario ---- */

/* directory: empty, or with a slash at its end. */
static bool is_top_of_checkout(const char *directory, struct muster_memory *m)
{
    return access(muster_text_joined(directory, ".git", m), F_OK) == 0;
}

const char *muster_project_path(const char *path, struct muster_memory *m)
{
    char directory[PATH_MAX];
    for (size_t size = strlen(path); size > 0; size--)
        if (path[size - 1] == '/' && is_top_of_checkout(muster_memory_copy(m, path, size), m))
            return path + size;
    const size_t size = getcwd(directory, sizeof directory) ? strlen(directory) : 0;
    const bool is_below = size > 0 && strncmp(path, directory, size) == 0 && path[size] == '/';
    return is_below ? path + size + 1 : muster_path_name(path);
}

static bool exists(const struct muster_sources *sources, const char *path)
{
    for (const struct muster_source *s = sources->first; s; s = s->next)
        if (strcmp(s->path, path) == 0)
            return true;
    return !sources->sealed && access(path, F_OK) == 0;
}

/* finding: its own path, because it may have been given the name of its scenario. */
static const char *find_above(const char *directory, const char *file, const char *finding,
                              const struct muster_sources *sources, struct muster_memory *m)
{
    for (uint32_t level = 0; level < LEVELS_MAX; level++) {
        const char *path = muster_text_joined(directory, file, m);
        if (strcmp(path, finding) != 0 && exists(sources, path))
            return path;
        if (!sources->sealed && is_top_of_checkout(directory, m))
            break;
        directory = muster_text_joined(directory, "../", m);
    }
    return NULL;
}

static const struct muster_doc *file_of(const struct muster_doc *root)
{
    const struct muster_doc *file = muster_field_value(muster_doc_get(root, "finding"), "file");
    return file && file->text ? file : NULL;
}

const char *muster_finding_locate(const struct muster_doc *root, const struct muster_doc *link,
                                  const struct muster_sources *sources, struct muster_memory *m)
{
    const char *own = link->mark.source->path, *path = muster_path_beside(m, own, link->text);
    const struct muster_doc *file = file_of(root);
    if (strcmp(path, own) != 0 && exists(sources, path))
        return path;
    if (!file)
        return NULL;
    path = find_above(muster_path_beside(m, own, ""), file->text, own, sources, m);
    return path ? path : find_above("", file->text, own, sources, m);
}

const struct muster_doc *muster_short_finding_link(const struct muster_doc *root)
{
    const struct muster_doc *link = muster_field_value(root, "include"), *file = file_of(root);
    return link && link->text && file && file->mark.source == link->mark.source ? link : NULL;
}

/* ---- merging ---- */

/* The node at a path such as "cluster.config.ttl", or null. Keys may have dots, too. */
static const struct muster_doc *find_path(const struct muster_doc *node, const char *path)
{
    const struct muster_doc *found = muster_doc_get(node, path);
    for (const struct muster_doc *one = node->first; one && one->key && !found; one = one->next)
        if (strncmp(path, one->key, strlen(one->key)) == 0 && path[strlen(one->key)] == '.')
            found = find_path(one, path + strlen(one->key) + 1);
    return found;
}

/* Apply an item of `finding.without`: PATH or PATH=VALUE. A mapping goes with its last key. */
static const struct muster_doc *leave_out(const struct muster_doc *base, const char *item,
                                          struct muster_memory *m)
{
    const size_t size = strcspn(item, "=");
    char *path = muster_memory_copy(m, item, size);
    const struct muster_doc *node = find_path(base, path);
    if (!node || (item[size] && (!node->text || strcmp(node->text, item + size + 1) != 0)))
        return base;
    while (strlen(path) > strlen(node->key)) {
        path[strlen(path) - strlen(node->key) - 1] = 0;
        const struct muster_doc *parent = find_path(base, path);
        if (!parent || parent->children > 1)
            break;
        node = parent;
    }
    return muster_doc_copy(base, &(struct muster_doc_edit){node, NULL}, 1, m);
}

/* A finding may drop a key that comes from a config file. */
static const struct muster_doc *with_config_files(const struct muster_doc *base,
                                                  const struct muster_reading *r)
{
    const struct muster_doc *process = find_path(base, "cluster.process");
    const struct muster_doc *config = find_path(base, "cluster.config");
    const struct muster_system *system =
        process && process->text ? muster_system_named(process->text) : muster_default_system;
    struct muster_reading files = {r->sources, r->env, r->memory, r->d};
    if (!muster_doc_get(config, "include") || !system->config_includes)
        return base;
    return muster_doc_copy(
        base, &(struct muster_doc_edit){config, muster_config_include(config, &files)}, 1,
        r->memory);
}

static const struct muster_doc *in_order_of(const struct muster_doc *base,
                                            const struct muster_doc *merged,
                                            struct muster_memory *m)
{
    if (base->kind != MUSTER_NODE_MAPPING || merged->kind != MUSTER_NODE_MAPPING)
        return merged;
    struct muster_doc *sorted = muster_doc_collection(MUSTER_NODE_MAPPING, m);
    sorted->mark = merged->mark;
    sorted->key_mark = merged->key_mark;
    for (const struct muster_doc *one = base->first; one; one = one->next)
        if (muster_doc_get(merged, one->key))
            muster_doc_append(sorted, one->key,
                              in_order_of(one, muster_doc_get(merged, one->key), m), m);
    for (const struct muster_doc *one = merged->first; one; one = one->next)
        if (!muster_doc_get(base, one->key))
            muster_doc_append(sorted, one->key, one, m);
    return sorted;
}

static const struct muster_doc *merge(const struct muster_doc *base, const struct muster_doc *root,
                                      const struct muster_reading *r)
{
    struct muster_memory *m = r->memory;
    base = with_config_files(muster_migrate_base(base, root, m), r);
    base = muster_doc_without(muster_decrypt_pin(base, m), muster_keys_of_a_run, m);
    root = secrets_restore(muster_date_migrate(root, base, m), base, m);
    for (const struct muster_doc *path = muster_doc_child(find_path(root, "finding.without"), 0);
         path && path->text; path = path->next)
        base = leave_out(base, path->text, m);
    return in_order_of(base, muster_doc_merge(base, root, r->appended, m, r->d), m);
}

bool muster_short_finding_read(struct muster_reading *r, const struct muster_doc **root)
{
    const struct muster_doc *link = muster_short_finding_link(*root);
    if (!link)
        return false;
    const char *path = muster_finding_locate(*root, link, r->sources, r->memory);
    if (!path)
        muster_refuse(r->d, link->mark,
                      "cannot find '%.100s', the scenario of this finding; run muster in its "
                      "project, or correct 'include'",
                      file_of(*root)->text);
    const struct muster_doc *base = path ? muster_read_file(r, path) : NULL;
    *root = base ? merge(base, *root, r) : NULL;
    return true;
}
