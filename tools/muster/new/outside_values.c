/* SPDX-License-Identifier: Apache-2.0 */
/* See outside_values.h. */
#include "tools/muster/new/outside_values.h"

#include "config/yaml/path_beside.h"
#include "sim/os/external_tool.h"
#include "sim/scenario/stored/credentials.h"

#include <arpa/inet.h>
#include <string.h>
#include <unistd.h>

#define DIGITS        "0123456789"
#define SHORT_MAX     2 /* characters, which cannot hold a credential */
#define AMOUNT_DIGITS 5 /* of a port, or before a unit */
#define NUMBER_DIGITS 12
#define SCHEME_MAX    24

static const char common_words[] =
    " true false yes off none null auto always never enable enabled disable disabled require "
    "prefer trace debug info notice warn warning error fatal json text development staging "
    "production tcp udp http https utf8 health healthz ready readyz status metrics majority "
    "primary primaryPreferred secondary secondaryPreferred nearest local linearizable snapshot ";

static const char units[] = " ns us ms s m h d % k kb kib mb mib g gb gib ";

/* The last word of a name whose number is no credential. */
static const char quantities[] =
    " PORT PGPORT UID GID PUID PGID TIMEOUT INTERVAL DELAY WAIT PERIOD TTL MS SECONDS SECS MINUTES "
    "SIZE LENGTH BYTES KB MB COUNT LIMIT MAX MIN RATE RETRIES CONNECTIONS THREADS WORKERS ";

/* In capitals only: `user` and `path` are ordinary names. */
static const char standard_variables[] =
    " USER LOGNAME HOME HOSTNAME PATH SHELL TERM LANG LANGUAGE LC_ALL TZ COMPOSE_PROJECT_NAME ";

/* Whether `size` bytes are a word of a list such as " a b ", in any case. */
static bool is_listed(const char *word, size_t size, const char *list)
{
    for (const char *at = list; (at = strchr(at, ' '));)
        if (strcspn(++at, " ") == size && size > 0 && strncasecmp(at, word, size) == 0)
            return true;
    return false;
}

static bool is_plain_word(const char *word, size_t size)
{
    return size <= SHORT_MAX || is_listed(word, size, common_words);
}

static bool is_number(const char *value)
{
    return value[0] && !value[strspn(value, DIGITS)];
}

static bool names_quantity(const char *name)
{
    const char *last = strrchr(name, '_') ? strrchr(name, '_') + 1 : name;
    return is_listed(last, strlen(last), quantities);
}

/* Such as 0.75 and v1.22.3. */
static bool is_version(const char *at)
{
    at += *at == 'v';
    for (int part = 0; part < 3; part++) {
        const size_t size = strspn(at, DIGITS);
        if (size == 0 || size > SHORT_MAX || at[size] != '.')
            return size > 0 && size <= SHORT_MAX && !at[size];
        at += size + 1;
    }
    return false;
}

/* Such as 512m, 1.5s and 1m30s. */
static bool is_amount(const char *at)
{
    for (int part = 0; part < 2 && *at; part++) {
        const size_t digits = strspn(at, DIGITS "."), unit = strcspn(at + digits, DIGITS);
        if (digits == 0 || digits > AMOUNT_DIGITS || !is_listed(at + digits, unit, units))
            return false;
        at += digits + unit;
    }
    return !*at;
}

static bool is_host(const char *host, size_t size, const char *hosts)
{
    char text[INET_ADDRSTRLEN] = "";
    struct in_addr address;
    if (size < sizeof text)
        memcpy(text, host, size);
    return size <= SHORT_MAX || is_listed(host, size, hosts) ||
           is_listed(host, size, " localhost [::] [::1] ") ||
           inet_pton(AF_INET, text, &address) == 1;
}

/* What follows "[SCHEME://]HOST[:PORT][/WORD]", or null if it does not start so. */
static const char *skip_address(const char *at, const char *hosts)
{
    at += muster_new_scheme_size(at);
    const size_t host = *at == '[' && strchr(at, ']') ? strcspn(at, "]") + 1 : strcspn(at, ":/,");
    if (!is_host(at, host, hosts))
        return NULL;
    at += host;
    if (*at == ':' && strspn(at + 1, DIGITS) <= AMOUNT_DIGITS)
        at += 1 + strspn(at + 1, DIGITS);
    if (*at == '/' && is_plain_word(at + 1, strcspn(at + 1, ",")))
        at += strcspn(at, ",");
    return at;
}

static bool is_address_list(const char *at, const char *hosts)
{
    while ((at = skip_address(at, hosts)) && *at == ',')
        at++;
    return at && !*at;
}

bool muster_new_is_harmless(const char *name, const char *value, const char *hosts)
{
    if (is_plain_word(value, strlen(value)) ||
        (is_listed(name, strlen(name), standard_variables) && strstr(standard_variables, name)))
        return true;
    if (strcmp(name, "NODE_OPTIONS") == 0) /* none of which takes a credential, except in a URL */
        return !strstr(value, "//") && !strstr(value, "data:") && !strchr(value, '$');
    if (is_number(value))
        return strlen(value) <= NUMBER_DIGITS && names_quantity(name);
    /* Without a slash, a password might be the name of a file by accident. */
    return is_version(value) || is_amount(value) || is_address_list(value, hosts) ||
           (strchr(value, '/') && access(value, F_OK) == 0);
}

bool muster_new_is_harmless_option(const char *name, const char *value)
{
    return !muster_names_credential(name) && (muster_new_is_harmless("", value, "") ||
                                              (is_number(value) && strlen(value) <= AMOUNT_DIGITS));
}

size_t muster_new_scheme_size(const char *value)
{
    const char *end = strstr(value, "://");
    const size_t size = end ? (size_t)(end - value) : 0;
    const size_t prefix = strncmp(value, "jdbc:", strlen("jdbc:")) == 0 ? strlen("jdbc:") : 0;
    const bool is_scheme =
        size > prefix && size <= SCHEME_MAX &&
        prefix + strspn(value + prefix, "abcdefghijklmnopqrstuvwxyz+" DIGITS) == size;
    return is_scheme ? size + strlen("://") : 0;
}

const char *muster_new_placeholder(const char *value, const char *word, struct muster_memory *m)
{
    if (is_number(value))
        return strlen(value) <= AMOUNT_DIGITS ? "1000" : "10000000";
    const size_t kept = value[0] == '/' ? 1 : muster_new_scheme_size(value);
    return muster_tool_format(m, "%.*s%s", (int)kept, value, word);
}

const char *muster_new_placeholder_advice(const char *path, struct muster_memory *m)
{
    return muster_tool_format(m,
                              "Edit placeholders under `env`. To keep a real credential out of "
                              "this file, run one that has `{include: %s, "
                              "env: {NAME: 'VALUE'}}`; see `muster docs secrets`.",
                              strcmp(path, "-") == 0 ? "FILE" : muster_path_name(path));
}
