/* SPDX-License-Identifier: Apache-2.0 */
/* A scenario file and what it includes, merged into one document, with its variables replaced.
 *
 * Two passes: the first finds `env` and `parameters` of all files, the second replaces ${…} by
 * them, so that an include may use what its includer sets and the other way round. Only the second
 * complains. */
#include "sim/scenario/load/scenario_inside.h"

#include "config/node/include.h"
#include "config/yaml/document_edit.h"
#include "config/yaml/path_beside.h"
#include "sim/document/search_keys.h"
#include "sim/scenario/decrypted_nodes.h"
#include "sim/scenario/start_date.h"
#include "sim/scenario/stored/migration.h"
#include "sim/scenario/stored/secret_values.h"
#include "sim/scenario/stored/short_finding.h"
#include "sim/scenario/time_option.h"

#include <assert.h>
#include <string.h>

/* Lists of which an includer's follows upon what it includes. */
static const char *const appended[] = {"timeline", "expect", "always", "eventually",
                                       "finally",  "tags",   "never",  "allow",
                                       "recurs",   NULL};

/* `env` and `parameters` are one set of names; `parameters` win. */
static const struct muster_doc *variables(const struct muster_doc *root, struct muster_reading *r)
{
    const struct muster_doc *env = muster_field_value(root, "env"),
                            *parameters = muster_field_value(root, "parameters");
    bool has_env = env && env->kind == MUSTER_NODE_MAPPING;
    bool has_parameters = parameters && parameters->kind == MUSTER_NODE_MAPPING;
    if (has_env && has_parameters)
        return muster_doc_merge(env, parameters, NULL, r->memory, r->d);
    return has_env ? env : has_parameters ? parameters : NULL;
}

static void check_variables(struct loader *l, const struct muster_doc *root, const char *key)
{
    const struct muster_doc *mapping = muster_field_part(muster_scenario_fields, root, key, l->d);
    for (const struct muster_doc *v = mapping ? mapping->first : NULL; v; v = v->next)
        muster_doc_expect(v, MUSTER_NODE_SCALAR, "a text or a number", l->d);
}

/* Explain the error that ${MUSTER_NODE} gets. `node` is from before the substitution. */
static void suggest_node_variables(const struct muster_doc *node, const struct muster_reading *r)
{
    for (const char *at = node->text; at && (at = strstr(at, "${MUSTER_")); at++) {
        const size_t size = strcspn(at + 2, "${}:");
        const char *name = muster_memory_copy(r->memory, at + 2, size);
        if ((at == node->text || at[-1] != '$') && at[2 + size] == '}' &&
            !muster_doc_get(r->env, name))
            muster_note_once(r->d, node->mark, "for its value on each node, write $(%.64s)", name);
    }
    for (const struct muster_doc *child = node->first; child; child = child->next)
        suggest_node_variables(child, r);
}

const struct muster_doc *embed_files(struct loader *l, const struct muster_doc *root)
{
    const struct muster_doc *process = muster_doc_get(muster_doc_get(root, "cluster"), "process");
    const struct muster_host *host =
        muster_host_named(process && process->text ? process->text : "");
    return host->embed_files ? host->embed_files(root, l->sources, &l->memory, l->d) : root;
}

static bool prepare_file(struct muster_reading *r, const struct muster_doc **root)
{
    *root = muster_migrate_file(*root, r->memory, r->d);
    return muster_short_finding_read(r, root);
}

const struct muster_doc *read_merged(struct loader *l, const char *path,
                                     struct muster_sources *sources, bool takes_changes)
{
    struct muster_memory scratch = {0};
    struct muster_diagnostics *unheard = muster_memory_take(&scratch, sizeof *unheard);
    struct muster_memory first = {0};
    struct muster_reading r = {.sources = sources,
                               .memory = &first,
                               .d = unheard,
                               .appended = appended,
                               .suffix = ".inc.yaml",
                               .what = "a mapping that begins with 'version: 2'",
                               .raw = true,
                               .takes_over = prepare_file};
    /* Errors of this pass are found again by the next one. */
    const struct muster_doc *root = muster_read_file(&r, path);
    bool done = root && !r.varies && unheard->count == 0;
    if (root)
        r.env = variables(takes_changes ? change_parameters(root, sources, &first) : root, &r);
    r.d = l->d;
    r.memory = &l->memory;
    r.raw = false;
    r.files = 0;
    if (root && r.varies)
        suggest_node_variables(root, &r);
    if (done) /* a second pass would find the very same */
        muster_memory_join(&l->memory, &first);
    else
        root = muster_read_file(&r, path);
    if (root && takes_changes)
        root = change_parameters(root, sources, &l->memory);
    l->sources = sources;
    l->env = root ? variables(root, &r) : NULL; /* as r.env, but it outlives the first pass */
    muster_memory_free(&first);
    muster_memory_free(&scratch);
    return root;
}

const struct muster_doc *read_files(struct loader *l, const char *path,
                                    struct muster_sources *sources)
{
    const struct muster_doc *root = read_merged(l, path, sources, true);
    if (!root)
        return NULL;
    check_variables(l, root, "env");
    check_variables(l, root, "parameters");
    root = apply_changes(l, drop_replaced_script(l, follow_origin(l, root)), sources);
    root = muster_search_keys_apply(root, sources, &l->memory);
    root = muster_time_option_apply(root, sources, &l->memory);
    if (!l->is_as_written)
        root = muster_migrate_last(muster_migrate_scenario(root, &l->memory, l->d), &l->memory);
    root = embed_files(l, muster_decrypt_pin(root, &l->memory));
    root = muster_date_pin(root, sources, &l->memory);
    return secrets_require(root, l->lost_origin, l->d) ? secrets_list_variables(root, &l->memory)
                                                       : NULL;
}

/* ---- a file that needs no other ---- */

static const struct muster_doc *resolve(const char *path, struct muster_sources *sources,
                                        bool is_as_written, struct muster_memory *memory,
                                        struct muster_diagnostics *d)
{
    static const char *const done[] = {"include", "env", "parameters"};
    struct muster_doc_edit edits[3];
    size_t count = 0;
    struct loader *l = muster_memory_take(memory, sizeof *l);
    *l = (struct loader){.d = d, .is_as_written = is_as_written};
    const uint32_t errors = d->errors, messages = d->count;
    const struct muster_doc *root = read_files(l, path, sources);
    const struct muster_doc *cluster = root ? muster_field_value(root, "cluster") : NULL;
    const struct muster_doc *process = muster_field_value(cluster, "process");
    for (size_t i = 0; root && i < sizeof done / sizeof *done; i++)
        edits[count++] = (struct muster_doc_edit){muster_doc_get(root, done[i]), NULL};
    const struct muster_system *system =
        process && process->text ? muster_system_named(process->text) : muster_default_system;
    const struct muster_doc *all = root ? muster_doc_copy(root, edits, count, memory) : NULL;
    if (all)
        all = inline_script(inline_configs(l, all, system), sources, memory, d);
    if (all && !is_as_written)
        all = muster_migrate_configs(all, memory);
    if (d->count > messages) {
        struct muster_diagnostics *unheard = muster_memory_take(memory, sizeof *unheard);
        secrets_protect_sources(all, all ? secrets_load(all, memory, unheard) : NULL, sources, d);
    }
    muster_memory_join(memory, &l->memory);
    return d->errors == errors ? all : NULL;
}

const struct muster_doc *muster_scenario_resolve(const char *path, struct muster_sources *sources,
                                                 struct muster_memory *memory,
                                                 struct muster_diagnostics *d)
{
    return resolve(path, sources, false, memory, d);
}

const struct muster_doc *muster_scenario_as_written(const char *path,
                                                    struct muster_sources *sources,
                                                    struct muster_memory *memory)
{
    return resolve(path, sources, true, memory, &(struct muster_diagnostics){0});
}
