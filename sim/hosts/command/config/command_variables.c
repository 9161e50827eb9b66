/* SPDX-License-Identifier: Apache-2.0 */
/* See command_variables.h. */
#include "sim/hosts/command/config/command_variables.h"

#include "core/base/text.h"
#include "sim/shared_machines.h"

#include <stdio.h>
#include <string.h>

#define NAME_CHARS "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_"
#define GROWTH_MAX ((size_t)1 << 20)
#define FORMAT_MAX 1024

struct reference {
    const char *start, *end; /* its '$', and what follows its ')' */
    const char *name;
    size_t name_size;
    const char *format; /* ends at the ')'; null: none */
};

/* Find the first reference in a text. */
static bool find_reference(const char *text, struct reference *r)
{
    for (; (text = strstr(text, "$(")); text++) {
        const char *name = text + strlen("$("), *after = name + strspn(name, NAME_CHARS);
        const char *close = after;
        while (*after == ':' && !strchr(")\n", *close) && close - after < FORMAT_MAX)
            close++;
        if (after == name || *close != ')')
            continue;
        *r = (struct reference){.start = text,
                                .end = close + 1,
                                .name = name,
                                .name_size = (size_t)(after - name),
                                .format = *after == ':' ? after + 1 : NULL};
        return true;
    }
    return false;
}

/* The index in `env` of the variable that is referred to, or env_count. */
static uint32_t find_in_config(const struct muster_service_config *c, const struct reference *r)
{
    const struct muster_bytes name = {(const uint8_t *)r->name, r->name_size};
    uint32_t i = 0;
    while (i < c->env_count && !muster_text_equal(name, c->env[i].name))
        i++;
    return i;
}

/* ---- the environment ---- */

/* The index of a variable, or e->count. */
static size_t find_variable(const struct service_environment *e, const char *name, size_t size)
{
    size_t i = 0;
    while (i < e->count &&
           (strncmp(e->variable[i], name, size) != 0 || e->variable[i][size] != '='))
        i++;
    return i;
}

const char *service_environment_get(const struct service_environment *e, const char *name)
{
    const size_t i = find_variable(e, name, strlen(name));
    return i < e->count ? e->variable[i] + strlen(name) + 1 : NULL;
}

void service_environment_put(struct service_environment *e, const char *assignment)
{
    const size_t i = find_variable(e, assignment, strcspn(assignment, "="));
    if (e->count + 1 >= e->capacity) {
        e->capacity = 2 * e->capacity + 64;
        const char **larger = muster_memory_take(&e->memory, e->capacity * sizeof *larger);
        for (size_t k = 0; k < e->count; k++)
            larger[k] = e->variable[k];
        e->variable = larger;
    }
    e->variable[i] = muster_memory_copy(&e->memory, assignment, strlen(assignment));
    e->count += i == e->count;
}

static const char *join(struct service_environment *e, const char *a, char between, const char *b)
{
    const size_t size = strlen(a) + strlen(b) + 2;
    char *text = muster_memory_take(&e->memory, size);
    (void)snprintf(text, size, "%s%c%s", a, between, b);
    return text;
}

void service_environment_set(struct service_environment *e, const char *name, const char *value)
{
    service_environment_put(e, join(e, name, '=', value));
}

/* Set a variable of `env`, after those that it refers to. */
static void set_from_config(struct service_environment *e, const struct muster_service_config *c,
                            const char *node, uint32_t i, bool *visited)
{
    if (i == c->env_count || visited[i])
        return;
    visited[i] = true;
    const struct muster_doc *value = c->env[i].value;
    if (value->kind == MUSTER_NODE_MAPPING)
        value = muster_doc_get(value, muster_doc_get(value, node) ? node : "default");
    if (!value)
        return;
    for (struct reference r = {.end = value->text}; find_reference(r.end, &r);)
        set_from_config(e, c, node, find_in_config(c, &r), visited);
    service_environment_set(e, c->env[i].name, service_expand(e, value->text));
}

void service_environment_finish(struct service_environment *e, const struct muster_scenario *s,
                                const struct muster_service_config *c, uint32_t node)
{
    bool *visited = muster_memory_take(&e->memory, (c->env_count + 1) * sizeof *visited);
    const struct muster_group *group = &s->groups[c->group];
    const char *peers = "";
    char index[16];
    assert(node - group->first < group->count);
    for (uint32_t i = 0; i < group->count; i++)
        peers = join(e, peers, ' ', s->names[group->first + i]);
    (void)snprintf(index, sizeof index, "%u", node - group->first + 1);
    service_environment_set(e, "MUSTER_NODE", s->names[node]);
    service_environment_set(e, "MUSTER_INDEX", index);
    if (s->machine || service_mentions_variable(c->keys, "MUSTER_MACHINE")) /* keeps run hashes */
        service_environment_set(e, "MUSTER_MACHINE", s->names[muster_machine_of(s, node)]);
    service_environment_set(e, "MUSTER_PEERS", peers + strspn(peers, " "));
    for (uint32_t i = 0; i < c->env_count; i++)
        set_from_config(e, c, s->names[node], i, visited);
}

/* ---- expanding ---- */

static void add_span(struct muster_text *t, const char *start, const char *end)
{
    muster_text_add_bytes(t, (struct muster_bytes){(const uint8_t *)start, (size_t)(end - start)});
}

static void add_value(struct muster_text *t, const char *value, const char *format)
{
    if (!format)
        muster_text_add(t, value);
    for (const char *comma = ""; format && *(value += strspn(value, " ")); comma = ",") {
        const char *end = value + strcspn(value, " ");
        muster_text_add(t, comma);
        for (const char *at = format; *at != ')'; at++)
            add_span(t, *at == '%' ? value : at, *at == '%' ? end : at + 1);
        value = end;
    }
}

/* Gives up once the result is longer than `limit`. */
static void add_expanded(struct muster_text *t, const struct service_environment *e,
                         const char *text, size_t limit)
{
    for (struct reference r; t->length <= limit && find_reference(text, &r); text = r.end) {
        const size_t i = find_variable(e, r.name, r.name_size);
        add_span(t, text, r.start);
        if (i == e->count)
            add_span(t, r.start, r.end);
        else if (r.start > text && r.start[-1] == '$')
            add_span(t, r.start + 1, r.end);
        else
            add_value(t, e->variable[i] + r.name_size + 1, r.format);
    }
    muster_text_add(t, text);
}

const char *service_expand(struct service_environment *e, const char *text)
{
    const size_t limit = strlen(text) + GROWTH_MAX;
    struct muster_text t = muster_text_in(NULL, 0);
    add_expanded(&t, e, text, limit);
    if (t.length > limit) {
        e->is_too_long = true;
        return text;
    }
    t = muster_text_in(muster_memory_take(&e->memory, t.length + 1), t.length + 1);
    add_expanded(&t, e, text, limit);
    assert(!muster_text_is_cut(&t));
    return t.at;
}

size_t service_count_words(const char *const *words)
{
    size_t count = 0;
    while (words && words[count])
        count++;
    return count;
}

const char **service_join_words(const char *const *a, const char *const *b, struct muster_memory *m)
{
    const size_t first = service_count_words(a), count = first + service_count_words(b);
    const char **words = muster_memory_take(m, (count + 1) * sizeof *words);
    for (size_t i = 0; i < first; i++)
        words[i] = a[i];
    for (size_t i = first; b && i < count; i++)
        words[i] = b[i - first];
    return words;
}

const char *const *service_expand_command(struct service_environment *e,
                                          const struct muster_service_command *command)
{
    const char **words = service_join_words(command->word, NULL, &e->memory);
    for (size_t i = 0; command->word[i]; i++)
        words[i] = i < command->literal ? command->word[i] : service_expand(e, command->word[i]);
    return words;
}

/* ---- loading ---- */

static bool is_in_any_config(const struct muster_scenario *s, const struct reference *r)
{
    const struct muster_service_config *c;
    for (uint32_t i = 0; (c = muster_service_config_at(s, i)); i++)
        if (find_in_config(c, r) < c->env_count)
            return true;
    return false;
}

/* Other names than muster's own may be inherited or meant for another program, so they only get a
 * note. */
static void check_text(const struct muster_scenario *s, const char *text, struct muster_mark mark,
                       struct muster_diagnostics *d)
{
    static const char *const known[] = {
        "MUSTER_NODE",  "MUSTER_INDEX", "MUSTER_ADDRESS", "MUSTER_PEERS", "MUSTER_PORTS",
        "MUSTER_STATE", "MUSTER_SEED",  "REDIS_URL",      "REDIS_URLS",   "REDIS_HOST",
        "REDIS_PORT",   "PORT",         "HOME",           "TMPDIR",       "PATH",
        "MUSTER_MACHINE", NULL};
    for (struct reference r = {.end = text}; text && find_reference(r.end, &r);) {
        char name[64];
        (void)snprintf(name, sizeof name, "%.*s", (int)r.name_size, r.name);
        const char *const *same = known;
        while (*same && strcmp(*same, name) != 0)
            same++;
        if (*same || is_in_any_config(s, &r))
            continue;
        if (strncmp(name, "MUSTER_", strlen("MUSTER_")) == 0)
            muster_complain_of_word(d, MUSTER_SEVERITY_ERROR, mark, name, known,
                                    "unknown variable $(%s)", name);
        else
            muster_note_once(d, mark, "$(%s) is not in 'env'; unless inherited, it stays as it is",
                             name);
    }
}

void service_check_references(const struct muster_scenario *s, const struct muster_doc *node,
                              struct muster_diagnostics *d)
{
    if (!node)
        return;
    check_text(s, node->key, node->key_mark, d);
    check_text(s, node->text, node->mark, d);
    for (const struct muster_doc *child = node->first; child; child = child->next)
        service_check_references(s, child, d);
}
