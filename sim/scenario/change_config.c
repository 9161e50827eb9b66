/* SPDX-License-Identifier: Apache-2.0 */
/* Other values for a scenario's parameters or its processes' config, laid over what its files say.
 *
 * Each change is a source of its own, named "--with …". So complaints name it, and a trace, which
 * has all sources in it, can be replayed. */
#include "sim/scenario/load/scenario_inside.h"

#include "config/node/include.h"
#include "config/yaml/secrets.h"
#include "sim/document/document_parts.h"
#include "sim/scenario/group_changes.h"

#include <stdio.h>
#include <string.h>

#define PREFIX     MUSTER_SOURCE_WITH
#define CHANGE_MAX 4096
#define NAME_CHARS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-"

/* ---- from the command line to sources ---- */

/* Bytes up to the comma that ends an assignment: it stands neither in brackets nor in quotes. */
static size_t assignment_length(const char *text)
{
    uint32_t depth = 0;
    char quote = 0;
    size_t i = 0;
    for (; text[i] && (text[i] != ',' || depth > 0 || quote); i++) {
        char c = text[i];
        if (quote)
            quote = c == quote ? 0 : quote;
        else if (c == '\'' || c == '"')
            quote = c;
        else if (c == '[' || c == '{')
            depth++;
        else if ((c == ']' || c == '}') && depth > 0)
            depth--;
    }
    return i;
}

/* Bytes of a key such as "cooldowns.safe_mode"; 0: the text does not begin with KEY=. */
static size_t key_length(const char *text)
{
    size_t size = 0;
    for (;;) {
        size_t word = strspn(text + size, NAME_CHARS);
        size += word;
        if (word == 0 || text[size] != '.')
            return word > 0 && text[size] == '=' ? size : 0;
        size++;
    }
}

bool muster_scenario_is_assignment(const char *change)
{
    return key_length(change) > 0;
}

/* "a.b=1" as "a: {b: 1}" */
static void add_assignment(struct muster_sources *sources, const char *text, size_t size)
{
    char path[sizeof PREFIX + CHANGE_MAX], yaml[3 * CHANGE_MAX];
    size_t used = 0, key = key_length(text), depth = 0;
    for (size_t i = 0; i < key; i++) {
        bool dot = text[i] == '.';
        depth += dot;
        used += (size_t)snprintf(yaml + used, sizeof yaml - used, dot ? ": {" : "%c", text[i]);
    }
    used += (size_t)snprintf(yaml + used, sizeof yaml - used, ": %.*s", (int)(size - key - 1),
                             text + key + 1);
    memset(yaml + used, '}', depth);
    yaml[used + depth] = 0;
    snprintf(path, sizeof path, PREFIX "%.*s", (int)size, text);
    muster_source_add(sources, path, yaml, used + depth);
}

static bool add_file(struct muster_sources *sources, const char *path, struct muster_diagnostics *d)
{
    char name[sizeof PREFIX + CHANGE_MAX];
    struct muster_sources files = {0};
    const struct muster_source *file = muster_source_open(&files, path, d, (struct muster_mark){0});
    snprintf(name, sizeof name, PREFIX "%s", path);
    if (file)
        muster_source_add(sources, name, file->text, file->size);
    muster_sources_free(&files);
    return file != NULL;
}

bool muster_scenario_change_config(const char *change, struct muster_sources *sources,
                                   struct muster_diagnostics *d)
{
    if (strlen(change) >= CHANGE_MAX) {
        muster_complain_of(d, MUSTER_SEVERITY_ERROR, "--with", 0, "is longer than %d bytes",
                           CHANGE_MAX - 1);
        return false;
    }
    if (!muster_scenario_is_assignment(change))
        return add_file(sources, change, d);
    for (const char *at = change; *at;) {
        size_t size = assignment_length(at);
        if (key_length(at) == 0) {
            const bool may_be_secret = muster_secret_find(change, at).begin;
            muster_complain_of(d, MUSTER_SEVERITY_ERROR, may_be_secret ? "--with" : change, 0,
                               "'%.*s' is no KEY=VALUE, such as lease_ttl=10s", (int)size,
                               may_be_secret ? MUSTER_SECRET_MASK : at);
            return false;
        }
        add_assignment(sources, at, size);
        at += size + (at[size] == ',');
    }
    return true;
}

/* ---- from sources to the scenario ---- */

static bool is_change(const struct muster_source *s)
{
    return strncmp(s->path, PREFIX, sizeof PREFIX - 1) == 0;
}

/* Set those keys of `values` that are among the scenario's parameters. */
static const struct muster_doc *set_declared(const struct muster_doc *root,
                                             const struct muster_doc *values,
                                             struct muster_memory *m)
{
    for (const struct muster_doc *one = muster_doc_child(values, 0); one; one = one->next) {
        const struct muster_doc *all = muster_doc_get(root, "parameters");
        if (one->key && muster_doc_get(all, one->key))
            root = muster_doc_with(root, "parameters", muster_doc_with(all, one->key, one, m), m);
    }
    return root;
}

const struct muster_doc *change_parameters(const struct muster_doc *root,
                                           const struct muster_sources *sources,
                                           struct muster_memory *m)
{
    if (!muster_doc_get(root, "parameters"))
        return root;
    struct muster_diagnostics *unheard = muster_memory_take(m, sizeof *unheard);
    for (const struct muster_source *s = sources->first; s; s = s->next) {
        struct muster_document doc;
        if (!is_change(s))
            continue;
        if (muster_document_parse_raw(&doc, s, unheard) == 0 && doc.root) {
            root = set_declared(root, doc.root, m);
            root = set_declared(root, muster_doc_get(doc.root, "parameters"), m);
        }
        muster_document_free(&doc);
    }
    return root;
}

/* The rest of a change, after change_parameters. A name that `cluster.config` also has stays. */
static const struct muster_doc *without_parameters(struct loader *l, const struct muster_doc *root,
                                                   const struct muster_doc *change)
{
    const struct muster_doc *declared = muster_doc_get(root, "parameters");
    const struct muster_doc *config = muster_doc_get(muster_doc_get(root, "cluster"), "config");
    const struct muster_doc *named = muster_doc_get(change, "parameters");
    if (!declared || declared->kind != MUSTER_NODE_MAPPING)
        return change;
    const char **names = muster_memory_take(&l->memory, (declared->children + 1) * sizeof *names);
    size_t count = 0;
    for (const struct muster_doc *one = declared->first; one; one = one->next) {
        names[count++] = one->key;
        if (!muster_doc_get(config, one->key))
            change = muster_doc_with(change, one->key, NULL, &l->memory);
    }
    if (named && muster_doc_expect(named, MUSTER_NODE_MAPPING, "parameters by name", l->d) == 0)
        muster_doc_keys(named, names, l->d);
    return muster_doc_with(change, "parameters", NULL, &l->memory);
}

/* {cluster: {config: CHANGE}}, where the places of what is there already stay as they are: files
 * that a config includes are looked for beside the file that names them. */
static const struct muster_doc *lay_over(struct loader *l, const struct muster_doc *root,
                                         const struct muster_doc *change)
{
    const struct muster_doc *cluster = muster_field_value(root, "cluster"),
                            *old = muster_field_value(cluster, "config"),
                            *process = muster_field_value(cluster, "process");
    const struct muster_host *host =
        muster_host_named(process && process->text ? process->text : "");
    for (const struct muster_doc *one = change->first; one && host->lint_override; one = one->next)
        host->lint_override(muster_doc_get(old, one->key), one, l->d);
    const struct muster_routed_change routed =
        muster_change_route(cluster, change, &l->memory, l->d);
    const struct muster_doc_edit edit = {
        cluster, muster_change_groups(cluster, routed.groups, &l->memory, l->d)};
    if (routed.groups)
        root = muster_doc_copy(root, &edit, 1, &l->memory);
    struct muster_doc config = *routed.config;
    config.key = "config";
    config.mark = old ? old->mark : cluster ? cluster->mark : root->mark;
    config.key_mark = config.mark;
    config.next = NULL;
    struct muster_doc outer = {.kind = MUSTER_NODE_MAPPING, .children = 1, .key = "cluster"};
    outer.first = muster_memory_take(&l->memory, sizeof config);
    memcpy((void *)(uintptr_t)outer.first, &config, sizeof config);
    outer.mark = outer.key_mark = cluster ? cluster->mark : root->mark;
    struct muster_doc whole = {.kind = MUSTER_NODE_MAPPING, .children = 1, .mark = root->mark};
    whole.first = muster_memory_take(&l->memory, sizeof outer);
    memcpy((void *)(uintptr_t)whole.first, &outer, sizeof outer);
    return muster_doc_merge(root, &whole, NULL, &l->memory, l->d);
}

const struct muster_doc *apply_changes(struct loader *l, const struct muster_doc *root,
                                       const struct muster_sources *sources)
{
    for (const struct muster_source *s = sources->first; s; s = s->next) {
        struct muster_document doc;
        if (!is_change(s))
            continue;
        if (has_cluster(s)) {
            root = exchange_cluster(l, root, s);
            continue;
        }
        int error = muster_document_parse(&doc, s, l->env, l->d);
        struct muster_memory nodes = {doc.nodes};
        muster_memory_join(&l->memory, &nodes);
        if (!doc.root || error ||
            muster_doc_expect(doc.root, MUSTER_NODE_MAPPING, "keys of a config", l->d) != 0)
            continue;
        if (muster_doc_get(doc.root, "include"))
            COMPLAIN(l, doc.root->mark, "what '--with' names includes no other file");
        const struct muster_doc *rest = without_parameters(l, root, doc.root);
        if (rest->first)
            root = lay_over(l, root, rest);
    }
    return root;
}
