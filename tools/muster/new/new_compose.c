/* SPDX-License-Identifier: Apache-2.0 */
/* See new_compose.h. */
#include "tools/muster/new/new_compose.h"

#include "config/yaml/inert_text.h"
#include "config/yaml/path_beside.h"
#include "config/yaml/saved_text.h"
#include "tools/muster/cli/options.h"
#include "tools/muster/new/compose.h"
#include "tools/muster/new/new_program.h"

#include <errno.h>

#define FILES_MAX 64

extern char **environ;

static bool is_count(const json_t *value)
{
    return !value || json_is_null(value) || json_is_integer(value);
}

static bool has_long_syntax(struct compose *c, const char *key, const json_t *value)
{
    const bool is_mounts = compose_is_one_of(c, key, " volumes secrets configs post_start ");
    for (size_t i = 0; i < json_array_size(value); i++)
        if (is_mounts && !json_is_object(json_array_get(value, i)))
            return false;
    if (compose_is_one_of(c, key, " environment depends_on networks healthcheck deploy "))
        return json_is_object(value) && !json_is_string(json_object_get(value, "test"));
    return json_is_array(value) ||
           !(is_mounts || compose_is_one_of(c, key, " command entrypoint tmpfs links "));
}

/* The first key that Compose would have written otherwise, or null. */
static const char *raw_key(struct compose *c, json_t *service)
{
    const char *key;
    json_t *value;
    json_object_foreach (service, key, value)
        if (!json_is_null(value) && !has_long_syntax(c, key, value))
            return key;
    json_object_foreach (json_object_get(service, "environment"), key, value)
        if (!json_is_null(value) && !json_is_string(value))
            return key;
    if (!is_count(json_object_get(json_object_get(service, "deploy"), "replicas")))
        return "replicas";
    return is_count(json_object_get(service, "scale")) ? NULL : "scale";
}

/* Set c->project. Returns null, or why the text is not the output of Compose: JSON may also be a
 * Compose file that someone has written. */
static const char *parse(struct compose *c, const char *text)
{
    const char *name;
    json_error_t error;
    json_decref(c->project);
    c->project = json_loads(text, 0, &error);
    if (!c->project)
        return text[0] ? TEXT(c, "line %d: %s", error.line, error.text) : "it is empty";
    json_t *services = json_object_get(c->project, "services"), *service;
    json_object_foreach (services, name, service) {
        if (!name[0] || name[strspn(name, NAME_CHARS)] || !json_is_object(service))
            return TEXT(c, "'%s' is not a valid service", name);
        if (raw_key(c, service))
            return TEXT(c, "'%s' of service '%s' is not normalized", raw_key(c, service), name);
    }
    json_object_foreach (services, name, service)
        if (compose_replicas(service) > 0)
            return NULL;
    return json_object_size(services) ? "none of its services runs a container"
                                      : "it has no services; do they need COMPOSE_PROFILES?";
}

static void pass_on(const char *messages)
{
    for (size_t size; *messages; messages += size + (messages[size] != 0)) {
        size = strcspn(messages, "\n");
        muster_inert_printf(stderr, "%.*s\n", (int)size, messages);
    }
}

/* `config` needs no running engine. An old docker-compose cannot write JSON, so it comes late. */
static bool normalize(struct compose *c)
{
    static const char *const tools[][2] = {
        {"docker", "compose"}, {NULL, "docker-compose"}, {"podman", "compose"}};
    for (size_t i = 0; i < sizeof tools / sizeof *tools; i++) {
        const char *const version[] = {tools[i][0], tools[i][1], "version", NULL};
        const char *const words[] = {tools[i][0], tools[i][1], "-f",   c->file,
                                     "config",    "--format",  "json", NULL};
        if (!muster_tool_run(version + !words[0], &c->memory).has_succeeded)
            continue;
        const struct muster_tool_result result = muster_tool_run(words + !words[0], &c->memory);
        pass_on(result.errors);
        const char *problem = result.has_succeeded ? parse(c, result.output)
                                                   : "`config --format json` of Compose failed";
        if (problem)
            muster_options_say("cannot convert '%s': %s", c->file, problem);
        return !problem;
    }
    muster_options_say("reading '%s' needs Docker Compose 2 or later; install it, or pass the "
                       "output of `docker compose config --format json`",
                       c->file);
    return false;
}

/* Append the Compose files that c->source names, as `include` and `extends` do. */
static void read_included_files(struct compose *c)
{
    static const char separators[] = " \t\r\n\"',[]{}";
    const char *texts[FILES_MAX] = {c->source}, *paths[FILES_MAX] = {c->file};
    for (size_t i = 0, count = 1; i < count; i++) {
        char *rest = TEXT(c, "%s", texts[i]);
        for (const char *word; count < FILES_MAX && (word = strtok_r(NULL, separators, &rest));) {
            const char *suffix = strrchr(word, '.');
            if (!suffix || !compose_is_one_of(c, suffix, " .yaml .yml "))
                continue;
            paths[count] = muster_path_beside(&c->memory, paths[i], word);
            const char *text = muster_tool_read(fopen(paths[count], "re"), &c->memory);
            /* A mounted config is no Compose file, and may well hold credentials. */
            if (!text || strstr(c->source, text) ||
                !strstr(TEXT(c, "\n%s", text), "\nservices:"))
                continue;
            texts[count++] = text;
            c->source = TEXT(c, "%s\n%s", c->source, text);
        }
    }
}

/* Report the errno of muster_tool_read. Returns the exit code. */
static int refuse_unreadable(const char *path)
{
    const bool is_wide = errno == EILSEQ;
    muster_options_say("cannot read '%s': %s", path,
                       is_wide ? MUSTER_SAVED_TEXT_WIDE : strerror(errno));
    return is_wide ? MUSTER_EXIT_INVALID : MUSTER_EXIT_IO;
}

/* A secret may have gone into a command line, where no name gives it away. */
static int find_secrets(struct compose *c)
{
    const char *path = muster_path_beside(&c->memory, c->file, ".env");
    const char *text = muster_tool_read(fopen(path, "re"), &c->memory);
    if (!text && errno == EILSEQ)
        return refuse_unreadable(path);
    for (char **variable = environ; *variable; variable++) {
        char *value = TEXT(c, "%s", *variable);
        const char *name = strsep(&value, "=");
        compose_consider_outside(c, name, value ? value : "");
    }
    compose_consider_env_file(c, text ? text : "");
    return 0;
}

static int read_project(struct compose *c)
{
    const bool is_input = strcmp(c->file, "-") == 0;
    c->source = muster_tool_read(is_input ? stdin : fopen(c->file, "re"), &c->memory);
    if (!c->source)
        return refuse_unreadable(c->file);
    const char *problem = parse(c, c->source);
    if (!problem)
        c->source = "";
    if (!problem || (!is_input && normalize(c)))
        return 0;
    if (is_input || strstr(muster_path_name(c->file), ".json") || c->source[0] == '{')
        muster_options_say("'%s' is not the output of `docker compose config --format json`: %s",
                           c->file, problem);
    return MUSTER_EXIT_INVALID;
}

int muster_new_compose(const char *file, const char *path, struct muster_new_client client,
                       char **text)
{
    struct compose c = {.file = file, .path = path, .client = client, .warnings = stderr};
    int code = read_project(&c);
    if (code == 0) {
        read_included_files(&c);
        code = find_secrets(&c);
    }
    if (code == 0)
        *text = compose_convert(&c);
    json_decref(c.project);
    muster_memory_free(&c.memory);
    return code;
}

int muster_new_compose_check(const char *path, const char *text,
                             const struct muster_registry *registry)
{
    static struct muster_diagnostics d;
    struct muster_sources sources = {0};
    muster_source_add(&sources, path, text, strlen(text));
    struct muster_scenario *s = muster_scenario_load(path, &sources, registry, &d);
    muster_diagnostics_print(&d, stderr);
    muster_scenario_free(s);
    muster_sources_free(&sources);
    return d.errors > 0 ? MUSTER_EXIT_INVALID : 0;
}
