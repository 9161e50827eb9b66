/* SPDX-License-Identifier: Apache-2.0 */
/* See rule_scenario.h. */
#include "tools/muster/fuzz/rule_scenario.h"

#include "config/node/include.h"
#include "config/yaml/path_beside.h"
#include "sim/document/document_parts.h"
#include "sim/scenario/stored/relocate.h"

#include <limits.h>
#include <stdlib.h>

static void append_path(struct muster_doc *list, const char *path, const char *file,
                        struct muster_memory *m)
{
    char real[PATH_MAX];
    path = realpath(path, real) ? muster_path_from(file, real, m) : path;
    muster_doc_append(list, NULL, muster_doc_scalar(path, true, m), m);
}

/* The keys of a mapping that another lacks, or has with other values. */
static struct muster_doc *difference(const struct muster_doc *mapping,
                                     const struct muster_doc *base, struct muster_memory *m)
{
    struct muster_doc *rest = muster_doc_collection(MUSTER_NODE_MAPPING, m);
    for (const struct muster_doc *one = muster_doc_child(mapping, 0); one; one = one->next) {
        const struct muster_doc *old = muster_doc_get(base, one->key);
        const bool nests = old && old->kind == MUSTER_NODE_MAPPING && one->kind == old->kind;
        if (!muster_doc_equals(one, old))
            muster_doc_append(rest, one->key, nests ? difference(one, old, m) : one, m);
    }
    return rest;
}

/* A loaded scenario has its config's files merged in, so they are read again. */
static const struct muster_doc *config_of(const struct muster_scenario *s,
                                          const struct muster_doc *variables, const char *file,
                                          struct muster_memory *m)
{
    struct muster_sources sources = s->sources;
    struct muster_reading reading = {&sources, variables, m,
                                     muster_memory_take(m, sizeof *reading.d)};
    sources.sealed = true;
    const struct muster_doc *written = muster_read_file(&reading, s->path);
    const struct muster_doc *config = muster_doc_get(muster_doc_get(written, "cluster"), "config");
    const struct muster_doc *include = muster_doc_get(config, "include");
    const struct muster_doc *loaded = muster_doc_get(muster_doc_get(s->root, "cluster"), "config");
    if (!include)
        return loaded;
    struct muster_doc *paths = muster_doc_collection(MUSTER_NODE_SEQUENCE, m);
    for (const struct muster_doc *one = include->text ? include : include->first; one;
         one = include->text ? NULL : one->next)
        append_path(paths, muster_path_beside(m, config->mark.source->path, one->text), file, m);
    struct muster_doc only_include = *muster_doc_with(NULL, "include", include, m);
    only_include.mark = config->mark; /* the files are looked for beside that */
    const struct muster_doc *included = muster_config_include(&only_include, &reading);
    return muster_doc_merge(difference(loaded, included, m),
                            muster_doc_with(NULL, "include", paths, m), NULL, m, reading.d);
}

const char *muster_rule_scenario_head(const struct muster_scenario *s, bool includes_all,
                                      const char *file, struct muster_memory *m)
{
    struct muster_doc *head = muster_doc_collection(MUSTER_NODE_MAPPING, m);
    if (includes_all) {
        struct muster_doc *paths = muster_doc_collection(MUSTER_NODE_SEQUENCE, m);
        append_path(paths, s->path, file, m);
        muster_doc_append(head, "include", paths, m);
        return muster_doc_yaml(head, m);
    }
    const struct muster_doc *variables = muster_doc_get(s->root, "env");
    const struct muster_doc *parameters = muster_doc_get(s->root, "parameters");
    for (const struct muster_doc *one = muster_doc_child(parameters, 0); one; one = one->next)
        variables = muster_doc_with(variables, one->key, one, m);
    if (variables)
        muster_doc_append(head, "parameters", variables, m);
    const struct muster_doc *cluster = muster_doc_without(
        muster_doc_get(s->root, "cluster"), (const char *const[]){"script", "configs", NULL}, m);
    muster_doc_append(head, "cluster",
                      muster_doc_with(cluster, "config", config_of(s, variables, file, m), m), m);
    return muster_doc_yaml(head, m);
}
