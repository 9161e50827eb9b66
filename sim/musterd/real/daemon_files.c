/* SPDX-License-Identifier: Apache-2.0 */
/* The files that a musterd of a run reads: see daemon_files.h. */
#include "sim/musterd/real/daemon_files.h"

#include "config/node/core_config.h"
#include "sim/hosts/real/real.h"

#include <jansson.h>
#include <stdlib.h>
#include <string.h>

#define HEALTH_FILE "health.json"
#define CONFIG_ROOM (MUSTER_CORE_CONFIG_TEXT_MAX + 16384)

/* ---- the config ---- */

uint32_t target_of_action(const struct muster_scenario *s, struct muster_bytes action)
{
    uint32_t others = s->target_count;
    for (uint32_t i = 0; i < s->target_count; i++) {
        if (muster_text_equal(action, s->target[i].runs))
            return i;
        if (strcmp(s->target[i].runs, "default") == 0)
            others = i;
    }
    return others;
}

static void add_command(struct real_run *run, struct muster_text *t, const char *action)
{
    const uint32_t target = target_of_action(run->scenario, muster_text_bytes(action));
    muster_field_write_key(t, action);
    muster_text_add(t, "[");
    if (muster_outside_target(run->world, target)->fences)
        muster_text_add(t,
                        run_text(run, "../" DAEMON_FENCE ", --state, ../fence-%u, --, ", target));
    muster_text_add(t, run_text(run,
                                "../" DAEMON_MUSTER ", " MUSTER_REAL_TARGET_OPTION
                                ", ../" DAEMON_TARGETS ", %u]",
                                target));
}

static void add_actions(struct real_run *run, struct muster_text *t, const struct muster_config *c)
{
    const uint32_t others = target_of_action(run->scenario, muster_text_bytes("default"));
    muster_text_add(t, ", actions: {");
    add_command(run, t, "default");
    for (uint32_t i = 0; i < c->recovery.action_count; i++) {
        const char *action = c->recovery.action[i].name;
        if (target_of_action(run->scenario, muster_text_bytes(action)) != others)
            add_command(run, t, action);
    }
    muster_text_add(t, "}");
}

/* The core's config has a placeholder for the command of this key, if it has the key. */
static const char *with_stub(struct real_run *run, const char *config, const char *key)
{
    const char *placeholder = run_text(run, "%s: [program]", key),
               *at = strstr(config, placeholder);
    if (!at)
        return config;
    return run_text(run,
                    "%.*s%s: [../" DAEMON_MUSTER ", " MUSTER_REAL_TARGET_OPTION
                    ", ../" DAEMON_PROGRAMS ", %s]%s",
                    (int)(at - config), config, key, key, at + strlen(placeholder));
}

static bool may_set_health(const struct muster_scenario *s, uint32_t member)
{
    for (uint32_t i = 0; i < s->health_count; i++)
        if (s->health[i].member == member)
            return true;
    for (const struct muster_entry *e = s->timeline; e < s->timeline + s->entry_count; e++) {
        const struct muster_selector *who =
            e->verb == MUSTER_DO_HEALTH ? &e->who.at[0].selector : NULL;
        if (who && (who->kind != MUSTER_SELECT_MEMBER || who->index == member))
            return true;
    }
    return false;
}

void write_daemon_config(struct real_run *run, uint32_t p, bool may_found)
{
    const struct muster_scenario *s = run->scenario;
    struct muster_config c = *(const struct muster_config *)muster_world_config_of(run->world, p);
    char *room = muster_memory_need(CONFIG_ROOM);
    struct muster_text t = muster_text_in(room, CONFIG_ROOM);
    /* An operator says `bootstrap: true` for the first start, and takes it out afterwards. */
    if (c.bootstrap == MUSTER_BOOTSTRAP_DEFAULT || c.bootstrap == MUSTER_BOOTSTRAP_MAJORITY)
        c.bootstrap = may_found ? MUSTER_BOOTSTRAP_MAJORITY : MUSTER_BOOTSTRAP_DEFAULT;
    for (uint32_t i = 0; i < c.recovery.action_count; i++) {
        struct muster_action_config *a = &c.recovery.action[i];
        if (a->scope == MUSTER_SCOPE_CLUSTER && a->runs_on == MUSTER_RUNS_ON_DEFAULT)
            a->runs_on = MUSTER_RUNS_ON_LEADER;
    }
    muster_core_config_write(&c, &t);
    t.length--; /* the mapping goes on */
    muster_text_add(&t, run_text(run, ", node: '%s'", s->names[p]));
    for (uint32_t i = 0; !c.local && i < s->members; i++)
        muster_text_add(&t, run_text(run, "%s'%s'", i == 0 ? ", members: [" : ", ", s->names[i]));
    if (!c.local)
        muster_text_add(&t, run_text(run, "], voters: %u, store: {host: 127.0.0.1, port: %u}",
                                     s->voters, run->member[p].store_port[0]));
    muster_text_add(&t, ", state: " DAEMON_STATE ", log: {level: error}");
    if (!c.witness || muster_config_fails_over(&c) || may_set_health(s, p))
        muster_text_add(&t, ", health: {file: " HEALTH_FILE ", max_age: none}");
    add_actions(run, &t, &c);
    muster_text_add(&t, "}\n");
    assert(!muster_text_is_cut(&t));
    run_write_file(run, run_text(run, "%s/" DAEMON_CONFIG, run->member[p].folder),
                   with_stub(run, with_stub(run, room, "while_leading"), "on_change"));
    free(room);
}

/* ---- health ---- */

static const struct {
    const char *token, *part, *name;
} health_keys[] = {
    {"system", "system", "status"},
    {"failed", "system", "failed_components"},
    {"degraded", "system", "degraded_components"},
    {"total", "system", "total_components"},
    {"circuit", "circuit_breaker", "state"},
    {"open_s", "circuit_breaker", "open_duration_seconds"},
    {"retry", "retry", "state"},
    {"failures_1h", "retry", "failures_1h"},
    {"fallback", "fallback", "mode"},
};

static json_t *part_of(json_t *root, const char *part)
{
    if (!json_object_get(root, part))
        (void)json_object_set_new(root, part, json_object());
    return json_object_get(root, part);
}

static void add_token(json_t *root, const char *key, const char *value)
{
    static const char component[] = "component.", number[] = "number.";
    for (size_t i = 0; i < sizeof health_keys / sizeof *health_keys; i++)
        if (strcmp(key, health_keys[i].token) == 0)
            (void)json_object_set_new(part_of(root, health_keys[i].part), health_keys[i].name,
                                      json_string(value));
    if (strcmp(key, "accuracy_ppm") == 0)
        (void)json_object_set_new(root, "accuracy", json_real(strtod(value, NULL) / MUSTER_PPM));
    if (strncmp(key, number, sizeof number - 1) == 0)
        (void)json_object_set_new(part_of(root, "numbers"), key + sizeof number - 1,
                                  json_string(value));
    if (strncmp(key, component, sizeof component - 1) == 0)
        (void)json_object_set_new(part_of(root, "components"), key + sizeof component - 1,
                                  json_string(value));
}

void write_daemon_health(struct real_run *run, uint32_t p, const char *text)
{
    char *tokens = muster_memory_copy(&run->memory, text, strlen(text)), *rest;
    json_t *root = json_object();
    for (char *key = strtok_r(tokens, " ", &rest); key; key = strtok_r(NULL, " ", &rest)) {
        char *value = strchr(key, '=');
        if (!value)
            continue;
        *value++ = 0;
        add_token(root, key, value);
    }
    char *json = json_dumps(root, JSON_REAL_PRECISION(7));
    if (!json)
        muster_memory_short();
    run_write_file(run, run_text(run, "%s/" HEALTH_FILE, run->member[p].folder), json);
    free(json);
    json_decref(root);
}
