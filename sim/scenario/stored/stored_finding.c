/* SPDX-License-Identifier: Apache-2.0 */
/* See stored_finding.h. */
#include "sim/scenario/stored/stored_finding.h"

#include "sim/scenario/start_date.h"
#include "sim/scenario/stored/origin.h"
#include "sim/scenario/stored/relocate.h"
#include "sim/scenario/stored/secret_values.h"
#include "sim/scenario/stored/short_finding.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>

const struct muster_doc *muster_scenario_flat(const struct muster_scenario *s,
                                              struct muster_memory *m)
{
    return muster_doc_without(s->root, (const char *[]){"include", "env", "parameters", NULL}, m);
}

struct muster_scenario *muster_scenario_of_text(const char *path, const char *text,
                                                const struct muster_registry *registry,
                                                struct muster_diagnostics *d)
{
    struct muster_sources sources = {.sealed = true};
    muster_source_add(&sources, path, text, strlen(text));
    struct muster_scenario *s =
        muster_scenario_load(path, &sources, registry, d ? d : &(struct muster_diagnostics){0});
    muster_sources_free(&sources);
    return s;
}

/* ---- text ---- */

static const char *find_line(const char *text, uint32_t line)
{
    for (; *text && line > 1; text++)
        line -= *text == '\n';
    return text;
}

/* Write a document with the heading of an earlier text, and its timeline if that has not changed:
 * the shrinker comments on the entries. */
static const char *rewrite(const struct muster_doc *root, const char *earlier,
                           struct muster_memory *m)
{
    struct muster_sources sources = {0};
    struct muster_document doc;
    const char *text = muster_text_heading(earlier, m);
    (void)muster_document_parse(&doc, muster_source_add(&sources, "", earlier, strlen(earlier)),
                                NULL, &(struct muster_diagnostics){0});
    const struct muster_doc *old = muster_doc_get(doc.root, "timeline");
    for (const struct muster_doc *one = root->first; one; one = one->next) {
        const char *section = muster_doc_yaml(muster_doc_with(NULL, one->key, one, m), m);
        if (muster_doc_equals(one, old) && strcmp(one->key, old->key) == 0 &&
            old->key_mark.column == 1) {
            const char *start = find_line(earlier, old->key_mark.line);
            const char *end = find_line(earlier, old->next ? old->next->key_mark.line : UINT32_MAX);
            section = end > start && end[-1] == '\n'
                          ? muster_memory_copy(m, start, (size_t)(end - start))
                          : section;
        }
        text = muster_text_joined(text, section, m);
    }
    muster_document_free(&doc);
    muster_sources_free(&sources);
    return text;
}

/* ---- the difference from the scenario ---- */

struct difference {
    struct muster_doc *without; /* paths of the scenario's keys that the finding does not take */
    bool has_settings;          /* rather than programs, whose config may be secret */
    bool has_directory;         /* which is absolute */
    struct muster_memory *memory;
};

/* Shrinking resets the settings that a failure does not need. One of them may still be its fix, so
 * each is left out only as long as it has this value. */
static void leave_out(struct difference *x, const char *path, const struct muster_doc *node)
{
    struct muster_memory *m = x->memory;
    const bool is_setting = x->has_settings && strstr(path, "cluster.config") == path;
    const bool has_keys = node->kind == MUSTER_NODE_MAPPING && node->first;
    if (has_keys && (is_setting || strcmp(path, "cluster") == 0)) {
        for (const struct muster_doc *one = node->first; one; one = one->next)
            leave_out(x, muster_doc_path(path, one->key, m), one);
        return;
    }
    if (is_setting && node->text)
        path = muster_text_joined(muster_text_joined(path, "=", m), node->text, m);
    muster_doc_append_text(x->without, NULL, path, m);
}

/* What to merge over `base`, which may be null, to get `own`; null: nothing. */
static const struct muster_doc *subtract(struct difference *x, const char *path,
                                         const struct muster_doc *own,
                                         const struct muster_doc *base)
{
    struct muster_memory *m = x->memory;
    if (muster_doc_equals(own, base))
        return NULL;
    if (own->kind != MUSTER_NODE_MAPPING || !base || base->kind != own->kind) {
        if (base && base->kind == MUSTER_NODE_SEQUENCE && !strchr(path, '.'))
            muster_doc_append_text(x->without, NULL, path, m); /* the lists would be joined */
        x->has_directory |= muster_doc_get(own, "directory") || strcmp(own->key, "directory") == 0;
        return own;
    }
    struct muster_doc *rest = muster_doc_collection(MUSTER_NODE_MAPPING, m);
    for (const struct muster_doc *one = base->first; one; one = one->next)
        if (!muster_doc_get(own, one->key))
            leave_out(x, muster_doc_path(path, one->key, m), one);
    for (const struct muster_doc *one = own->first; one; one = one->next) {
        const struct muster_doc *value =
            subtract(x, muster_doc_path(path, one->key, m), one, muster_doc_get(base, one->key));
        if (value)
            muster_doc_append(rest, one->key, value, m);
    }
    return rest->first || !own->first ? rest : NULL;
}

static const struct muster_doc *with_in(const struct muster_doc *root, const char *section,
                                        const char *key, const struct muster_doc *value,
                                        struct muster_memory *m)
{
    return muster_doc_with(root, section,
                           muster_doc_with(muster_doc_get(root, section), key, value, m), m);
}

/* After --process, name that script instead of holding a copy. */
static const struct muster_doc *with_script_file(const struct muster_doc *root,
                                                 const struct muster_finding_draft *draft,
                                                 struct muster_memory *m)
{
    const size_t size = strlen(MUSTER_SOURCE_PROCESS);
    char path[PATH_MAX];
    for (const struct muster_source *s = draft->origin->sources.first; s; s = s->next) {
        if (strncmp(s->path, MUSTER_SOURCE_PROCESS, size) != 0 || !realpath(s->path + size, path))
            continue;
        root = with_in(with_in(root, "cluster", "script", NULL, m), "cluster", "modules", NULL, m);
        root = with_in(root, "cluster", "process",
                       muster_doc_scalar(muster_path_from(draft->file, path, m), true, m), m);
    }
    return root;
}

/* Null if the result would depend on this machine. */
static const struct muster_doc *short_form(const struct muster_doc *root,
                                           const struct muster_doc *base, const char *included,
                                           const struct muster_doc *parameters,
                                           struct muster_memory *m)
{
    struct difference x = {muster_doc_collection(MUSTER_NODE_SEQUENCE, m),
                           !muster_doc_runs_programs(root), .memory = m};
    /* The date may be `now`, so the finding keeps its own. */
    if (muster_date_of(root))
        base = muster_doc_copy(base, &(struct muster_doc_edit){muster_date_of(base)}, 1, m);
    const struct muster_doc *own =
        subtract(&x, "", root, muster_doc_without(base, muster_keys_of_a_run, m));
    struct muster_doc *all = muster_doc_collection(MUSTER_NODE_MAPPING, m);
    muster_doc_append(all, "version", muster_doc_get(root, "version"), m);
    muster_doc_append(all, "include", muster_doc_scalar(included, false, m), m);
    if (parameters)
        muster_doc_append(all, "parameters", parameters, m);
    own = with_in(own, "finding", "without", x.without->first ? x.without : NULL, m);
    for (const struct muster_doc *one = own->first; one; one = one->next)
        muster_doc_append(all, one->key, one, m);
    return x.has_directory ? NULL : all;
}

/* The scenario may have changed on disk since the search read it. */
static bool resolves_to(const char *text, const char *file, const struct muster_doc *root,
                        struct muster_memory *m)
{
    struct muster_sources sources = {0};
    muster_source_add(&sources, file, text, strlen(text));
    const struct muster_doc *loaded =
        muster_scenario_resolve(file, &sources, m, &(struct muster_diagnostics){0});
    const bool is_equal = loaded && muster_doc_equals(muster_doc_with(loaded, "finding", NULL, m),
                                                      muster_doc_with(root, "finding", NULL, m));
    muster_sources_free(&sources);
    return is_equal;
}

const char *muster_finding_store(const struct muster_finding_draft *draft, struct muster_memory *m)
{
    const struct muster_doc *base = NULL, *variables = NULL, *brief = NULL;
    const char *path =
        draft->origin && draft->file ? muster_origin_of(draft->origin, &base, &variables, m) : NULL;
    const struct muster_doc *root =
        with_in(draft->root, "finding", "file",
                path ? muster_doc_scalar(muster_project_path(path, m), false, m) : NULL, m);
    if (path && !draft->is_copy)
        brief = short_form(with_script_file(root, draft, m), base,
                           muster_path_from(draft->file, path, m),
                           muster_changed_parameters(draft->origin->root, variables, m), m);
    if (brief)
        brief = secrets_hide(brief, root, variables, draft->origin, m);
    const char *text = brief ? rewrite(brief, draft->text, m) : NULL;
    if (text && resolves_to(text, draft->file, root, m))
        return text;
    return muster_stored_scenario(rewrite(root, draft->text, m), draft->file, draft->origin, m);
}
