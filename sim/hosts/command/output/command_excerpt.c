/* SPDX-License-Identifier: Apache-2.0 */
/* See command_excerpt.h. */
#include "sim/hosts/command/output/command_excerpt.h"

#include <assert.h>
#include <stdlib.h>

#define CUT           "…"
#define CHARACTER_MAX 4 /* bytes of UTF-8 */

const char *service_skip_escape(const char *at)
{
    assert(*at == SERVICE_ESCAPE);
    if (*++at == ']') { /* a title or hyperlink */
        at += strcspn(at, "\a\033");
        return at + (*at == '\a');
    }
    const bool has_parameters = *at == '[';
    for (at += has_parameters; *at >= ' ' && *at <= (has_parameters ? '?' : '/');)
        at++;
    return at + (*at >= '0' && *at <= '~');
}

void service_text_append(char *buffer, size_t size, const char *text)
{
    assert(size > 2 * sizeof CUT + CHARACTER_MAX);
    const size_t most = size - sizeof CUT, least = most - (CHARACTER_MAX - 1); /* before a cut */
    size_t used = strlen(buffer);
    if (used >= least + strlen(CUT) && strcmp(buffer + used - strlen(CUT), CUT) == 0)
        return;
    while (*text && used <= most) {
        if (*text == SERVICE_ESCAPE)
            text = service_skip_escape(text);
        else if (*text++ != '\r')
            buffer[used++] = text[-1];
    }
    buffer[used] = 0;
    if (used <= most)
        return;
    for (used = most; used > least && (buffer[used] & 0xc0) == 0x80;)
        used--;
    memcpy(buffer + used, CUT, sizeof CUT);
}

/* Decode what follows a backslash, and move *at past it. Returns 0 for an escape that is to stay:
 * an unknown one, or one beyond ASCII, which is readable as it is. */
static char take_escape(const char **at)
{
    static const char names[] = "\"'\\/tr", values[] = "\"'\\/\t\r";
    const char *name = **at ? strchr(names, **at) : NULL;
    if (name) {
        ++*at;
        return values[name - names];
    }
    if (!service_text_after(*at, "u00") || strspn(*at + 1, "0123456789abcdefABCDEF") < 4)
        return 0;
    const long code = strtol((char[]){(*at)[3], (*at)[4], 0}, NULL, 16);
    if (code == 0 || code > '~')
        return 0;
    *at += strlen("u0000");
    return (char)code;
}

const char *service_text_unescape(char *buffer, size_t size, const char *text, char quote)
{
    size_t used = 0;
    while (*text && *text != quote && !service_text_after(text, "\\n")) {
        const char c = *text++, decoded = c == '\\' ? take_escape(&text) : 0;
        if (used + 1 < size)
            buffer[used++] = decoded ? decoded : c;
    }
    buffer[used] = 0;
    return service_text_after(text, "\\n");
}

bool service_names_exception(const char *line)
{
    static const char *const endings[] = {"Error", "Exception"};
    const size_t name = strcspn(line, " \t:");
    if (line[name] != 0 && line[name] != ':' && !service_text_after(line + name, " ["))
        return false;
    for (size_t i = 0; i < sizeof endings / sizeof *endings; i++)
        if (name >= strlen(endings[i]) &&
            service_text_after(line + name - strlen(endings[i]), endings[i]))
            return true;
    return false;
}
