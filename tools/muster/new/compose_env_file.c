/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the variables of a project's .env. */
#include "tools/muster/new/compose.h"

#include <ctype.h>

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

void compose_consider_env_file(struct compose *c, const char *text)
{
    for (char *at = TEXT(c, "%s", text); at;) {
        at += strspn(at, " \t");
        at += strncmp(at, "export ", strlen("export ")) == 0 ? strlen("export ") : 0;
        at += strspn(at, " \t");
        const char *name = TEXT(c, "%.*s", (int)strcspn(at, "=:# \t\r\n"), at);
        at += strlen(name);
        at += strspn(at, " \t");
        if (*at != '=' && *at != ':') {
            strsep(&at, "\r\n");
            continue;
        }
        char *value = at += 1 + strspn(at + 1, " \t");
        if (*value == '"' || *value == '\'') {
            at = unquote(value);
            compose_consider_outside(c, name, value);
            continue;
        }
        char *end = strstr(strsep(&at, "\r\n"), " #");
        end = end ? end : strchr(value, 0);
        while (end > value && isblank((unsigned char)end[-1]))
            end--;
        *end = 0;
        compose_consider_outside(c, name, compose_unescape(c, value));
    }
}
