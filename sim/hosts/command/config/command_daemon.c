/* SPDX-License-Identifier: Apache-2.0 */
/* See command_daemon.h. */
#include "sim/hosts/command/config/command_daemon.h"

#include "config/daemon/scenario_variable.h"
#include "config/node/include.h"
#include "config/yaml/document_edit.h"
#include "config/yaml/document_write.h"
#include "config/yaml/fields.h"
#include "config/yaml/path_beside.h"

#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/wait.h>

#define STATE            "$(MUSTER_STATE)/daemon"
#define UNIT_RESTART_SEC "1s" /* as in packaging/musterd.service */

/* A value at a path such as "log.level". A null value restores the default. */
struct setting {
    const char *path, *value;
};

static const struct setting of_config[] = {
    {"node", "$(MUSTER_MACHINE)"}, {"state", STATE}, {"recording"}, {"redis"}, {"api.socket"},
    {"log.level", "info"},         {"log.file"},
    {"store.host"},                {"store.port"},   {"store.url"}, {"store.path"},
    {"store.addresses"},           {"store.sentinel"},
    {"store.user"},                {"store.password", ""},
    {"store.password_file"},       {"store.tls", "false"},
    {0}};

static const struct setting of_simulated_redis[] = {
    {"store.host", "$(REDIS_HOST)"}, {"store.port", "$(REDIS_PORT)"}, {0}};

static const struct setting of_group[] = {
    {"ready.output", "\"event\":\"started\""},
    {"leads.output", "\"event\":\"leader_elected\",\"epoch\":([0-9]+)"},
    {"leads.until", "\"event\":\"leader_lost\""},
    {"leads.term", "1"},
    {"leads.election", "daemons"},
    {"env.MUSTER_API", STATE},
    {0}};

/* Errors about these nodes then point at the key `daemon`. */
static struct muster_doc *placed(struct muster_doc *node, struct muster_mark mark)
{
    node->mark = node->key_mark = mark;
    return node;
}

static const struct muster_doc *pair(const char *key, size_t size, const struct muster_doc *value,
                                     struct muster_memory *m)
{
    struct muster_doc *mapping = placed(muster_doc_collection(MUSTER_NODE_MAPPING, m), value->mark);
    muster_doc_append(mapping, muster_memory_copy(m, key, size), value, m);
    return mapping;
}

/* `over` with these settings beneath it. */
static const struct muster_doc *complete(const struct muster_doc *over, const struct setting *s,
                                         struct muster_mark mark, struct muster_memory *m,
                                         struct muster_diagnostics *d)
{
    for (; s->path; s++) {
        const size_t outer = strcspn(s->path, ".");
        const char *inner = s->path + outer + 1;
        const struct muster_doc *value =
            placed(muster_doc_scalar(s->value ? s->value : "~", s->value && !*s->value, m), mark);
        if (s->path[outer])
            value = pair(inner, strlen(inner), value, m);
        over = muster_doc_merge(pair(s->path, outer, value, m), over, NULL, m, d);
    }
    return over;
}

const char *service_daemon_config_path(const char *included, struct muster_memory *m)
{
    const char *name = muster_path_name(included);
    const size_t size = strlen(included) + sizeof "simulated-";
    char *path = muster_memory_take(m, size);
    (void)snprintf(path, size, "%.*ssimulated-%s", (int)(name - included), included, name);
    return path;
}

static const struct muster_doc *config_file(const struct muster_doc *daemon, const char *path,
                                            struct muster_memory *m, struct muster_diagnostics *d)
{
    const struct muster_doc *include = muster_doc_get(daemon, "include");
    const struct muster_doc_edit beside = {
        include, muster_doc_scalar(muster_path_name(include->text), true, m)};
    const struct muster_doc *config = muster_doc_copy(daemon, &beside, 1, m);
    size_t size;
    if (!muster_doc_get(daemon, "store"))
        config = complete(config, of_simulated_redis, daemon->mark, m, d);
    config = complete(config, of_config, daemon->mark, m, d);
    const char *text = muster_document_write(config, &(struct muster_document_style){0}, m, &size);
    const struct muster_doc *file =
        pair("text", strlen("text"), placed(muster_doc_scalar(text, true, m), daemon->mark), m);
    return pair("files", strlen("files"), pair(path, strlen(path), file, m), m);
}

/* The directories of packaging/musterd.service. The last file makes the supervisor provide
 * /run/muster, which is in memory, after every boot. */
static const struct muster_doc *unit_directories(struct muster_mark mark, struct muster_memory *m)
{
    static const char *const paths[] = {"/var/lib/muster/.keep", "/var/log/muster/.keep",
                                        "/etc/tmpfiles.d/muster.conf"};
    const struct muster_doc *file =
        pair("text", strlen("text"), placed(muster_doc_scalar("", true, m), mark), m);
    struct muster_doc *files = placed(muster_doc_collection(MUSTER_NODE_MAPPING, m), mark);
    for (size_t i = 0; i < sizeof paths / sizeof *paths; i++)
        muster_doc_append(files, paths[i], file, m);
    return pair("files", strlen("files"), files, m);
}

static const struct muster_doc *command_line(const struct muster_doc *keys, const char *path,
                                             struct muster_memory *m, struct muster_diagnostics *d)
{
    const struct muster_doc *run = muster_field_value(keys, "run");
    const struct muster_mark mark = (run ? run : muster_doc_get(keys, "daemon"))->mark;
    const char *const added[] = {"musterd", "--config", path, NULL};
    struct muster_doc *list = placed(muster_doc_collection(MUSTER_NODE_SEQUENCE, m), mark);
    if (run && !run->first)
        return pair("run", strlen("run"), run, m); /* loading reports that */
    for (const struct muster_doc *word = run ? run->first : NULL; word; word = word->next) {
        if (word->text && strncmp(word->text, "--config", strlen("--config")) == 0)
            muster_refuse(d, word->mark, "'daemon' adds '--config'; remove it here");
        muster_doc_append(list, NULL, word, m);
    }
    for (const char *const *word = added + (run != NULL); *word; word++)
        muster_doc_append(list, NULL, placed(muster_doc_scalar(*word, true, m), mark), m);
    return pair("run", strlen("run"), list, m);
}

static bool is_embedded(const struct muster_doc *keys, struct muster_diagnostics *d)
{
    const struct muster_doc *key = muster_field_value(keys, "embedded");
    bool value = false;
    if (key)
        (void)muster_doc_boolean(key, &value, d);
    if (value && !(muster_field_value(keys, "daemon") && muster_field_value(keys, "run")))
        muster_refuse(d, key->key_mark,
                      "'embedded' needs the application in 'run', and its config in 'daemon'");
    return value;
}

/* An application's command line is its own, so the library finds the config by a variable. It has
 * no known unit either: unless the group says otherwise, it fails the run by exiting. */
static const struct muster_doc *start_keys(const struct muster_doc *keys, bool embeds,
                                           const char *path, struct muster_memory *m,
                                           struct muster_diagnostics *d)
{
    const struct muster_mark mark = muster_doc_get(keys, "daemon")->mark;
    const struct setting of_application[] = {{"env." MUSTER_SCENARIO_CONFIG_VARIABLE, path}, {0}};
    const struct setting of_daemon[] = {
        {"restart_after", UNIT_RESTART_SEC}, {"env." MUSTER_SCENARIO_VARIABLE, "1"}, {0}};
    if (!embeds)
        keys = muster_doc_merge(keys, command_line(keys, path, m, d), NULL, m, d);
    return complete(keys, embeds ? of_application : of_daemon, mark, m, d);
}

bool service_daemon_follows_unit(const struct muster_doc *keys)
{
    return muster_field_value(keys, "daemon") && !muster_field_value(keys, "restart") &&
           !muster_field_value(keys, "restart_after");
}

/* Restart=on-failure and RestartPreventExitStatus=, in packaging/musterd.service. */
static bool unit_restarts(int status)
{
    if (WIFEXITED(status))
        return WEXITSTATUS(status) != 0 && WEXITSTATUS(status) != 64 && WEXITSTATUS(status) != 65;
    const int number = WTERMSIG(status);
    return number != SIGHUP && number != SIGINT && number != SIGTERM && number != SIGPIPE;
}

bool service_restarts_after(const struct muster_service_config *c, int status)
{
    return c->restart_after > 0 && (!c->restart.follows_unit || unit_restarts(status));
}

const struct muster_doc *service_daemon_keys(const struct muster_doc *keys, struct muster_memory *m,
                                             struct muster_diagnostics *d)
{
    const struct muster_doc *daemon = muster_field_value(keys, "daemon");
    const struct muster_doc *include = muster_field_value(daemon, "include");
    const bool embeds = is_embedded(keys, d);
    if (!daemon)
        return keys;
    if (!include || !include->text) {
        muster_refuse(d, daemon->mark,
                      "'daemon' includes one config file, as in {include: musterd.yaml}");
        return keys;
    }
    const char *path = service_daemon_config_path(include->text, m);
    keys = muster_doc_merge(config_file(daemon, path, m, d), keys, NULL, m, d);
    keys = muster_doc_merge(unit_directories(daemon->mark, m), keys, NULL, m, d);
    return complete(start_keys(keys, embeds, path, m, d), of_group, daemon->mark, m, d);
}
