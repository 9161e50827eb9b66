/* SPDX-License-Identifier: Apache-2.0 */
/* See command_excerpt.h. */
#include "sim/hosts/command/output/command_excerpt.h"

#include <assert.h>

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
