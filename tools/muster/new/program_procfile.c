/* SPDX-License-Identifier: Apache-2.0 */
/* Fills a draft from a Procfile and the .env beside it. */
#include "tools/muster/new/program_draft.h"

#include "config/yaml/inert_text.h"
#include "config/yaml/path_beside.h"
#include "config/yaml/saved_text.h"
#include "sim/document/document_parts.h"
#include "sim/scenario/env_file.h"
#include "sim/scenario/stored/relocate.h"
#include "tools/muster/cli/options.h"
#include "tools/muster/new/outside_values.h"

#include <ctype.h>
#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>

#define FIRST_PORT     5000 /* as in foreman and honcho */
#define PORT_STEP      100
#define SHORT_PATH     3 /* with its '/' */
#define PLACEHOLDER    "placeholder"
#define LOWER_CASE     "abcdefghijklmnopqrstuvwxyz"
#define VARIABLE_CHARS LOWER_CASE "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_"

static int refuse_unreadable(const char *path)
{
    const bool is_wide = errno == EILSEQ;
    muster_options_say("cannot read '%s': %s", path,
                       is_wide ? MUSTER_SAVED_TEXT_WIDE : strerror(errno));
    return is_wide ? MUSTER_EXIT_INVALID : MUSTER_EXIT_IO;
}

/* ---- .env ---- */

static bool refuses_logins(const struct program_draft *d, const char *url)
{
    for (const struct known_server *kind = d->known.at; kind < d->known.at + d->known.count; kind++)
        for (const struct muster_doc *s = known_first(kind, "schemes", NULL); s; s = s->next)
            if (strncmp(url, s->text, strlen(s->text)) == 0)
                return kind->refuses_logins;
    return false;
}

/* The harmless part of a URL's query. Options such as w=1 decide what a client is promised. */
static const char *options_of(struct program_draft *d, const struct muster_env_variable *v)
{
    const char *kept = "";
    uint32_t dropped = 0;
    for (const char *at = v->value + strcspn(v->value, "?#"); *at && *at != '#';) {
        const int size = (int)strcspn(++at, "&#"), name = (int)strspn(at, VARIABLE_CHARS ".-");
        const char *option = TEXT(d, "%.*s", size, at);
        /* A token in base64 may end with equals signs. */
        if (name + 1 < size && option[name] == '=' && option[name + 1] != '=' &&
            muster_new_is_harmless_option(TEXT(d, "%.*s", name, option), option + name + 1))
            kept = TEXT(d, "%s%c%s", kept, kept[0] ? '&' : '?', option);
        else
            dropped += size > 0;
        at += size;
    }
    if (dropped > 0)
        draft_note(d, TEXT(d, "the placeholder of %s lacks %u of the options after its '?', which "
                              "may be credentials; put back those that change how your program "
                              "behaves", v->name, dropped));
    return kept;
}

/* A URL keeps a harmless host and port, so that the trials still find the server that it names, a
 * path as short as the number of a Redis database, and harmless options. */
static const char *placeholder_for(struct program_draft *d, const struct muster_env_variable *v,
                                   const char *hosts)
{
    const char *value = v->value;
    const int scheme = (int)muster_new_scheme_size(value);
    const char *login_end = strrchr(value, '@');
    const char *host = login_end ? login_end + 1 : value + scheme;
    const int size = (int)strcspn(host, "/?#");
    if (scheme == 0 || size == 0 || strcspn(value, "?#") < (size_t)(host - value) ||
        !muster_new_is_harmless("", TEXT(d, "%.*s%.*s", scheme, value, size, host), hosts))
        return muster_new_placeholder(value, PLACEHOLDER, &d->memory);
    const int path = host[size] == '/' ? (int)strcspn(host + size, "?#") : 0;
    return TEXT(d, "%.*s%s%.*s%s%s", scheme, value,
                login_end && !refuses_logins(d, value) ? PLACEHOLDER ":" PLACEHOLDER "@" : "",
                size + (path <= SHORT_PATH ? path : 0), host,
                path <= SHORT_PATH ? "" : "/" PLACEHOLDER, options_of(d, v));
}

/* The line of the nodes' .env. Loaders differ in how they treat quotes, so it keeps the user's,
 * unless the value would need escapes in them. Only a name in capitals can refer to the node's
 * variable. copied: the value, unless it has a placeholder. */
static const char *template_line(struct program_draft *d, const struct muster_env_variable *v,
                                 const char *copied)
{
    const bool needs_escapes = v->quote && strpbrk(v->value, v->quote == '"' ? "\"\\$`" : "'");
    const char *quote = needs_escapes ? (strchr(v->value, '\'') ? "\"" : "'")
                                      : TEXT(d, "%c", v->quote);
    const char *value = !strpbrk(v->name, LOWER_CASE) ? TEXT(d, "$(%s)", v->name)
                        : copied                      ? copied
                                                      : TEXT(d, "${%s}", v->name);
    return TEXT(d, "%s=%s%s%s", v->name, quote, value, quote);
}

static void set_variable(struct program_draft *d, const struct muster_env_variable *v,
                         const char *hosts)
{
    struct muster_memory *m = &d->memory;
    const bool is_copied = muster_new_is_harmless(v->name, v->value, hosts) &&
                           !strpbrk(v->value, "\r\n") && !strstr(v->value, "${");
    const struct muster_doc *value =
        muster_doc_scalar(is_copied ? v->value : placeholder_for(d, v, hosts), true, m);
    d->env = muster_doc_with(d->env, v->name, value, m);
    d->placeholders = muster_doc_with(d->placeholders, v->name, is_copied ? NULL : value, m);
    const char *line = template_line(d, v, is_copied ? v->value : NULL);
    d->env_lines = muster_doc_with(d->env_lines, v->name, muster_doc_scalar(line, true, m), m);
}

static int read_env(struct program_draft *d, const char *path, const char *directory,
                    const struct muster_procfile *p)
{
    const char *text = muster_tool_read(fopen(path, "re"), &d->memory);
    const char *hosts = " app ", *names = "", *bad_lines = "";
    if (!text) /* a Python environment may have that name */
        return errno == ENOENT || errno == EISDIR ? 0 : refuse_unreadable(path);
    d->env_path = muster_path_from("here", TEXT(d, "%s/.env", directory), &d->memory);
    for (uint32_t i = 0; i < p->count; i++)
        hosts = TEXT(d, "%s%s ", hosts, p->line[i].name);
    for (uint32_t i = 0; i < d->known.count; i++)
        hosts = TEXT(d, "%s%s ", hosts, d->known.at[i].group);
    for (const struct muster_env_variable *v = muster_env_file_parse(text, &d->memory); v;
         v = v->next) {
        if (!v->name || !v->name[0] || v->name[strspn(v->name, VARIABLE_CHARS)] ||
            isdigit((unsigned char)v->name[0]))
            bad_lines = TEXT(d, "%s, %u", bad_lines, v->line);
        else
            set_variable(d, v, hosts);
    }
    if (bad_lines[0]) /* which are not quoted, because they may have a credential */
        draft_warn(d, TEXT(d, "%s is malformed at line%s %s, which is left out; write NAME=VALUE "
                              "with a name of letters, digits and '_', and put a value of several "
                              "lines in quotes", path, strchr(bad_lines + 1, ',') ? "s" : "",
                           bad_lines + strlen(", ")));
    for (const struct muster_doc *one = muster_doc_child(d->placeholders, 0); one; one = one->next)
        names = TEXT(d, "%s, %s", names, one->key);
    if (names[0])
        draft_note(d, TEXT(d, "these values of %s may be credentials, so they get placeholders: "
                              "%s. %s", path, names + strlen(", "),
                           muster_new_placeholder_advice(d->path, &d->memory)));
    return 0;
}

/* ---- processes ---- */

bool draft_is_taken(const struct program_draft *d, const char *name)
{
    static const char *const reserved[] = {
        "app", "client", "store", "localhost", "nodes", "all", "any", "leader", "follower",
        "followers", "minority", "majority", "busiest", "standby", NULL};
    for (const char *const *word = reserved; *word; word++)
        if (strcasecmp(name, *word) == 0)
            return true;
    for (uint32_t i = 0; i < d->processes; i++)
        if (d->process[i].group && strcasecmp(name, d->process[i].group) == 0)
            return true;
    for (uint32_t i = 0; i < d->servers; i++)
        if (strcasecmp(name, d->server[i].group) == 0)
            return true;
    return false;
}

static void add_process(struct program_draft *d, const struct muster_procfile_line *line,
                        bool is_stub)
{
    const bool is_main = d->processes == 0;
    const char *name = isalpha((unsigned char)line->name[0]) ? line->name
                                                             : TEXT(d, "process-%s", line->name);
    while (draft_is_taken(d, name) && !is_main)
        name = TEXT(d, "%s-process", name);
    if (strcmp(is_main ? "app" : name, line->name) != 0)
        draft_note(d, TEXT(d, "the process '%s' is the group '%s'", line->name,
                           is_main ? "app" : name));
    d->process[d->processes] =
        (struct draft_process){draft_is_taken(d, name) ? NULL : name, draft_words(d, line->command),
                               .kind = draft_own_server(d, line), .is_stub = is_stub};
    d->processes++;
}

/* A Procfile for development may start a known server, with its files in the project. The first
 * line of each kind gives way to the generated group; another one runs as it is written. */
static bool is_replaced(struct program_draft *d, const struct muster_procfile *p,
                        const struct muster_procfile_line *line)
{
    const struct known_server *kind = draft_declared_kind(d, line->command);
    for (const struct muster_procfile_line *other = p->line; kind && other < line; other++)
        if (draft_declared_kind(d, other->command) == kind)
            return false;
    return kind;
}

static bool check_stubs(const struct muster_procfile *p, const char *path, const char *const *stubs)
{
    for (; *stubs; stubs++) {
        uint32_t i = 0;
        while (i < p->count && strcmp(p->line[i].name, *stubs) != 0)
            i++;
        if (i == p->count || strcmp(*stubs, "release") == 0) {
            muster_options_say("'--stub' needs a process of '%s', which '%s' is not", path, *stubs);
            return false;
        }
    }
    return true;
}

/* The main process is `web`, or else the first one. Returns false if there is none. */
static bool add_processes(struct program_draft *d, const struct muster_procfile *p,
                          const char *const *stubs)
{
    const struct muster_procfile_line *kept[MUSTER_PROCFILE_MAX], *chosen = NULL;
    uint32_t count = 0;
    for (const struct muster_procfile_line *line = p->line; line < p->line + p->count; line++) {
        if (strcmp(line->name, "release") == 0) {
            d->release = draft_words(d, line->command);
        } else if (!is_replaced(d, p, line)) {
            kept[count++] = line;
            if (!muster_word_is_one_of(line->name, stubs) &&
                (!chosen || strcmp(line->name, "web") == 0))
                chosen = line;
        }
    }
    if (!chosen)
        return false;
    add_process(d, chosen, false);
    for (uint32_t i = 0; i < count; i++)
        if (kept[i] != chosen)
            add_process(d, kept[i], muster_word_is_one_of(kept[i]->name, stubs));
    d->command = d->process[0].command;
    return true;
}

/* The requests say best where the main process should listen. */
static void assign_ports(struct program_draft *d)
{
    const struct muster_doc *given = muster_doc_get(d->env, "PORT");
    unsigned long first = muster_new_find_port(d->client);
    if (first == 0 && given)
        first = strtoul(given->text, NULL, 10);
    if (first == 0 || first > UINT16_MAX)
        first = FIRST_PORT;
    for (uint32_t i = 0; i < d->processes; i++) {
        const unsigned long port = first + (unsigned long)i * PORT_STEP;
        d->process[i].offered_port = (uint16_t)(port <= UINT16_MAX ? port : FIRST_PORT + i);
    }
    if (!given)
        return;
    /* Each process has its own, so this one is for the client's .env. */
    d->env = muster_doc_with(d->env, "PORT", muster_doc_of_number(first, &d->memory), &d->memory);
    d->placeholders = muster_doc_with(d->placeholders, "PORT", NULL, &d->memory);
}

int draft_read_procfile(struct program_draft *d, const char *path, const char *const *stubs)
{
    struct muster_memory *m = &d->memory;
    char directory[PATH_MAX];
    const char *text = muster_tool_read(fopen(path, "re"), m);
    if (!text || !realpath(muster_path_beside(m, path, "."), directory))
        return refuse_unreadable(path);
    const struct muster_procfile p = muster_procfile_parse(text, m);
    if (p.error) {
        muster_inert_printf(stderr, "%s:%u: error: %s\n", path, p.error_line, p.error);
        return MUSTER_EXIT_INVALID;
    }
    if (!check_stubs(&p, path, stubs))
        return MUSTER_EXIT_USAGE;
    if (!add_processes(d, &p, stubs)) {
        muster_inert_printf(stderr, "%s: error: it has no process to test; add a line such as "
                                    "`web: ./server`\n", path);
        return MUSTER_EXIT_INVALID;
    }
    if (strchr(path, '/') || strchr(d->path, '/'))
        d->directory = muster_path_from(d->path, directory, m);
    const int code = read_env(d, muster_path_beside(m, path, ".env"), directory, &p);
    assign_ports(d);
    for (const struct muster_procfile_line *line = p.line; line < p.line + p.count; line++)
        if (code == 0 && is_replaced(d, &p, line))
            draft_declare_server(d, line, directory);
    return code;
}
