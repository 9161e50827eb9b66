/* SPDX-License-Identifier: Apache-2.0 */
/* Configs in several files, kinds of files, the environment: see include.h. */
#include "config/node/include.h"

#include "config/node/daemon_fields.h"
#include "config/yaml/fields.h"
#include "config/yaml/path_beside.h"

#include <stdlib.h>
#include <string.h>

#define DEPTH_MAX 8
#define FILES_MAX 64

extern char **environ;

const struct muster_doc *muster_environment(struct muster_memory *m)
{
    struct muster_doc *mapping = muster_memory_take(m, sizeof *mapping);
    const struct muster_doc **end = &mapping->first;
    mapping->kind = MUSTER_NODE_MAPPING;
    for (char **one = environ; one && *one; one++) {
        const char *equal = strchr(*one, '=');
        if (!equal || equal == *one)
            continue;
        struct muster_doc *node = muster_memory_take(m, sizeof *node);
        node->kind = MUSTER_NODE_SCALAR;
        node->key = muster_memory_copy(m, *one, (size_t)(equal - *one));
        node->text = muster_memory_copy(m, equal + 1, strlen(equal + 1));
        *end = node;
        end = &node->next;
        mapping->children++;
    }
    return mapping;
}

/* ---- includes ---- */

/* The mapping without a key. */
static const struct muster_doc *without(const char *key, const struct muster_doc *config,
                                        struct muster_memory *m)
{
    struct muster_doc *copy = muster_memory_take(m, sizeof *copy);
    const struct muster_doc **end = &copy->first;
    *copy = *config;
    copy->children = 0;
    for (const struct muster_doc *one = config->first; one; one = one->next) {
        if (strcmp(one->key, key) == 0)
            continue;
        struct muster_doc *child = muster_memory_take(m, sizeof *child);
        *child = *one;
        *end = child;
        end = &child->next;
        copy->children++;
    }
    *end = NULL;
    return copy;
}

/* A file that is being read, and the one that includes it. */
struct open_file {
    const char *path;
    const struct open_file *outer;
    uint32_t depth;
};

static const struct muster_doc *read_file(struct muster_reading *r, const char *path,
                                          struct muster_mark from, const struct open_file *outer);

/* Merge the named file into `*base`. Returns false if it could not be read. */
static bool add_file(struct muster_reading *r, const struct muster_doc *name,
                     const struct muster_doc **base, const struct open_file *file)
{
    if (muster_doc_expect(name, MUSTER_NODE_SCALAR, "the name of a file", r->d) != 0)
        return false;
    size_t size = strlen(name->text), suffix = r->suffix ? strlen(r->suffix) : 0;
    const bool is_scenario =
        size < suffix || (suffix > 0 && strcmp(name->text + size - suffix, r->suffix) != 0);
    const struct muster_doc *more =
        read_file(r, muster_path_beside(r->memory, file->path, name->text), name->mark, file);
    if (more && is_scenario) /* two scenarios with one name would overwrite each other's traces */
        more = without("name", without("description", more, r->memory), r->memory);
    if (more)
        *base = *base ? muster_doc_merge(*base, more, r->appended, r->memory, r->d) : more;
    return more != NULL;
}

/* Merge a mapping with the files that it includes. Its own keys win. */
static const struct muster_doc *add_files(struct muster_reading *r, const struct muster_doc *root,
                                          const struct open_file *file)
{
    const struct muster_doc *include = muster_field_value(root, "include"), *base = NULL;
    bool is_whole = true;
    if (include && include->kind == MUSTER_NODE_SCALAR)
        is_whole = add_file(r, include, &base, file);
    else if (include &&
             muster_doc_expect(include, MUSTER_NODE_SEQUENCE, "a list of files", r->d) == 0)
        for (const struct muster_doc *name = include->first; name; name = name->next)
            is_whole &= add_file(r, name, &base, file);
    /* Checking part of a scenario would bury the cause under unknown nodes and missing keys. */
    if (!is_whole && r->suffix && !r->raw)
        return NULL;
    return base ? muster_doc_merge(base, root, r->appended, r->memory, r->d) : root;
}

static bool may_open(struct muster_reading *r, const char *path, struct muster_mark from,
                     const struct open_file *outer)
{
    const char *why = NULL;
    for (const struct open_file *file = outer; file; file = file->outer) {
        if (strcmp(file->path, path) == 0)
            why = "it includes itself";
    }
    if (!why && outer && outer->depth == DEPTH_MAX)
        why = "includes are nested deeper than 8 levels";
    if (!why && ++r->files > FILES_MAX)
        why = "more than 64 files are included";
    if (why)
        muster_refuse(r->d, from, "cannot include '%s': %s", path, why);
    return !why;
}

/* An escape can write a variable, too. */
static bool may_vary(const struct muster_source *s)
{
    return strlen(s->text) != s->size || strstr(s->text, "${") || strchr(s->text, '\\');
}

static const struct muster_doc *without_daemon_keys(const struct muster_doc *root,
                                                    struct muster_memory *m)
{
    for (const struct muster_field *f = muster_daemon_fields; f->key; f++)
        if (muster_doc_get(root, f->key))
            root = without(f->key, root, m);
    return root;
}

static bool has_unresolved(const struct muster_doc *node)
{
    for (const struct muster_doc *one = node->first; one; one = one->next)
        if (has_unresolved(one))
            return true;
    return node->unresolved;
}

/* Parse a file without the variables that only its daemon keys use, such as passwords. False: it
 * needs no such variable, or others too, and *doc is unused. */
static bool parse_without_daemon_variables(struct muster_reading *r, struct muster_document *doc,
                                           const struct muster_source *source)
{
    struct muster_diagnostics *quiet = memset(muster_memory_need(sizeof *quiet), 0, sizeof *quiet);
    (void)muster_document_parse(doc, source, r->env, quiet);
    free(quiet);
    const bool suffices = doc->root && doc->root->kind == MUSTER_NODE_MAPPING &&
                          has_unresolved(doc->root) &&
                          !has_unresolved(without_daemon_keys(doc->root, r->memory));
    struct muster_document unused = *doc;
    if (suffices)
        (void)muster_document_parse_raw(&unused, source, r->d); /* for its other complaints */
    muster_document_free(&unused);
    return suffices;
}

static const struct muster_doc *read_file(struct muster_reading *r, const char *path,
                                          struct muster_mark from, const struct open_file *outer)
{
    const struct open_file file = {path, outer, outer ? outer->depth + 1 : 1};
    const struct muster_source *source =
        may_open(r, path, from, outer) ? muster_source_open(r->sources, path, r->d, from) : NULL;
    struct muster_document doc;
    if (!source)
        return NULL;
    r->varies |= may_vary(source);
    if (r->raw)
        (void)muster_document_parse_raw(&doc, source, r->d);
    else if (!r->drops_daemon_keys || !may_vary(source) ||
             !parse_without_daemon_variables(r, &doc, source))
        (void)muster_document_parse(&doc, source, r->env, r->d);
    struct muster_memory nodes = {doc.nodes};
    muster_memory_join(r->memory, &nodes);
    if (!doc.root ||
        muster_doc_expect(doc.root, MUSTER_NODE_MAPPING,
                          r->what ? r->what : "a mapping such as poll_interval: 30", r->d) != 0)
        return NULL;
    const struct muster_doc *root =
        r->drops_daemon_keys ? without_daemon_keys(doc.root, r->memory) : doc.root;
    return r->takes_over && r->takes_over(r, &root) ? root : add_files(r, root, &file);
}

const struct muster_doc *muster_read_file(struct muster_reading *r, const char *path)
{
    return read_file(r, path, (struct muster_mark){0}, NULL);
}

const struct muster_doc *muster_daemon_config_include(const struct muster_doc *config,
                                                      const struct muster_reading *r)
{
    struct muster_reading reading = *r;
    const struct muster_doc *include = muster_doc_get(config, "include");
    if (!include)
        return config;
    const struct open_file file = {config->mark.source ? config->mark.source->path : "", NULL, 1};
    return without("include", add_files(&reading, config, &file), r->memory);
}

const struct muster_doc *muster_config_include(const struct muster_doc *config,
                                               const struct muster_reading *r)
{
    struct muster_reading reading = *r;
    reading.drops_daemon_keys = true;
    return muster_daemon_config_include(config, &reading);
}
