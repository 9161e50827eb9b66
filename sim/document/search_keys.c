/* SPDX-License-Identifier: Apache-2.0 */
/* See search_keys.h. */
#include "sim/document/search_keys.h"

#include "config/yaml/fields.h"
#include "sim/document/document_parts.h"

#include <string.h>

bool muster_recovery_applies(const struct muster_doc *root)
{
    const struct muster_doc *process =
        muster_field_value(muster_field_value(root, "cluster"), "process");
    return (process && process->text && strcmp(process->text, "command") == 0) ||
           muster_field_value(muster_field_value(root, "workload"), "clients");
}

static bool is_suite(const struct muster_doc *config)
{
    const struct muster_doc *key = muster_field_value(config, "test");
    bool is_test = false;
    return key && muster_doc_boolean(key, &is_test, &(struct muster_diagnostics){}) == 0 && is_test;
}

bool muster_only_runs_suite(const struct muster_doc *root)
{
    const struct muster_doc *cluster = muster_doc_get(root, "cluster");
    const struct muster_doc *group = muster_doc_child(muster_doc_get(cluster, "groups"), 0);
    while (group && !is_suite(group))
        group = group->next;
    return (group || is_suite(muster_doc_get(cluster, "config"))) &&
           !muster_field_value(root, "workload") && !muster_field_value(root, "finally") &&
           !muster_field_value(root, "prepare");
}

/* Every input of every release says when its faults end. */
bool muster_faults_are_generated(const struct muster_doc *root)
{
    return muster_doc_get(root, "lenient") &&
           (muster_doc_get(root, "finding") ||
            muster_doc_get(muster_doc_get(root, "fuzz"), "until"));
}

static bool has_option(const struct muster_sources *sources, const char *option)
{
    const struct muster_source *s = sources->first;
    while (s && strcmp(s->path, option) != 0)
        s = s->next;
    return s;
}

static const struct muster_doc *with_true(const struct muster_doc *root, const char *key,
                                          struct muster_memory *m)
{
    struct muster_doc *copy = muster_doc_without(root, (const char *const[]){key, NULL}, m);
    copy->mark = root->mark;
    muster_doc_append_text(copy, key, "true", m);
    return copy;
}

const struct muster_doc *muster_search_keys_apply(const struct muster_doc *root,
                                                  const struct muster_sources *sources,
                                                  struct muster_memory *m)
{
    const bool is_strict = has_option(sources, MUSTER_SEARCH_STRICT);
    if (!is_strict && !has_option(sources, MUSTER_SEARCH))
        return root;
    if (muster_only_runs_suite(root) && !muster_field_value(root, "recovery"))
        root = with_true(root, "recovery", m);
    return is_strict ? with_true(root, "strict", m) : root;
}
