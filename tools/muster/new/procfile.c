/* SPDX-License-Identifier: Apache-2.0 */
/* See procfile.h. */
#include "tools/muster/new/procfile.h"

#include "config/yaml/memory_format.h"

#include <string.h>

#define BLANKS     " \t"
#define SEPARATORS BLANKS "\r"
#define NAME_CHARS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-"

/* line: without blanks around it. Returns an error, or null. */
static const char *add_line(struct muster_procfile *p, const char *line, struct muster_memory *m)
{
    const char *name = muster_memory_copy(m, line, strspn(line, NAME_CHARS));
    const char *colon = line + strlen(name) + strspn(line + strlen(name), BLANKS);
    if (!name[0] || *colon != ':')
        return "expected `NAME: COMMAND`, with a name of letters, digits, '_' and '-', as in "
               "`web: ./server`";
    const char *command = colon + 1 + strspn(colon + 1, BLANKS);
    if (!command[0] || command[0] == '#')
        return muster_tool_format(m, "'%s' has no command; write it on the same line", name);
    if (command[strlen(command) - 1] == '\\')
        return "a command cannot continue on the next line; join the lines, or call a script";
    for (uint32_t i = 0; i < p->count; i++)
        if (strcmp(p->line[i].name, name) == 0)
            return muster_tool_format(m, "'%s' is named twice; rename or remove one", name);
    if (p->count == MUSTER_PROCFILE_MAX)
        return muster_tool_format(m, "there are more than %d processes; remove some",
                                  MUSTER_PROCFILE_MAX);
    p->line[p->count++] = (struct muster_procfile_line){name, command};
    return NULL;
}

struct muster_procfile muster_procfile_parse(const char *text, struct muster_memory *m)
{
    struct muster_procfile p = {0};
    char *rest = muster_memory_copy(m, text, strlen(text));
    for (char *line; !p.error && (line = strsep(&rest, "\n"));) {
        p.error_line++;
        line += strspn(line, BLANKS);
        for (size_t size = strlen(line); size > 0 && strchr(BLANKS, line[size - 1]); size--)
            line[size - 1] = 0;
        if (line[0] && line[0] != '#')
            p.error = add_line(&p, line, m);
    }
    return p;
}

char **muster_procfile_words(const char *at, struct muster_memory *m)
{
    char **words = muster_memory_take(m, (strlen(at) + 1) * sizeof *words);
    char *to = muster_memory_take(m, strlen(at) + 1);
    for (size_t count = 0; !strchr("#;&|<>", *(at += strspn(at, SEPARATORS))); *to++ = 0) {
        words[count++] = to;
        for (char quote = 0; *at && (quote || !strchr(SEPARATORS ";&|<>", *at)); at++) {
            if (quote ? *at == quote : *at == '"' || *at == '\'')
                quote = (char)(quote ? 0 : *at);
            else
                *to++ = *at;
        }
    }
    return words;
}
