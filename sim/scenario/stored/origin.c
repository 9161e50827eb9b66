/* SPDX-License-Identifier: Apache-2.0 */
/* See origin.h. */
#include "sim/scenario/stored/origin.h"

#include "config/node/include.h"
#include "config/yaml/path_beside.h"
#include "core/base/crc32c.h"
#include "sim/document/document_parts.h"
#include "sim/scenario/load/scenario_inside.h"
#include "sim/scenario/stored/migration.h"
#include "sim/scenario/stored/relocate.h"
#include "sim/scenario/stored/secret_values.h"
#include "sim/scenario/stored/short_finding.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>

const struct muster_field muster_origin_fields[] = {
    FIELD("file", TEXT, "the scenario's path, relative to this file", .required = true),
    FIELD("hash", TEXT, "identifies the system that it described at the time"),
    FIELD("except", TEXT,
          "keys that are not taken from it, if both have the parent key",
          .form = MUSTER_FIELD_LIST, .example = "[cluster.nodes]"),
    {0},
};

/* They describe the system and its checks. The others describe a run. */
static const char *const sections[] = {"cluster", "store",          "workload",
                                       "finally", "trace_payloads", "prepare", NULL};

struct origin {
    const struct muster_doc *root; /* needs no other file; null: it does not load */
    char hash[9];
    const char *name; /* of its source */
    const struct muster_doc *values; /* what placeholders name: `root` with its config files */
};

/* ---- reading the origin ---- */

static uint32_t hash_node(uint32_t sum, const struct muster_doc *node, const char *skipped)
{
    if (!node || (node->key && strcmp(node->key, skipped) == 0))
        return sum;
    if (node->key)
        sum = muster_crc32c(sum, node->key, strlen(node->key) + 1);
    if (node->text)
        sum = muster_crc32c(sum, node->text, strlen(node->text) + 1);
    for (const struct muster_doc *one = node->first; one; one = one->next)
        sum = hash_node(sum, one, skipped);
    return muster_crc32c(sum, "", 1);
}

static struct origin read_origin(const char *path, struct muster_sources *sources,
                                 struct muster_memory *m, struct muster_diagnostics *d)
{
    struct origin o = {.name = path};
    struct loader *l = muster_memory_take(m, sizeof *l);
    const uint32_t errors = d->errors;
    uint32_t sum = 0;
    l->d = d;
    const struct muster_doc *written = read_merged(l, path, sources, false);
    if (written) {
        const struct muster_doc *config =
            muster_doc_get(muster_doc_get(written, "cluster"), "config");
        const struct muster_reading reading = {sources, l->env, m, d};
        sum = hash_node(sum, muster_config_include(config, &reading), "");
        o.root = inline_script(secrets_list_variables(embed_files(l, written), m), sources, m, d);
        o.values = inline_configs_quietly(l, o.root);
    }
    for (const char *const *key = sections; *key; key++) {
        sum = hash_node(sum, muster_doc_get(written, *key), "");
        sum = hash_node(sum, muster_doc_get(o.root, *key), "directory"); /* it is absolute now */
    }
    (void)snprintf(o.hash, sizeof o.hash, "%08x", (unsigned)sum);
    muster_memory_join(m, &l->memory);
    return d->errors == errors ? o : (struct origin){0};
}

static const char *text_of(const struct muster_doc *link, const char *key)
{
    const struct muster_doc *node = muster_field_value(link, key);
    return node && node->text ? node->text : "";
}

static const char *linked_path(const struct muster_doc *link, struct muster_memory *m)
{
    return muster_path_beside(m, link->mark.source->path, text_of(link, "file"));
}

/* The same, unless the finding has been moved, and its origin is found elsewhere. */
static const char *current_path(const struct muster_doc *root, const struct muster_doc *link,
                                const struct muster_sources *sources, struct muster_memory *m)
{
    const struct muster_doc *file = muster_field_value(link, "file");
    const char *path = file && file->text ? muster_finding_locate(root, file, sources, m) : NULL;
    return path ? path : linked_path(link, m);
}

/* A model's finding of 0.5.0 does not list the keys in which it differs from its origin. */
static bool can_follow(const struct muster_doc *root)
{
    return muster_doc_runs_programs(root) ||
           muster_doc_get(muster_doc_get(root, "finding"), "file");
}

/* ---- comparing ---- */

struct update {
    const struct muster_doc *link; /* the value of `origin`; may be null */
    struct muster_doc *paths;      /* of the keys that were taken from the origin */
    struct muster_memory *memory;
};

static bool is_excepted(const struct update *u, const char *path)
{
    const struct muster_doc *list = muster_doc_get(u->link, "except");
    for (const struct muster_doc *one = list ? list->first : NULL; one; one = one->next)
        if (one->text && strcmp(one->text, path) == 0)
            return true;
    return path[0] && !strchr(path, '.') && !muster_word_is_one_of(path, sections);
}

/* The value at a path after the update. Any of the three may be null. */
static const struct muster_doc *updated(struct update *u, const char *path,
                                        const struct muster_doc *own,
                                        const struct muster_doc *theirs)
{
    struct muster_memory *m = u->memory;
    if (is_excepted(u, path) || muster_doc_equals(own, theirs))
        return own;
    if (!own || !theirs || own->kind != MUSTER_NODE_MAPPING || theirs->kind != own->kind) {
        if (own && u->link && own->mark.source && own->mark.source != u->link->mark.source)
            return own; /* of a scenario that includes the finding */
        muster_doc_append_text(u->paths, NULL, path, m);
        if (!theirs || !theirs->text || theirs->mark.source || !u->link)
            return theirs;
        struct muster_doc *script = muster_doc_scalar(theirs->text, theirs->quoted, m);
        script->mark = script->key_mark = own ? own->mark : u->link->mark; /* it had none */
        return script;
    }
    struct muster_doc *both = muster_doc_collection(MUSTER_NODE_MAPPING, m);
    both->mark = own->mark;
    both->key_mark = own->key_mark;
    for (int side = 0; side < 2; side++) {
        for (const struct muster_doc *one = (side ? theirs : own)->first; one; one = one->next) {
            const struct muster_doc *value = muster_doc_get(own, one->key);
            if (side && value)
                continue;
            value = updated(u, muster_doc_path(path, one->key, m), value,
                            muster_doc_get(theirs, one->key));
            if (value)
                muster_doc_append(both, one->key, value, m);
        }
    }
    return both;
}

/* ---- loading a finding ---- */

static void note_update(struct loader *l, const struct update *u)
{
    const struct muster_doc *first = u->paths->first;
    const struct muster_mark file = {u->link->mark.source, 0, 0};
    if (first)
        muster_complain(l->d, MUSTER_SEVERITY_NOTE, file,
                        "'%.80s' or one of its files has changed; using its current %.100s%s",
                        text_of(u->link, "file"), first->text, first->next ? " and more" : "");
    else if (muster_doc_get(u->link, "except"))
        muster_complain(l->d, MUSTER_SEVERITY_NOTE, file,
                        "'%.80s' or one of its files has changed; the keys in 'origin.except' "
                        "keep their old values",
                        text_of(u->link, "file"));
}

static const struct muster_doc *follow(struct loader *l, const struct muster_doc *root,
                                       const struct muster_doc *link)
{
    struct muster_memory *m = &l->memory;
    const char *path = current_path(root, link, l->sources, m);
    const struct origin o = read_origin(path, l->sources, m, &(struct muster_diagnostics){0});
    if (!o.root) {
        l->lost_origin = path;
        if (!l->sources->sealed && !secrets_are_missing(root))
            muster_complain(l->d, MUSTER_SEVERITY_WARNING, link->key_mark,
                            "cannot load '%.100s', so this finding lacks its later changes; check "
                            "that file with 'muster lint', or correct 'origin'",
                            path);
        return root;
    }
    root = secrets_restore(root, o.values, m);
    if (!can_follow(root))
        return root;
    if (strcmp(o.hash, text_of(link, "hash")) == 0 && strcmp(path, linked_path(link, m)) == 0)
        return root;
    struct update u = {link, muster_doc_collection(MUSTER_NODE_SEQUENCE, m), m};
    if (muster_doc_runs_programs(root))
        root = muster_host_named("command")->pin_paths(root, m);
    root = updated(&u, "", root, muster_migrate_base(o.root, root, m));
    if (strcmp(o.hash, text_of(link, "hash")) != 0)
        note_update(l, &u);
    return root;
}

/* Shrinking rewrites a model's config, so the origin's cannot replace it. */
static void compare_model(struct loader *l, const struct muster_doc *root,
                          const struct muster_doc *link)
{
    struct muster_sources sources = {0};
    struct muster_memory m = {0};
    const bool has_script = muster_doc_get(muster_doc_get(root, "cluster"), "script");
    const struct origin o =
        read_origin(linked_path(link, &m), &sources, &m, &(struct muster_diagnostics){0});
    if (o.root && strcmp(o.hash, text_of(link, "hash")) != 0)
        muster_complain(l->d, MUSTER_SEVERITY_NOTE, (struct muster_mark){link->mark.source, 0, 0},
                        "'%.80s' or one of its files has changed, but this finding runs its own "
                        "copy; test a fix with %s'--with'",
                        text_of(link, "file"), has_script ? "'--process SCRIPT' or " : "");
    muster_sources_free(&sources);
    muster_memory_free(&m);
}

const struct muster_doc *follow_origin(struct loader *l, const struct muster_doc *root)
{
    const uint32_t errors = l->d->errors;
    const struct muster_doc *link = muster_field_value(root, "origin");
    if (!link)
        return root;
    root = muster_doc_copy(root, &(struct muster_doc_edit){link, NULL}, 1, &l->memory);
    (void)muster_fields_read(muster_origin_fields, link, "a mapping such as {file: ../x.yaml}",
                             NULL, l->d);
    (void)muster_field_part(muster_origin_fields, link, "except", l->d);
    if (l->d->errors > errors ||
        muster_doc_expect(muster_doc_get(link, "file"), MUSTER_NODE_SCALAR, "a path", l->d) != 0)
        return root;
    if ((can_follow(root) || secrets_are_missing(root)) && !process_is_replaced(l->sources))
        root = follow(l, root, link);
    if (!can_follow(root) && !l->sources->sealed && !process_is_replaced(l->sources))
        compare_model(l, root, link);
    return root;
}

/* ---- storing a finding ---- */

/* The origin of a finding of a finding is that of the first. Returns its file, or null. */
static const char *find_origin(const char *path, struct muster_sources *from, struct origin *ret,
                               struct muster_memory *m)
{
    struct muster_diagnostics *unheard = muster_memory_take(m, sizeof *unheard);
    *ret = read_origin(path, from, m, unheard);
    const struct muster_doc *link = muster_field_value(ret->root, "origin");
    const struct muster_doc *included = muster_short_finding_link(ret->root);
    if (included) {
        path = muster_finding_locate(ret->root, included, from, m);
        *ret = read_origin(path, from, m, unheard);
    } else if (link) {
        const bool has_followed = can_follow(ret->root);
        path = current_path(ret->root, link, from, m);
        *ret = read_origin(path, from, m, unheard);
        if (!has_followed) /* the copy is as old as before */
            (void)snprintf(ret->hash, sizeof ret->hash, "%s", text_of(link, "hash"));
    }
    if (!ret->root)
        return NULL;
    /* A symbolic link stays, because the files that a scenario names are beside the link. */
    char directory[PATH_MAX];
    path = muster_source_file(muster_source_open(from, path, unheard, ret->root->mark));
    if (!realpath(path, directory) || !realpath(muster_path_beside(m, path, "."), directory))
        return NULL;
    return muster_path_beside(m, muster_text_joined(directory, "/", m), muster_path_name(path));
}

static const char *link_text(const struct muster_doc *root, const struct origin *o,
                             const char *path, struct muster_memory *m)
{
    struct muster_doc *link = muster_doc_collection(MUSTER_NODE_MAPPING, m);
    struct muster_doc *pair = muster_doc_collection(MUSTER_NODE_MAPPING, m);
    struct update u = {NULL, muster_doc_collection(MUSTER_NODE_SEQUENCE, m), m};
    muster_doc_append(link, "file", muster_doc_scalar(path, true, m), m);
    muster_doc_append(link, "hash", muster_doc_scalar(o->hash, true, m), m);
    if (can_follow(root))
        (void)updated(&u, "", root, muster_migrate_last(muster_migrate_base(o->root, root, m), m));
    if (u.paths->first)
        muster_doc_append(link, "except", u.paths, m);
    muster_doc_append(pair, "origin", link, m);
    return muster_doc_yaml(pair, m);
}

/* The files of a scenario, and where they are, without its options. --process edits the files, so
 * then they are left to be read again. Returns how many there are. */
static uint32_t copy_files(struct muster_sources *to, const struct muster_sources *from)
{
    uint32_t files = 0;
    for (const struct muster_source *s = from->first; s; s = s->next) {
        if (muster_source_is_location(s) || (s->path[0] != '-' && !process_is_replaced(from)))
            muster_source_add(to, s->path, s->text, s->size);
        files += s->path[0] != '-';
    }
    return files;
}

const struct muster_doc *muster_changed_parameters(const struct muster_doc *root,
                                                   const struct muster_doc *origin,
                                                   struct muster_memory *m)
{
    const struct muster_doc *changed = NULL;
    for (const struct muster_doc *one = muster_doc_child(muster_doc_get(root, "parameters"), 0);
         one; one = one->next) {
        const struct muster_doc *usual =
            muster_doc_get(muster_doc_get(origin, "parameters"), one->key);
        if (usual && !muster_doc_equals(one, usual))
            changed = muster_doc_with(changed, one->key, one, m);
    }
    return changed;
}

const char *muster_origin_of(const struct muster_scenario *s, const struct muster_doc **ret_root,
                             const struct muster_doc **ret_variables, struct muster_memory *m)
{
    struct muster_sources files = {0};
    struct origin o;
    (void)copy_files(&files, &s->sources);
    const char *path = find_origin(s->path, &files, &o, m);
    const struct muster_doc *changed = muster_changed_parameters(s->root, o.root, m);
    if (changed) {
        const char *text = muster_doc_yaml(muster_doc_with(NULL, "parameters", changed, m), m);
        muster_source_add(&files, MUSTER_SOURCE_WITH "parameters", text, strlen(text));
    }
    *ret_variables = o.values;
    *ret_root =
        path ? muster_scenario_resolve(o.name, &files, m, &(struct muster_diagnostics){0}) : NULL;
    muster_sources_free(&files);
    return *ret_root && !muster_doc_get(*ret_root, "finding") ? path : NULL;
}

const char *muster_stored_scenario(const char *text, const char *file,
                                   const struct muster_scenario *from, struct muster_memory *m)
{
    struct muster_sources own = {0}, theirs = {0};
    struct muster_document doc;
    struct origin o = {0};
    const uint32_t files = from ? copy_files(&theirs, &from->sources) : 0;
    (void)muster_document_parse(&doc, muster_source_add(&own, "", text, strlen(text)), NULL,
                                muster_memory_take(m, sizeof(struct muster_diagnostics)));
    const struct muster_source *last = theirs.last; /* a finding adds its origin */
    const bool has_cluster = muster_doc_get(doc.root, "cluster");
    const char *path = has_cluster && from ? find_origin(from->path, &theirs, &o, m) : NULL;
    const struct muster_doc *hidden = secrets_hide(doc.root, doc.root, o.values, from, m);
    /* A model in one file has no config file that could be fixed. */
    const bool links = can_follow(doc.root) || hidden != doc.root ||
                       (file && path && (files > 1 || theirs.last != last));
    if (hidden != doc.root)
        text = muster_text_joined(muster_text_heading(text, m), muster_doc_yaml(hidden, m), m);
    if (path && links && !muster_doc_get(doc.root, "origin"))
        text = muster_text_joined(
            text, link_text(doc.root, &o, file ? muster_path_from(file, path, m) : path, m), m);
    muster_document_free(&doc);
    muster_sources_free(&own);
    muster_sources_free(&theirs);
    return file ? muster_relocate_scenario(text, file, m) : text;
}
