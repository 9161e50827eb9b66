/* SPDX-License-Identifier: Apache-2.0 */
/* Loads the config file of musterd. */
#include "config/daemon/daemon_config.h"

#include "config/daemon/action_places.h"
#include "config/daemon/config_path.h"
#include "config/daemon/duty_commands.h"
#include "config/daemon/health_fields.h"
#include "config/daemon/scenario_variable.h"
#include "config/daemon/store_fields.h"
#include "config/node/daemon_fields.h"
#include "config/node/electorate_fields.h"
#include "config/node/include.h"
#include "config/node/member_names.h"
#include "config/node/old_keys.h"
#include "config/node/policy_registry.h"
#include "config/process.h"
#include "config/yaml/memory.h"
#include "core/lease/electorate.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

struct loader {
    struct muster_live_config *c;
    struct muster_diagnostics *d;
    const char *folder;           /* the file's folder with its slash; empty: the current one */
    enum muster_severity missing; /* of a missing top-level key */
    enum muster_severity unstated; /* of a choice that only a scenario may leave open */
    const struct muster_live_application *application; /* may be null */
};

/* ---- small readers ---- */

/* Read a path. A relative path starts at the folder of the file. */
static void load_path(struct loader *l, const struct muster_doc *node, char *path)
{
    muster_live_path_load(node, l->folder, path, MUSTER_LIVE_PATH_MAX + 1, l->d);
}

/* ---- members and voters ---- */

static void load_members(struct loader *l, const struct muster_doc *root)
{
    struct muster_live_config *c = l->c;
    const struct muster_doc *node = muster_field_value(root, "node");
    const struct muster_doc *members = muster_field_value(root, "members");
    char name[MUSTER_NODE_NAME_MAX + 1] = "";
    if (!node)
        muster_complain(l->d, l->missing, root->mark,
                        "'node' is missing: the name of this member, such as node: n1");
    else
        muster_doc_text(node, name, sizeof name, l->d);
    if (!members && node && c->core.local) /* a local coordinator needs no list of members */
        c->names[c->place.count++] = muster_memory_copy(c->memory, name, strlen(name));
    else if (!members)
        muster_complain(
            l->d, l->missing, root->mark,
            "'members' is missing: the names of all members, such as members: [n1, n2, n3]");
    else if (muster_member_names_load(members, c->names, &c->place.count, l->d) != 0)
        return;
    c->place.index = MUSTER_MEMBERS_MAX;
    for (uint32_t i = 0; i < c->place.count; i++) {
        c->names[i] = muster_memory_copy(c->memory, c->names[i], strlen(c->names[i]));
        if (strcmp(c->names[i], name) == 0)
            c->place.index = i;
    }
    if (name[0] && c->place.count > 0 && c->place.index == MUSTER_MEMBERS_MAX)
        muster_refuse(l->d, node->mark, "'%s' is not among the members", name);
    if (members && c->core.local && c->place.count > 1)
        muster_refuse(l->d, members->mark,
                      "the local coordinator is a cluster of one member, not of %u",
                      (unsigned)c->place.count);
}

static void load_voters(struct loader *l, const struct muster_doc *root)
{
    struct muster_place *p = &l->c->place;
    uint64_t most = p->count < MUSTER_VOTERS_MAX ? p->count : MUSTER_VOTERS_MAX, voters = most;
    const struct muster_doc *node = muster_field_value(root, "voters");
    if (node && most > 0)
        muster_doc_integer(node, 1, most, &voters, l->d);
    p->voters = (uint32_t)voters;
    p->names = l->c->names;
    const struct muster_doc *electorate = muster_field_value(root, "electorate");
    if (electorate && p->count > 0)
        muster_electorate_load(electorate, l->c->names, p, l->d);
}

/* ---- ports ---- */

static void load_store(struct loader *l, const struct muster_doc *root)
{
    const struct muster_doc *store = muster_field_part(muster_daemon_fields, root, "store", l->d);
    if (l->c->core.local)
        return;
    if (!muster_field_value(root, "store") && muster_doc_get(root, "redis")) {
        muster_store_fields_load_legacy(&l->c->store, muster_field_value(root, "redis"), l->d);
        return;
    }
    if (!muster_field_value(root, "store")) {
        muster_complain(l->d, l->missing, root->mark,
                        "'store' is missing: where Redis is, such as store: {host: 127.0.0.1}");
        return;
    }
    if (store)
        muster_store_fields_load(&l->c->store, store, l->folder, l->d);
}

static void load_health(struct loader *l, const struct muster_doc *root)
{
    const struct muster_doc *health = muster_field_part(muster_daemon_fields, root, "health", l->d);
    if (!health && l->application && l->application->has_health) {
        (void)snprintf(l->c->health, sizeof l->c->health, "the health callback");
        l->c->health_options.source = MUSTER_HEALTH_FROM_APPLICATION;
        l->c->health_options.policy = l->c->core.policy;
        return;
    }
    if (!health && !muster_config_fails_over(&l->c->core) &&
        (muster_field_value(root, "while_leading") || muster_doc_get(root, "on_change") ||
         l->c->core.work_items > 0 || l->c->core.witness || l->application))
        return;
    if (!health) {
        muster_complain(
            l->d, l->missing, root->mark,
            "'health' is missing: where the health state is, such as health: {file: h.json}");
        return;
    }
    muster_health_fields_load(l->c, health, l->folder, l->d);
}

static bool is_known_action(const struct muster_config *core, const char *name)
{
    for (uint32_t i = 0; i < core->recovery.action_count; i++)
        if (strcmp(core->recovery.action[i].name, name) == 0)
            return true;
    return strcmp(name, "default") == 0;
}

static void load_command(struct loader *l, const struct muster_doc *list,
                         struct muster_live_command *command)
{
    uint32_t n = 0;
    for (const struct muster_doc *one = list->first; one; one = one->next) {
        if (muster_doc_expect(one, MUSTER_NODE_SCALAR, "an argument", l->d) != 0)
            return;
        if (n == MUSTER_LIVE_ARGUMENTS_MAX) {
            muster_refuse(l->d, one->mark, "more than %d arguments", MUSTER_LIVE_ARGUMENTS_MAX);
            return;
        }
        /* A program with a slash is a path; one without a slash is looked up in PATH. */
        char path[MUSTER_LIVE_PATH_MAX + 1] = "";
        const char *text = one->text;
        if (n == 0 && strchr(text, '/')) {
            load_path(l, one, path);
            text = path;
        }
        command->argument[n++] = muster_memory_copy(l->c->memory, text, strlen(text));
    }
    if (n == 0 || !command->argument[0][0])
        muster_refuse(l->d, list->mark, "an action needs a program");
}

static void load_actions(struct loader *l, const struct muster_doc *root)
{
    struct muster_live_executor_config *x = &l->c->actions;
    const struct muster_doc *actions =
        muster_field_part(muster_daemon_fields, root, "actions", l->d);
    x->stop_time = l->c->core.stop_time;
    x->cluster = l->c->core.cluster;
    for (const struct muster_doc *one = actions ? actions->first : NULL; one; one = one->next) {
        const char *names[MUSTER_ACTIONS_MAX + 2] = {NULL};
        if (!is_known_action(&l->c->core, one->key)) {
            for (uint32_t i = 0; i < l->c->core.recovery.action_count; i++)
                names[i] = l->c->core.recovery.action[i].name;
            names[l->c->core.recovery.action_count] = "default";
            muster_complain_of_word(
                l->d, MUSTER_SEVERITY_ERROR, one->key_mark, one->key, names,
                "unknown action '%.60s'%s", one->key,
                muster_suggest(one->key, names) ? "" : "; name it under 'recovery_actions'");
            continue;
        }
        if (muster_doc_expect(one, MUSTER_NODE_SEQUENCE,
                              "a program and its arguments, such as [/bin/valve, close]",
                              l->d) != 0)
            continue;
        if (x->count == MUSTER_LIVE_ACTIONS_MAX) {
            muster_refuse(l->d, one->key_mark, "more than %d commands", MUSTER_LIVE_ACTIONS_MAX);
            return;
        }
        struct muster_live_command *command = &x->command[x->count++];
        memcpy(command->name, one->key, strlen(one->key) + 1);
        load_command(l, one, command);
    }
}

static void add_application_actions(struct loader *l, const struct muster_doc *root)
{
    struct muster_live_executor_config *x = &l->c->actions;
    for (const char *const *name = l->application->actions; *name; name++) {
        if (muster_live_names_action(x, *name))
            continue;
        if (!is_known_action(&l->c->core, *name))
            muster_refuse(l->d, root->mark,
                          "this program has the unknown action '%.60s'; name it under "
                          "'recovery_actions'", *name);
        else if (x->count == MUSTER_LIVE_ACTIONS_MAX)
            muster_refuse(l->d, root->mark, "more than %d actions", MUSTER_LIVE_ACTIONS_MAX);
        else
            memcpy(x->command[x->count++].name, *name, strlen(*name) + 1);
    }
}

/* A policy's actions need commands. The built-in ones, which it replaces, do not. */
static void fit_policy(struct loader *l, const struct muster_doc *root)
{
    struct muster_config *c = &l->c->core;
    const struct muster_live_executor_config *actions = &l->c->actions;
    const struct muster_doc *key = muster_field_value(root, "policy");
    if (c->witness)
        return;
    if (!key && muster_registered_policies()[0])
        muster_complain(l->d, MUSTER_SEVERITY_WARNING, root->mark,
                        "this program's policy is not used; add 'policy: {name: %s}'",
                        muster_registered_policies()[0]->name);
    if (!key || !c->policy || !c->policy->decide || muster_live_names_action(actions, "default"))
        return;
    for (uint32_t i = 0; i < c->recovery.action_count; i++) {
        struct muster_action_config *a = &c->recovery.action[i];
        const char *const *own = c->policy->actions;
        while (*own && strcmp(*own, a->name) != 0)
            own++;
        if (!a->enabled || muster_live_names_action(actions, a->name))
            continue;
        if (*own)
            muster_refuse(l->d, key->key_mark, "its action '%s' needs a command under 'actions'",
                          *own);
        else if (i <= MUSTER_ACTION_SAFE_MODE && !c->enhanced)
            a->enabled = false;
    }
}

static void load_duty(struct loader *l, const struct muster_doc *root)
{
    struct muster_live_config *c = l->c;
    c->duty = (struct muster_live_duty_config){.program = c->lead_program,
                                               .node = c->actions.node,
                                               .cluster = c->core.cluster,
                                               .state = c->state,
                                               .stop_timeout = c->core.duty.stop_timeout,
                                               .has_terminal = c->lead_program != NULL};
    if (c->core.duty.has_program && !c->lead_program)
        c->duty.program = muster_live_duty_command(muster_field_value(root, "while_leading"),
                                                   l->folder, c->memory);
    if (c->core.duty.has_on_change)
        c->duty.on_change =
            muster_live_duty_command(muster_field_value(root, "on_change"), l->folder, c->memory);
    const bool may_lack_targets = l->application ? !l->application->seals
                                                 : c->duty.program || c->duty.on_change ||
                                                       !muster_field_value(root, "health");
    if (may_lack_targets && !muster_live_has_commands(&c->actions))
        c->core.seal_targets = false; /* there are no targets, and each seal would log an error */
}

static bool is_same_file(const char *a, const char *b)
{
    struct stat first, second;
    return stat(a, &first) == 0 && stat(b, &second) == 0 && S_ISREG(first.st_mode) &&
           first.st_dev == second.st_dev && first.st_ino == second.st_ino;
}

/* Refuse an output that would damage a file which the daemon reads. node: may be null. */
static void protect_inputs(struct loader *l, const struct muster_doc *node, const char *output)
{
    const struct muster_live_config *c = l->c;
    const char *const inputs[] = {c->path, c->api.token_file, c->store.password_file,
                                  c->store.sentinel.password_file, c->store.tls.key_file};
    for (size_t i = 0; node && i < sizeof inputs / sizeof *inputs; i++)
        if (is_same_file(output, inputs[i]))
            muster_refuse(l->d, node->mark, "'%s' would overwrite '%.150s'; name another file",
                          node->key, inputs[i]);
}

static void load_log(struct loader *l, const struct muster_doc *root)
{
    const struct muster_doc *log = muster_field_part(muster_daemon_fields, root, "log", l->d);
    const struct muster_doc *node = muster_field_value(log, "level");
    uint32_t level = MUSTER_LIVE_INFO;
    if (node)
        muster_doc_word(node, muster_log_levels, &level, l->d);
    l->c->log_level = (enum muster_live_level)level;
    load_path(l, muster_field_value(log, "file"), l->c->log_file);
}

static void load_api(struct loader *l, const struct muster_doc *root)
{
    const struct muster_doc *api = muster_field_part(muster_daemon_fields, root, "api", l->d);
    static_assert(MUSTER_ADMIN_PATH_MAX == MUSTER_LIVE_PATH_MAX, "load_path fills them");
    load_path(l, muster_field_value(api, "socket"), l->c->api.socket);
    load_path(l, muster_field_value(api, "token_file"), l->c->api.token_file);
    muster_admin_config_load(&l->c->api, api, l->d);
}

/* Read a number of bytes with its unit: 256MiB. */
static void load_size(struct loader *l, const struct muster_doc *node, uint64_t *size)
{
    static const char *const units[] = {"KiB", "MiB", "GiB", NULL};
    char text[32], *unit;
    if (!node || muster_doc_text(node, text, sizeof text, l->d) != 0)
        return;
    const bool counts = text[0] >= '0' && text[0] <= '9' && strlen(text) < 16;
    uint64_t bytes = counts ? strtoull(text, &unit, 10) : 0;
    uint32_t i = 0;
    while (counts && units[i] && strcmp(unit + (*unit == ' '), units[i]) != 0)
        i++;
    if (!counts || !units[i]) {
        muster_refuse(l->d, node->mark, "'%s' is no size such as 256MiB", text);
        return;
    }
    bytes = bytes > MUSTER_RECORDING_MOST ? UINT64_MAX : bytes << 10 * (i + 1);
    if (bytes < MUSTER_RECORDING_LEAST || bytes > MUSTER_RECORDING_MOST)
        muster_refuse(l->d, node->mark, "'%s' is not between 1MiB and 64GiB", text);
    else
        *size = bytes;
}

static void load_recording(struct loader *l, const struct muster_doc *root)
{
    const struct muster_doc *node = muster_field_value(root, "recording"), *path = node;
    l->c->recording_max = MUSTER_RECORDING_USUAL;
    if (node && node->kind == MUSTER_NODE_MAPPING) {
        (void)muster_field_part(muster_daemon_fields, root, "recording", l->d);
        load_size(l, muster_field_value(node, "max_size"), &l->c->recording_max);
        path = muster_field_value(node, "path");
        if (!path)
            muster_refuse(l->d, node->mark, "'recording' needs a 'path'");
    }
    load_path(l, path, l->c->recording);
}

/* ---- the whole file ---- */

/* The order of a mapping's keys does not count; that of a list's entries does. */
static uint64_t digest_of(const struct muster_doc *node)
{
    struct muster_digest d = {.hash = node->kind};
    uint64_t entries = 0;
    if (node->key)
        muster_digest_bytes(&d, node->key, strlen(node->key));
    if (node->text)
        muster_digest_bytes(&d, node->text, strlen(node->text));
    for (const struct muster_doc *one = node->first; one; one = one->next) {
        if (node->kind == MUSTER_NODE_MAPPING)
            entries += digest_of(one);
        else
            muster_digest_word(&d, digest_of(one));
    }
    muster_digest_word(&d, entries);
    return d.hash | 1;
}

static void keep_keys(struct muster_live_config *c, const struct muster_doc *root)
{
    const struct muster_live_key **last = &c->keys;
    for (const struct muster_doc *one = root->first; one; one = one->next) {
        struct muster_live_key *key = muster_memory_take(c->memory, sizeof *key);
        key->name = muster_memory_copy(c->memory, one->key, strlen(one->key));
        key->digest = digest_of(one);
        *last = key;
        last = &key->next;
    }
}

static void check_cluster(struct loader *l, const struct muster_doc *root)
{
    struct muster_live_config *c = l->c;
    const uint32_t voters = muster_electorate_size(&c->place, MUSTER_ELECTORATE_NOW);
    const uint32_t before = muster_electorate_size(&c->place, MUSTER_ELECTORATE_BEFORE);
    const struct muster_doc *members = muster_doc_get(root, "members");
    const struct muster_doc *witness = muster_doc_get(root, "witness");
    muster_node_config_fits(&c->core, c->names, c->place.count, root, l->d);
    muster_node_config_check_voters(&c->core, voters, root, l->d);
    if (!muster_node_config_settle_authority(&c->core, voters > before ? voters : before))
        muster_complain(l->d, l->unstated, members ? members->key_mark : root->mark,
                        "two voters must state 'authority', whose default was 'store' up to 0.9.0: "
                        MUSTER_TWO_VOTERS_ADVICE);
    if (witness && c->core.witness && c->place.index >= c->place.voters)
        muster_refuse(l->d, witness->key_mark, "a witness must be one of the 'voters'");
    else if (witness && c->core.witness && c->core.duty.has_program)
        muster_complain(l->d, MUSTER_SEVERITY_WARNING, witness->key_mark,
                        "a witness never leads, so it does not run 'while_leading'");
}

static void load_all(struct loader *l, const struct muster_doc *root, bool local)
{
    struct muster_live_config *c = l->c;
    root = muster_old_keys_migrate(muster_old_config_keys, root, c->memory, l->d);
    if (c->lead_program)
        root = muster_live_duty_for_lead(root, c->lead_program, c->memory);
    muster_node_config_load(&c->node, root, muster_daemon_fields, l->d);
    c->core.local = c->core.local || local;
    load_members(l, root);
    load_voters(l, root);
    if (c->place.count > 0)
        check_cluster(l, root);
    load_store(l, root);
    load_health(l, root);
    load_actions(l, root);
    if (l->application)
        add_application_actions(l, root);
    fit_policy(l, root);
    muster_action_places_settle(&c->core, &c->actions, c->place.count, root, l->unstated, l->d);
    load_log(l, root);
    load_api(l, root);
    c->core.database = c->store.database;
    c->bootstrap = c->core.bootstrap > MUSTER_BOOTSTRAP_NO;
    const struct muster_doc *node = muster_field_value(root, "state");
    if (!node)
        muster_complain(
            l->d, l->missing, root->mark,
            "'state' is missing: the folder for this member's durable state, such as state: "
            "/var/lib/muster/n1");
    load_path(l, node, c->state);
    load_recording(l, root);
    protect_inputs(l, muster_field_value(root, "recording"), c->recording);
    protect_inputs(l, muster_field_value(root, "log"), c->log_file);
    keep_keys(c, root);
    c->actions.node = c->place.index < c->place.count ? c->names[c->place.index] : "";
    load_duty(l, root);
}

static int load_file(struct loader l, const char *path, bool local, char *const *program,
                     struct muster_sources *sources)
{
    struct muster_live_config *c = l.c;
    struct muster_diagnostics *d = l.d;
    uint32_t errors = d->errors;
    struct muster_document doc = {0};
    struct muster_memory scratch = {0};
    memset(c, 0, sizeof *c);
    c->memory = calloc(1, sizeof *c->memory);
    if (!c->memory)
        muster_memory_short();
    c->path = muster_memory_copy(c->memory, path, strlen(path));
    c->forced_local = local;
    c->lead_program = program;
    c->application = l.application;
    l.unstated = getenv(MUSTER_SCENARIO_VARIABLE) ? MUSTER_SEVERITY_WARNING : MUSTER_SEVERITY_ERROR;
    const char *slash = strrchr(path, '/');
    if (slash)
        l.folder = muster_memory_copy(&scratch, path, (size_t)(slash - path) + 1);
    const struct muster_source *source =
        muster_source_open(sources, path, d, (struct muster_mark){0});
    const struct muster_reading reading = {sources, muster_environment(&scratch), &scratch, d};
    if (source)
        (void)muster_document_parse(&doc, source, reading.env, d);
    if (doc.root &&
        muster_doc_expect(doc.root, MUSTER_NODE_MAPPING, "a mapping such as node: n1", d) == 0)
        load_all(&l, muster_daemon_config_include(doc.root, &reading), local);
    muster_document_free(&doc);
    muster_memory_free(&scratch);
    return d->errors == errors ? 0 : MUSTER_E_INVALID;
}

int muster_live_config_load(struct muster_live_config *c, const char *path, bool local,
                            struct muster_sources *sources, struct muster_diagnostics *d)
{
    return muster_live_config_load_lead(c, path, local, NULL, sources, d);
}

int muster_live_config_load_lead(struct muster_live_config *c, const char *path, bool local,
                                 char *const *program, struct muster_sources *sources,
                                 struct muster_diagnostics *d)
{
    return load_file((struct loader){c, d, "", MUSTER_SEVERITY_ERROR}, path, local, program,
                     sources);
}

int muster_live_config_load_embedded(struct muster_live_config *c, const char *path,
                                     const struct muster_live_application *application,
                                     struct muster_sources *sources, struct muster_diagnostics *d)
{
    const struct loader l = {c, d, "", MUSTER_SEVERITY_ERROR, .application = application};
    return load_file(l, path, false, NULL, sources);
}

int muster_live_config_load_again(struct muster_live_config *c,
                                  const struct muster_live_config *first,
                                  struct muster_sources *sources, struct muster_diagnostics *d)
{
    const struct loader l = {c, d, "", MUSTER_SEVERITY_ERROR, .application = first->application};
    return load_file(l, first->path, first->forced_local, first->lead_program, sources);
}

int muster_live_config_lint(struct muster_live_config *c, const char *path,
                            struct muster_sources *sources, struct muster_diagnostics *d)
{
    return load_file((struct loader){c, d, "", MUSTER_SEVERITY_WARNING}, path, false, NULL,
                     sources);
}

void muster_live_config_free(struct muster_live_config *c)
{
    if (c->memory)
        muster_memory_free(c->memory);
    free(c->memory);
    c->memory = NULL;
}
