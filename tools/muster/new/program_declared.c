/* SPDX-License-Identifier: Apache-2.0 */
/* The databases that a Procfile starts itself. Their lines name files, users and passwords of the
 * developer's machine, so the generated groups take only the port, and the settings that decide
 * which data survives. */
#include "tools/muster/new/program_draft.h"

#include "config/yaml/path_beside.h"
#include "sim/document/document_parts.h"

#include <stdlib.h>
#include <string.h>

#define VARIABLE_CHARS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_"

static const struct {
    const char *const programs[3];
    uint16_t port;
    const char *port_option, *port_variable;
    const char *const settings[12]; /* with '-' for '_', which all of them accept */
} kinds[DRAFT_DATABASES] = {
    [DRAFT_POSTGRES] = {{"postgres"}, POSTGRES_PORT, "-p", "PGPORT",
                        {"fsync", "synchronous-commit", "full-page-writes", "wal-sync-method",
                         "wal-writer-delay"}},
    [DRAFT_MYSQL] = {{"mysqld", "mariadbd"}, MYSQL_PORT, "-P", "MYSQL_TCP_PORT",
                     {"innodb-flush-log-at-trx-commit", "innodb-flush-log-at-timeout",
                      "innodb-flush-method", "innodb-doublewrite", "skip-innodb-doublewrite",
                      "debug-no-sync", "default-storage-engine"}},
    [DRAFT_REDIS] = {{"redis-server"}, REDIS_PORT, "--port", "",
                     {"appendonly", "appendfsync", "save", "no-appendfsync-on-rewrite", "maxmemory",
                      "maxmemory-policy"}},
};

struct declaration {
    struct program_draft *d;
    enum draft_database which;
    const char *process, *directory;
    const struct muster_doc *env;
    const char *options;
};

/* ---- words ---- */

static char **skip_to_program(char **word)
{
    while (*word && (strchr(*word, '=') || !strcmp(*word, "exec") || !strcmp(*word, "env")))
        word++;
    return word;
}

enum draft_database draft_declared_database(struct program_draft *d, const char *command)
{
    const char *program = *skip_to_program(muster_procfile_words(command, &d->memory));
    enum draft_database which = DRAFT_POSTGRES;
    while (which < DRAFT_DATABASES &&
           !(program && muster_word_is_one_of(muster_path_name(program), kinds[which].programs)))
        which++;
    return which;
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

/* Take NAME=VALUE, or a name and `count` words of its value. */
static void take_setting(struct declaration *x, const char *text, char *const *words, size_t count)
{
    struct program_draft *d = x->d;
    const bool is_redis = x->which == DRAFT_REDIS;
    char *rest = TEXT(d, "%s", text), *name = strsep(&rest, "=");
    const char *value = rest ? expand(x, rest) : "";
    for (char *at = name; *at; at++)
        *at = (char)(*at == '_' ? '-' : *at >= 'A' && *at <= 'Z' ? *at - 'A' + 'a' : *at);
    for (size_t i = 0; i < count && (is_redis || !value[0]); i++)
        value = TEXT(d, "%s%s%s", value, value[0] ? " " : "",
                     expand(x, words[i] + (words[i][0] == '=')));
    const bool is_port = strcmp(name, "port") == 0;
    if (!is_port && !muster_word_is_one_of(name, kinds[x->which].settings))
        return;
    char *end;
    const unsigned long port = strtoul(value, &end, 10);
    if (is_port ? *end || port == 0 || port > UINT16_MAX
                : value[strspn(value, is_redis ? NAME_CHARS " " : NAME_CHARS)] != 0)
        draft_warn(d, TEXT(d, "the process '%s' has a value for `%s` that muster cannot work out, "
                              "which is left out; add it to that server's group", x->process,
                           name));
    else if (is_port)
        d->database[x->which].port = (uint16_t)port;
    else if (is_redis)
        x->options = TEXT(d, "%s --%s %s", x->options, name, value[0] ? value : "\"\"");
    else
        x->options = TEXT(d, "%s --%s%s%s", x->options, name, value[0] ? "=" : "", value);
}

static size_t count_values(char *const *words)
{
    size_t count = 0;
    while (words[count] && words[count][0] != '-')
        count++;
    return count;
}

/* Returns whether the file can be read. */
static bool take_file(struct declaration *x, const char *path)
{
    path = path[0] == '/' ? path : TEXT(x->d, "%s/%s", x->directory, path);
    char *rest = muster_tool_read(fopen(path, "re"), &x->d->memory);
    const bool is_read = rest;
    for (const char *line; (line = strsep(&rest, "\n"));) {
        char *const *words = muster_procfile_words(line, &x->d->memory);
        if (words[0])
            take_setting(x, words[0], words + 1, count_values(words + 1));
    }
    return is_read;
}

/* The value of "-x VALUE", "-xVALUE", "--long VALUE" or "--long=VALUE" at `word`, or null. */
static const char *value_of(char *const *word, const char *option)
{
    if (strncmp(*word, option, strlen(option)) != 0)
        return NULL;
    const char *rest = *word + strlen(option);
    return !rest[0] ? word[1] : option[1] != '-' ? rest : rest[0] == '=' ? rest + 1 : NULL;
}

/* The options of the line override the file, wherever they stand. */
static void take_config(struct declaration *x, char *const *words)
{
    const struct muster_doc *data = muster_doc_get(x->env, "PGDATA");
    const char *path = x->which == DRAFT_REDIS && count_values(words) ? words[0] : NULL;
    const char *directory = data ? data->text : NULL, *value;
    for (char *const *word = words; *word; word++) {
        if ((value = value_of(word, "--defaults-file")) ||
            (value = value_of(word, "--defaults-extra-file")) ||
            (value = value_of(word, "--config-file")) || (value = value_of(word, "--config_file")))
            path = value;
        else if (strncmp(*word, "config_file=", strlen("config_file=")) == 0)
            path = *word + strlen("config_file=");
        else if ((value = value_of(word, "-D")))
            directory = value;
    }
    if (path && !take_file(x, expand(x, path)))
        draft_warn(x->d, TEXT(x->d, "the config file of the process '%s' cannot be read, so its "
                                    "settings are left out; add them to that server's group",
                              x->process));
    else if (!path && directory && x->which == DRAFT_POSTGRES) /* initdb may not have run yet */
        (void)take_file(x, TEXT(x->d, "%s/postgresql.conf", expand(x, directory)));
}

static void take_options(struct declaration *x, char *const *word)
{
    for (const char *value; *word; word++) {
        if ((value = value_of(word, kinds[x->which].port_option)))
            take_setting(x, TEXT(x->d, "port=%s", value), NULL, 0);
        else if (strncmp(*word, "--", 2) == 0)
            take_setting(x, *word + 2, word + 1, count_values(word + 1));
        else if (x->which == DRAFT_POSTGRES && (value = value_of(word, "-c")))
            take_setting(x, value, NULL, 0);
        else if (x->which == DRAFT_POSTGRES && strcmp(*word, "-F") == 0)
            take_setting(x, "fsync=off", NULL, 0);
    }
}

void draft_declare_database(struct program_draft *d, const struct muster_procfile_line *line,
                            const char *directory)
{
    const enum draft_database which = draft_declared_database(d, line->command);
    assert(which < DRAFT_DATABASES);
    struct declaration x = {d, which, line->name, directory, d->env, ""};
    struct draft_group *g = &d->database[which];
    char **word = muster_procfile_words(line->command, &d->memory);
    char **program = skip_to_program(word);
    for (; word < program; word++) {
        const char *name = strsep(word, "=");
        if (*word)
            x.env = muster_doc_with(
                x.env, name, muster_doc_scalar(expand(&x, *word), true, &d->memory), &d->memory);
    }
    (void)draft_add_database(d, "localhost", kinds[which].port);
    if (muster_doc_get(x.env, kinds[which].port_variable))
        take_setting(&x, TEXT(d, "port=$%s", kinds[which].port_variable), NULL, 0);
    take_config(&x, program + 1);
    take_options(&x, program + 1);
    g->options = g->port ? TEXT(d, " --port%c%u%s", which == DRAFT_REDIS ? ' ' : '=', g->port,
                                x.options)
                         : x.options;
    if (which == DRAFT_REDIS)
        draft_offer_redis(d);
    draft_note(d, TEXT(d, "the process '%s' is replaced by a server that starts empty, at port %u, "
                          "with %s", line->name, draft_database_port(d, which),
                       x.options[0]           ? x.options + 1
                       : which == DRAFT_REDIS ? "its default durability, by which a crash loses "
                                                "all writes since the last snapshot"
                                              : "its default durability"));
}
