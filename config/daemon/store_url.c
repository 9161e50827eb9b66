/* SPDX-License-Identifier: Apache-2.0 */
/* Parses Redis addresses and URLs: see store_url.h. */
#include "config/daemon/store_url.h"

#include "core/base/text.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#define URL_MAX   32767 /* room for a password that is percent-encoded throughout */
#define PART_SIZE (MUSTER_STORE_TEXT_MAX + 1)
#define HINT      "; special characters in a password must be percent-encoded"

/* End a text at `at`, and return what follows. Null if `at` is null. */
static char *split(char *at)
{
    if (at)
        *at++ = '\0';
    return at;
}

static bool parse_u16(const char *text, uint16_t *ret)
{
    uint64_t number;
    if (muster_text_parse_u64(muster_text_bytes(text), &number) != 0 || number > UINT16_MAX)
        return false;
    *ret = (uint16_t)number;
    return true;
}

bool muster_store_address_parse(struct muster_store_place *place, const char *address,
                                uint16_t port)
{
    char text[PART_SIZE], *host = text, *number = NULL;
    if (snprintf(text, sizeof text, "%s", address) >= PART_SIZE)
        return false;
    if (text[0] == '[') {
        char *rest = split(strchr(++host, ']'));
        if (!rest || !host[0] || (rest[0] && rest[0] != ':'))
            return false;
        number = rest[0] ? rest + 1 : NULL;
    } else if (strchr(text, ':') == strrchr(text, ':')) { /* else IPv6 without a port */
        number = split(strchr(text, ':'));
    }
    memcpy(place->host, host, strlen(host) + 1);
    place->port = port;
    return !number || (parse_u16(number, &place->port) && place->port != 0);
}

static int hex_digit(char c)
{
    if (c >= '0' && c <= '9')
        return c - '0';
    const int lower = c | ('a' - 'A');
    return lower >= 'a' && lower <= 'f' ? lower - 'a' + 10 : -1;
}

static const char *decode(const char *from, char *to, size_t room)
{
    size_t size = 0;
    for (; *from; from++) {
        int byte = (unsigned char)*from;
        if (byte == '%') {
            if (hex_digit(from[1]) < 0 || hex_digit(from[2]) < 0)
                return "has a % without two hex digits; write %25 for a percent sign";
            byte = hex_digit(from[1]) * 16 + hex_digit(from[2]);
            from += 2;
        }
        if (byte == 0)
            return "contains %00, which is not supported";
        if (size == room - 1)
            return room == PART_SIZE ? "has a part that is longer than 255 bytes"
                                     : "has a password that is longer than 8192 bytes";
        to[size++] = (char)byte;
    }
    to[size] = '\0';
    return NULL;
}

static const char *parse_login(struct muster_live_store_config *s, char *login)
{
    const char *password = split(strchr(login, ':'));
    const char *error = decode(login, s->user, sizeof s->user);
    return error || !password ? error : decode(password, s->password, sizeof s->password);
}

static const char *parse_host(struct muster_live_store_config *s, const char *encoded)
{
    char text[PART_SIZE];
    const char *error = decode(encoded, text, sizeof text);
    if (error)
        return error;
    char *colon = strrchr(text, ':');
    const bool lacks_brackets = text[0] != '[' && colon != strchr(text, ':');
    if (colon && !colon[1]) /* an empty port means the default */
        *colon = '\0';
    if (lacks_brackets || strpbrk(text, "@/=, ") ||
        !muster_store_address_parse(&s->place[0], text, MUSTER_STORE_PORT))
        return "needs one host and port, such as redis-1:6379 or [::1]:6379" HINT;
    if (!s->place[0].host[0])
        (void)snprintf(s->place[0].host, PART_SIZE, "localhost");
    return NULL;
}

/* database: from the path, or null. */
static const char *parse_options(struct muster_live_store_config *s, char *query,
                                 const char *database)
{
    const char *error = NULL;
    uint16_t number = 0;
    for (char *next; query && query[0] && !error; query = next) {
        next = split(strchr(query, '&'));
        const char *value = split(strchr(query, '='));
        if (value && strcmp(query, "db") == 0) {
            error = database ? "gives the database twice" : NULL;
            database = value;
        } else if (value && strcmp(query, "password") == 0) {
            error = s->password[0] ? "gives the password twice"
                                   : decode(value, s->password, sizeof s->password);
        } else if (!value || strcmp(query, "protocol") != 0 || strcmp(value, "2") != 0) {
            error = "has a query parameter other than db, password and protocol=2" HINT;
        }
    }
    if (!error && database && !parse_u16(database, &number))
        return "needs a database number from 0 to 65535" HINT;
    s->database = number;
    return error;
}

static const char *parse_after_scheme(struct muster_live_store_config *s, char *text, bool is_unix)
{
    char *query = split(strchr(text, '?')), *path = split(strchr(text, '/'));
    const char *host = split(strrchr(text, '@'));
    if (path && strchr(path, '@') && text[0])
        return "has an @ in its path" HINT;
    const char *error = host ? parse_login(s, text) : NULL;
    if (error)
        return error;
    host = host ? host : text;
    path = path && path[0] ? path : NULL;
    if (is_unix && (host[0] || !path))
        return "needs an absolute path, as in unix:///run/redis.sock";
    if (is_unix)
        *--path = '/';
    error = is_unix ? decode(path, s->path, sizeof s->path) : parse_host(s, host);
    return error ? error : parse_options(s, query, is_unix ? NULL : path);
}

const char *muster_store_url_parse(struct muster_live_store_config *s, const char *url)
{
    char text[URL_MAX + 1];
    if (snprintf(text, sizeof text, "%s", url) > URL_MAX)
        return "is longer than 32767 bytes";
    if (strpbrk(text, "# \t\r\n"))
        return "contains a #, a space or a line break" HINT;
    char *slashes = split(strstr(text, "://"));
    const bool is_unix = strcasecmp(text, "unix") == 0;
    s->tls.on = strcasecmp(text, "rediss") == 0;
    if (!slashes || !(is_unix || s->tls.on || strcasecmp(text, "redis") == 0))
        return "must begin with redis://, rediss:// or unix://";
    s->places = 1;
    s->place[0].port = MUSTER_STORE_PORT;
    return parse_after_scheme(s, slashes + 2, is_unix);
}
