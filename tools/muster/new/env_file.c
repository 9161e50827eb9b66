/* SPDX-License-Identifier: Apache-2.0 */
/* See env_file.h. */
#include "tools/muster/new/env_file.h"

#include <ctype.h>
#include <string.h>

/* Decode a quoted value in place; it may span lines. Returns what follows it. */
static char *unquote(char *value)
{
    static const char escapes[] = "nrt\\$", meanings[] = "\n\r\t\\$";
    const char quote = *value;
    char *at = value + 1;
    for (; *at && *at != quote; at++) {
        const char *escape = quote == '"' && *at == '\\' && at[1] ? strchr(escapes, at[1]) : NULL;
        at += escape || (*at == '\\' && at[1] == quote) ||
              (quote == '"' && *at == '$' && at[1] == '$');
        *value++ = *(escape ? meanings + (escape - escapes) : at);
    }
    *value = 0;
    return at + (*at != 0);
}

const struct muster_env_variable *muster_env_file_parse(const char *text, struct muster_memory *m)
{
    const struct muster_env_variable *first = NULL, **link = &first;
    for (char *at = muster_memory_copy(m, text, strlen(text)); at;) {
        at += strspn(at, " \t");
        at += strncmp(at, "export ", strlen("export ")) == 0 ? strlen("export ") : 0;
        at += strspn(at, " \t");
        const char *name = muster_memory_copy(m, at, strcspn(at, "=:# \t\r\n"));
        at += strlen(name);
        at += strspn(at, " \t");
        if (*at != '=' && *at != ':') {
            strsep(&at, "\r\n");
            continue;
        }
        char *value = at += 1 + strspn(at + 1, " \t");
        struct muster_env_variable *v = muster_memory_take(m, sizeof *v);
        *v = (struct muster_env_variable){NULL, name, value, *value == '"' || *value == '\''};
        *link = v;
        link = &v->next;
        if (v->is_quoted) {
            at = unquote(value);
            continue;
        }
        char *end = strstr(strsep(&at, "\r\n"), " #");
        end = end ? end : strchr(value, 0);
        while (end > value && isblank((unsigned char)end[-1]))
            end--;
        *end = 0;
    }
    return first;
}
