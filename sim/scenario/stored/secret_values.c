/* SPDX-License-Identifier: Apache-2.0 */
/* See secret_values.h. */
#include "sim/scenario/stored/secret_values.h"

#include "config/yaml/fields.h"
#include "config/yaml/path_beside.h"
#include "config/yaml/secrets.h"
#include "sim/document/document_parts.h"
#include "sim/scenario/project_env.h"
#include "sim/scenario/stored/credentials.h"

#include <string.h>
#include <unistd.h>

#define OPENING MUSTER_SECRET_PLACEHOLDER
#define CLOSING ">>"
#define IN_FILE " in " /* between the path and a file of --with */
#define LISTED  OPENING "cluster.secrets."

#ifndef __linux__
extern char **environ;
#endif

static bool starts_with(const char *text, const char *prefix)
{
    return strncmp(text, prefix, strlen(prefix)) == 0;
}

static bool has_key(const struct muster_doc *node, const char *key)
{
    return node->key && strcmp(node->key, key) == 0;
}

/* ---- finding them ---- */

/* What a node is part of. */
enum place { ANYWHERE, VARIABLES, FIELDS, FILES, TEMPLATE, CREDENTIAL, CODE };

static bool is_credential_file(const char *path)
{
    const char *name = muster_path_name(path);
    return strstr(path, "/secrets/") ||
           (!strchr(name, '.') && strcmp(name, "passwd") != 0 && muster_names_credential(name));
}

/* previous: the item before it in a list, or null. */
static enum place place_of(const struct muster_doc *node, const struct muster_doc *previous,
                           enum place outer)
{
    static const char *const variables[] = {"env", "parameters", "headers", NULL};
    static const char *const fields[] = {"body", "daemon", "redis", "params", "policy", NULL};
    static const char *const code[] = {"script", "modules", "origin", "finding", NULL};
    if (outer == CREDENTIAL || outer == TEMPLATE)
        return has_key(node, "mode") || has_key(node, "uid") || has_key(node, "gid") ? CODE : outer;
    if (!node->key) { /* as in [--password, x] */
        const char *option = previous && previous->text ? previous->text : "";
        return option[0] == '-' && !strpbrk(option, "= ") && node->text && node->text[0] != '-' &&
                       muster_names_credential_clearly(option)
                   ? CREDENTIAL
                   : outer;
    }
    if (outer == FILES)
        return is_credential_file(node->key) ? CREDENTIAL : TEMPLATE;
    if (outer == VARIABLES)
        return muster_names_credential(node->key) ? CREDENTIAL : ANYWHERE;
    if (outer == FIELDS)
        return muster_names_credential_clearly(node->key) ? CREDENTIAL : FIELDS;
    if (muster_word_is_one_of(node->key, variables))
        return VARIABLES;
    if (has_key(node, "files") && node->kind == MUSTER_NODE_MAPPING)
        return FILES;
    if (muster_word_is_one_of(node->key, fields))
        return FIELDS;
    return muster_word_is_one_of(node->key, code) ? CODE : ANYWHERE;
}

/* A placeholder is no secret: an error must be able to name it. */
static bool has_text(const struct muster_doc *node)
{
    return node->text && !muster_doc_is_null(node) && !strstr(node->text, OPENING);
}

static void search(struct credential_search *x, const struct muster_doc *node, enum place place)
{
    if (has_text(node) && place == CREDENTIAL)
        credentials_add_value(x, node->text);
    if (has_text(node) && place != CODE)
        credentials_add_from(x, node->text, place == TEMPLATE);
    for (const struct muster_doc *one = node->first, *previous = NULL; one && place != CODE;
         previous = one, one = one->next) {
        const bool is_login = previous && previous->text && !one->key && has_text(one) &&
                              muster_word_is_one_of(previous->text, (const char *[]){"-u", "--user",
                                                                                     NULL});
        if (is_login && strchr(one->text, ':')) /* as for curl */
            credentials_add_value(x, strchr(one->text, ':') + 1);
        search(x, one, place_of(one, previous, place));
    }
}

/* Tests, programs in real time and a `check` get muster's own variables. */
static bool inherits_variables(const struct muster_doc *node)
{
    bool inherits = has_key(node, "check") ||
                    (node->text && has_key(node, "test") && strcmp(node->text, "false") != 0) ||
                    (node->text && has_key(node, "time") && strcmp(node->text, "real") == 0);
    for (const struct muster_doc *one = node->first; one && !inherits; one = one->next)
        inherits = one->key && inherits_variables(one);
    return inherits;
}

static void search_environment(struct credential_search *x)
{
    for (char *const *variable = environ; *variable; variable++) {
        const char *equals = strchr(*variable, '=');
        if (equals)
            credentials_add_variable(
                x, muster_memory_copy(x->memory, *variable, (size_t)(equals - *variable)),
                equals + 1);
    }
}

/* These files are made for credentials, so there one may have any name. */
static void search_env_files(struct credential_search x)
{
    const struct muster_doc *env = muster_project_env(x.root, x.memory);
    if (!env->first)
        return;
    struct muster_doc *both = muster_doc_collection(MUSTER_NODE_MAPPING, x.memory);
    muster_doc_append(both, "scenario", x.root, x.memory);
    muster_doc_append(both, "env", env, x.memory);
    x.root = both;
    for (const struct muster_doc *one = env->first; one; one = one->next) {
        credentials_add_variable(&x, one->key, one->text);
        credentials_add_unnamed(&x, one->text);
    }
}

/* Other models compute with their messages, so their traces would not replay with masks. */
static bool is_masked(const struct muster_doc *root)
{
    return root && (muster_doc_runs_programs(root) || muster_doc_runs_default_system(root));
}

static const struct muster_doc *list_of(const struct muster_doc *root)
{
    return muster_field_value(muster_doc_get(root, "cluster"), "secrets");
}

void secrets_collect(struct muster_redaction *found, const struct muster_doc *root,
                     struct muster_memory *m)
{
    struct credential_search x = {root, found, m};
    for (const struct muster_doc *one = muster_doc_child(list_of(root), 0); one; one = one->next)
        if (has_text(one))
            credentials_add_stated(&x, one->text);
    search(&x, root, ANYWHERE);
    if (!muster_doc_runs_programs(root))
        return;
    search_env_files(x);
    if (inherits_variables(muster_doc_get(root, "cluster")))
        search_environment(&x);
}

static bool is_in_list(const struct muster_doc *list, const char *text)
{
    const struct muster_doc *one = list->first;
    while (one && (!one->text || strcmp(one->text, text) != 0))
        one = one->next;
    return one != NULL;
}

const struct muster_doc *secrets_list_variables(const struct muster_doc *root,
                                                struct muster_memory *m)
{
    const struct muster_doc *cluster = muster_doc_get(root, "cluster"), *given = list_of(root);
    const struct muster_doc *const holders[] = {muster_doc_get(root, "parameters"),
                                                muster_doc_get(root, "env")};
    if (!cluster || !is_masked(root) || (given && given->kind != MUSTER_NODE_SEQUENCE))
        return root;
    struct muster_doc *list = muster_doc_collection(MUSTER_NODE_SEQUENCE, m);
    for (const struct muster_doc *one = given ? given->first : NULL; one; one = one->next)
        muster_doc_append(list, NULL, one, m);
    for (size_t i = 0; i < sizeof holders / sizeof *holders; i++) {
        for (const struct muster_doc *one = muster_doc_child(holders[i], 0); one; one = one->next) {
            if (!one->key || !has_text(one) || !muster_names_credential(one->key) ||
                is_in_list(list, one->text))
                continue;
            struct credential_search x = {root, muster_redaction_new(m), m};
            credentials_add_value(&x, one->text);
            if (muster_redaction_finds(x.found, one->text, strlen(one->text)))
                muster_doc_append(list, NULL, one, m);
        }
    }
    if (list->children == (given ? given->children : 0))
        return root;
    struct muster_doc *with = muster_doc_without(cluster, (const char *[]){"secrets", NULL}, m);
    with->mark = cluster->mark;
    muster_doc_append(with, "secrets", list, m);
    return muster_doc_copy(root, &(struct muster_doc_edit){cluster, with}, 1, m);
}

const struct muster_redaction *secrets_load(const struct muster_doc *root, struct muster_memory *m,
                                            struct muster_diagnostics *d)
{
    const struct muster_doc *list = list_of(root);
    if (list && muster_doc_expect(list, MUSTER_NODE_SEQUENCE, "a list of strings", d) == 0) {
        if (!is_masked(root))
            muster_refuse(d, (struct muster_mark){list->mark.source, 0, 0},
                          "'secrets' needs 'process: command' or 'process: muster'");
        for (const struct muster_doc *one = list->first; one; one = one->next)
            if (!one->text || strlen(one->text) < MUSTER_REDACTED_MIN)
                muster_refuse(d, one->mark, "a secret is a string of at least %d characters",
                              MUSTER_REDACTED_MIN);
    }
    if (!is_masked(root))
        return NULL;
    struct muster_redaction *found = muster_redaction_new(m);
    secrets_collect(found, root, m);
    /* Only a program can get a login that the scenario does not have. */
    return muster_doc_runs_programs(root) || muster_redaction_has_values(found) ? found : NULL;
}

/* ---- the files that have them ---- */

static bool has_secret(const struct muster_redaction *r, const struct muster_doc *node)
{
    return node->text && muster_redaction_finds(r, node->text, strlen(node->text));
}

/* YAML can spell a value so that no search of its text finds it, as by folding lines. */
static bool spells_secret(const struct muster_redaction *r, const struct muster_doc *node,
                          const struct muster_source *source)
{
    if (!node)
        return false;
    bool spells = node->mark.source == source && has_secret(r, node) && !has_key(node, "text") &&
                  !strstr(source->text, "${");
    for (const struct muster_doc *one = node->first; one && !spells; one = one->next)
        spells = spells_secret(r, one, source);
    return spells;
}

static const char *change_of(const struct muster_source *source)
{
    return starts_with(source->path, MUSTER_SOURCE_WITH) ? source->path + strlen(MUSTER_SOURCE_WITH)
                                                         : NULL;
}

/* A script has names such as `token`, so only the document tells about its file. */
static bool may_have_script(const struct muster_source *source)
{
    return strstr(source->path, ".lua") || strstr(source->text, "script:") ||
           strstr(source->text, "script\"");
}

/* A message may have cut each value that it quotes. */
static void mask_message(const struct muster_redaction *r, char *text)
{
    muster_redact_text(r, text);
    for (char *quote = text; (quote = strchr(quote, '\'')); *quote++ = '\'') {
        *quote = 0;
        muster_redact_text(r, text);
    }
}

/* The source of `--with KEY=VALUE` has the value in its name. After an error, nothing tells for
 * certain whether that is a secret. */
static void protect_assignment(struct muster_source *one, struct muster_diagnostics *d)
{
    const char *change = change_of(one);
    if (!change || !muster_scenario_is_assignment(change))
        return;
    if (one->is_secret ||
        (d->errors > 0 && muster_secret_find(change, change + strlen(change)).begin))
        *strchr(one->path, '=') = 0;
    if (one->is_secret)
        muster_refuse(d, (struct muster_mark){one, 0, 0},
                      "this value is a secret, and reports show the command line; write the key to "
                      "a file, and pass '--with FILE'");
}

void secrets_protect_sources(const struct muster_doc *root, const struct muster_redaction *secrets,
                             struct muster_sources *sources, struct muster_diagnostics *d)
{
    bool runs_programs = muster_doc_runs_programs(root);
    for (const struct muster_source *one = sources->first; one && !root; one = one->next)
        runs_programs |= strstr(one->text, "command") != NULL; /* only the text can tell */
    /* An error in musterd's settings quotes its line, in which config/yaml/secrets.h masks. */
    const bool protects =
        runs_programs || secrets || (root && (d->errors == 0 || !is_masked(root)));
    for (struct muster_source *one = sources->first; one; one = one->next) {
        struct muster_memory m = {0};
        struct credential_search own = {root, muster_redaction_new(&m), &m};
        if (root && !is_masked(root)) /* it may share a file with a deployment */
            search(&own, root, ANYWHERE);
        if (runs_programs || !may_have_script(one))
            credentials_add_from(&own, one->text, true);
        if (protects)
            one->is_secret =
                muster_redaction_finds(own.found, one->text, one->size) ||
                muster_redaction_finds(secrets, one->text, one->size) ||
                (muster_redaction_has_values(secrets) && spells_secret(secrets, root, one));
        for (uint32_t i = 0; muster_redaction_has_values(own.found) && i < d->count; i++)
            mask_message(own.found, d->at[i].text);
        muster_memory_free(&m);
    }
    for (uint32_t i = 0; i < d->count; i++)
        mask_message(secrets, d->at[i].text);
    for (struct muster_source *one = sources->first; one && !sources->sealed; one = one->next)
        protect_assignment(one, d);
}

/* ---- placeholders ---- */

struct scalar {
    struct scalar *next;
    const struct muster_doc *node;
    const char *path, *placeholder;
    bool is_in_list; /* so an edit can give its path to another value */
};

struct listing {
    const struct muster_redaction *secrets; /* only scalars with one of them; null: all */
    struct scalar **end;
    struct muster_memory *memory;
};

static void list_scalars(struct listing *x, const struct muster_doc *node, const char *path,
                         bool is_in_list)
{
    struct muster_memory *m = x->memory;
    uint32_t index = 0;
    if (node->text && (!x->secrets || has_secret(x->secrets, node))) {
        const char *placeholder =
            muster_text_joined(muster_text_joined(OPENING, path, m), CLOSING, m);
        *x->end = muster_memory_take(m, sizeof **x->end);
        **x->end = (struct scalar){NULL, node, path, placeholder, is_in_list};
        x->end = &(*x->end)->next;
    }
    for (const struct muster_doc *one = node->first; one; one = one->next) {
        const char *name = one->key ? one->key : muster_doc_of_number(index++, m)->text;
        list_scalars(x, one, muster_doc_path(path, name, m), is_in_list || !one->key);
    }
}

/* Variables come first. */
static const struct scalar *scalars_of(const struct muster_doc *root,
                                       const struct muster_redaction *secrets,
                                       struct muster_memory *m)
{
    static const char *const variables[] = {"parameters", "env", NULL};
    struct scalar *first = NULL;
    struct listing x = {secrets, &first, m};
    for (int round = 0; round < 2; round++)
        for (const struct muster_doc *one = muster_doc_child(root, 0); one; one = one->next)
            if (one->key && muster_word_is_one_of(one->key, variables) == (round == 0))
                list_scalars(&x, one, one->key, false);
    return first;
}

static void put_rewritten(struct muster_text *t, const char *at, const struct scalar *all,
                          bool restores)
{
    while (*at) {
        const char *with = NULL;
        size_t size = 1;
        for (const struct scalar *x = all; x && (!restores || *at == *OPENING); x = x->next) {
            const char *old = restores ? x->placeholder : x->node->text;
            if (*old == *at && starts_with(at, old) && strlen(old) > size &&
                (restores || !x->is_in_list || starts_with(x->placeholder, LISTED))) {
                size = strlen(old);
                with = restores ? x->node->text : x->placeholder;
            }
        }
        muster_text_add(t, with ? with : (const char[]){*at, 0});
        at += size;
    }
}

/* Replace placeholders by their values, or the reverse. */
static const char *rewritten(const char *text, const struct scalar *all, bool restores,
                             struct muster_memory *m)
{
    struct muster_text t = muster_text_in(NULL, 0);
    put_rewritten(&t, text, all, restores);
    t = muster_text_in(muster_memory_take(m, t.length + 1), t.length + 1);
    put_rewritten(&t, text, all, restores);
    assert(!muster_text_is_cut(&t));
    return t.at;
}

/* `copy` is part of a document that nothing else refers to. */
static struct muster_doc *writable(const struct muster_doc *copy)
{
    return (struct muster_doc *)(uintptr_t)copy;
}

/* Shrinking renames nodes and merges configs, so a value may have had another path. */
static const struct scalar *equal_of(const struct scalar *own, const struct scalar *all)
{
    const struct scalar *found = NULL;
    for (const struct scalar *x = all; x; x = x->next)
        if (strcmp(x->node->text, own->node->text) == 0 && (!found || !strcmp(x->path, own->path)))
            found = x;
    return found;
}

/* For a value that the origin lacks. Its path alone could name another value there. */
static const char *own_placeholder(const struct scalar *own, const struct muster_scenario *from,
                                   struct muster_memory *m)
{
    for (const struct muster_source *s = from ? from->sources.first : NULL; s; s = s->next) {
        if (!s->is_secret || !change_of(s))
            continue;
        const char *path = muster_text_joined(OPENING, own->path, m);
        const char *file = muster_text_joined(IN_FILE, change_of(s), m);
        return muster_text_joined(muster_text_joined(path, file, m), CLOSING, m);
    }
    return own->placeholder;
}

const struct muster_doc *secrets_hide(const struct muster_doc *part, const struct muster_doc *root,
                                      const struct muster_doc *origin,
                                      const struct muster_scenario *from, struct muster_memory *m)
{
    static const char *const read_first[] = {"process", "directory", "include", "file", NULL};
    if (!is_masked(root))
        return part;
    struct muster_redaction *secrets = muster_redaction_new(m);
    secrets_collect(secrets, root, m);
    if (is_masked(origin))
        secrets_collect(secrets, origin, m);
    if (!muster_redaction_has_values(secrets))
        return part;
    const struct muster_doc *copy = muster_doc_copy(part, NULL, 0, m);
    const struct scalar *all = scalars_of(origin, secrets, m);
    const struct scalar *first = scalars_of(copy, secrets, m);
    for (const struct scalar *x = first; x; x = x->next) {
        if (muster_word_is_one_of(x->node->key, read_first))
            continue;
        const struct scalar *equal = equal_of(x, all);
        const char *text = rewritten(x->node->text, all, false, m);
        if (muster_redaction_finds(secrets, text, strlen(text)) || (equal && !equal->is_in_list))
            text = equal ? equal->placeholder : own_placeholder(x, from, m);
        writable(x->node)->text = text;
    }
    return first ? copy : part;
}

static void restore(const struct muster_doc *copy, const struct scalar *all,
                    struct muster_memory *m)
{
    for (const struct muster_doc *one = copy->first; one; one = one->next)
        restore(one, all, m);
    if (copy->text && strstr(copy->text, OPENING))
        writable(copy)->text = rewritten(copy->text, all, true, m);
}

const struct muster_doc *secrets_restore(const struct muster_doc *root,
                                         const struct muster_doc *origin, struct muster_memory *m)
{
    if (!secrets_are_missing(root))
        return root;
    root = muster_doc_copy(root, NULL, 0, m);
    restore(root, scalars_of(origin, NULL, m), m);
    /* The origin may list fewer secrets now, and no run depends on the list. */
    const struct muster_doc *list = list_of(root);
    if (!list || list->kind != MUSTER_NODE_SEQUENCE || !secrets_are_missing(list))
        return root;
    struct muster_doc *kept = muster_doc_collection(MUSTER_NODE_SEQUENCE, m);
    kept->mark = list->mark;
    for (const struct muster_doc *one = list->first; one; one = one->next)
        if (!secrets_are_missing(one))
            muster_doc_append(kept, NULL, one, m);
    return muster_doc_copy(root, &(struct muster_doc_edit){list, kept}, 1, m);
}

bool secrets_are_missing(const struct muster_doc *node)
{
    bool is_missing = node->text && strstr(node->text, OPENING);
    for (const struct muster_doc *one = node->first; one && !is_missing; one = one->next)
        is_missing = secrets_are_missing(one);
    return is_missing;
}

bool secrets_require(const struct muster_doc *node, const char *lost_origin,
                     struct muster_diagnostics *d)
{
    const char *at = node->text ? strstr(node->text, OPENING) : NULL;
    const char *end = at ? strstr(at, CLOSING) : NULL;
    if (end && lost_origin) {
        muster_refuse(d, (struct muster_mark){node->mark.source, 0, 0},
                      "cannot load '%.100s', which has the secrets that this file leaves out; "
                      "restore it, check it with 'muster lint', or correct 'origin'",
                      lost_origin);
    } else if (end) {
        at += strlen(OPENING);
        muster_refuse(d, node->mark, "the value of %.*s was left out as a secret; %s",
                      (int)(end - at), at,
                      memmem(at, (size_t)(end - at), IN_FILE, strlen(IN_FILE))
                          ? "pass that file with `--with`"
                          : "name a scenario that has it in `origin`, or write it here");
    }
    bool is_whole = !end;
    for (const struct muster_doc *one = node->first; one && is_whole; one = one->next)
        is_whole = secrets_require(one, lost_origin, d);
    return is_whole;
}
