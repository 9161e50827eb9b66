/* SPDX-License-Identifier: Apache-2.0 */
/* Finds passwords in text: see secrets.h. */
#include "config/yaml/secrets.h"

#include "config/diagnostics.h"
#include "core/base/text.h"

#include <string.h>

#define DIGITS   "0123456789"
#define WORD     "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_-" DIGITS
#define BLANKS   " \t"
#define QUOTES   "\"'"
#define WORD_MAX 64

static bool is_one_of(const char *at, const char *end, const char *set)
{
    return at < end && *at && strchr(set, *at);
}

static const char *skip(const char *at, const char *end, const char *set)
{
    while (is_one_of(at, end, set))
        at++;
    return at;
}

static bool starts_with(const char *at, const char *end, const char *prefix)
{
    return (size_t)(end - at) >= strlen(prefix) && memcmp(at, prefix, strlen(prefix)) == 0;
}

/* ---- keys ---- */

static bool is_secret_key(const char *word)
{
    static const char *const whole[] = {"pass", "pwd", "auth", "authorization", "bearer", NULL};
    static const char *const parts[] = {"secret",  "token",  "credential", "passphrase",
                                        "api_key", "apikey", "private_key", NULL};
    for (const char *const *name = whole; *name; name++)
        if (strcmp(word, *name) == 0)
            return true;
    for (const char *const *name = parts; *name; name++)
        if (strstr(word, *name))
            return true;
    return muster_suggest(word, parts) != NULL;
}

/* Short names are common words, so they count only before ':' or '='. */
static bool names_password(const char *at, const char *end, bool is_key)
{
    static const char *const names[] = {"password", "requirepass", "masterauth", NULL};
    char word[WORD_MAX + 1] = "";
    for (size_t i = 0; i < WORD_MAX && at + i < end; i++)
        word[i] = (char)(at[i] >= 'A' && at[i] <= 'Z' ? at[i] - 'A' + 'a' : at[i]);
    if (strstr(word, "file"))
        return false;
    if (is_key && is_secret_key(word))
        return true;
    return strstr(word, "passw") || (strlen(word) > 6 && muster_suggest(word, names));
}

/* A password may contain commas and braces by mistake, so only the next key ends it. */
static const char *end_of_value(const char *at, const char *end)
{
    if (is_one_of(at, end, QUOTES)) {
        const char quote = *at++;
        while (at < end && *at != quote)
            at += *at == '\\' && at + 1 < end ? 2 : 1;
    }
    for (; at < end; at++)
        if (*at == ',' && starts_with(skip(skip(at + 1, end, BLANKS), end, WORD QUOTES), end, ": "))
            break;
    return at;
}

static bool is_bare_variable(const char *at, const char *end)
{
    at = skip(at, end, QUOTES);
    if (!starts_with(at, end, "${"))
        return false;
    at = skip(at + 2, end, WORD);
    if (!starts_with(at, end, "}"))
        return false;
    at = skip(at, end, "}]," QUOTES BLANKS);
    return at == end || starts_with(at - 1, end, " #");
}

static struct muster_secret find_value(const char *word, const char *word_end, const char *end)
{
    const char *separator = skip(word_end, end, QUOTES);
    if (!is_one_of(separator, end, ":=," BLANKS) ||
        !names_password(word, word_end, is_one_of(separator, end, ":=")))
        return (struct muster_secret){0};
    const char *value = skip(separator + 1, end, BLANKS), *value_end = end_of_value(value, end);
    return (struct muster_secret){is_bare_variable(value, value_end) ? NULL : value, value_end};
}

/* ---- URLs ---- */

/* What follows the colon in "redis://user:password@host" or "user:password@host". A message may
 * have cut the URL before its '@'; then only a port may follow the second colon. */
static struct muster_secret find_login(const char *colon, const char *end)
{
    const bool has_scheme = starts_with(colon, end, "://");
    const char *begin = colon + (has_scheme ? 3 : 1), *stop = begin, *at_sign = NULL;
    for (; stop < end && *stop != ' '; stop++)
        at_sign = *stop == '@' ? stop : at_sign;
    if (at_sign)
        return (struct muster_secret){begin, at_sign};
    const char *second = skip(begin, stop, WORD ".%");
    if (!has_scheme || !starts_with(second, stop, ":"))
        return (struct muster_secret){0};
    const char *rest = skip(second + 1, stop, DIGITS);
    const bool is_port = rest - second > 2 && rest - second <= 6 &&
                         (rest == stop || is_one_of(rest, stop, "/?,]}" QUOTES));
    return (struct muster_secret){is_port ? NULL : begin, end_of_value(stop, end)};
}

/* ---- both ---- */

struct muster_secret muster_secret_find(const char *at, const char *end)
{
    struct muster_secret found = {0};
    while (at < end && !found.begin) {
        const char *word_end = skip(at, end, WORD);
        if (word_end > at)
            found = find_value(at, word_end, end);
        else if (*at == ':')
            found = find_login(at, end);
        at = word_end > at ? word_end : at + 1;
    }
    return found;
}

/* The quote that is followed by punctuation, or else the end of the message. */
static const char *closing_quote(const char *at)
{
    while (*at && !(*at == '\'' && strchr(" ,;:?)", at[1])))
        at++;
    return at;
}

void muster_secrets_mask(const char *message, bool masks_all, char *to, size_t size)
{
    struct muster_text t = muster_text_in(to, size);
    const char *copied = message;
    for (const char *at = message; (at = strchr(at, '\'')) != NULL;) {
        const bool opens = at == message || at[-1] == ' ';
        const char *end = closing_quote(++at);
        if (!opens)
            continue;
        /* One or two characters are syntax that the message explains, such as ',' or '${'. */
        const char *secret = masks_all && end - at > 2 ? at : muster_secret_find(at, end).begin;
        if (secret && secret < end) {
            muster_text_add_bytes(&t, (struct muster_bytes){(const uint8_t *)copied,
                                                            (size_t)(secret - copied)});
            muster_text_add(&t, MUSTER_SECRET_MASK);
            copied = end;
        }
        at = end + (*end != 0);
    }
    muster_text_add(&t, copied);
}
