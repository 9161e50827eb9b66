/* SPDX-License-Identifier: Apache-2.0 */
/* The processes of a Procfile in a draft: what the trials show of them, and their groups. Each has
 * a machine of its own, so that network faults apply, but is still found at localhost. */
#include "tools/muster/new/program_draft.h"

#include "sim/document/document_parts.h"

#include <string.h>

#define PLAIN_CHARS NAME_CHARS " \t/:,=@%+"

char *const *draft_words(struct program_draft *d, const char *line)
{
    static const char *const of_shell[] = {".", "source", "exec", "cd", "eval", "time", "command",
                                           NULL};
    char **words = muster_memory_take(&d->memory, (strlen(line) + 4) * sizeof *words);
    char *rest = TEXT(d, "%s", line);
    size_t count = 0;
    for (char *word; (word = strsep(&rest, " \t"));)
        if (word[0])
            words[count++] = word;
    if (count > 0 && !line[strspn(line, PLAIN_CHARS)] && !strchr(words[0], '=') &&
        !muster_word_is_one_of(words[0], of_shell))
        return words;
    /* Heroku runs bash, which also replaces itself by the last command, so that signals arrive. */
    words[0] = TEXT(d, "%s", draft_find_program(d, "bash") ? "bash" : "sh");
    words[1] = TEXT(d, "-c");
    words[2] = TEXT(d, "%s", line);
    words[3] = NULL;
    return words;
}

/* ---- learning ---- */

static bool is_listening(const struct program_draft *d, uint16_t port, uint32_t before)
{
    for (uint32_t i = 0; i < before; i++)
        if ((i == 0 ? d->listener : d->process[i].listener).port == port)
            return true;
    return false;
}

/* A caller may give up before the process has had the time to listen. */
static uint16_t find_missed_port(const struct draft_process *p, const struct trial *t)
{
    for (const struct trial_address *a = t->missed; a < t->missed + t->misses; a++)
        if (strcmp(a->host, "localhost") == 0 &&
            (a->port == p->offered_port || a->port == draft_find_port(p->command)))
            return a->port;
    return 0;
}

static void offer_variable(struct program_draft *d, const char *name, const char *value)
{
    if (!muster_doc_get(d->env, name))
        d->env = muster_doc_with(d->env, name, muster_doc_scalar(value, true, &d->memory),
                                 &d->memory);
}

void draft_offer_redis(struct program_draft *d)
{
    const struct draft_group *g = &d->database[DRAFT_REDIS];
    const unsigned port = draft_database_port(d, DRAFT_REDIS);
    if (!g->server)
        return;
    offer_variable(d, "REDIS_URL", TEXT(d, "redis://%s:%u", g->host, port));
    offer_variable(d, "REDIS_HOST", g->host);
    offer_variable(d, "REDIS_PORT", TEXT(d, "%u", port));
}

/* A platform would provide these servers, and name them in variables. */
static bool learn_add_ons(struct program_draft *d, const struct trial *t)
{
    const struct muster_doc *before = d->env;
    const struct draft_group *postgres = &d->database[DRAFT_POSTGRES];
    bool has_changed = false;
    if (t->uses_store && draft_find_program(d, "redis-server")) {
        has_changed = draft_add_database(d, "localhost", REDIS_PORT);
        draft_offer_redis(d);
    }
    if (t->failure[0] && t->names_database_url && (!postgres->host || postgres->options) &&
        !muster_doc_get(d->env, "DATABASE_URL")) {
        offer_variable(d, "DATABASE_URL", TEXT(d, "postgresql://postgres@localhost:%u/postgres",
                                               draft_database_port(d, DRAFT_POSTGRES)));
        (void)draft_add_database(d, "localhost", POSTGRES_PORT);
    }
    has_changed |= d->env != before;
    if (d->needs_pghost)
        offer_variable(d, "PGHOST", "postgres");
    return has_changed;
}

bool draft_learn_processes(struct program_draft *d, const struct trial *t)
{
    bool has_changed = d->processes > 0 && learn_add_ons(d, t);
    for (uint32_t i = 1; i < d->processes; i++) {
        struct draft_process *p = &d->process[i];
        if (p->listener.port == 0) {
            p->listener.port = t->other[i].port ? t->other[i].port : find_missed_port(p, t);
            has_changed |= p->listener.port != 0;
        }
        if (t->other[i].is_loopback && !p->listener.is_loopback) {
            p->listener = t->other[i];
            has_changed = d->shares_network = true;
        }
    }
    return has_changed;
}

/* ---- writing ---- */

/* Those that need the tables of the release step start after app, which runs that. */
static bool precedes_app(const struct program_draft *d, const struct draft_process *p)
{
    return p->is_stub || (p->listener.port && !d->release);
}

const char *draft_process_list(struct program_draft *d, enum draft_choice which)
{
    const char *list = "";
    for (const struct draft_process *p = d->process + 1; p < d->process + d->processes; p++)
        if (which == DRAFT_BEFORE_APP ? precedes_app(d, p)
            : which == DRAFT_STUBS    ? p->is_stub && p->listener.port
                                      : !p->is_stub)
            list = TEXT(d, "%s, %s", list, p->group);
    return list;
}

void draft_write_placeholders(FILE *out, const struct program_draft *d)
{
    if (!muster_doc_child(d->placeholders, 0))
        return;
    fputs("# Placeholders for the values of .env that may be credentials: `muster docs secrets`.\n",
          out);
    muster_new_write_key(out, "", "env", d->placeholders);
}

void draft_write_shared_env(FILE *out, const struct program_draft *d)
{
    if (muster_doc_child(d->env, 0))
        fputs("  config:\n    env:  # of every group\n", out);
    for (const struct muster_doc *one = muster_doc_child(d->env, 0); one; one = one->next)
        if (muster_doc_get(d->placeholders, one->key))
            fprintf(out, "      %s: '${%s}'\n", one->key, one->key);
        else
            muster_new_write_key(out, "      ", one->key, one);
}

/* The first process has the template, to which the other groups refer. */
static void write_env_file(FILE *out, const struct program_draft *d, uint32_t index)
{
    if (index > 0) {
        fputs("      files: {.env: *dotenv}\n", out);
        return;
    }
    fprintf(out, "      files:\n        .env: &dotenv  # hides the real file\n          text: %s\n",
            muster_doc_child(d->env_lines, 0) ? "|" : "''");
    for (const struct muster_doc *one = muster_doc_child(d->env_lines, 0); one; one = one->next)
        fprintf(out, "            %s\n", one->text);
}

void draft_write_process_keys(FILE *out, struct program_draft *d, uint32_t index)
{
    const struct draft_process *p = &d->process[index];
    const struct muster_listener l = index == 0 ? d->listener : p->listener;
    const char *aliases = index == 0 && p->group ? TEXT(d, ", %s", p->group) : "";
    if (l.port && !l.is_loopback && !d->shares_network && !is_listening(d, l.port, index))
        aliases = TEXT(d, "%s, 'localhost:%u'", aliases, l.port);
    if (index == 0 && d->release)
        muster_new_write_key(out, "      ", "setup", draft_word_list(d, d->release));
    if (d->directory)
        muster_new_write_key(out, "      ", "directory",
                             muster_doc_scalar(d->directory, true, &d->memory));
    fprintf(out, "      env: {PORT: %u}\n", p->offered_port);
    if (aliases[0])
        fprintf(out, "      aliases: [%s]\n", aliases + strlen(", "));
    if (index > 0 && d->shares_network)
        fputs("      network: app  # shares its localhost, so network faults do not apply\n", out);
    if (d->env_path)
        write_env_file(out, d, index);
}

void draft_write_processes(FILE *out, struct program_draft *d)
{
    for (uint32_t i = 1; i < d->processes; i++) {
        const struct draft_process *p = &d->process[i];
        const char *after = precedes_app(d, p) ? draft_database_list(d) : ", app";
        fprintf(out, "    %s:%s\n", p->group,
                p->is_stub ? "  # a third party: it keeps its state, but its connections break"
                           : "");
        muster_new_write_key(out, "      ", "run", draft_word_list(d, p->command));
        draft_write_process_keys(out, d, i);
        draft_write_ready(out, p->listener);
        if (d->restarts && !p->is_stub)
            fputs("      restart_after: 1s\n", out);
        if (after[0])
            fprintf(out, "      after: [%s]\n", after + strlen(", "));
    }
}
