/* SPDX-License-Identifier: Apache-2.0 */
/* `--with FILE` where the file has a `cluster`: other members in the same scenario. */
#include "sim/scenario/load/scenario_inside.h"

#include "config/node/include.h"
#include "config/yaml/document_edit.h"

#include <string.h>

/* In muster's own config `cluster` is a name, not a mapping. */
bool has_cluster(const struct muster_source *source)
{
    struct muster_memory memory = {0};
    struct muster_document doc;
    (void)muster_document_parse_raw(&doc, source,
                                    muster_memory_take(&memory, sizeof(struct muster_diagnostics)));
    const bool is_mapping = doc.root && doc.root->kind == MUSTER_NODE_MAPPING;
    const struct muster_doc *cluster = is_mapping ? muster_doc_get(doc.root, "cluster") : NULL;
    const bool has = cluster && cluster->kind == MUSTER_NODE_MAPPING;
    muster_document_free(&doc);
    muster_memory_free(&memory);
    return has;
}

static void add_variables(struct muster_doc *to, const struct muster_doc *from,
                          struct muster_memory *m)
{
    const bool is_mapping = from && from->kind == MUSTER_NODE_MAPPING;
    for (const struct muster_doc *one = is_mapping ? from->first : NULL; one; one = one->next)
        if (one->kind == MUSTER_NODE_SCALAR && !muster_doc_get(to, one->key))
            muster_doc_append(to, one->key, one, m);
}

/* The scenario's own variables, `process`, and the values of the config that is replaced. */
static const struct muster_doc *variables_of(struct loader *l, const struct muster_doc *cluster)
{
    struct muster_doc *all = muster_doc_collection(MUSTER_NODE_MAPPING, &l->memory);
    const struct muster_doc *process = muster_field_value(cluster, "process");
    add_variables(all, l->env, &l->memory);
    if (process && process->kind == MUSTER_NODE_SCALAR && !muster_doc_get(all, "process"))
        muster_doc_append(all, "process", process, &l->memory);
    add_variables(all, muster_field_value(cluster, "config"), &l->memory);
    return all;
}

const struct muster_doc *exchange_cluster(struct loader *l, const struct muster_doc *root,
                                          const struct muster_source *source)
{
    static const char *const replaced[] = {"process", "script", "modules", "config", "configs"};
    static const char *const known[] = {"cluster", NULL};
    struct muster_doc_edit edits[sizeof replaced / sizeof *replaced];
    size_t count = 0;
    struct muster_document doc;
    const struct muster_doc *old = muster_field_value(root, "cluster");
    if (old && old->kind != MUSTER_NODE_MAPPING)
        return root; /* the loader complains of it */
    const int error = muster_document_parse(&doc, source, variables_of(l, old), l->d);
    struct muster_memory nodes = {doc.nodes};
    muster_memory_join(&l->memory, &nodes);
    if (error)
        return root;
    muster_doc_keys(doc.root, known, l->d);
    const struct muster_doc *process =
        muster_field_value(muster_field_value(doc.root, "cluster"), "process");
    if (process && process->text && is_script_file(process->text)) {
        COMPLAIN(l, process->mark, "give a script with '--process %.60s'", process->text);
        return root;
    }
    for (size_t i = 0; old && i < sizeof replaced / sizeof *replaced; i++)
        if (muster_doc_get(old, replaced[i]))
            edits[count++] = (struct muster_doc_edit){muster_doc_get(old, replaced[i]), NULL};
    return muster_doc_merge(muster_doc_copy(root, edits, count, &l->memory), doc.root, NULL,
                            &l->memory, l->d);
}
