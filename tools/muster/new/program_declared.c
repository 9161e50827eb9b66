/* SPDX-License-Identifier: Apache-2.0 */
/* The known servers that a Procfile starts itself. Their lines name files, users and passwords of
 * the developer's machine, so the generated groups take only the port, and the settings that decide
 * which data survives. */
#include "tools/muster/new/program_draft.h"

#include "config/yaml/path_beside.h"
#include "sim/document/document_parts.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#define VARIABLE_CHARS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_"

struct declaration {
    struct program_draft *d;
    const struct known_server *kind;
    const char *process, *directory;
    const struct muster_doc *env;
    const char *separator; /* between an option and its value; with " ", that has several words */
    struct setting {
        const char *name, *value; /* the name has '-' for '_', which all servers accept */
        struct setting *next;
    } *first, **end;
    uint16_t port;
    const char *options;
};

/* ---- words ---- */

static char **skip_to_program(char **word)
{
    while (*word && (strchr(*word, '=') || !strcmp(*word, "exec") || !strcmp(*word, "env")))
        word++;
    return word;
}

static const char *program_of(struct program_draft *d, const char *command)
{
    const char *program = *skip_to_program(muster_procfile_words(command, &d->memory));
    return program ? program : "";
}

static bool is_installed_as(struct program_draft *d, const struct known_server *kind,
                            const char *program)
{
    const char *bin = draft_find_bin(d, kind), *theirs = draft_path_of(d, program);
    const char *ours = bin ? draft_path_of(d, TEXT(d, "%s%s", bin, kind->program)) : NULL;
    struct stat a, b;
    return ours && theirs && stat(ours, &a) == 0 && stat(theirs, &b) == 0 && a.st_dev == b.st_dev &&
           a.st_ino == b.st_ino;
}

/* A name does not tell servers apart: mysqld may be a link to mariadbd. */
const struct known_server *draft_declared_kind(struct program_draft *d, const char *command)
{
    const char *program = program_of(d, command);
    const struct known_server *first = NULL;
    for (const struct known_server *k = d->known.at; k < d->known.at + d->known.count; k++) {
        if (!known_lists(k, "procfile", "programs", muster_path_name(program)))
            continue;
        if (is_installed_as(d, k, program))
            return k;
        first = first ? first : k;
    }
    return first ? draft_installed_kind(d, first) : NULL;
}

const struct known_server *draft_own_server(struct program_draft *d,
                                            const struct muster_procfile_line *line)
{
    const char *program = program_of(d, line->command);
    const struct known_server *k = d->known.at, *end = k + d->known.count;
    while (k < end && strcmp(k->program, muster_path_name(program)) != 0)
        k++;
    if (k < end && !strchr(program, '/') && !draft_path_of(d, program))
        draft_warn(d, TEXT(d, "the process '%s' runs %s, which is not on the PATH; it comes with "
                              "%s", line->name, program, k->install));
    return k < end ? k : NULL;
}

/* Replace a whole $NAME, ${NAME} or ${NAME:-default}, if its value is known. */
static const char *expand(const struct declaration *x, const char *word)
{
    if (word[0] != '$')
        return word;
    const bool has_braces = word[1] == '{';
    const char *start = word + 1 + has_braces, *end = start + strspn(start, VARIABLE_CHARS);
    const char *name = TEXT(x->d, "%.*s", (int)(end - start), start);
    const bool has_default = has_braces && strncmp(end, ":-", 2) == 0;
    const struct muster_doc *value = muster_doc_get(x->env, name);
    if ((!has_default && strcmp(end, has_braces ? "}" : "") != 0) || strcmp(name, "PORT") == 0 ||
        muster_doc_get(x->d->placeholders, name))
        return word;
    return value         ? value->text
           : has_default ? TEXT(x->d, "%.*s", (int)strcspn(end + 2, "}"), end + 2)
                         : word;
}

/* ---- settings ---- */

/* Append NAME=VALUE, or a name and `count` words of its value. */
static void add_setting(struct declaration *x, const char *text, char *const *words, size_t count)
{
    struct program_draft *d = x->d;
    char *rest = TEXT(d, "%s", text), *name = strsep(&rest, "=");
    const char *value = rest ? expand(x, rest) : "";
    for (char *at = name; *at; at++)
        *at = (char)(*at == '_' ? '-' : *at >= 'A' && *at <= 'Z' ? *at - 'A' + 'a' : *at);
    for (size_t i = 0; i < count && (x->separator[0] == ' ' || !value[0]); i++)
        value = TEXT(d, "%s%s%s", value, value[0] ? " " : "",
                     expand(x, words[i] + (words[i][0] == '=')));
    *x->end = muster_memory_take(&d->memory, sizeof **x->end);
    **x->end = (struct setting){name, value};
    x->end = &(*x->end)->next;
}

static void take_setting(struct declaration *x, const struct setting *s)
{
    struct program_draft *d = x->d;
    const bool has_words = x->separator[0] == ' ', is_port = strcmp(s->name, "port") == 0;
    if (!is_port && !known_lists(x->kind, "procfile", "settings", s->name))
        return;
    char *end;
    const unsigned long port = strtoul(s->value, &end, 10);
    if (is_port ? *end || port == 0 || port > UINT16_MAX
                : s->value[strspn(s->value, has_words ? NAME_CHARS " " : NAME_CHARS)] != 0)
        draft_warn(d, TEXT(d, "the process '%s' has a value for `%s` that muster cannot work out, "
                              "which is left out; add it to that server's group", x->process,
                           s->name));
    else if (is_port)
        x->port = (uint16_t)port;
    else if (s->value[0])
        x->options = TEXT(d, "%s --%s%s%s", x->options, s->name, x->separator, s->value);
    else
        x->options = TEXT(d, "%s --%s%s", x->options, s->name, has_words ? " \"\"" : "");
}

static size_t count_values(char *const *words)
{
    size_t count = 0;
    while (words[count] && words[count][0] != '-')
        count++;
    return count;
}

/* Returns whether the file can be read. */
static bool add_file(struct declaration *x, const char *path)
{
    path = path[0] == '/' ? path : TEXT(x->d, "%s/%s", x->directory, path);
    char *rest = muster_tool_read(fopen(path, "re"), &x->d->memory);
    const bool is_read = rest;
    for (const char *line; (line = strsep(&rest, "\n"));) {
        char *const *words = muster_procfile_words(line, &x->d->memory);
        if (words[0])
            add_setting(x, words[0], words + 1, count_values(words + 1));
    }
    return is_read;
}

/* Append the settings of the config file that those so far name. A file in a data directory may not
 * exist yet. */
static void add_config(struct declaration *x)
{
    for (const struct muster_doc *c = known_first(x->kind, "procfile", "config"); c; c = c->next) {
        const char *path = NULL;
        for (const struct setting *s = x->first; s; s = s->next)
            path = strcmp(s->name, c->key) == 0 ? s->value : path;
        if (!path)
            continue;
        if (!add_file(x, TEXT(x->d, "%s%s", path, c->text)) && !c->text[0])
            draft_warn(x->d, TEXT(x->d, "the config file of the process '%s' cannot be read, so "
                                        "its settings are left out; add them to that server's "
                                        "group", x->process));
        return;
    }
}

/* A short option stands for the start of a setting, which its argument completes, or for a whole
 * one. */
static void add_options(struct declaration *x, char *const *word)
{
    if (count_values(word))
        add_setting(x, "first-argument", word, 1);
    for (; *word; word++) {
        const struct muster_doc *meaning =
            muster_doc_get(known_value(x->kind, "procfile", "short"), TEXT(x->d, "%.2s", *word));
        if (strncmp(*word, "--", 2) == 0) {
            add_setting(x, *word + 2, word + 1, count_values(word + 1));
        } else if (meaning) {
            const char *equals = strchr(meaning->text, '=');
            const char *argument = equals && equals[1] ? "" : (*word)[2] ? *word + 2 : word[1];
            add_setting(x, TEXT(x->d, "%s%s", meaning->text, argument ? argument : ""), NULL, 0);
        }
    }
}

/* The line overrides the config file, which overrides the variables. */
static void take_settings(struct declaration *x, char *const *arguments)
{
    for (const struct muster_doc *v = known_first(x->kind, "procfile", "variables"); v; v = v->next)
        if (muster_doc_get(x->env, v->key))
            add_setting(x, TEXT(x->d, "%s=$%s", v->text, v->key), NULL, 0);
    struct setting **line = x->end;
    add_options(x, arguments);
    struct setting **file = x->end;
    add_config(x);
    for (const struct setting *s = x->first; s != *line; s = s->next)
        take_setting(x, s);
    for (const struct setting *s = *file; s; s = s->next)
        take_setting(x, s);
    for (const struct setting *s = *line; s != *file; s = s->next)
        take_setting(x, s);
}

void draft_declare_server(struct program_draft *d, const struct muster_procfile_line *line,
                          const char *directory)
{
    const struct known_server *kind = draft_declared_kind(d, line->command);
    assert(kind);
    const char *separator = known_text(kind, "procfile", "separator");
    const char *by_default = known_text(kind, "procfile", "by_default");
    struct declaration x = {d, kind, line->name, directory, d->env, separator[0] ? separator : "=",
                            .end = &x.first, kind->port, ""};
    char **word = muster_procfile_words(line->command, &d->memory);
    char **program = skip_to_program(word);
    for (; word < program; word++) {
        const char *name = strsep(word, "=");
        if (*word)
            x.env = muster_doc_with(
                x.env, name, muster_doc_scalar(expand(&x, *word), true, &d->memory), &d->memory);
    }
    take_settings(&x, program + 1);
    struct draft_server *g = draft_add_server(d, kind, "localhost", x.port);
    if (!g) {
        draft_warn(d, TEXT(d, "the process '%s' is left out, because another server has its port "
                              "%u", line->name, x.port));
        return;
    }
    g->options = x.options;
    draft_note(d, TEXT(d, "the process '%s' is replaced by a server that starts empty, at port %u, "
                          "with %s", line->name, x.port,
                       x.options[0]    ? x.options + 1
                       : by_default[0] ? TEXT(d, "its default durability, by which %s", by_default)
                                       : "its default durability"));
}
