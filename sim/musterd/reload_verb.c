/* SPDX-License-Identifier: Apache-2.0 */
/* reload: a running process goes on with another config. */
#include "config/node/reload_rules.h"
#include "core/node/node.h"
#include "sim/match/config_names.h"
#include "sim/musterd/musterd.h"
#include "sim/verbs/verb_helpers.h"

static bool has_same_actions(const struct muster_recovery_config *a,
                             const struct muster_recovery_config *b)
{
    bool same = a->action_count == b->action_count;
    for (uint32_t i = 0; same && i < a->action_count; i++)
        same = strcmp(a->action[i].name, b->action[i].name) == 0;
    return same;
}

static const char *text_of(const struct muster_config *c, struct muster_memory *memory)
{
    char *room = muster_memory_take(memory, MUSTER_CORE_CONFIG_TEXT_MAX);
    struct muster_text t = muster_text_in(room, MUSTER_CORE_CONFIG_TEXT_MAX);
    muster_core_config_write(c, &t);
    return room;
}

/* The built-in properties take all other keys to be constant while a member runs. */
static bool changes_only_recovery(const struct muster_config *next,
                                  const struct muster_config *running)
{
    if (!has_same_actions(&next->recovery, &running->recovery))
        return false;
    struct muster_memory memory = {0};
    struct muster_config rest = *next;
    memcpy(rest.policy_settings, running->policy_settings, sizeof rest.policy_settings);
    rest.labels = running->labels;
    for (uint32_t i = 0; i < rest.recovery.action_count; i++) {
        rest.recovery.action[i].cooldown = running->recovery.action[i].cooldown;
        rest.recovery.action[i].timeout = running->recovery.action[i].timeout;
        rest.recovery.action[i].max_retries = running->recovery.action[i].max_retries;
    }
    const bool same = strcmp(text_of(&rest, &memory), text_of(running, &memory)) == 0;
    muster_memory_free(&memory);
    return same;
}

static bool can_hand_state_on(const struct muster_config *c)
{
    const struct muster_parts *parts = c->policy ? c->policy->parts : NULL;
    return !parts || ((!parts->coordinator || parts->coordinator->state) &&
                      (!parts->orchestrator || parts->orchestrator->state));
}

/* Null if nothing prevents the reload. The reason may live in *memory. */
static const char *why_no_reload(const struct muster_scenario *s, uint32_t from, uint32_t to,
                                 struct muster_memory *memory)
{
    const struct muster_config *running = s->configs[from], *next = s->configs[to];
    /* A copy of musterd's table may have parts that its `reconfigure` would not create. */
    const bool has_own_hook =
        s->process->reconfigure && s->process->reconfigure != muster_process_node.reconfigure;
    if (!own_config(s))
        return has_own_hook ? NULL : "this process cannot reload; use 'stop' and 'restart'";
    if (!can_hand_state_on(running))
        return "a replaced part has no `state` callback";
    if (from == to)
        return NULL;
    if (next->policy != running->policy)
        return "another policy or version needs 'stop' and 'restart'";
    struct muster_diagnostics *d = muster_memory_take(memory, sizeof *d);
    if (muster_reload_check(next, running, s->members, d) != 0)
        return d->at[0].text;
    if (!changes_only_recovery(next, running))
        return "a simulated reload can change only the policy's settings, labels, cooldowns, "
               "timeouts and retries; use 'stop' and 'restart'";
    return NULL;
}

bool musterd_can_reload(const struct muster_scenario *s, uint32_t from, uint32_t to)
{
    struct muster_memory memory = {0};
    const bool can = why_no_reload(s, from, to, &memory) == NULL;
    muster_memory_free(&memory);
    return can;
}

/* Merging can reorder the actions, but a member's state refers to them by index. */
static void align_actions(struct loader *l, uint32_t config)
{
    const struct muster_config *first = own_config(l->s);
    struct muster_node_config *next = l->s->configs[config];
    if (first && l->d->errors == 0 && next->core.policy == first->policy)
        (void)muster_reload_keep_actions(next, first, l->d);
}

static uint32_t read_reload(struct loader *l, const struct muster_doc *node,
                            const struct muster_doc *value, struct muster_entry *e)
{
    const struct muster_scenario *s = l->s;
    e->restart.config = take_config(l, node);
    const uint32_t to = e->restart.config > 0 ? e->restart.config - 1 : 0;
    align_actions(l, to);
    const char *why = l->d->errors == 0 ? why_no_reload(s, 0, to, &l->memory) : NULL;
    for (uint32_t from = 1; why && from < s->config_count; from++)
        if (from != to && musterd_can_reload(s, from, to))
            why = NULL;
    if (why)
        COMPLAIN(l, e->mark, "cannot reload the config '%s': %.200s", config_name(s, to), why);
    return read_subjects(l, node, value, e);
}

/* A member that was restarted with a config of another sort, such as a witness, keeps its own. */
static uint32_t reload(struct muster_world *w, uint32_t p, const struct muster_entry *e)
{
    const uint32_t from = w->process[p].config;
    const uint32_t to = e->restart.config > 0 ? e->restart.config - 1 : from;
    const bool is_taken = musterd_can_reload(w->scenario, from, to);
    tell_process(w, p, MUSTER_VERB_RELOAD, config_name(w->scenario, to),
                 is_taken ? NULL : "is refused: it needs a restart");
    return p;
}

static const struct muster_field reload_fields[] = {
    FIELD("config", TEXT, "one of `configs`, or `first`", .otherwise = "the one that it has"),
    {0},
};

const struct muster_timeline_verb muster_verb_reload = {
    .field = FIELD("reload", WHO, "a running member takes a config, and keeps its state"),
    .fields = reload_fields,
    .read = read_reload,
    .fault = MUSTER_FAULT_RELOAD,
    .hits = MUSTER_HITS_RUNNING,
    .act = reload,
};
