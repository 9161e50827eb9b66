/* SPDX-License-Identifier: Apache-2.0 */
/* See logins.h. */
#include "sim/world/logins.h"

#include <string.h>

#define TOKEN_MIN 6 /* bytes of a token without a scheme; "authorization: 403" has none */

static bool is_one_of(char c, const char *set)
{
    return c && strchr(set, c);
}

static char lower(char c)
{
    return (char)(c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c);
}

/* Whether a word in lower case ends at `end`, in any case. */
static bool ends_with(const char *text, size_t end, const char *word)
{
    size_t left = strlen(word);
    if (left > end)
        return false;
    while (left > 0 && lower(text[--end]) == word[left - 1])
        left--;
    return left == 0;
}

size_t muster_login_scheme(const char *text, size_t size)
{
    static const char *const schemes[] = {"bearer ", "basic ",  "token ",     "apikey ", "ntlm ",
                                          "digest ", "oauth ", "negotiate ", "aws4-hmac-sha256 "};
    for (size_t i = 0; i < sizeof schemes / sizeof *schemes; i++)
        if (strlen(schemes[i]) <= size && ends_with(text, strlen(schemes[i]), schemes[i]))
            return strlen(schemes[i]);
    return 0;
}

size_t muster_login_end(enum muster_login_kind kind, const char *text, size_t size, size_t from)
{
    static const char *const stops[] = {[MUSTER_LOGIN_PASSWORD] = " \"<>/\\",
                                        [MUSTER_LOGIN_LINE] = "",
                                        [MUSTER_LOGIN_TOKEN] = " \"'\\|,;]})",
                                        [MUSTER_LOGIN_COOKIES] = "\"'\\]",
                                        [MUSTER_LOGIN_SET_COOKIE] = ";'\\]"};
    while (kind != MUSTER_LOGIN_NONE && from < size && (unsigned char)text[from] >= ' ') {
        if (kind != MUSTER_LOGIN_PASSWORD && size - from > 1 && !memcmp(text + from, "\\/", 2))
            from++; /* some JSON writers escape the slashes of base64 */
        else if (is_one_of(text[from], stops[kind]))
            break;
        from++;
    }
    return from;
}

static struct muster_login find_password(const char *text, size_t size, size_t authority)
{
    size_t end = muster_login_end(MUSTER_LOGIN_PASSWORD, text, size, authority);
    while (end > authority && text[end - 1] != '@')
        end--;
    const char *colon = memchr(text + authority, ':', end - authority);
    return colon ? (struct muster_login){MUSTER_LOGIN_PASSWORD, (size_t)(colon + 1 - text), end - 1}
                 : (struct muster_login){0};
}

/* Whether the name that ends at `end` begins a line, as on the wire. */
static bool begins_line(const char *text, size_t end)
{
    while (end > 0 && (text[end - 1] == '-' ||
                       (lower(text[end - 1]) >= 'a' && lower(text[end - 1]) <= 'z')))
        end--;
    return end > 1 && text[end - 2] == '\r' && text[end - 1] == '\n';
}

static bool has_one_of(const char *text, size_t begin, size_t end, const char *set)
{
    while (begin < end && !is_one_of(text[begin], set))
        begin++;
    return begin < end;
}

/* Anywhere but on the wire, the value must look like a credential: the text may be a sentence. */
static struct muster_login find_header(const char *text, size_t size, size_t colon)
{
    size_t name = colon, begin = colon + 1;
    while (name > 0 && is_one_of(text[name - 1], "\"'\\"))
        name--;
    const bool is_cookie = ends_with(text, name, "cookie");
    if (!is_cookie && !ends_with(text, name, "authorization"))
        return (struct muster_login){0};
    const bool is_line = name == colon && begins_line(text, name);
    while (begin < size && is_one_of(text[begin], is_line ? " \t" : " \t[\"'\\"))
        begin++;
    const size_t scheme = is_cookie ? 0 : muster_login_scheme(text + begin, size - begin);
    const size_t word = muster_login_end(MUSTER_LOGIN_TOKEN, text, size, begin += scheme);
    const char *equals = memchr(text + begin, '=', word - begin);
    const bool has_pair = equals && equals + 1 < text + size && !is_one_of(equals[1], "= ") &&
                          (equals + 1 < text + word || (equals[1] == '"' && word + 1 < size &&
                                                        !is_one_of(equals[2], ",}] ")));
    enum muster_login_kind kind = MUSTER_LOGIN_NONE;
    if (ends_with(text, name, "set-cookie") && (is_line || equals))
        kind = is_line || text[begin - 1] != '"' ? MUSTER_LOGIN_SET_COOKIE : MUSTER_LOGIN_TOKEN;
    else if (is_line || (scheme && has_pair)) /* Digest has several, in quotes */
        kind = MUSTER_LOGIN_LINE;
    else if (is_cookie && equals)
        kind = has_pair && equals[1] == '"' ? MUSTER_LOGIN_LINE : MUSTER_LOGIN_COOKIES;
    else if (scheme || (!is_cookie && word - begin >= TOKEN_MIN &&
                        has_one_of(text, begin, word, "0123456789")))
        kind = MUSTER_LOGIN_TOKEN;
    return (struct muster_login){kind, begin, muster_login_end(kind, text, size, begin)};
}

struct muster_login muster_login_find(const char *text, size_t size, size_t from)
{
    for (const char *colon; from < size && (colon = memchr(text + from, ':', size - from));) {
        const size_t at = (size_t)(colon - text);
        struct muster_login found = {0};
        from = at + 1;
        if (size - from > 2 && colon[1] == '/' && colon[2] == '/')
            found = find_password(text, size, from + 2);
        else if (size - from > 4 && memcmp(colon + 1, "\\/\\/", 4) == 0)
            found = find_password(text, size, from + 4);
        else
            found = find_header(text, size, at);
        if (found.kind != MUSTER_LOGIN_NONE)
            return found;
    }
    return (struct muster_login){0};
}
