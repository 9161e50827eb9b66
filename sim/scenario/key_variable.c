/* SPDX-License-Identifier: Apache-2.0 */
/* See key_variable.h. */
#include "sim/scenario/key_variable.h"

#include "sim/scenario/mentioned_variables.h"

#include <string.h>

#define BLANKS " \t\n"

static bool starts_with(const char *text, const char *prefix)
{
    return strncmp(text, prefix, strlen(prefix)) == 0;
}

/* The next shell word from `at` on that starts with `prefix`, or null. The & of a URL starts none:
 * unlike the operator &&, it stands alone. */
static const char *find_word(const char *text, const char *at, const char *prefix)
{
    for (; (at = strstr(at, prefix)); at++)
        if (at == text || strchr(BLANKS ";(|`'\"", at[-1]) ||
            (at - text >= 2 && starts_with(at - 2, "&&")))
            return at;
    return NULL;
}

/* KEY=$KEY only passes the variable on, and KEY=$KEY:x, say, needs it to have a value. */
static bool assigns_key(const char *text)
{
    for (const char *at = text; at && (at = find_word(text, at, "KEY=")); at++) {
        const char *value = at + strlen("KEY=");
        value += strspn(value, "\"'\\");
        const bool is_longer_name =
            starts_with(value, "$KEY") &&
            strspn(value + strlen("$KEY"), "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_") > 0;
        if (is_longer_name || !(starts_with(value, "$KEY") || starts_with(value, "${KEY}")))
            return true;
    }
    return false;
}

/* Whether a shell command has a word that starts with one of these. */
static bool has_word(const struct muster_doc *command, const char *const *prefixes)
{
    for (; command->text && *prefixes; prefixes++)
        if (find_word(command->text, command->text, *prefixes))
            return true;
    return false;
}

static bool sets_key(const struct muster_doc *command)
{
    static const char *const loops[] = {"for KEY ", "read KEY ", "read KEY;", "read -r KEY ",
                                        "read -r KEY;", NULL};
    return assigns_key(command->text) || has_word(command, loops);
}

/* Whether it runs shell code that we cannot see. */
static bool imports_code(const struct muster_doc *command)
{
    static const char *const imports[] = {". ", "source ", "eval ", "export $(", NULL};
    return has_word(command, imports);
}

static bool has_default_key(const struct muster_doc *command)
{
    return command->text && (strstr(command->text, "${KEY:-") || strstr(command->text, "${KEY:="));
}

static bool is_key(const struct muster_doc *node, const char *key)
{
    return node->key && strcmp(node->key, key) == 0;
}

/* The first mapping key KEY or assignment to KEY, or null. */
static const struct muster_doc *find_definition(const struct muster_doc *node)
{
    if (!node || is_key(node, "KEY") || assigns_key(node->text))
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
        if (assigns_key(command->text) || (imports_code(command) && definition))
            return (struct muster_key_meaning){.is_key = false, .doubt = command};
        if (sets_key(command) || imports_code(command) || has_default_key(command))
            doubt = command;
    }
    return (struct muster_key_meaning){.is_key = true, .doubt = doubt};
}
