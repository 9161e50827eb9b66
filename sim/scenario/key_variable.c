/* SPDX-License-Identifier: Apache-2.0 */
/* See key_variable.h. */
#include "sim/scenario/key_variable.h"

#include "sim/scenario/mentioned_variables.h"

#include <string.h>

#define BLANKS     " \t\n"
#define ENDS       ";&|)\n#" /* of a simple command */
#define NAME_CHARS "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_"

/* What a shell command does to KEY, from the weakest sign that it is the scenario's own. */
enum assignment {
    NOT_ASSIGNED,
    SEEMS_ASSIGNED, /* from muster's value, or only for a program's environment */
    ASSIGNED,
};

static bool starts_with(const char *text, const char *prefix)
{
    return strncmp(text, prefix, strlen(prefix)) == 0;
}

/* The quote that is open at `end`, '#' in a comment, or 0. */
static char context_at(const char *text, const char *end)
{
    char open = 0;
    for (const char *at = text; at < end; at++) {
        if (*at == '\\' && open != '\'' && open != '#')
            at++;
        else if (open && *at == (open == '#' ? '\n' : open))
            open = 0;
        else if (!open && strchr("'\"#", *at) &&
                 (*at != '#' || at == text || strchr(BLANKS ";", at[-1])))
            open = *at;
    }
    return open;
}

/* The next shell word from `at` on that starts with `prefix`, or null. The & of a URL starts none:
 * unlike the operator &&, it stands alone. A \n may be that of printf. */
static const char *find_word(const char *text, const char *at, const char *prefix)
{
    for (; (at = strstr(at, prefix)); at++)
        if ((at == text || strchr(BLANKS ";()|`'\"", at[-1]) ||
             (at - text >= 2 && (starts_with(at - 2, "&&") || starts_with(at - 2, "\\n")))) &&
            context_at(text, at) != '#')
            return at;
    return NULL;
}

static const char *skip_word(const char *at)
{
    char quote = 0;
    for (int depth = 0; *at && (quote || depth > 0 || !strchr(BLANKS ";&|)", *at)); at++) {
        if (*at == '\\' && at[1] && quote != '\'')
            at++;
        else if (*at == quote)
            quote = 0;
        else if (!quote && strchr("'\"`", *at))
            quote = *at;
        else if (!quote)
            depth += (*at == '(') - (*at == ')');
    }
    return at;
}

/* The next $KEY or ${KEY}, or null. */
static const char *find_use(const char *at)
{
    for (; (at = strchr(at, '$')); at++)
        if (starts_with(at, "${KEY}") ||
            (starts_with(at, "$KEY") && strspn(at + 1, NAME_CHARS) == strlen("KEY")))
            return at;
    return NULL;
}

/* Whether a $KEY from `at` on is left to an inner shell, which may have other variables. */
static bool defers_key(const char *text, const char *at)
{
    for (; at && (at = strchr(at, '$')); at++)
        if ((starts_with(at, "$KEY") || starts_with(at, "${KEY")) && at > text &&
            (at[-1] == '\\' || context_at(text, at) == '\''))
            return true;
    return false;
}

/* Whether the simple command around `at` has a word, before `at`, that starts with one of these. */
static bool follows(const char *text, const char *at, const char *const *prefixes)
{
    const char *start = at;
    while (start > text && !strchr(ENDS, start[-1]))
        start--;
    for (; *prefixes; prefixes++) {
        const char *word = find_word(text, start, *prefixes);
        if (word && word < at)
            return true;
    }
    return false;
}

/* Of the word KEY=VALUE at `at`. */
static enum assignment assignment_at(const char *text, const char *at)
{
    static const char *const declarations[] = {"export ",  "readonly ", "local ",
                                               "declare ", "typeset ",  NULL};
    const char *value = at + strlen("KEY="), *end = skip_word(value), *use = find_use(value);
    if (use && use < end) /* KEY=$KEY only passes the variable on */
        return use == value + strspn(value, "\"'\\") ? NOT_ASSIGNED : SEEMS_ASSIGNED;
    const char *next = end + strspn(end, " \t");
    while (next[strspn(next, NAME_CHARS)] == '=') {
        next = skip_word(next);
        next += strspn(next, " \t");
    }
    /* In `KEY=x program $KEY`, the shell expands $KEY first. */
    return strchr(ENDS, *next) || follows(text, at, declarations) || defers_key(text, end) ||
                   find_word(text, end, "eval ")
               ? ASSIGNED
               : SEEMS_ASSIGNED;
}

static enum assignment assignment_in(const char *text)
{
    enum assignment most = NOT_ASSIGNED;
    for (const char *at = text; at && (at = find_word(text, at, "KEY=")); at++) {
        const enum assignment one = assignment_at(text, at);
        most = one > most ? one : most;
    }
    return most;
}

/* Whether a shell command has a word that starts with one of these. */
static bool has_word(const struct muster_doc *command, const char *const *prefixes)
{
    for (; command->text && *prefixes; prefixes++)
        if (find_word(command->text, command->text, *prefixes))
            return true;
    return false;
}

static bool has_text(const struct muster_doc *command, const char *part)
{
    const char *at = command->text ? strstr(command->text, part) : NULL;
    return at && context_at(command->text, at) != '#';
}

static bool sets_key(const struct muster_doc *command)
{
    static const char *const setters[] = {"for ", "read ", "printf -v ", NULL};
    const char *text = command->text;
    for (const char *at = text; at && (at = find_word(text, at, "KEY")); at++)
        if (strchr(BLANKS ";<", at[strlen("KEY")]) && follows(text, at, setters))
            return true;
    return assignment_in(text) == ASSIGNED;
}

/* Whether it runs shell code that we cannot see. */
static bool imports_code(const struct muster_doc *command)
{
    static const char *const imports[] = {". ",       "source ",     "eval ", "export $(",
                                          "export `", "export \"$(", NULL};
    return has_word(command, imports);
}

static bool is_key(const struct muster_doc *node, const char *key)
{
    return node->key && strcmp(node->key, key) == 0;
}

/* The first mapping key KEY or assignment to KEY, or null. */
static const struct muster_doc *find_definition(const struct muster_doc *node)
{
    if (!node || is_key(node, "KEY") || assignment_in(node->text) != NOT_ASSIGNED)
        return node;
    const struct muster_doc *found = NULL;
    for (const struct muster_doc *child = node->first; child && !found; child = child->next)
        found = find_definition(child);
    return found;
}

/* Whether an `env` in this part of `cluster`, other than below `groups`, has KEY. */
static bool exports_key(const struct muster_doc *node)
{
    for (const struct muster_doc *child = node ? node->first : NULL; child; child = child->next)
        if (is_key(child, "KEY") ? is_key(node, "env")
                                 : !is_key(child, "groups") && exports_key(child))
            return true;
    return false;
}

static bool clients_have_key(const struct muster_doc *cluster, const char *const *client_groups)
{
    const struct muster_doc *groups = cluster ? muster_doc_get(cluster, "groups") : NULL;
    for (; groups && client_groups && *client_groups; client_groups++)
        if (exports_key(muster_doc_get(groups, *client_groups)))
            return true;
    return exports_key(cluster);
}

struct muster_key_meaning muster_key_meaning_of(const struct muster_doc *write,
                                                const struct muster_doc *read,
                                                const struct muster_doc *cluster,
                                                const char *const *client_groups)
{
    if (!service_mentions_variable(write, "KEY") || !service_mentions_variable(read, "KEY") ||
        service_mentions_variable(read, "ID") || clients_have_key(cluster, client_groups) ||
        (sets_key(write) && sets_key(read)))
        return (struct muster_key_meaning){.is_key = false};
    const struct muster_doc *const commands[] = {write, read};
    const struct muster_doc *definition = find_definition(cluster), *doubt = definition;
    for (size_t i = 0; i < sizeof commands / sizeof *commands; i++) {
        const struct muster_doc *command = commands[i];
        const enum assignment assignment = assignment_in(command->text);
        const bool is_open =
            imports_code(command) || has_text(command, "${KEY:-") || has_text(command, "${KEY-");
        const bool may_inherit = is_open || (defers_key(command->text, command->text) &&
                                             !find_word(command->text, command->text, "KEY="));
        if (assignment == ASSIGNED || has_text(command, "${KEY:=") || has_text(command, "${KEY=") ||
            (may_inherit && definition) || (is_open && assignment == SEEMS_ASSIGNED))
            return (struct muster_key_meaning){.is_key = false, .doubt = command};
        if (is_open || assignment == SEEMS_ASSIGNED || sets_key(command))
            doubt = command;
    }
    return (struct muster_key_meaning){.is_key = true, .doubt = doubt};
}
