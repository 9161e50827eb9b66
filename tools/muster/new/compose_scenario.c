/* SPDX-License-Identifier: Apache-2.0 */
/* Writes the scenario around the converted services. */
#include "tools/muster/new/compose.h"

#include "config/yaml/inert_text.h"
#include "sim/scenario/stored/relocate.h"
#include "tools/muster/new/new_program.h"
#include "tools/muster/new/outside_values.h"

#define FAULTS_UNTIL_S 35
#define QUICK_START_S  10

static const char head[] =
    "# Converted from a Compose file. Each service is a group of nodes on one network.\n"
    "#\n"
    "#   muster run FILE -v    start the services without faults, and show what happened\n"
    "#   muster fuzz FILE      search for faults that break them\n"
    "version: 2\n"
    "seeds: 1\n"
    "duration: %lds\n"
    "cluster:\n"
    "  process: command\n"
    "  config: {}\n"
    "  groups:\n";

static const char checks[] =
    "    # With `restart`, a service may exit with 0. Add `server: true` if it must not.\n"
    "    # To check your own invariants, add patterns for its output to a group:\n"
    "    #   leads: {output: became leader, until: lost the lock, overlap: 30s}  # its lease\n"
    "    #   acts: {output: 'job (\\d+) done'}  # only if no job may ever run twice\n"
    "always: [no_fatal_signal]\n"
    "eventually: [services_recover]  # health checks pass again, and nothing is in a crash loop\n"
    "fuzz:\n"
    "  from: 10s   # after start-up\n"
    "  until: %lds  # leaves 30s without faults\n";

struct muster_doc *compose_scalar(struct compose *c, const char *text)
{
    struct muster_doc *node = muster_doc_scalar(text, false, &c->memory);
    node->quoted = muster_doc_is_null(node);
    return node;
}

void compose_put(struct compose *c, struct muster_doc *to, const char *key, const char *text)
{
    if (text && text[0])
        muster_doc_append(to, key, compose_scalar(c, text), &c->memory);
}

void compose_put_all(struct compose *c, struct muster_doc *to, const char *key,
                     const struct muster_doc *collection)
{
    if (collection->first)
        muster_doc_append(to, key, collection, &c->memory);
}

bool compose_is_one_of(struct compose *c, const char *word, const char *list)
{
    return !strchr(word, ' ') && strcasestr(list, TEXT(c, " %s ", word));
}

/* YAML has line breaks beyond ASCII, too. */
static void write_comment(struct compose *c, int indent, const char *text)
{
    fprintf(c->out, "%*s# ", indent, "");
    for (; *text; text++)
        fputc(*text >= ' ' && *text <= '~' ? *text : '?', c->out);
    fputc('\n', c->out);
}

void compose_comment(struct compose_service *s, const char *text)
{
    muster_inert_printf(s->c->warnings, "%s: note: service '%s': %s\n", s->c->file, s->name, text);
    write_comment(s->c, 4, text);
}

void compose_warn(struct compose_service *s, const char *text)
{
    muster_inert_printf(s->c->warnings, "%s: warning: service '%s': %s\n", s->c->file, s->name,
                        text);
    write_comment(s->c, 4, TEXT(s->c, "Warning: %s", text));
}

/* About the whole project. `severity`: "note" or "warning". */
static void report(struct compose *c, const char *severity, const char *text)
{
    muster_inert_printf(c->warnings, "%s: %s: %s\n", c->file, severity, text);
    write_comment(c, 0, text);
}

static void write_service(struct compose *c, const char *name, json_t *keys)
{
    struct compose_service s = {.c = c, .name = name, .keys = keys};
    if (compose_replicas(keys) < 1) {
        compose_warn(&s, json_object_get(keys, "provider")
                             ? TEXT(c, "%s comes from a 'provider', and is left out; add a group "
                                       "that stands in for it", name)
                             : TEXT(c, "%s has no replicas, and is left out", name));
        return;
    }
    s.rest = json_deep_copy(keys);
    s.group = muster_doc_collection(MUSTER_NODE_MAPPING, &c->memory);
    compose_service_convert(&s);
    fprintf(c->out, "    %s:\n", compose_group_name(c, name));
    muster_new_write_raw(c->out, "      ", s.group);
    json_decref(s.rest);
}

static void write_secrets(struct compose *c)
{
    int count = 0;
    for (const struct compose_secret *s = c->secrets; s; s = s->next) {
        if (!s->is_used)
            continue;
        if (count++ == 0)
            fputs("# Placeholders for secrets. Nodes reach only each other, so any value that they "
                  "share will do.\n# Traces and findings contain what you write here.\nenv:\n",
                  c->out);
        if (s->file)
            report(c, "warning",
                   TEXT(c, "%s gets a placeholder, but the mounted %s has its real value; if they "
                           "must agree, set it under `env`",
                        s->name, muster_path_from(c->path, s->file, &c->memory)));
        else
            muster_inert_printf(c->warnings, "%s: note: %s gets a placeholder under `env`%s.\n",
                                c->file, s->name,
                                s->whole ? TEXT(c, "; it is a part of %s", s->whole) : "");
        const char *word = TEXT(c, "PlaceholderForTheSecretNumber%03d", count);
        fprintf(c->out, "  %s: %s\n", s->name, muster_new_placeholder(s->value, word, &c->memory));
    }
    if (count > 0)
        muster_inert_printf(c->warnings, "%s: note: %s\n", c->file,
                            muster_new_placeholder_advice(c->path, &c->memory));
    for (const struct compose_text_list *note = c->copied; note; note = note->next)
        report(c, "note", note->text);
    if (!c->source[0])
        report(c, "note", "The JSON does not show where a value came from, so ordinary settings "
                          "get placeholders, too. To keep them, pass the Compose file.");
}

static void write_dropped(struct compose *c)
{
    const char *key, *name;
    json_t *value, *network;
    json_object_foreach (c->project, key, value)
        if (!compose_is_one_of(c, key, " name services networks volumes configs secrets ") &&
            strncmp(key, "x-", 2) != 0)
            report(c, "note", TEXT(c, "Dropped the top-level key '%s'.", key));
    json_object_foreach (json_object_get(c->project, "networks"), name, network)
        json_object_foreach (network, key, value)
            if (strcmp(key, "name") != 0 && (!json_is_object(value) || json_object_size(value)))
                report(c, "note", TEXT(c, "Dropped '%s' of network %s.", key, name));
    if (json_object_size(json_object_get(c->project, "networks")) > 1)
        report(c, "note", "The networks are merged, so every service can reach every other.");
    if (strstr(c->source, "profiles:"))
        report(c, "note", "Services with 'profiles' are converted only if COMPOSE_PROFILES "
                          "selects them.");
}

/* Those that no key brings about. */
static void write_differences(struct compose *c)
{
    bool lacks_init = false;
    const char *name;
    json_t *service;
    json_object_foreach (c->services, name, service)
        lacks_init |= !json_is_true(json_object_get(service, "init"));
    report(c, "note",
           TEXT(c, "Unlike in Docker, %sreverse lookups give node names, and programs get extra "
                   "variables; see `muster docs containers`.",
                lacks_init ? "an entrypoint's pid is not 1, " : ""));
}

static void consider_environment(struct compose *c, const json_t *owner)
{
    const char *key;
    json_t *value;
    json_object_foreach (json_object_get(owner, "environment"), key, value)
        compose_consider(c, key, compose_unescape(c, json_string_value(value)));
}

/* What the conversion of one service must know about all others. */
static void survey(struct compose *c)
{
    const char *name;
    json_t *service, *hook;
    size_t i;
    c->services = json_object_get(c->project, "services");
    c->targets = muster_doc_collection(MUSTER_NODE_SEQUENCE, &c->memory);
    c->loads = muster_doc_collection(MUSTER_NODE_SEQUENCE, &c->memory);
    c->checks = muster_doc_collection(MUSTER_NODE_SEQUENCE, &c->memory);
    c->host_names = json_pack("{ss}", "localhost", "each node");
    json_object_foreach (c->services, name, service) {
        json_object_set_new(c->host_names, compose_group_name(c, name), json_string(name));
        if (muster_new_suggests_queue(name) ||
            muster_new_suggests_queue(compose_string(service, "image")))
            c->client.why_twice = MUSTER_NEW_HAS_QUEUE;
        consider_environment(c, service);
        json_array_foreach (json_object_get(service, "post_start"), i, hook)
            consider_environment(c, hook);
    }
}

/* A slow service needs this time at its first start, and again after the last fault. */
static long extra_start_seconds(const struct compose *c)
{
    long longest = QUICK_START_S;
    const char *name;
    json_t *service;
    json_object_foreach (c->services, name, service) {
        const json_t *check = json_object_get(service, "healthcheck");
        const long period = compose_milliseconds(compose_string(check, "start_period")) / 1000;
        longest = period > longest ? period : longest;
    }
    return longest - QUICK_START_S;
}

char *compose_convert(struct compose *c)
{
    struct muster_doc *fuzz = muster_doc_collection(MUSTER_NODE_MAPPING, &c->memory);
    char *text = NULL;
    const char *name;
    json_t *service;
    size_t size;
    c->out = open_memstream(&text, &size);
    if (!c->out)
        muster_memory_short();
    survey(c);
    const long until = FAULTS_UNTIL_S + extra_start_seconds(c);
    fprintf(c->out, head, 2 * until);
    json_object_foreach (c->services, name, service)
        write_service(c, name, service);
    const char *client = c->client.write ? compose_client_write(c) : NULL;
    fprintf(c->out, checks, until);
    compose_put_all(c, fuzz, "nodes", c->targets);
    if (c->has_one_shots && fuzz->first) {
        write_comment(c, 2, "Tests, load, and services that must complete get no faults.");
        muster_new_write_raw(c->out, "  ", fuzz);
    }
    const struct muster_doc *host = c->checks->first ? c->checks->first : c->loads->first;
    host = host ? host->first : c->targets->first;
    /* Load generators would inherit these keys. */
    const char *pace =
        c->loads->first ? "" : TEXT(c, "  every: 500ms..1500ms\n  until: %lds\n", until);
    if (client && !muster_new_uses_keys(c->client))
        pace = TEXT(c, MUSTER_NEW_OVERLAP "%s", pace);
    if (client && c->client.init[0])
        muster_new_prepare_section(c->out, c->client, client, client, 0);
    if (client)
        muster_new_durability_sections(c->out, c->client, client, pace, c->loads, c->checks);
    else
        muster_new_test_sections(c->out, c->loads, c->checks, host ? host->text : "NODE");
    if (fflush(c->out) != 0)
        muster_memory_short();
    compose_check_written(c, text);
    write_secrets(c);
    write_dropped(c);
    write_differences(c);
    json_decref(c->host_names);
    if (fclose(c->out) != 0)
        muster_memory_short();
    return text;
}
