/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps secrets out of a converted scenario. Compose has already substituted them, so they are
 * found by value. Replacing every occurrence by one variable keeps clients and servers in step. */
#include "tools/muster/new/compose.h"

#include "sim/scenario/env_file.h"
#include "sim/scenario/stored/credentials.h"
#include "tools/muster/new/outside_values.h"

#include <ctype.h>
#include <unistd.h>

#define DISTINCTIVE   10 /* a shorter value counts only as a whole word */
#define UNRELATED_MIN 6  /* a shorter value of an unrelated variable would match by accident */
#define PIN_MIN       4  /* … unless it has this length, and a digit */
#define WORD_MIN      3  /* a shorter word is in any file */
#define LOWER_CASE    "abcdefghijklmnopqrstuvwxyz"

/* Of several variables with one value, the highest names the placeholder. */
enum rank { PART, VARIABLE, USED_VARIABLE };

struct origin {
    const char *variable;
    const char *suffix; /* names a part of its value; null for all of it */
    enum rank rank;
};

static bool is_secret_name(struct compose *c, const char *name);

static struct origin part_of(const char *variable, const char *suffix)
{
    return (struct origin){variable, suffix, PART};
}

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
    for (const char *at = text; value[0] && (at = strstr(at, value)); at++)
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

static const char *unique_name(struct compose *c, const char *name)
{
    const char *unique = name;
    for (int count = 2; find_secret(c, unique); count++)
        unique = TEXT(c, "%s_%d", name, count);
    return unique;
}

/* An invented name yields to that of a variable, unless it has been written. */
static void name_secret(struct compose *c, struct compose_secret *s, struct origin from)
{
    const char *name = identifier(c, from.suffix ? TEXT(c, "%.36s_%s", from.variable, from.suffix)
                                                 : from.variable);
    s->name = "";
    struct compose_secret *other = find_secret(c, name);
    if (other && !other->is_used && other->rank < (int)from.rank)
        other->name = unique_name(c, name);
    s->name = unique_name(c, name);
    s->whole = from.suffix ? from.variable : NULL;
    s->rank = (int)from.rank;
}

/* The list has the longest value first, because one may contain another. */
static struct compose_secret *add_secret(struct compose *c, struct origin from, const char *value)
{
    struct compose_secret **at = &c->secrets, *s = muster_memory_take(&c->memory, sizeof *s);
    for (; *at && strlen((*at)->value) >= strlen(value); at = &(*at)->next) {
        if (!value[0] || strcmp((*at)->value, value) != 0)
            continue;
        if (!(*at)->is_used && (*at)->rank < (int)from.rank)
            name_secret(c, *at, from);
        return *at;
    }
    *s = (struct compose_secret){.next = *at, .value = value};
    s->is_distinctive = is_distinctive(c, value);
    name_secret(c, s, from);
    return *at = s;
}

static void note_copy(struct compose *c, const char *variable, const char *reason)
{
    const char *note = TEXT(c, "The value of %s is copied, because %s.", variable, reason);
    for (const struct compose_text_list *seen = c->copied; seen; seen = seen->next)
        if (strcmp(seen->text, note) == 0)
            return;
    c->copied = prepend(c, note, c->copied);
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

/* As " a b ". */
static const char *host_names(struct compose *c)
{
    const char *hosts = " ", *key;
    json_t *service;
    json_object_foreach (json_object_get(c->project, "services"), key, service)
        hosts = TEXT(c, "%s%s %s %s ", hosts, key, compose_string(service, "hostname"),
                     compose_string(service, "container_name"));
    return hosts;
}

/* A default, as in ${NAME:-value}, is no secret. */
static bool is_harmless(struct compose *c, const char *name, const char *value)
{
    return muster_new_is_harmless(name, value, host_names(c)) ||
           strstr(c->source, TEXT(c, "${%s:-%s}", name, value)) ||
           strstr(c->source, TEXT(c, "${%s-%s}", name, value));
}

static bool is_known_address(struct compose *c, const char *address)
{
    return is_harmless(c, "", address) || compose_occurs(c->source, address);
}

/* Such as "postgres", which may also be a program or a scheme. */
static bool is_ordinary_word(const char *value)
{
    return !value[strspn(value, LOWER_CASE)];
}

/* If a name has such a value, the name stays, and other occurrences are still replaced. */
static bool is_credential(struct compose *c, const char *name, const char *value)
{
    const bool has_sign = is_secret_name(c, name) || (compose_occurs(c->source, value) &&
                                                      may_be_pin(value));
    return has_sign && !is_ordinary_word(value) && !strchr(value, '/') &&
           !compose_occurs(host_names(c), value);
}

static void withhold(struct compose *c, struct origin from, const char *value)
{
    const char *name = from.suffix ? TEXT(c, "%s_%s", from.variable, from.suffix) : from.variable;
    if (is_harmless(c, name, value))
        return;
    const bool is_written = compose_occurs(c->source, value);
    if (is_credential(c, name, value) || !(is_written || is_in_name(c, value)))
        add_secret(c, from, value);
    else if (!is_written)
        note_copy(c, from.variable, "a name or path needs it");
    else if (!from.suffix || is_secret_name(c, name))
        note_copy(c, name, "the Compose file has it, too");
}

/* A URL of one of the services must still lead there, so each of its parts is judged alone.
 * Returns false for any other value. */
static bool withhold_parts(struct compose *c, const char *name, const char *value)
{
    const size_t scheme = muster_new_scheme_size(value);
    char *query = TEXT(c, "%s", value + scheme), *path = strsep(&query, "?");
    char *login = strsep(&path, "/"), *host = strrchr(login, '@');
    const char *address = host ? host + 1 : login;
    if (scheme == 0 || !address[0] || !is_known_address(c, address) ||
        (path && strchr(path, '@')))
        return false;
    if (host) {
        *host = 0;
        withhold(c, part_of(name, "USER"), strsep(&login, ":"));
        withhold(c, part_of(name, "PASSWORD"), login ? login : "");
    }
    withhold(c, part_of(name, "PATH"), path ? path : "");
    for (const char *item; (item = strsep(&query, "&"));) {
        const size_t key = strspn(item, "abcdefghijklmnopqrstuvwxyz_");
        const bool has_key = item[key] == '=' && !strchr("=", item[key + 1]);
        withhold(c, part_of(name, has_key ? TEXT(c, "%.*s", (int)key, item) : "QUERY"),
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

static void consider_value(struct compose *c, struct origin from, const char *value)
{
    if (is_harmless(c, from.variable, value) ||
        (!compose_occurs(c->source, value) && withhold_parts(c, from.variable, value)))
        return;
    const char *rest = compose_occurs(c->source, value) ? value : below_mount(c, value);
    withhold(c, rest == value ? from : part_of(from.variable, "SUBPATH"), rest);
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

/* Whether a match with a variable that the project does not seem to use is unlikely to be an
 * accident. The JSON does not show which variables a command uses. */
static bool is_telling(struct compose *c, const char *name, const char *value)
{
    if (compose_occurs(c->source, value) ||
        (is_in_name(c, value) && !is_credential(c, name, value)))
        return false;
    return strlen(value) >= UNRELATED_MIN || may_be_pin(value) ||
           (!c->source[0] && (!is_ordinary_word(value) || is_secret_name(c, name)));
}

void compose_consider_outside(struct compose *c, const char *name, const char *value)
{
    if (is_used(c, name)) {
        c->substituted = prepend(c, value, c->substituted);
        consider_value(c, (struct origin){name, .rank = USED_VARIABLE}, value);
    } else if (value[0] && is_telling(c, name, value)) {
        consider_value(c, (struct origin){name, .rank = VARIABLE}, value);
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

static bool is_secret_name(struct compose *c, const char *name)
{
    const char *key;
    json_t *secret;
    json_object_foreach (json_object_get(c->project, "secrets"), key, secret)
        if (strcmp(compose_string(secret, "environment"), name) == 0)
            return true;
    return muster_names_credential(name);
}

/* ---- reading values, and writing them ---- */

void compose_consider(struct compose *c, const char *name, const char *value)
{
    if (compose_secret_in_name(c, name, value))
        return;
    /* JSON alone does not say where a value came from, so any may be from outside. */
    if (compose_occurs(c->source, name) && is_accounted_for(c, value))
        return;
    consider_value(c, (struct origin){name, .rank = VARIABLE}, value);
    c->substituted = prepend(c, value, c->substituted);
}

const char *compose_reference(struct compose *c, const char *name)
{
    struct compose_secret *s = find_secret(c, identifier(c, name));
    s = s ? s : add_secret(c, (struct origin){name, .rank = VARIABLE}, "");
    s->is_used = true;
    return TEXT(c, "${%s}", s->name);
}

const char *compose_part_reference(struct compose *c, const char *whole, const char *suffix,
                                   const char *value)
{
    /* An ordinary or short word is secret only in this place. */
    const bool is_local = !may_be_pin(value) && strlen(value) < DISTINCTIVE;
    struct compose_secret *s = c->secrets;
    while (s && strcmp(s->value, value) != 0)
        s = s->next;
    s = s ? s : find_secret(c, identifier(c, TEXT(c, "%.36s_%s", whole, suffix)));
    s = s ? s : add_secret(c, part_of(whole, suffix), is_local ? "" : value);
    return compose_reference(c, s->name);
}

const char *compose_secret_in_name(struct compose *c, const char *name, const char *value)
{
    /* Compose ends the name at the first "=", even if that belongs to a secret. */
    const char *item = TEXT(c, "%s=%s", name, compose_unescape(c, value));
    const bool is_usual = !name[strspn(name, "ABCDEFGHIJKLMNOPQRSTUVWXYZ_")] && value &&
                          value[0] && value[0] != '=';
    if (compose_occurs(c->source, name))
        return NULL;
    for (const char *at = item; at < item + strlen(name); at++) {
        for (const struct compose_secret *s = c->secrets; s; s = s->next) {
            if (!secret_is_at(s, item, at) || compose_occurs(c->source, s->value) ||
                (c->source[0] && s->rank != USED_VARIABLE && !may_be_pin(s->value)))
                continue;
            if (!is_usual)
                return s->whole ? s->whole : s->name;
            if (s->rank == USED_VARIABLE && strstr(name, s->value))
                note_copy(c, s->name, "a name or path needs it");
        }
    }
    return NULL;
}

void compose_check_written(struct compose *c, const char *text)
{
    for (const struct compose_secret *s = c->secrets; s; s = s->next)
        if (s->value[0] && (may_be_pin(s->value) || is_credential(c, s->name, s->value)) &&
            compose_occurs(text, s->value) && !compose_occurs(c->source, s->value))
            note_copy(c, s->whole ? s->whole : s->name, "a name or path needs it");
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

const char *compose_join(struct compose *c, const char *text, const char *next)
{
    size_t size = strlen(text);
    for (; size > 0 && text[size - 1] == '$' && strncmp(next, "${", 2) == 0; size--)
        next = TEXT(c, "${DOLLAR:$}%s", next);
    return TEXT(c, "%.*s%s", (int)size, text, next);
}

const char *compose_text(struct compose *c, const char *text)
{
    return compose_plain_text(c, compose_unescape(c, text));
}

/* For a text that no variable explains, such as what is left of a value that Compose has cut. */
static struct origin guess_origin(const struct compose *c, const char *text)
{
    for (const struct compose_secret *s = c->secrets; s; s = s->next)
        if (s->rank == USED_VARIABLE && strstr(s->value, text))
            return part_of(s->name, "PART");
    return (struct origin){"VALUE", .rank = PART};
}

const char *compose_plain_text(struct compose *c, const char *text)
{
    const char *done = "", *rest = text;
    if (c->source[0] && !is_accounted_for(c, text))
        consider_value(c, guess_origin(c, text), text);
    for (const char *at = text; *at;) {
        struct compose_secret *s = c->secrets;
        while (s && !secret_is_at(s, text, at))
            s = s->next;
        if (!s && strncmp(at, "${", 2) != 0) {
            at++;
            continue;
        }
        done = compose_join(c, TEXT(c, "%s%.*s", done, (int)(at - rest), rest),
                            s ? TEXT(c, "${%s}", s->name) : "$${");
        rest = at += strlen(s ? s->value : "${");
        if (s)
            s->is_used = true;
    }
    return TEXT(c, "%s%s", done, rest);
}

void compose_consider_env_file(struct compose *c, const char *text)
{
    for (const struct muster_env_variable *v = muster_env_file_parse(text, &c->memory); v;
         v = v->next)
        if (v->name)
            compose_consider_outside(c, v->name,
                                     v->quote ? v->value : compose_unescape(c, v->value));
}
