/* SPDX-License-Identifier: Apache-2.0 */
/* See time_option.h. */
#include "sim/scenario/time_option.h"

#include "config/yaml/document_edit.h"
#include "config/yaml/fields.h"
#include "sim/scenario.h"
#include "sim/system.h"

#include <string.h>

const char *muster_time_option(const char *value)
{
    if (strcmp(value, "real") == 0)
        return MUSTER_TIME_REAL;
    return strcmp(value, "virtual") == 0 ? MUSTER_TIME_VIRTUAL : NULL;
}

bool muster_time_option_add(const char *option, const char *path, struct muster_sources *sources,
                            struct muster_diagnostics *d)
{
    if (!option)
        return true;
    if (!muster_source_open(sources, path, d, (struct muster_mark){0})) /* it must be the first */
        return false;
    muster_source_add(sources, option, "", 0);
    return true;
}

const char *muster_time_option_of(const struct muster_sources *sources)
{
    const char *option = NULL;
    for (const struct muster_source *s = sources->first; s; s = s->next)
        if (strcmp(s->path, MUSTER_TIME_REAL) == 0 || strcmp(s->path, MUSTER_TIME_VIRTUAL) == 0 ||
            strcmp(s->path, MUSTER_TIME_DAEMONS) == 0)
            option = s->path;
    return option;
}

/* A copy of a mapping, which may be null, with a key set. Anything else is left to the loader. */
static const struct muster_doc *with(const struct muster_doc *mapping, const char *key,
                                     const struct muster_doc *value, struct muster_memory *m)
{
    if (mapping && mapping->kind != MUSTER_NODE_MAPPING)
        return mapping;
    const struct muster_doc_edit edit = {muster_doc_get(mapping, key), value};
    struct muster_doc *copy =
        mapping ? (struct muster_doc *)(uintptr_t)muster_doc_copy(mapping, &edit, 1, m)
                : muster_doc_collection(MUSTER_NODE_MAPPING, m);
    if (!edit.at)
        muster_doc_append(copy, key, value, m);
    return copy;
}

const struct muster_doc *muster_time_option_apply(const struct muster_doc *root,
                                                  const struct muster_sources *sources,
                                                  struct muster_memory *m)
{
    const char *option = muster_time_option_of(sources);
    const struct muster_doc *cluster = muster_field_value(root, "cluster");
    const struct muster_doc *process = muster_field_value(cluster, "process");
    const struct muster_doc *config = muster_field_value(cluster, "config");
    if (!option)
        return root;
    const bool has_programs = config || muster_field_value(cluster, "groups");
    if (has_programs && process && process->text && strcmp(process->text, "command") == 0) {
        config = with(config, "time", muster_doc_scalar(strrchr(option, ' ') + 1, false, m), m);
        return with(root, "cluster", with(cluster, "config", config, m), m);
    }
    const bool is_default =
        !process || (process->text && muster_system_named(process->text) == muster_default_system);
    if (!is_default || strcmp(option, MUSTER_TIME_VIRTUAL) == 0)
        return root;
    const char *value = strcmp(option, MUSTER_TIME_DAEMONS) == 0 ? "true" : "false";
    return with(root, "cluster", with(cluster, "daemons", muster_doc_scalar(value, false, m), m),
                m);
}

bool muster_runs_daemons(const struct muster_scenario *s)
{
    return muster_cluster_has_daemons(muster_doc_get(s->root, "cluster"));
}

bool muster_cluster_has_daemons(const struct muster_doc *cluster)
{
    const struct muster_doc *node = muster_doc_get(cluster, "daemons");
    return node && node->text && strcmp(node->text, "true") == 0;
}
