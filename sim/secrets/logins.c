/* SPDX-License-Identifier: Apache-2.0 */
/* See logins.h. */
#include "sim/secrets/logins.h"

#include <string.h>

#define TOKEN_MIN 6   /* bytes of a token without a scheme; "authorization: 403" has none */
#define LOGIN_MAX 256 /* bytes of a URL's login in which a slash may be unescaped */
#define ESCAPE    '\033'

#define GENERATED_MIN  8  /* bytes of a generated word */
#define CHANGES_MIN    3  /* between letters and digits in it; "k8scluster" has two */
#define GENERATED_LONG 16 /* bytes from which one change is enough */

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
                                        [MUSTER_LOGIN_SET_COOKIE] = ";'\\]",
                                        [MUSTER_LOGIN_LIST] = "]"};
    while (kind != MUSTER_LOGIN_NONE && from < size &&
           ((unsigned char)text[from] >= ' ' ||
            (kind == MUSTER_LOGIN_LIST && text[from] == ESCAPE))) {
        if (kind != MUSTER_LOGIN_PASSWORD && size - from > 1 && !memcmp(text + from, "\\/", 2))
            from++; /* some JSON writers escape the slashes of base64 */
        else if (is_one_of(text[from], stops[kind]))
            break;
        from++;
    }
    return from;
}

/* The size of the letters and digits at the start of a text if they look generated, like "9f3a1c77"
 * but unlike "orders2024"; otherwise 0. */
static size_t generated_word(const char *text, size_t size)
{
    size_t length = 0, changes = 0;
    bool was_digit = false;
    for (; length < size; length++) {
        const bool is_digit = text[length] >= '0' && text[length] <= '9';
        if (!is_digit && (lower(text[length]) < 'a' || lower(text[length]) > 'z'))
            break;
        changes += length > 0 && is_digit != was_digit;
        was_digit = is_digit;
    }
    return (length >= GENERATED_MIN && changes >= CHANGES_MIN) ||
                   (length >= GENERATED_LONG && changes > 0)
               ? length
               : 0;
}

/* Whether an `@` follows before a query begins. A path on the web may have one of its own, as in an
 * e-mail address, so there a generated word must precede it. */
static bool hides_at_sign(const char *text, size_t size, size_t authority, size_t path)
{
    size_t scheme = authority;
    while (text[--scheme] != ':')
        continue;
    bool is_login = !ends_with(text, scheme, "http") && !ends_with(text, scheme, "https");
    for (; path < size && path - authority < LOGIN_MAX && !strchr("@?# \"", text[path]); path++)
        is_login = is_login || generated_word(text + path, size - path) > 0;
    return is_login && path < size && text[path] == '@';
}

/* Whether an authority has a colon that no port follows, so that it is the start of a login. */
static bool is_cut_login(const char *text, size_t size, size_t begin, size_t end)
{
    const char *colon = memchr(text + begin, ':', end - begin);
    if (!colon || text[begin] == '[')
        return false;
    const char *at = colon + 1;
    while (at < text + end && is_one_of(*at, "0123456789"))
        at++;
    if (at > colon + 1 && at == text + end)
        return hides_at_sign(text, size, begin, end);
    return at == colon + 1 ? at == text + end || !is_one_of(*at, "${")
                           : !is_one_of(*at, ",;?#'");
}

static struct muster_login find_password(const char *text, size_t size, size_t authority)
{
    size_t end = muster_login_end(MUSTER_LOGIN_PASSWORD, text, size, authority);
    const bool is_cut = is_cut_login(text, size, authority, end);
    while (is_cut && end < size && is_one_of(text[end], "/\\") && end - authority < LOGIN_MAX &&
           !memchr(text + authority, '@', end - authority) &&
           (text[end] == '/' || (end + 1 < size && text[end + 1] == '/')))
        end = muster_login_end(MUSTER_LOGIN_PASSWORD, text, size, end + 1);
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

/* Where a name ends that has bytes of a set and color codes between it and `end`. */
static size_t skip_back(const char *text, size_t end, const char *set)
{
    while (end > 0) {
        size_t at = end - 1;
        while (text[end - 1] == 'm' && at > 0 && is_one_of(text[at - 1], "0123456789;["))
            at--;
        if (at > 0 && text[at] == '[' && text[at - 1] == ESCAPE)
            end = at - 1;
        else if (is_one_of(text[end - 1], set))
            end--;
        else
            break;
    }
    return end;
}

/* Skip bytes of a set, color codes, and the prefix of Python's b'…'. */
static size_t skip(const char *text, size_t size, size_t at, const char *set)
{
    for (; at < size; at++) {
        if (text[at] == ESCAPE)
            while (at + 1 < size && is_one_of(text[at], "\033[0123456789;"))
                at++;
        else if (!is_one_of(text[at], set) &&
                 !(text[at] == 'b' && at + 1 < size && text[at + 1] == '\'' && strchr(set, '\'')))
            break;
    }
    return at;
}

/* Anywhere but on the wire, the value must look like a credential: the text may be a sentence. */
static struct muster_login find_header(const char *text, size_t size, size_t separator)
{
    const bool is_arrow = size - separator > 1 && memcmp(text + separator, "=>", 2) == 0;
    const size_t name = skip_back(text, separator, is_arrow ? "\"'\\] " : "\"'\\");
    const bool is_cookie = ends_with(text, name, "cookie");
    if ((!is_cookie && !ends_with(text, name, "authorization")) ||
        (text[separator] == ',' && name == separator))
        return (struct muster_login){0};
    const bool is_line = text[name] == ':' && begins_line(text, name);
    const size_t opening = skip(text, size, separator + 1 + is_arrow, " \t");
    size_t begin = is_line ? opening : skip(text, size, opening, " \t[\"'\\");
    const size_t scheme = is_cookie ? 0 : muster_login_scheme(text + begin, size - begin);
    begin = skip(text, size, begin + scheme, "");
    const size_t word = muster_login_end(MUSTER_LOGIN_TOKEN, text, size, begin);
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
    if (!is_line && opening < size && text[opening] == '[' && (kind || is_cookie))
        kind = MUSTER_LOGIN_LIST;
    size_t end = muster_login_end(kind, text, size, begin);
    if (kind == MUSTER_LOGIN_LIST && end < size)
        end = begin + skip_back(text + begin, end - begin, " \"'\\");
    return (struct muster_login){kind, begin, end};
}

struct muster_login muster_login_find(const char *text, size_t size, size_t from)
{
    for (size_t at = from; at < size; at++) {
        if (text[at] != ':' && text[at] != '=' && text[at] != ',')
            continue;
        struct muster_login found;
        if (size - at > 3 && memcmp(text + at, "://", 3) == 0)
            found = find_password(text, size, at + 3);
        else if (size - at > 5 && memcmp(text + at, ":\\/\\/", 5) == 0)
            found = find_password(text, size, at + 5);
        else
            found = find_header(text, size, at);
        if (found.kind != MUSTER_LOGIN_NONE)
            return found;
    }
    return (struct muster_login){0};
}
