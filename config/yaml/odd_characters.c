/* SPDX-License-Identifier: Apache-2.0 */
/* The table of odd characters: see odd_characters.h. */
#include "config/yaml/odd_characters.h"

#include "config/yaml/utf8.h"

#include <stdio.h>

static const struct {
    uint32_t first, last;
    enum muster_odd_kind kind;
    const char *name, *mend;
} odd[] = {
    {0x00a0, 0x00a0, MUSTER_ODD_BLANK, "a non-breaking space", "type a blank"},
    {0x00ad, 0x00ad, MUSTER_ODD_BLANK, "a soft hyphen", "delete it"},
    {0x2000, 0x200a, MUSTER_ODD_BLANK, "a typographic space", "type a blank"},
    {0x200b, 0x200f, MUSTER_ODD_BLANK, "an invisible character", "delete it"},
    {0x2010, 0x2015, MUSTER_ODD_OTHER, "a typographic dash", "type '-'"},
    {0x2018, 0x201f, MUSTER_ODD_QUOTE, "a typographic quote", "type \" or '"},
    {0x2026, 0x2026, MUSTER_ODD_OTHER, "an ellipsis", "a range has two dots"},
    {0x202f, 0x202f, MUSTER_ODD_BLANK, "a non-breaking space", "type a blank"},
    {0x2060, 0x2060, MUSTER_ODD_BLANK, "an invisible character", "delete it"},
    {0x2212, 0x2212, MUSTER_ODD_OTHER, "a typographic minus", "type '-'"},
    {0x3000, 0x3000, MUSTER_ODD_BLANK, "a full-width space", "type a blank"},
    {0xfeff, 0xfeff, MUSTER_ODD_BLANK, "a byte-order mark", "delete it"},
    {0xff01, 0xff5e, MUSTER_ODD_OTHER, "a full-width character", "type it in ASCII"},
};

struct muster_odd_character muster_odd_character_at(const char *text)
{
    struct muster_odd_character found = {.size = 0};
    uint32_t c = 0;
    const uint32_t size = (uint8_t)*text < 0x80 ? 0 : muster_utf8_decode(text, &c);
    for (size_t i = 0; size > 0 && i < sizeof odd / sizeof *odd; i++) {
        if (c < odd[i].first || c > odd[i].last)
            continue;
        found.kind = odd[i].kind;
        found.size = size;
        snprintf(found.advice, sizeof found.advice, "%s (U+%04X); %s", odd[i].name, (unsigned)c,
                 odd[i].mend);
    }
    return found;
}

struct muster_odd_character muster_odd_character_in(const char *line)
{
    uint32_t column = 0;
    for (const char *at = line; *at && *at != '\n' && *at != '\r'; at++) {
        if (*at == '#' && (at == line || at[-1] == ' '))
            break;
        column += ((uint8_t)*at & 0xc0) != 0x80;
        if ((uint8_t)*at < 0xc2)
            continue;
        struct muster_odd_character found = muster_odd_character_at(at);
        found.column = column;
        if (found.size > 0)
            return found;
    }
    return (struct muster_odd_character){.size = 0};
}
