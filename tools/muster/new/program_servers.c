/* SPDX-License-Identifier: Apache-2.0 */
/* Groups for the known servers that a program needs: see program_draft.h. */
#include "tools/muster/new/program_draft.h"

#include "sim/document/document_parts.h"

#include <glob.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* NOLINTBEGIN(bugprone-macro-parentheses): the second argument names a variable */
#define EACH_KIND(d, k)   for (auto k = (d)->known.at; k < (d)->known.at + (d)->known.count; k++)
#define EACH_SERVER(d, g) for (auto g = (d)->server; g < (d)->server + (d)->servers; g++)
/* NOLINTEND(bugprone-macro-parentheses) */

/* ---- what is installed ---- */

const char *draft_path_of(struct program_draft *d, const char *name)
{
    const char *path = getenv("PATH");
    char *rest = TEXT(d, "%s", path ? path : "/usr/bin");
    if (strchr(name, '/'))
        return access(name, X_OK) == 0 ? name : NULL;
    for (const char *directory; (directory = strsep(&rest, ":"));)
        if (access(TEXT(d, "%s/%s", directory, name), X_OK) == 0)
            return TEXT(d, "%s/%s", directory, name);
    return NULL;
}

/* Of the directories that match, the last one has the newest version. */
static const char *find_in(struct program_draft *d, const char *pattern, const char *program)
{
    const char *found = NULL;
    glob_t matches = {0};
    if (strcmp(pattern, "$PATH") == 0)
        return draft_path_of(d, program) ? "" : NULL;
    if (glob(TEXT(d, "%s/%s", pattern, program), 0, NULL, &matches) == 0) {
        const char *last = matches.gl_pathv[matches.gl_pathc - 1];
        found = TEXT(d, "%.*s", (int)(strrchr(last, '/') + 1 - last), last);
    }
    globfree(&matches);
    return found;
}

const char *draft_find_bin(struct program_draft *d, const struct known_server *kind)
{
    const struct muster_doc *place = known_first(kind, "path", NULL);
    const char *bin = NULL;
    if (!place)
        return draft_path_of(d, kind->program) ? "" : find_in(d, "/usr/sbin", kind->program);
    for (; place && !bin; place = place->next)
        bin = find_in(d, place->text, kind->program);
    return bin;
}

const struct known_server *draft_installed_kind(struct program_draft *d,
                                                const struct known_server *wanted)
{
    if (!draft_find_bin(d, wanted))
        EACH_KIND(d, kind)
            if (strcmp(kind->group, wanted->group) == 0 && draft_find_bin(d, kind))
                return kind;
    return wanted;
}

/* ---- adding ---- */

static const char *login_of(const struct draft_server *g, enum known_login part)
{
    return g->login[part] ? g->login[part] : known_text(g->kind, known_login_key(part), "default");
}

/* The text of a server's file, with its ${NAME} replaced. */
static char *fill_in(struct program_draft *d, const struct draft_server *g, const char *text)
{
    const char *const values[][2] = {{"${host}", g->host},
                                     {"${port}", TEXT(d, "%u", g->port)},
                                     {"${bin}", g->bin ? g->bin : ""},
                                     {"${options}", g->options},
                                     {"${user}", login_of(g, KNOWN_USER)},
                                     {"${database}", login_of(g, KNOWN_DATABASE)}};
    char *result = TEXT(d, "%s", text);
    for (size_t i = 0; i < sizeof values / sizeof *values; i++) {
        const char *done = "", *rest = result;
        for (const char *at; (at = strstr(rest, values[i][0])); rest = at + strlen(values[i][0]))
            done = TEXT(d, "%s%.*s%s", done, (int)(at - rest), rest, values[i][1]);
        result = TEXT(d, "%s%s", done, rest);
    }
    return result;
}

void draft_offer_variable(struct program_draft *d, const char *name, const char *value)
{
    if (!muster_doc_get(d->env, name))
        d->env = muster_doc_with(d->env, name, muster_doc_scalar(value, true, &d->memory),
                                 &d->memory);
}

struct draft_server *draft_server_at(struct program_draft *d, uint16_t port)
{
    EACH_SERVER(d, g)
        if (g->port == port)
            return g;
    return NULL;
}

static struct draft_server *server_like(struct program_draft *d, const struct known_server *kind)
{
    EACH_SERVER(d, g)
        if (strcmp(g->kind->group, kind->group) == 0)
            return g;
    return NULL;
}

struct draft_server *draft_add_server(struct program_draft *d, const struct known_server *kind,
                                      const char *host, uint16_t port)
{
    if (draft_server_at(d, port) || d->servers == TRIAL_SERVERS_MAX)
        return NULL;
    const char *options = known_text(kind, "options", NULL), *group = kind->group;
    while (draft_is_taken(d, group))
        group = TEXT(d, "%s-server", group);
    struct draft_server *g = &d->server[d->servers++];
    *g = (struct draft_server){kind, group, TEXT(d, "%s", host ? host : group), port,
                               draft_find_bin(d, kind),
                               TEXT(d, "%s%s", options[0] ? " " : "", options)};
    if (g->bin && kind->replaces_store) /* whose variables the programs no longer get */
        for (const struct muster_doc *v = known_first(kind, "variables", NULL); v; v = v->next)
            draft_offer_variable(d, v->key, fill_in(d, g, v->text));
    return g;
}

/* The rest of a text after "SCHEME://", if that URL has this port; else null. A scheme may name a
 * driver, as in "postgresql+psycopg://". */
static const char *url_in(struct program_draft *d, const char *text, const char *scheme,
                          uint16_t port)
{
    const char *at = strstr(text, TEXT(d, "%s://", scheme)), *wanted = TEXT(d, ":%u", port);
    at = at ? at : strstr(text, TEXT(d, "%s+", scheme));
    at = at ? strstr(at, "://") : NULL;
    const char *end = at ? strstr(at, wanted) : NULL;
    return end && strchr("/?, \"'", end[strlen(wanted)]) ? at + strlen("://") : NULL;
}

/* The same for a URL of this kind of server in the program's variables or arguments. */
static const char *find_url(struct program_draft *d, const struct known_server *kind, uint16_t port)
{
    const char *url = NULL;
    for (const struct muster_doc *s = known_first(kind, "schemes", NULL); s; s = s->next) {
        for (const struct muster_doc *v = muster_doc_child(d->env, 0); v && !url; v = v->next)
            url = url_in(d, v->text, s->text, port);
        for (char *const *word = d->command; *word && !url; word++)
            url = url_in(d, *word, s->text, port);
    }
    return url;
}

const struct known_server *draft_kind_at(struct program_draft *d, uint16_t port)
{
    EACH_KIND(d, kind)
        if (find_url(d, kind, port))
            return draft_installed_kind(d, kind);
    EACH_KIND(d, kind)
        if (kind->port == port)
            return draft_installed_kind(d, kind);
    return NULL;
}

/* This spares the trial in which the server would reject the login. */
static void guess_login(struct program_draft *d, struct draft_server *g, const char *url)
{
    const char *path = url + strcspn(url, "/"), *at = strchr(url, '@');
    const char *starts[KNOWN_LOGINS] = {at && at < path ? url : "", path + (*path != 0)};
    for (enum known_login i = KNOWN_USER; i < KNOWN_LOGINS; i++)
        if (strspn(starts[i], NAME_CHARS) > 0)
            g->login[i] = TEXT(d, "%.*s", (int)strspn(starts[i], NAME_CHARS), starts[i]);
}

bool draft_add_server_at(struct program_draft *d, const char *host, uint16_t port)
{
    const struct known_server *kind = draft_kind_at(d, port);
    for (uint32_t i = 0; i < d->processes; i++)
        if (d->process[i].kind == kind && !d->process[i].listener.port)
            return false; /* the Procfile has that server, but it does not start */
    struct draft_server *g = kind ? draft_add_server(d, kind, host, port) : NULL;
    if (!g)
        return false;
    g->is_found = true;
    if (find_url(d, kind, port))
        guess_login(d, g, find_url(d, kind, port));
    return g->bin;
}

/* ---- learning ---- */

static struct draft_server *need_server(struct program_draft *d, const struct known_server *kind,
                                        const char *host)
{
    struct draft_server *g = server_like(d, kind);
    return g ? g : draft_add_server(d, draft_installed_kind(d, kind), host, kind->port);
}

/* A platform would provide a server, and name it in a variable. A program that has found the
 * server by itself prints that name for another reason. */
static void learn_variables(struct program_draft *d, const struct known_server *kind,
                            uint32_t printed)
{
    const struct muster_doc *v = known_first(kind, "variables", NULL);
    for (; v; v = v->next, printed >>= 1) {
        const struct draft_server *g = (printed & 1) && !muster_doc_get(d->env, v->key)
                                           ? need_server(d, kind, "localhost")
                                           : NULL;
        if (g && !g->is_found)
            draft_offer_variable(d, v->key, fill_in(d, g, v->text));
    }
}

/* Nodes share no Unix sockets. */
static void learn_socket(struct program_draft *d, const struct known_server *kind)
{
    const char *variable = known_text(kind, "socket", "variable");
    const struct draft_server *g = need_server(d, kind, variable[0] ? NULL : "localhost");
    if (g && variable[0])
        draft_offer_variable(d, variable, g->host);
}

/* Workers keep the simulated Redis while it serves them, because it can also fail over. */
static bool needs_real_store(const struct program_draft *d, const struct trial *t)
{
    return t->uses_store &&
           (d->processes > 0 || d->client.write || t->listeners > 0 || t->failure[0]);
}

bool draft_learn_servers(struct program_draft *d, const struct trial *t)
{
    const struct muster_doc *env = d->env;
    const uint32_t servers = d->servers;
    bool has_changed = false;
    EACH_SERVER(d, g) {
        for (enum known_login i = KNOWN_USER; i < KNOWN_LOGINS; i++) {
            const char *name = t->login[g - d->server][i];
            if (g->has_seen[i] || !name[0])
                continue;
            has_changed |= strcmp(name, login_of(g, i)) != 0;
            g->login[i] = TEXT(d, "%s", name);
            g->has_seen[i] = true;
        }
    }
    EACH_KIND(d, kind) {
        if (kind->replaces_store && needs_real_store(d, t) && draft_find_bin(d, kind))
            (void)need_server(d, kind, "localhost");
        if (t->failure[0] && !kind->replaces_store)
            learn_variables(d, kind, t->printed[kind - d->known.at].variables);
        if (t->printed[kind - d->known.at].socket)
            learn_socket(d, kind);
    }
    for (uint32_t i = servers; i < d->servers; i++)
        has_changed |= d->server[i].bin != NULL;
    return has_changed || d->env != env;
}

/* ---- telling the user ---- */

const char *draft_server_list(struct program_draft *d)
{
    const char *list = "";
    EACH_SERVER(d, g)
        if (g->bin)
            list = TEXT(d, "%s, %s", list, g->group);
    return list;
}

static void report_store(struct program_draft *d)
{
    const char *remedy = "";
    EACH_KIND(d, kind)
        if (kind->replaces_store && !remedy[0] && !draft_find_bin(d, draft_installed_kind(d, kind)))
            remedy = TEXT(d, ". For a real one, install %s", kind->install);
    draft_note(d, TEXT(d, "app uses muster's simulated Redis, which $REDIS_URL names. It gets "
                          "faults too, under the name 'store': see `muster docs faults`%s",
                       remedy));
}

void draft_report_servers(struct program_draft *d, const struct trial *t)
{
    bool misses_socket = false;
    EACH_SERVER(d, g) {
        const char *need = TEXT(d, "app needs %s at %s:%u", g->kind->title, g->host, g->port);
        const char *note = known_text(g->kind, "note", NULL);
        if (g->bin)
            draft_note(d, TEXT(d, "%s, which the group '%s' provides%s%s", need, g->group,
                               note[0] ? ". " : "", note));
        else
            draft_warn(d, TEXT(d, "%s, but %s is not installed. Install %s, delete this file, and "
                                  "run `muster new` again", need, g->kind->program,
                               g->kind->install));
    }
    EACH_KIND(d, kind)
        misses_socket |= t->printed[kind - d->known.at].socket;
    if (misses_socket)
        draft_warn(d, "app looks for its database at a Unix socket, which nodes do not share; make "
                      "it connect over TCP");
    if (t->uses_store)
        report_store(d);
}

/* ---- writing ---- */

/* The key that makes a server reachable by the name that the program uses. At localhost, too, it
 * keeps a machine of its own, so that network faults apply. */
static const char *address_key(struct program_draft *d, const struct draft_server *g)
{
    const struct draft_server *owner = NULL;
    if (strcmp(g->host, "localhost") == 0)
        return TEXT(d, "aliases: ['localhost:%u']\n", g->port);
    EACH_SERVER(d, other)
        if (other->bin && (strcasecmp(other->group, g->host) == 0 ||
                           (!owner && other < g && strcasecmp(other->host, g->host) == 0)))
            owner = other;
    if (strcasecmp(owner ? owner->group : g->host, g->group) == 0)
        return "";
    return owner ? TEXT(d, "network: %s  # shares its address and localhost\n", owner->group)
                 : TEXT(d, "aliases: [%s]\n", g->host);
}

void draft_write_servers(FILE *out, struct program_draft *d)
{
    EACH_SERVER(d, g) {
        const char *mark = g->bin ? "" : "# ";
        char *rest = TEXT(d, "%s%s", address_key(d, g), fill_in(d, g, g->kind->keys));
        fprintf(out, "    %s%s:\n", mark, g->group);
        for (const char *line; (line = strsep(&rest, "\n")) && (rest || line[0]);)
            fprintf(out, "    %s  %s\n", mark, line);
    }
}
