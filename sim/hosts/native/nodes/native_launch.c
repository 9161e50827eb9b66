/* SPDX-License-Identifier: Apache-2.0 */
/* Starts a command with its node's environment. */
#include "sim/hosts/native/load/native_workload.h"

#include "config/yaml/base64.h"
#include "config/yaml/fields.h"
#include "sim/history/workload.h"
#include "sim/hosts/command/config/command_variables.h"
#include "sim/hosts/images/image.h"
#include "sim/hosts/native/faults/native_place_stalls.h"
#include "sim/hosts/native/nodes/native_lifecycle.h"
#include "sim/hosts/native/nodes/native_test_nodes.h"
#include "sim/hosts/native/setup/cached_setup.h"
#include "sim/os/external_tool.h"
#include "sim/scenario/declared_redis.h"
#include "sim/supervisor/containers.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define DEFAULT_PATH "/usr/local/bin:/usr/bin:/bin"
#define PATH_BYTES   2048

/* Like PATH, they tell where code is. Others would make runs depend on the caller's shell. */
static const char *const inherited[] = {
    "LD_LIBRARY_PATH", "PYTHONPATH", "PYTHONUSERBASE", "NODE_PATH", "RUBYLIB",
    "GEM_HOME",        "GEM_PATH",   "JAVA_HOME",      "CLASSPATH", NULL};

#define TEXT(e, ...) muster_tool_format(&(e)->memory, __VA_ARGS__)

static void set(struct service_environment *e, const char *name, const char *value)
{
    service_environment_set(e, name, value);
}

uint16_t native_port(const struct native_node *n)
{
    return (uint16_t)(n->config->port ? n->config->port : NATIVE_FIRST_PORT + n->index);
}

static const char *address(struct service_environment *e, uint32_t node)
{
    return TEXT(e, "%s", muster_supervisor_address((int)node));
}

static void set_redis(struct service_environment *e, const struct native_node *n, const char *name,
                      const char *value)
{
    const struct muster_doc *cluster = muster_doc_get(n->run->scenario->root, "cluster");
    if (muster_program_gets_store_variable(n->config->keys, name,
                                           muster_cluster_declares_redis(cluster)))
        set(e, name, value);
}

static void set_addresses(struct service_environment *e, const struct native_node *n)
{
    const struct muster_scenario *s = n->run->scenario;
    const char *urls = "", *ports = "";
    for (uint32_t i = 0; i < s->store.masters; i++) {
        urls = TEXT(e, "%s,redis://%s:%d", urls, address(e, s->members + i), NATIVE_REDIS_PORT);
        if (i == 0)
            set_redis(e, n, "REDIS_URL", urls + 1);
    }
    for (uint32_t p = 0; p < s->members; p++)
        ports = TEXT(e, "%s,%s=%u", ports, s->names[p], native_port(&n->run->node[p]));
    set_redis(e, n, "REDIS_URLS", urls + 1);
    set_redis(e, n, "REDIS_HOST", address(e, s->members));
    set_redis(e, n, "REDIS_PORT", TEXT(e, "%d", NATIVE_REDIS_PORT));
    if (n->config->sets_port)
        set(e, "PORT", TEXT(e, "%u", native_port(n)));
    set(e, "MUSTER_PORTS", ports + 1);
    set(e, "MUSTER_ADDRESS", address(e, n->index));
}

/* The size of the environment shifts addresses, which OpenSSL mixes into its random numbers. Every
 * user has another PATH, so a directory that does not exist pads it to a fixed size. */
static const char *padded(struct service_environment *e, const char *path)
{
    const char *start = TEXT(e, "%s:/muster/padding", path);
    const size_t count = PATH_BYTES - strlen(start) % PATH_BYTES;
    const char *slashes = memset(muster_memory_take(&e->memory, count), '/', count);
    return TEXT(e, "%s%.*s", start, (int)count, slashes);
}

static void inherit(struct service_environment *e, const struct native_node *n,
                    const struct native_view *view)
{
    const char *path = getenv("PATH");
    path = native_search_path(n, view, path ? path : DEFAULT_PATH, &e->memory);
    set(e, "PATH", view->project ? padded(e, path) : path);
    for (const char *const *name = inherited; *name; name++) {
        const char *value = getenv(*name);
        if (value)
            set(e, *name, native_search_path(n, view, value, &e->memory));
    }
}

/* Returns the user of an image, or null. */
static const struct muster_supervisor_user *
fill(struct service_environment *e, const struct native_node *n, const struct native_view *view)
{
    if (!n->image)
        inherit(e, n, view);
    set_addresses(e, n);
    set(e, "MUSTER_SEED", TEXT(e, "%" PRIu64, n->run->seed));
    set(e, "MUSTER_STATE", view->state);
    set(e, "TMPDIR", view->project ? "/tmp" : view->state);
    set(e, "HOME", view->state);
    set(e, "ANTITHESIS_SDK_LOCAL_OUTPUT", MUSTER_SUPERVISOR_CHANNEL);
    native_template_environment(n, e);
    set(e, "PYTHONUNBUFFERED", "1");
    set(e, "PYTHONDONTWRITEBYTECODE", "1"); /* or the first run would differ from the second */
    /* Hides rdrand, which cannot be trapped, from BoringSSL, as in Bun. */
    set(e, "OPENSSL_ia32cap", "~0x4000000000000000:~0");
    const struct muster_supervisor_user *user = n->image ? native_image_environment(n, e) : NULL;
    if (n->config->is_test)
        set(e, "MUSTER_TEST", "1");
    if (n->config->is_test && !n->image)
        native_test_inherit(e);
    service_environment_finish(e, n->run->scenario, n->config, n->index);
    return user;
}

static bool has_input(const struct native_node *n, const struct muster_service_command *command)
{
    const struct muster_workload *load = n->run->scenario->workload;
    return command == &n->config->run &&
           (n->config->protocol == MUSTER_SERVICE_MAELSTROM || n->config->keeps_stdin_open ||
            (load && !load->write && load->is_client[n->index]));
}

/* Write the config's templates. Programs may edit their config files, so only another config
 * replaces them, or a new address that they contain. */
static void write_files(struct service_environment *e, struct native_node *n,
                        const struct native_view *view)
{
    const struct muster_doc *files = n->config->files;
    const char *state = TEXT(e, "%s/", view->state);
    for (const struct muster_doc *file = files ? files->first : NULL; file; file = file->next) {
        if (muster_doc_is_null(file))
            continue;
        const char *path = service_expand(e, file->key);
        const struct muster_doc *base64 = muster_field_value(file, "base64");
        const char *text = base64 ? "" : service_expand(e, muster_doc_get(file, "text")->text);
        const struct muster_bytes content =
            base64 ? muster_base64_decode(base64->text, &e->memory) : muster_text_bytes(text);
        if (!view->project && (strncmp(path, state, strlen(state)) != 0 || strstr(path, "/../"))) {
            native_fail(n, "'%s' would be a file of the host; put it under $(MUSTER_STATE), or "
                           "set 'root: private'", file->key);
            return;
        }
        const bool is_stale =
            n->has_moved && strstr(text, muster_supervisor_address((int)n->index));
        const char *absolute = path[0] == '/' ? path : TEXT(e, "%s/%s", view->directory, path);
        struct muster_service_permissions p;
        int error = muster_supervisor_write_file((int)n->index, absolute, content.at, content.size,
                                                 n->rendered != n->config || is_stale);
        if (!error && n->image && muster_service_template_permissions(file, &p))
            error =
                muster_supervisor_set_permissions((int)n->index, absolute, p.uid, p.gid, p.mode);
        if (error)
            native_fail(n, "cannot write '%s' on %s: %s", path, n->name, strerror(error));
    }
    n->rendered = n->config;
    n->has_moved = false;
}

int native_launch(struct native_node *n, const struct muster_service_command *command)
{
    return native_launch_as(n, command, NULL);
}

/* Returns the user. */
static const struct muster_supervisor_user *
override(struct service_environment *e, struct native_node *n, const struct muster_doc *keys,
         const struct muster_supervisor_user *usual)
{
    const struct muster_doc *name = muster_field_value(keys, "user");
    const struct muster_doc *env = muster_field_value(keys, "env");
    if (name && n->image) {
        struct muster_supervisor_user *user = muster_memory_take(&e->memory, sizeof *user);
        if (!muster_image_user(n->image, name->text, user, &e->memory))
            native_fail(n, "'%.60s' is not in /etc/passwd or /etc/group of %s", name->text,
                        n->name);
        (void)native_add_groups(n->config, n->image, user, &e->memory);
        usual = user;
    }
    for (const struct muster_doc *one = env ? env->first : NULL; one; one = one->next)
        set(e, one->key, service_expand(e, one->text));
    return usual;
}

int native_launch_as(struct native_node *n, const struct muster_service_command *command,
                     const struct muster_doc *overrides)
{
    const struct muster_doc *workdir = muster_field_value(overrides, "workdir");
    struct service_environment e = {0};
    char directory[PATH_MAX];
    int program = 0;
    const char *given = muster_service_directory(n->config, command, &e.memory);
    struct native_view view;
    if (!realpath(given, directory)) {
        native_fail(n, "cannot start '%s' in '%s': %s", command->word[0], given, strerror(errno));
    } else if (native_mount(n, command, directory, &view, &e.memory)) {
        const struct muster_supervisor_user *user = override(&e, n, overrides, fill(&e, n, &view));
        view.directory = workdir ? workdir->text : view.directory;
        native_place_stalls_prepare(n, &e);
        if (n->config->is_test && command == &n->config->run)
            native_test_prepare(n, &view, &e);
        const char *const *words = service_expand_command(&e, command);
        for (const char *const *word = words + 1; *words && *word && !n->image; word++)
            native_record_file(n, **word == '/' ? *word : TEXT(&e, "%s/%s", directory, *word));
        const struct muster_supervisor_program p = {words, e.variable, view.directory,
                                                    has_input(n, command), user};
        native_expose_inputs(n, &view, &p, &e.memory);
        if (command == &n->config->setup || command == &n->config->run)
            write_files(&e, n, &view);
        if (e.is_too_long)
            native_fail(n, "cannot start '%s': " SERVICE_TOO_LONG, command->word[0]);
        if (command == &n->config->setup)
            program = native_setup_start(n, &p);
        else if (!n->config->is_idle || command != &n->config->run) /* else only its files count */
            program = muster_supervisor_start((int)n->index, &p);
    }
    muster_memory_free(&e.memory);
    return program;
}
