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
    words[0] = TEXT(d, "%s", draft_path_of(d, "bash") ? "bash" : "sh");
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

bool draft_learn_listeners(struct program_draft *d, const struct trial *t)
{
    bool has_changed = false;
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

/* ---- the order of their starts ---- */

uint32_t draft_process_at(const struct program_draft *d, const struct trial_address *a)
{
    const bool is_local = strcmp(a->host, "localhost") == 0;
    for (uint32_t i = 0; i < d->processes && a->port; i++) {
        const uint16_t port = (i == 0 ? d->listener : d->process[i].listener).port;
        if (is_local ? port == a->port : strcmp(a->host, i ? d->process[i].group : "app") == 0)
            return i;
    }
    return d->processes;
}

/* Whether one process is another, or needs it, directly or not. */
static bool depends_on(const struct program_draft *d, uint32_t caller, uint32_t callee)
{
    bool depends = caller == callee;
    for (uint32_t i = 0; i < d->processes && !depends; i++)
        depends = (d->process[caller].needs >> i & 1) && depends_on(d, i, callee);
    return depends;
}

bool draft_learn_order(struct program_draft *d, const struct trial *t)
{
    bool has_changed = false;
    for (const struct trial_address *a = t->missed; a < t->missed + t->misses; a++) {
        const uint32_t callee = draft_process_at(d, a);
        if (callee == 0 && d->omits_app)
            continue;
        for (uint32_t i = 0; i < d->processes && callee < d->processes; i++) {
            if (!(a->callers >> i & 1) || depends_on(d, callee, i) || depends_on(d, i, callee))
                continue;
            d->process[i].needs |= 1U << callee;
            has_changed = true;
        }
    }
    return has_changed;
}

/* Unless a trial has shown otherwise, a process may need the tables of the release step, and so
 * starts after app, which runs that. */
static bool precedes_app(const struct program_draft *d, uint32_t index)
{
    for (uint32_t i = 0; i < d->processes; i++) {
        const struct draft_process *p = &d->process[i];
        const bool is_early = p->is_stub || (p->listener.port && !d->release);
        if ((i == 0 || (is_early && !depends_on(d, i, 0))) && depends_on(d, i, index))
            return true;
    }
    return false;
}

void draft_write_after(FILE *out, struct program_draft *d, uint32_t index)
{
    const char *after = index == 0 || precedes_app(d, index) ? draft_server_list(d) : ", app";
    for (uint32_t i = 1; i < d->processes; i++)
        if (index == 0 ? precedes_app(d, i) : d->process[index].needs >> i & 1)
            after = TEXT(d, "%s, %s", after, d->process[i].group);
    if (after[0])
        fprintf(out, "      after: [%s]\n", after + strlen(", "));
}

/* ---- writing ---- */

const char *draft_process_list(struct program_draft *d, enum draft_choice which)
{
    const char *list = "";
    for (const struct draft_process *p = d->process + 1; p < d->process + d->processes; p++)
        if (which == DRAFT_STUBS ? p->is_stub && p->listener.port : !p->is_stub)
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

bool draft_has_distant_env(const struct program_draft *d)
{
    return d->env_path && strcmp(d->env_path, ".env") != 0;
}

void draft_write_shared_keys(FILE *out, const struct program_draft *d)
{
    if (muster_doc_child(d->env, 0) || d->env_path)
        fputs("  config:  # of every group\n", out);
    if (muster_doc_child(d->env, 0))
        fputs("    env:\n", out);
    for (const struct muster_doc *one = muster_doc_child(d->env, 0); one; one = one->next)
        if (muster_doc_get(d->placeholders, one->key))
            fprintf(out, "      %s: '${%s}'\n", one->key, one->key);
        else
            muster_new_write_key(out, "      ", one->key, one);
    if (d->env_path)
        fprintf(out, "    files:\n      .env:%s  # hides the real file\n        text: %s\n",
                draft_has_distant_env(d) ? " &dotenv" : "",
                muster_doc_child(d->env_lines, 0) ? "|" : "''");
    for (const struct muster_doc *one = muster_doc_child(d->env_lines, 0); one; one = one->next)
        fprintf(out, "          %s\n", one->text);
}

static bool has_local_server(struct program_draft *d, uint16_t port)
{
    const struct draft_server *g = draft_server_at(d, port);
    return g && g->bin && strcmp(g->host, "localhost") == 0;
}

static bool gets_port(const struct program_draft *d, uint32_t index)
{
    const struct draft_process *p = &d->process[index];
    bool gets = index == 0 || !d->omits_ports || p->listener.port == p->offered_port;
    for (char *const *word = p->command; *word; word++)
        gets |= strstr(*word, "$PORT") || strstr(*word, "${PORT");
    return gets;
}

void draft_write_process_keys(FILE *out, struct program_draft *d, uint32_t index)
{
    const struct draft_process *p = &d->process[index];
    const struct muster_listener l = index == 0 ? d->listener : p->listener;
    const char *aliases = index == 0 && p->group ? TEXT(d, ", %s", p->group) : "";
    if (l.port && !l.is_loopback && !d->shares_network && !is_listening(d, l.port, index) &&
        !has_local_server(d, l.port))
        aliases = TEXT(d, "%s, 'localhost:%u'", aliases, l.port);
    if (index == 0 && d->release)
        muster_new_write_key(out, "      ", "setup", draft_word_list(d, d->release));
    if (d->directory)
        muster_new_write_key(out, "      ", "directory",
                             muster_doc_scalar(d->directory, true, &d->memory));
    if (gets_port(d, index))
        fprintf(out, "      env: {PORT: %u}\n", p->offered_port);
    if (aliases[0])
        fprintf(out, "      aliases: [%s]\n", aliases + strlen(", "));
    if (index > 0 && d->shares_network)
        fputs("      network: app  # shares its localhost, so network faults do not apply\n", out);
}

void draft_write_processes(FILE *out, struct program_draft *d)
{
    for (uint32_t i = 1; i < d->processes; i++) {
        const struct draft_process *p = &d->process[i];
        fprintf(out, "    %s:%s\n", p->group,
                p->is_stub ? "  # a third party: it keeps its state, but its connections break"
                           : "");
        muster_new_write_key(out, "      ", "run", draft_word_list(d, p->command));
        draft_write_process_keys(out, d, i);
        draft_write_ready(out, p->listener);
        if (d->omits_app) /* without the release step, it may exit */
            fputs("      restart_after: 1h\n", out);
        else if (d->restarts && !p->is_stub)
            fputs("      restart_after: 1s\n", out);
        draft_write_after(out, d, i);
    }
}
