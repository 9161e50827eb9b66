/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps secrets out of a converted scenario. Compose has already substituted them, so they are
 * found by value. Replacing every occurrence by one variable keeps clients and servers in step. */
#include "tools/muster/new/compose.h"

#include <ctype.h>

#define DISTINCTIVE   10 /* a shorter value counts only as a whole word */
#define UNRELATED_MIN 6  /* a shorter value of an unrelated variable would match by accident */

static const char *identifier(struct compose *c, const char *name)
{
    char *text = TEXT(c, "%s%.48s", isalpha((unsigned char)name[0]) ? "" : "_", name);
    for (char *at = text; *at; at++)
        *at = isalnum((unsigned char)*at) ? (char)toupper((unsigned char)*at) : '_';
    return text;
}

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
    return compose_is_one_of(c, last, " PASS PW PWD TOKEN KEY APIKEY COOKIE AUTH SALT ");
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

/* A password such as "postgres" is no secret, and replacing that word would break other things. */
static bool is_public(struct compose *c, const char *value)
{
    const char *name, *key;
    json_t *service, *other;
    if (!value[0] || compose_occurs(c->source, value) ||
        compose_is_one_of(c, value, " 0 1 yes no true false on off none root admin user "))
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

static struct compose_secret *find_secret(const struct compose *c, const char *name)
{
    struct compose_secret *s = c->secrets;
    while (s && strcmp(s->name, name) != 0)
        s = s->next;
    return s;
}

/* The list has the longest value first, because one may contain another. */
static struct compose_secret *add_secret(struct compose *c, const char *name, const char *value)
{
    struct compose_secret **at = &c->secrets, *s = muster_memory_take(&c->memory, sizeof *s);
    for (; *at && strlen((*at)->value) >= strlen(value); at = &(*at)->next)
        if (value[0] && strcmp((*at)->value, value) == 0)
            return *at;
    *s = (struct compose_secret){.next = *at, .name = name, .value = value};
    for (int count = 2; find_secret(c, s->name); count++)
        s->name = TEXT(c, "%s_%d", name, count);
    return *at = s;
}

static void add_password(struct compose *c, const char *name, const char *start, size_t size)
{
    const char *value = TEXT(c, "%.*s", (int)size, start);
    if (!is_public(c, value))
        add_secret(c, TEXT(c, "%s_PASSWORD", identifier(c, name)), value);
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

void compose_consider(struct compose *c, const char *assignment)
{
    char *name = TEXT(c, "%s", assignment), *value = strchr(name, '=');
    if (!value)
        return;
    *value++ = 0;
    const bool is_file = value[0] == '/' && strchr(value, '.'); /* such as TLS_KEY */
    if (is_secret_name(c, name) && !is_file && !is_public(c, value))
        add_secret(c, identifier(c, name), value);
    else
        find_passwords(c, name, value);
}

void compose_consider_outside(struct compose *c, const char *name, const char *value)
{
    if (strstr(c->source, name) || strlen(value) >= UNRELATED_MIN)
        compose_consider(c, TEXT(c, "%s=%s", name, value));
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
    for (const char *at = text; *at;) {
        struct compose_secret *s = c->secrets;
        while (s && !occurs_at(text, at, s->value))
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
