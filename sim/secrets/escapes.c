/* SPDX-License-Identifier: Apache-2.0 */
/* See escapes.h. */
#include "sim/secrets/escapes.h"

#include <string.h>

#define NO_NUMBER UINT32_MAX

/* The number in the hexadecimal digits that follow a prefix. */
static uint32_t number_after(const char *prefix, size_t digits, const char *text, size_t size)
{
    static const char all[] = "0123456789abcdef0123456789ABCDEF";
    const size_t skipped = strlen(prefix);
    uint32_t number = 0;
    if (size < skipped + digits || memcmp(text, prefix, skipped) != 0)
        return NO_NUMBER;
    for (size_t i = skipped; i < skipped + digits; i++) {
        const char *digit = memchr(all, text[i], sizeof all - 1);
        if (!digit)
            return NO_NUMBER;
        number = number << 4 | (uint32_t)(digit - all) % 16;
    }
    return number;
}

static struct muster_escape in_utf8(uint32_t code, size_t size)
{
    struct muster_escape e = {size, code < 0x80 ? 1 : code < 0x800 ? 2 : code < 0x10000 ? 3 : 4};
    for (size_t i = e.length - 1; i > 0; i--, code >>= 6)
        e.bytes[i] = (char)(0x80 | (code & 0x3f));
    e.bytes[0] = (char)(e.length > 1 ? 0xff00u >> e.length | code : code);
    return e;
}

struct muster_escape muster_escape_read(const char *text, size_t size)
{
    static const struct {
        const char *text;
        char byte;
    } named[] = {{"+", ' '},      {"''", '\''},     {"\\t", '\t'},   {"&amp;", '&'},
                 {"&lt;", '<'},   {"&gt;", '>'},    {"&quot;", '"'}, {"&#34;", '"'},
                 {"&#39;", '\''}, {"&#x27;", '\''}};
    for (size_t i = 0; i < sizeof named / sizeof *named; i++) {
        const size_t length = *text == *named[i].text ? strlen(named[i].text) : SIZE_MAX;
        if (length <= size && memcmp(text, named[i].text, length) == 0)
            return (struct muster_escape){length, 1, {named[i].byte}};
    }
    const uint32_t byte = number_after(*text == '%' ? "%" : "\\x", 2, text, size);
    if (byte != NO_NUMBER)
        return (struct muster_escape){*text == '%' ? 3 : 4, 1, {(char)byte}};
    const uint32_t code = number_after("\\u", 4, text, size);
    const uint32_t low = code >> 10 == 0x36 ? number_after("\\u", 4, text + 6, size - 6) : 0;
    if (low >> 10 == 0x37) /* a surrogate pair */
        return in_utf8(0x10000 + ((code & 0x3ff) << 10 | (low & 0x3ff)), 12);
    if (code != NO_NUMBER)
        return in_utf8(code, 6);
    return *text == '\\' && size > 1 ? (struct muster_escape){2, 1, {text[1]}}
                                     : (struct muster_escape){0};
}
