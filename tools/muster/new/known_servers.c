/* SPDX-License-Identifier: Apache-2.0 */
/* See known_servers.h. */
#include "tools/muster/new/known_servers.h"

#include "config/yaml/path_beside.h"
#include "sim/document/document_parts.h"
#include "tools/muster/cli/options.h"
#include "tools/muster/new/new_example.h"

#include <assert.h>
#include <string.h>

#define EXAMPLE     "known-servers/"
#define LOWER_CASE  "abcdefghijklmnopqrstuvwxyz"
#define GROUP_CHARS LOWER_CASE "0123456789-"
#define KEYS_MAX    20 /* of a mapping with a table */

enum shape { WORDS, PORT, FLAG, LIST_OF_WORDS, WORDS_BY_NAME, TABLE };

struct key {
    const char *name;
    enum shape shape;
    bool is_required;
    const struct key *table;
};

static const struct key login_keys[] = {{"default", WORDS, true}, {"follows", LIST_OF_WORDS}, {}};
static const struct key socket_keys[] = {{"output", WORDS, true}, {"variable", WORDS}, {}};
static const struct key procfile_keys[] = {
    {"programs", LIST_OF_WORDS, true}, {"settings", LIST_OF_WORDS}, {"separator", WORDS},
    {"short", WORDS_BY_NAME},          {"variables", WORDS_BY_NAME}, {"config", WORDS_BY_NAME},
    {"by_default", WORDS},             {}};
static const struct key server_keys[KEYS_MAX] = {
    {"title", WORDS, true},
    {"group", WORDS, true},
    {"port", PORT, true},
    {"program", WORDS, true},
    {"install", WORDS, true},
    {"keys", WORDS, true},
    {"like", WORDS},
    {"path", LIST_OF_WORDS},
    {"schemes", LIST_OF_WORDS},
    {"variables", WORDS_BY_NAME},
    {"options", WORDS},
    {"note", WORDS},
    {"is_queue", FLAG},
    {"replaces_store", FLAG},
    {"refuses_logins", FLAG},
    {"socket", TABLE, .table = socket_keys},
    {"user", TABLE, .table = login_keys},
    {"database", TABLE, .table = login_keys},
    {"procfile", TABLE, .table = procfile_keys},
};

/* ---- checking ---- */

static void check_table(const struct muster_doc *node, const struct key *table,
                        struct muster_diagnostics *d);

static void check_texts(const struct muster_doc *node, enum muster_node_kind kind,
                        struct muster_diagnostics *d)
{
    if (muster_doc_expect(node, kind, kind == MUSTER_NODE_MAPPING ? "a mapping" : "a list", d) == 0)
        for (const struct muster_doc *one = node->first; one; one = one->next)
            (void)muster_doc_expect(one, MUSTER_NODE_SCALAR, "a text", d);
}

static void check_value(const struct muster_doc *node, const struct key *key,
                        struct muster_diagnostics *d)
{
    switch (key->shape) {
    case WORDS:
        if (muster_doc_expect(node, MUSTER_NODE_SCALAR, "a text", d) == 0 && !node->text[0])
            muster_refuse(d, node->key_mark, "'%s' needs a text", key->name);
        break;
    case PORT:
        (void)muster_doc_integer(node, 1, UINT16_MAX, &(uint64_t){0}, d);
        break;
    case FLAG:
        (void)muster_doc_boolean(node, &(bool){0}, d);
        break;
    case LIST_OF_WORDS:
        check_texts(node, MUSTER_NODE_SEQUENCE, d);
        break;
    case WORDS_BY_NAME:
        check_texts(node, MUSTER_NODE_MAPPING, d);
        if (node->children > KNOWN_VARIABLES_MAX)
            muster_refuse(d, node->key_mark, "'%s' has more than %d entries", key->name,
                          KNOWN_VARIABLES_MAX);
        break;
    case TABLE:
        check_table(node, key->table, d);
        break;
    }
}

static void check_table(const struct muster_doc *node, const struct key *table,
                        struct muster_diagnostics *d)
{
    const char *names[KEYS_MAX] = {};
    if (muster_doc_expect(node, MUSTER_NODE_MAPPING, "a mapping", d) != 0)
        return;
    for (const struct key *key = table; key->name; key++) {
        const struct muster_doc *value = muster_doc_get(node, key->name);
        names[key - table] = key->name;
        if (value)
            check_value(value, key, d);
        else if (key->is_required)
            muster_refuse(d, node->mark, "the key '%s' is missing", key->name);
    }
    muster_doc_keys(node, names, d);
}

/* ---- reading ---- */

/* A copy of a file's keys, with those that it takes from the server that it is `like`. */
static const struct muster_doc *inherit(const struct known_servers *all,
                                        const struct muster_doc *own, struct muster_memory *m,
                                        struct muster_diagnostics *d)
{
    const struct muster_doc *like = muster_doc_get(own, "like");
    const char *names[KNOWN_SERVERS_MAX + 1] = {};
    uint32_t index;
    for (uint32_t i = 0; i < all->count; i++)
        names[i] = all->at[i].name;
    if (!like)
        return muster_doc_copy(own, NULL, 0, m);
    if (muster_doc_word(like, names, &index, d) != 0)
        return NULL;
    struct muster_doc *merged = muster_doc_collection(MUSTER_NODE_MAPPING, m);
    for (const struct muster_doc *one = own->first; one; one = one->next)
        muster_doc_append(merged, one->key, one, m);
    for (const struct muster_doc *one = all->at[index].root->first; one; one = one->next)
        if (!muster_doc_get(own, one->key))
            muster_doc_append(merged, one->key, one, m);
    return merged;
}

static bool is_set(const struct muster_doc *root, const char *key, struct muster_diagnostics *d)
{
    bool value = false;
    if (muster_doc_get(root, key))
        (void)muster_doc_boolean(muster_doc_get(root, key), &value, d);
    return value;
}

static struct known_server server_of(const struct muster_doc *root, const char *path,
                                     struct muster_memory *m, struct muster_diagnostics *d)
{
    const char *file = muster_path_name(path);
    struct known_server s = {muster_memory_copy(m, file, strcspn(file, ".")), .root = root};
    uint64_t port = 0;
    (void)muster_doc_integer(muster_doc_get(root, "port"), 1, UINT16_MAX, &port, d);
    s.port = (uint16_t)port;
    s.title = known_text(&s, "title", NULL);
    s.group = known_text(&s, "group", NULL);
    s.program = known_text(&s, "program", NULL);
    s.install = known_text(&s, "install", NULL);
    s.keys = known_text(&s, "keys", NULL);
    s.is_queue = is_set(root, "is_queue", d);
    s.replaces_store = is_set(root, "replaces_store", d);
    s.refuses_logins = is_set(root, "refuses_logins", d);
    if (!strchr(LOWER_CASE, s.group[0]) || s.group[strspn(s.group, GROUP_CHARS)])
        muster_refuse(d, muster_doc_get(root, "group")->mark,
                      "a group's name has lower-case letters, digits and '-', and starts with a "
                      "letter");
    return s;
}

void known_servers_add(struct known_servers *all, uint32_t position,
                       const struct muster_source *source, struct muster_memory *m,
                       struct muster_diagnostics *d)
{
    const uint32_t errors = d->errors;
    struct muster_document document = {};
    struct known_server s = {};
    assert(position <= all->count);
    (void)muster_document_parse_raw(&document, source, d);
    if (d->errors == errors && (!document.root || all->count == KNOWN_SERVERS_MAX))
        muster_complain_of(d, MUSTER_SEVERITY_ERROR, source->path, 0, "%s",
                           document.root ? "there are too many servers" : "the file is empty");
    const struct muster_doc *root = d->errors == errors ? inherit(all, document.root, m, d) : NULL;
    if (root)
        check_table(root, server_keys, d);
    if (root && d->errors == errors)
        s = server_of(root, source->path, m, d);
    muster_document_free(&document);
    if (d->errors > errors)
        return;
    memmove(all->at + position + 1, all->at + position, (all->count++ - position) * sizeof s);
    all->at[position] = s;
}

int known_servers_load(struct known_servers *ret, const char *const *paths, struct muster_memory *m)
{
    struct muster_diagnostics *d = muster_memory_take(m, sizeof *d);
    struct muster_sources sources = {};
    ret->count = 0;
    for (const struct muster_embedded_file *f = muster_new_examples(); f && f->path; f++)
        if (strncmp(f->path, EXAMPLE, strlen(EXAMPLE)) == 0)
            known_servers_add(ret, ret->count,
                              muster_source_add(&sources, f->path, f->text, strlen(f->text)), m, d);
    const uint32_t ours = ret->count;
    for (; *paths; paths++) {
        const struct muster_source *source =
            muster_source_open(&sources, *paths, d, (struct muster_mark){});
        if (source)
            known_servers_add(ret, ret->count - ours, source, m, d);
    }
    muster_diagnostics_print(d, stderr);
    muster_sources_free(&sources);
    return d->errors == 0 ? 0 : d->io ? MUSTER_EXIT_IO : MUSTER_EXIT_INVALID;
}

/* ---- optional keys ---- */

const struct muster_doc *known_value(const struct known_server *s, const char *key,
                                     const char *inner)
{
    const struct muster_doc *value = muster_doc_get(s->root, key);
    return inner ? muster_doc_get(value, inner) : value;
}

const char *known_text(const struct known_server *s, const char *key, const char *inner)
{
    const struct muster_doc *value = known_value(s, key, inner);
    return value ? value->text : "";
}

const struct muster_doc *known_first(const struct known_server *s, const char *key,
                                     const char *inner)
{
    return muster_doc_child(known_value(s, key, inner), 0);
}

bool known_lists(const struct known_server *s, const char *key, const char *inner, const char *word)
{
    const struct muster_doc *one = known_first(s, key, inner);
    while (one && strcmp(one->text, word) != 0)
        one = one->next;
    return one;
}

const char *known_login_key(enum known_login part)
{
    return part == KNOWN_USER ? "user" : "database";
}
