/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps secrets out of a converted scenario. Compose has already substituted them, so they are
 * found by value. Replacing every occurrence by one variable keeps clients and servers in step. */
#include "tools/muster/new/compose.h"

#include "tools/muster/new/outside_values.h"

#include <ctype.h>
#include <unistd.h>

#define DISTINCTIVE   10 /* a shorter value counts only as a whole word */
#define UNRELATED_MIN 6  /* a shorter value of an unrelated variable would match by accident */
#define PIN_MIN       4  /* … unless it has this length, and a digit */
#define WORD_MIN      3  /* a shorter word is in any file */

static const char *identifier(struct compose *c, const char *name)
{
    char *text = TEXT(c, "%s%.48s", isalpha((unsigned char)name[0]) ? "" : "_", name);
    for (char *at = text; *at; at++)
        *at = isalnum((unsigned char)*at) ? (char)toupper((unsigned char)*at) : '_';
    return text;
}

static bool is_word_character(char c)
{
    return isalnum((unsigned char)c) || c == '_';
}

/* mysql takes its password as -pVALUE. */
static bool occurs_at(const char *text, const char *at, const char *value)
{
    const size_t size = strlen(value);
    const bool starts_word = at == text || !is_word_character(at[-1]) ||
                             (at - text >= 2 && strncmp(at - 2, "-p", 2) == 0);
    return size > 0 && strncmp(at, value, size) == 0 &&
           (size >= DISTINCTIVE || (starts_word && !is_word_character(at[size])));
}

bool compose_occurs(const char *text, const char *value)
{
    for (const char *at = text; (at = strstr(at, value)); at++)
        if (occurs_at(text, at, value))
            return true;
    return false;
}

static bool secret_is_at(const struct compose_secret *s, const char *text, const char *at)
{
    return s->is_distinctive ? strncmp(at, s->value, strlen(s->value)) == 0
                             : occurs_at(text, at, s->value);
}

static const struct compose_text_list *prepend(struct compose *c, const char *text,
                                               const struct compose_text_list *next)
{
    struct compose_text_list *item = muster_memory_take(&c->memory, sizeof *item);
    *item = (struct compose_text_list){next, text};
    return item;
}

static struct compose_secret *find_secret(const struct compose *c, const char *name)
{
    struct compose_secret *s = c->secrets;
    while (s && strcmp(s->name, name) != 0)
        s = s->next;
    return s;
}

static bool may_be_pin(const char *value)
{
    return strlen(value) >= PIN_MIN && strpbrk(value, "0123456789");
}

/* Whether the value can hardly be in a string unless Compose has put it there. */
static bool is_distinctive(const struct compose *c, const char *value)
{
    return (c->source[0] ? strlen(value) >= WORD_MIN : may_be_pin(value)) &&
           !strstr(c->source, value);
}

/* The list has the longest value first, because one may contain another. */
static struct compose_secret *add_secret(struct compose *c, const char *name, const char *value)
{
    struct compose_secret **at = &c->secrets, *s = muster_memory_take(&c->memory, sizeof *s);
    for (; *at && strlen((*at)->value) >= strlen(value); at = &(*at)->next)
        if (value[0] && strcmp((*at)->value, value) == 0)
            return *at;
    *s = (struct compose_secret){.next = *at, .name = name, .value = value};
    s->is_distinctive = is_distinctive(c, value);
    for (int count = 2; find_secret(c, s->name); count++)
        s->name = TEXT(c, "%s_%d", name, count);
    return *at = s;
}

/* ---- values from outside the Compose file ---- */

/* Whether a string in `json` has the value. A path of the host is written only if it exists. */
static bool has_value(struct compose *c, json_t *json, const char *value)
{
    const char *text = json_string_value(json), *key;
    json_t *child;
    size_t i;
    if (text)
        return is_distinctive(c, value) ? strstr(text, value) != NULL : compose_occurs(text, value);
    json_array_foreach (json, i, child)
        if (has_value(c, child, value))
            return true;
    json_object_foreach (json, key, child) {
        const char *path = strcmp(key, "source") == 0 ? compose_string(json, key) : "";
        if (strcmp(key, "type") != 0 && !(path[0] == '/' && access(path, F_OK) == 0) &&
            has_value(c, child, value))
            return true;
    }
    return false;
}

/* No placeholder can stand for the name of an image, host, user or mount. */
static bool is_in_name(struct compose *c, const char *value)
{
    const char *name, *key;
    json_t *service, *field;
    json_object_foreach (json_object_get(c->project, "services"), name, service)
        json_object_foreach (service, key, field)
            if (compose_is_one_of(c, key, " image hostname domainname container_name networks "
                                          "links user working_dir volumes tmpfs ") &&
                has_value(c, field, value))
                return true;
    return false;
}

static bool is_harmless(struct compose *c, const char *name, const char *value)
{
    const char *hosts = " ", *key;
    json_t *service;
    json_object_foreach (json_object_get(c->project, "services"), key, service)
        hosts = TEXT(c, "%s%s %s %s ", hosts, key, compose_string(service, "hostname"),
                     compose_string(service, "container_name"));
    return muster_new_is_harmless(name, value, hosts) || compose_occurs(c->source, value);
}

static void withhold(struct compose *c, const char *name, const char *value)
{
    if (is_harmless(c, name, value))
        return;
    if (!is_in_name(c, value)) {
        add_secret(c, identifier(c, name), value);
        return;
    }
    for (const struct compose_text_list *seen = c->in_names; seen; seen = seen->next)
        if (strcmp(seen->text, name) == 0)
            return;
    c->in_names = prepend(c, TEXT(c, "%s", name), c->in_names);
}

/* A URL of one of the services must still lead there, so each of its parts is judged alone.
 * Returns false for any other value. */
static bool withhold_parts(struct compose *c, const char *name, const char *value)
{
    const size_t scheme = muster_new_scheme_size(value);
    char *query = TEXT(c, "%s", value + scheme), *path = strsep(&query, "?");
    char *login = strsep(&path, "/"), *host = strrchr(login, '@');
    const char *address = host ? host + 1 : login;
    if (scheme == 0 || !address[0] || !is_harmless(c, "", address) || (path && strchr(path, '@')))
        return false;
    if (host) {
        *host = 0;
        withhold(c, TEXT(c, "%s_USER", name), strsep(&login, ":"));
        withhold(c, TEXT(c, "%s_PASSWORD", name), login ? login : "");
    }
    withhold(c, TEXT(c, "%s_PATH", name), path ? path : "");
    for (const char *item; (item = strsep(&query, "&"));) {
        const size_t key = strspn(item, "abcdefghijklmnopqrstuvwxyz_");
        const bool has_key = item[key] == '=' && !strchr("=", item[key + 1]);
        withhold(c, has_key ? TEXT(c, "%s_%.*s", name, (int)key, item) : name,
                 has_key ? item + key + 1 : item);
    }
    return true;
}

/* A path in a volume must still lead into it. Returns its rest, or all of any other value. */
static const char *below_mount(const struct compose *c, const char *value)
{
    const char *rest = value, *name;
    json_t *service, *volume;
    size_t i;
    json_object_foreach (json_object_get(c->project, "services"), name, service) {
        json_array_foreach (json_object_get(service, "volumes"), i, volume) {
            const char *target = compose_string(volume, "target");
            const size_t size = strlen(target);
            if (size > 0 && strncmp(value, target, size) == 0 && value[size] == '/' &&
                value + size >= rest)
                rest = value + size + 1;
        }
    }
    return rest;
}

static void consider_value(struct compose *c, const char *name, const char *value)
{
    if (!is_harmless(c, name, value) && !withhold_parts(c, name, value))
        withhold(c, name, below_mount(c, value));
}

static bool is_used(struct compose *c, const char *name)
{
    const char *key;
    json_t *owner;
    json_object_foreach (json_object_get(c->project, "services"), key, owner)
        if (json_object_get(json_object_get(owner, "environment"), name))
            return true;
    return compose_occurs(c->source, name);
}

void compose_consider_outside(struct compose *c, const char *name, const char *value)
{
    if (is_used(c, name)) {
        c->substituted = prepend(c, value, c->substituted);
        consider_value(c, name, value);
    } else if ((strlen(value) >= UNRELATED_MIN || may_be_pin(value)) && !is_in_name(c, value)) {
        consider_value(c, name, value);
    }
}

/* The size of the longest known value at `at`, or 0. */
static size_t known_size(const struct compose *c, const char *text, const char *at)
{
    const struct compose_secret *s = c->secrets;
    while (s && !secret_is_at(s, text, at))
        s = s->next;
    size_t size = s ? strlen(s->value) : 0;
    for (const struct compose_text_list *one = c->substituted; one; one = one->next)
        if (strlen(one->text) > size && strncmp(at, one->text, strlen(one->text)) == 0)
            size = strlen(one->text);
    return size;
}

/* Whether each word comes from the Compose file or from a variable that has been considered. Others
 * come from a file that only Compose has read, such as an env_file. */
static bool is_accounted_for(struct compose *c, const char *text)
{
    for (const char *word = text, *at = text;;) {
        const size_t known = *at ? known_size(c, text, at) : 0;
        if (known == 0 && (isalnum((unsigned char)*at) || (unsigned char)*at > '~')) {
            at++;
            continue;
        }
        if (at - word >= WORD_MIN && !strstr(c->source, TEXT(c, "%.*s", (int)(at - word), word)))
            return false;
        if (!*at)
            return true;
        word = at += known ? known : 1;
    }
}

/* ---- JSON alone does not say where a value came from, so names must tell ---- */

static const char *last_word(const char *name)
{
    const char *at = strchr(name, 0);
    while (at > name && isalnum((unsigned char)at[-1]))
        at--;
    return at;
}

static bool is_secret_name(struct compose *c, const char *name)
{
    static const char *const parts[] = {"PASSW", "PASSPHRASE", "SECRET", "CREDENTIAL", NULL};
    const char *last = last_word(name);
    const char *key;
    json_t *secret;
    json_object_foreach (json_object_get(c->project, "secrets"), key, secret)
        if (strcmp(compose_string(secret, "environment"), name) == 0)
            return true;
    if (strcmp(name, "PWD") == 0 ||
        compose_is_one_of(c, last, " FILE PATH DIR URL METHOD ENCRYPTION LENGTH TTL NAME "))
        return false;
    for (const char *const *part = parts; *part; part++)
        if (strcasestr(name, *part))
            return true;
    return compose_is_one_of(c, last, " PASS PW PWD PIN TOKEN KEY APIKEY COOKIE AUTH SALT ");
}

/* A password such as "postgres" is no secret, and replacing that word would break other things. */
static bool is_public(struct compose *c, const char *value)
{
    const char *name, *key;
    json_t *service, *other;
    if (compose_is_one_of(c, value, " root admin user "))
        return true;
    json_object_foreach (json_object_get(c->project, "services"), name, service) {
        if (compose_occurs(name, value) || compose_occurs(compose_string(service, "image"), value))
            return true;
        json_object_foreach (json_object_get(service, "environment"), key, other)
            if (strcmp(compose_unescape(c, json_string_value(other)), value) == 0 &&
                compose_is_one_of(c, last_word(key), " USER USERNAME PGUSER NAME DB DATABASE "))
                return true;
    }
    return false;
}

/* Such as a webhook, whose path is its credential. */
static bool is_foreign_url(struct compose *c, const char *value)
{
    const char *host = value + muster_new_scheme_size(value), *path = host + strcspn(host, "/?");
    return host > value && path[0] && path[1] && memchr(host, '.', (size_t)(path - host)) &&
           !memchr(host, '@', (size_t)(path - host)) &&
           !is_harmless(c, "", TEXT(c, "%.*s", (int)(path - host), host));
}

static void add_password(struct compose *c, const char *name, const char *start, size_t size)
{
    const char *value = TEXT(c, "%.*s", (int)size, start);
    if (!is_public(c, value))
        withhold(c, TEXT(c, "%s_PASSWORD", name), value);
}

/* "USER:PASSWORD", up to `end`, which may be null. */
static void add_login(struct compose *c, const char *name, const char *start, const char *end)
{
    const char *colon = end ? memchr(start, ':', (size_t)(end - start)) : NULL;
    if (colon)
        add_password(c, name, colon + 1, (size_t)(end - colon - 1));
}

static void find_passwords(struct compose *c, const char *name, const char *value)
{
    for (const char *at = value; (at = strstr(at, "://"));) {
        at += strlen("://");
        size_t size = strcspn(at, "/ ,");
        while (size > 0 && at[size - 1] != '@')
            size--;
        add_login(c, name, at, size > 0 ? at + size - 1 : NULL);
    }
    if (!strstr(value, "://")) /* as for Go's MySQL driver */
        add_login(c, name, value, strstr(value, "@tcp("));
    for (const char *at = value; (at = strcasestr(at, "password="));) {
        at += strlen("password=");
        const char *quote = *at == '"' || *at == '\'' ? TEXT(c, "%c", *at++) : NULL;
        add_password(c, name, at, strcspn(at, quote ? quote : " ;&\n"));
    }
}

static void guess_secrets(struct compose *c, const char *name, const char *value)
{
    const bool is_file = value[0] == '/' && strchr(value, '.'); /* such as TLS_KEY */
    if ((is_secret_name(c, name) && !is_file && !is_public(c, value)) || is_foreign_url(c, value))
        withhold(c, name, value);
    else
        find_passwords(c, name, value);
}

/* ---- reading values, and writing them ---- */

void compose_consider(struct compose *c, const char *name, const char *value)
{
    if (!c->source[0])
        guess_secrets(c, name, value);
    else if (!compose_occurs(c->source, name) || !is_accounted_for(c, value))
        consider_value(c, name, value);
    else
        return;
    c->substituted = prepend(c, value, c->substituted);
}

/* Decode a quoted value in place; it may span lines. Returns what follows it. */
static char *unquote(char *value)
{
    static const char escapes[] = "nrt\\$", meanings[] = "\n\r\t\\$";
    const char quote = *value;
    char *at = value + 1;
    for (; *at && *at != quote; at++) {
        const char *escape = quote == '"' && *at == '\\' && at[1] ? strchr(escapes, at[1]) : NULL;
        at += escape || (*at == '\\' && at[1] == quote) ||
              (quote == '"' && *at == '$' && at[1] == '$');
        *value++ = *(escape ? meanings + (escape - escapes) : at);
    }
    *value = 0;
    return at + (*at != 0);
}

void compose_consider_env_file(struct compose *c, const char *text)
{
    for (char *at = TEXT(c, "%s", text); at;) {
        at += strspn(at, " \t");
        at += strncmp(at, "export ", strlen("export ")) == 0 ? strlen("export ") : 0;
        at += strspn(at, " \t");
        const char *name = TEXT(c, "%.*s", (int)strcspn(at, "=:# \t\r\n"), at);
        at += strlen(name);
        at += strspn(at, " \t");
        if (*at != '=' && *at != ':') {
            strsep(&at, "\r\n");
            continue;
        }
        char *value = at += 1 + strspn(at + 1, " \t");
        if (*value == '"' || *value == '\'') {
            at = unquote(value);
            compose_consider_outside(c, name, value);
            continue;
        }
        char *end = strstr(strsep(&at, "\r\n"), " #");
        end = end ? end : strchr(value, 0);
        while (end > value && isblank((unsigned char)end[-1]))
            end--;
        *end = 0;
        compose_consider_outside(c, name, compose_unescape(c, value));
    }
}

const char *compose_reference(struct compose *c, const char *name)
{
    struct compose_secret *s = find_secret(c, identifier(c, name));
    s = s ? s : add_secret(c, identifier(c, name), "");
    s->is_used = true;
    return TEXT(c, "${%s}", s->name);
}

const char *compose_unescape(struct compose *c, const char *text)
{
    char *plain = TEXT(c, "%s", text ? text : ""), *to = plain;
    for (const char *at = plain; *at; at++) {
        at += at[0] == '$' && at[1] == '$';
        *to++ = *at;
    }
    *to = 0;
    return plain;
}

const char *compose_text(struct compose *c, const char *text)
{
    const char *done = "", *rest = text = compose_unescape(c, text);
    if (c->source[0] && !is_accounted_for(c, text))
        consider_value(c, "VALUE", text);
    for (const char *at = text; *at;) {
        struct compose_secret *s = c->secrets;
        while (s && !secret_is_at(s, text, at))
            s = s->next;
        if (!s && strncmp(at, "${", 2) != 0) {
            at++;
            continue;
        }
        done = TEXT(c, "%s%.*s%s", done, (int)(at - rest), rest,
                    s ? TEXT(c, "${%s}", s->name) : "$${");
        rest = at += strlen(s ? s->value : "${");
        if (s)
            s->is_used = true;
    }
    return TEXT(c, "%s%s", done, rest);
}
