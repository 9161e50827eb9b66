/* SPDX-License-Identifier: Apache-2.0 */
/* Starts a command with its node's environment. */
#include "sim/hosts/native/native_run.h"

#include "sim/history/workload.h"

#include <errno.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#define OWN_VARIABLES_MAX 32

/* They tell where code is installed. Anything else would make runs depend on the caller's shell. */
static const char *const inherited[] = {
    "PATH",     "LD_LIBRARY_PATH", "PYTHONPATH", "PYTHONUSERBASE", "NODE_PATH", "RUBYLIB",
    "GEM_HOME", "GEM_PATH",        "JAVA_HOME",  "CLASSPATH",      NULL};

struct environment {
    struct muster_memory memory;
    const char *variable[OWN_VARIABLES_MAX + MUSTER_SERVICE_VARIABLES_MAX + 1];
};

static __attribute__((format(printf, 2, 3))) const char *text(struct environment *e,
                                                              const char *format, ...)
{
    char *formatted;
    va_list arguments;
    va_start(arguments, format);
    const int size = vasprintf(&formatted, format, arguments);
    va_end(arguments);
    if (size < 0)
        muster_memory_short();
    const char *copy = muster_memory_copy(&e->memory, formatted, (size_t)size);
    free(formatted);
    return copy;
}

/* Replaces an earlier value. */
static void set(struct environment *e, const char *name, const char *value)
{
    const char *variable = text(e, "%s=%s", name, value), **at = e->variable;
    while (*at && strncmp(*at, variable, strlen(name) + 1) != 0)
        at++;
    *at = variable;
}

static const char *address(struct environment *e, uint32_t node)
{
    return text(e, MUSTER_SUPERVISOR_SUBNET "%u", node + 1);
}

static void set_addresses(struct environment *e, const struct native_node *n)
{
    const struct muster_scenario *s = n->run->scenario;
    const char *urls = "", *ports = "", *peers = "";
    for (uint32_t i = 0; i < s->store.masters; i++) {
        urls = text(e, "%s,redis://%s:%d", urls, address(e, s->members + i), NATIVE_REDIS_PORT);
        if (i == 0)
            set(e, "REDIS_URL", urls + 1);
    }
    for (uint32_t p = 0; p < s->members; p++) {
        ports = text(e, "%s,%s=%u", ports, s->names[p], NATIVE_FIRST_PORT + p);
        if (muster_service_group_of(s, p) == muster_service_group_of(s, n->index))
            peers = text(e, "%s %s", peers, s->names[p]);
    }
    set(e, "REDIS_URLS", urls + 1);
    set(e, "REDIS_HOST", address(e, s->members));
    set(e, "REDIS_PORT", text(e, "%d", NATIVE_REDIS_PORT));
    set(e, "PORT", text(e, "%u", NATIVE_FIRST_PORT + n->index));
    set(e, "MUSTER_PORTS", ports + 1);
    set(e, "MUSTER_PEERS", peers + 1);
    set(e, "MUSTER_ADDRESS", address(e, n->index));
}

static void fill(struct environment *e, const struct native_node *n)
{
    set(e, "PATH", "/usr/local/bin:/usr/bin:/bin");
    for (const char *const *name = inherited; *name; name++) {
        const char *value = getenv(*name);
        if (value)
            set(e, *name, value);
    }
    set_addresses(e, n);
    set(e, "MUSTER_NODE", n->name);
    set(e, "MUSTER_SEED", text(e, "%" PRIu64, n->run->seed));
    set(e, "MUSTER_STATE", MUSTER_SUPERVISOR_DIRECTORY);
    set(e, "TMPDIR", MUSTER_SUPERVISOR_DIRECTORY);
    set(e, "HOME", MUSTER_SUPERVISOR_DIRECTORY);
    set(e, "ANTITHESIS_SDK_LOCAL_OUTPUT", MUSTER_SUPERVISOR_CHANNEL);
    set(e, "PYTHONUNBUFFERED", "1");
    set(e, "PYTHONDONTWRITEBYTECODE", "1"); /* or the first run would differ from the second */
    for (uint32_t i = 0; i < n->config->env_count; i++)
        set(e, n->config->env[i].name, n->config->env[i].value);
}

static bool has_input(const struct native_node *n)
{
    const struct muster_workload *load = n->run->scenario->workload;
    return n->now.phase == NATIVE_RUNNING &&
           (n->config->protocol == MUSTER_SERVICE_MAELSTROM || (load && load->is_client[n->index]));
}

int native_launch(struct native_node *n, const struct muster_service_command *command)
{
    struct environment e = {0};
    char directory[PATH_MAX];
    int program = 0;
    const char *given = muster_service_directory(n->config, command, &e.memory);
    if (realpath(given, directory)) {
        fill(&e, n);
        for (const char *const *word = command->word + 1; *word; word++) /* such as a script */
            native_record_file(n, **word == '/' ? *word : text(&e, "%s/%s", directory, *word));
        const struct muster_supervisor_program p = {command->word, e.variable, directory,
                                                    has_input(n)};
        program = muster_supervisor_start((int)n->index, &p);
    } else {
        native_fail(n, "cannot start '%s' in '%s': %s", command->word[0], given, strerror(errno));
    }
    muster_memory_free(&e.memory);
    return program;
}
