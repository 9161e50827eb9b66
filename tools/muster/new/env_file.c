/* SPDX-License-Identifier: Apache-2.0 */
/* See env_file.h. */
#include "tools/muster/new/env_file.h"

#include <ctype.h>
#include <stdbool.h>
#include <string.h>

static bool is_closed(const char *value)
{
    const char *at = value + 1;
    while (*at && *at != *value)
        at += 1 + (*at == '\\' && (at[1] == *value || (at[1] == '\\' && *value == '"')));
    return *at != 0;
}

/* Decode a value with both its quotes in place; it may span lines. Returns what follows it. */
static char *unquote(char *value)
{
    static const char escapes[] = "nrt\\$", meanings[] = "\n\r\t\\$";
    const char quote = *value;
    char *at = value + 1;
    for (; *at != quote; at++) {
        const char *escape = quote == '"' && *at == '\\' && at[1] ? strchr(escapes, at[1]) : NULL;
        at += escape || (*at == '\\' && at[1] == quote) ||
              (quote == '"' && *at == '$' && at[1] == '$');
        *value++ = *(escape ? meanings + (escape - escapes) : at);
    }
    *value = 0;
    return at + 1;
}

/* Take the item that begins at `at`. Returns what follows it, or null. */
static char *take_item(struct muster_env_variable *v, char *at, struct muster_memory *m)
{
    char *start = at;
    at += strncmp(at, "export ", strlen("export ")) == 0 ? strlen("export ") : 0;
    at += strspn(at, " \t");
    const char *name = muster_memory_copy(m, at, strcspn(at, "=:# \t\r\n"));
    at += strlen(name);
    at += strspn(at, " \t");
    char *value = *at == '=' || *at == ':' ? at + 1 + strspn(at + 1, " \t") : NULL;
    const bool is_quoted = value && (*value == '"' || *value == '\'');
    if (!value || (is_quoted && !is_closed(value))) {
        v->value = strsep(&start, "\r\n");
        return start;
    }
    v->name = name;
    v->value = at = value;
    if (is_quoted) {
        v->quote = *value;
        return unquote(value);
    }
    char *end = strstr(strsep(&at, "\r\n"), " #");
    end = end ? end : strchr(value, 0);
    while (end > value && isblank((unsigned char)end[-1]))
        end--;
    *end = 0;
    return at;
}

const struct muster_env_variable *muster_env_file_parse(const char *text, struct muster_memory *m)
{
    const struct muster_env_variable *first = NULL, **link = &first;
    char *copy = muster_memory_copy(m, text, strlen(text));
    const char *counted = text;
    unsigned line = 1;
    for (char *at = copy; at && *(at += strspn(at, " \t\r\n"));) {
        if (*at == '#') {
            strsep(&at, "\r\n");
            continue;
        }
        for (; counted < text + (at - copy); counted++)
            line += *counted == '\n';
        struct muster_env_variable *v = muster_memory_take(m, sizeof *v);
        *v = (struct muster_env_variable){.line = line};
        *link = v;
        link = &v->next;
        at = take_item(v, at, m);
    }
    return first;
}
