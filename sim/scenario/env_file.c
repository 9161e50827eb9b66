/* SPDX-License-Identifier: Apache-2.0 */
/* See env_file.h. */
#include "sim/scenario/env_file.h"

#include <string.h>

#define NO_BREAK_SPACE "\xc2\xa0" /* some keyboards type it by accident before a `#` */

static const char *skip_blanks(const char *at)
{
    while (strncmp(at += strspn(at, " \t\f\v"), NO_BREAK_SPACE, strlen(NO_BREAK_SPACE)) == 0)
        at += strlen(NO_BREAK_SPACE);
    return at;
}

/* Whether nothing but blanks follows in the line, or blanks and a comment. */
static bool ends_line(const char *at)
{
    const char *next = skip_blanks(at);
    return strchr("\r\n", *next) || (*next == '#' && next > at);
}

/* The quote that closes the one at `value`, or null. An escaped one does so if it has no partner
 * and ends its line, as in 'dir\'. */
static const char *closing_quote(const char *value)
{
    unsigned escaped = 0;
    for (const char *at = value + 1; *at; at++) {
        if (*at == *value) { /* in a later line it may be an apostrophe, or open another value */
            const bool is_later = value + strcspn(value, "\r\n") < at;
            return !is_later || at[1] == '#' || ends_line(at + 1) ? at : NULL;
        }
        if (*at != '\\' || (at[1] != *value && at[1] != '\\'))
            continue;
        if (*++at == *value && ++escaped % 2 == 1 && ends_line(at + 1))
            return at;
    }
    return NULL;
}

/* Decode the text between two quotes. */
static const char *unquote(const char *at, const char *end, struct muster_memory *m)
{
    static const char escapes[] = "nrt\\$", meanings[] = "\n\r\t\\$";
    char *value = muster_memory_take(m, (size_t)(end - at)), *to = value;
    for (at++; at < end; at++) {
        const char *escape = *end == '"' && *at == '\\' ? strchr(escapes, at[1]) : NULL;
        at += escape || (*at == '\\' && at[1] == *end && at + 1 < end) ||
              (*end == '"' && *at == '$' && at[1] == '$');
        *to++ = *(escape ? meanings + (escape - escapes) : at);
    }
    return value;
}

/* Where a value without quotes ends that follows a `=`. `COLOR=#fff` has one; `A=# text` not. */
static const char *end_of_plain(const char *at)
{
    if (*at == '#' && skip_blanks(at + 1) > at + 1)
        return at;
    while (!ends_line(at))
        at = skip_blanks(at) + 1;
    return at;
}

/* Take the item that begins at `start`. Returns what follows it. */
static const char *take_item(struct muster_env_variable *v, const char *start,
                             struct muster_memory *m)
{
    const char *at = start, *end = NULL;
    if (strncmp(at, "export", strlen("export")) == 0 && strspn(at + strlen("export"), " \t") > 0)
        at = skip_blanks(at + strlen("export"));
    const char *name = muster_memory_copy(m, at, strcspn(at, "=:# \t\r\n"));
    at = skip_blanks(at + strlen(name));
    const char *value = *at == '=' || *at == ':' ? skip_blanks(at + 1) : NULL;
    const bool is_quoted = value && (*value == '"' || *value == '\'');
    if (value)
        end = is_quoted ? closing_quote(value) : end_of_plain(at + 1);
    if (!end) {
        v->value = muster_memory_copy(m, start, strcspn(start, "\r\n"));
        return start + strlen(v->value);
    }
    v->name = name;
    if (is_quoted)
        v->quote = *value;
    v->value = is_quoted ? unquote(value, end, m)
                         : muster_memory_copy(m, value, end > value ? (size_t)(end - value) : 0);
    return end + is_quoted;
}

const struct muster_env_variable *muster_env_file_parse(const char *text, struct muster_memory *m)
{
    const struct muster_env_variable *first = NULL, **link = &first;
    const char *counted = text;
    unsigned line = 1;
    for (const char *at = text; *(at = skip_blanks(at));) {
        if (strchr("#\r\n", *at)) {
            at += *at == '#' ? strcspn(at, "\r\n") : 1;
            continue;
        }
        for (; counted < at; counted++)
            line += *counted == '\n';
        struct muster_env_variable *v = muster_memory_take(m, sizeof *v);
        *v = (struct muster_env_variable){.line = line};
        *link = v;
        link = &v->next;
        at = take_item(v, at, m);
    }
    return first;
}
