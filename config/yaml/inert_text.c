/* SPDX-License-Identifier: Apache-2.0 */
/* Inert user text: see inert_text.h. */
#include "config/yaml/inert_text.h"

#include "config/yaml/color_codes.h"
#include "config/yaml/memory.h"
#include "config/yaml/utf8.h"

#include <stdlib.h>
#include <string.h>

/* These reorder the text around them. */
static bool is_bidi_control(uint32_t c)
{
    return c == 0x061c || c == 0x200e || c == 0x200f || (c >= 0x202a && c <= 0x202e) ||
           (c >= 0x2066 && c <= 0x2069);
}

size_t muster_inert_length(const char *text, size_t size)
{
    const size_t length = muster_utf8_length(text, size);
    uint32_t c = 0;
    if (!muster_utf8_is_plain(text, length) || muster_utf8_decode(text, &c) == 0 ||
        is_bidi_control(c))
        return 0;
    return c == 0x2028 || c == 0x2029 || c == 0xfeff || c == 0xfffe || c == 0xffff ? 0 : length;
}

/* "::1" is an address. */
static bool is_command(const char *at, bool leading)
{
    if (at[0] == ':')
        return leading && at[1] == ':' && (at[2] < '0' || at[2] > '9');
    return strncmp(at, "##[", 3) == 0 || strncmp(at, "##vso[", 6) == 0;
}

void muster_inert_vprintf(FILE *out, const char *format, va_list ap)
{
    char line[4096], *text = line; /* ordinary reports must work when the heap is exhausted */
    va_list copy;
    va_copy(copy, ap);
    int size = vsnprintf(line, sizeof line, format, copy);
    va_end(copy);
    if (size >= (int)sizeof line)
        size = vasprintf(&text, format, ap);
    if (size < 0)
        muster_memory_short();
    /* This comes first, because the text around a color could join into a CI command. */
    const char *const end = text + muster_colors_remove(text, (size_t)size), *pending = text;
    bool leading = true; /* runners skip Unicode spaces, so only ASCII ends the indentation */
    for (const char *at = text; at < end;) {
        size_t length =
            *at == '\n' || *at == '\t' ? 1 : muster_inert_length(at, (size_t)(end - at));
        if (length == 0 || is_command(at, leading)) {
            fprintf(out, "%.*s\\x%02x", (int)(at - pending), pending, (unsigned char)*at);
            pending = at + 1;
            length = 1;
        }
        leading = *at == '\n' || (leading && (length > 1 || *at == ' ' || *at == '\t'));
        at += length;
    }
    fputs(pending, out);
    if (text != line)
        free(text);
}

void muster_inert_printf(FILE *out, const char *format, ...)
{
    va_list ap;
    va_start(ap, format);
    muster_inert_vprintf(out, format, ap);
    va_end(ap);
}

void muster_inert_comment(char *text)
{
    for (const char *const end = text + strlen(text); text < end;) {
        const size_t length = muster_inert_length(text, (size_t)(end - text));
        if (length == 0 && *text != '\n')
            *text = '?';
        text += length > 0 ? length : 1;
    }
}
