/* SPDX-License-Identifier: Apache-2.0 */
/* See recovery_log.h. */
#include "live/log/recovery_log.h"

#include "core/node/node_state.h"
#include "core/node/policy_work.h"
#include "core/recovery/policy.h"

#include <stdio.h>

static void add_word(struct muster_text *t, const char *word)
{
    muster_text_add(t, t->length > 0 ? " " : "");
    muster_text_add(t, word);
}

static void log_health_action(struct muster_live_log *log, const struct muster_live_config *c)
{
    const struct muster_action_config *a = &c->core.recovery.action[MUSTER_ACTION_SAFE_MODE];
    const bool is_on_subject =
        a->scope == MUSTER_SCOPE_LOCAL || a->runs_on == MUSTER_RUNS_ON_SUBJECT;
    char room[128];
    if (c->core.policy || !c->core.recovery.enabled || !c->core.recovery.system_failed ||
        !a->enabled || !c->health[0])
        return;
    const bool has_file = c->health_options.source == MUSTER_HEALTH_FROM_FILE;
    (void)snprintf(room, sizeof room, "a failed %s starts safe_mode on the %s",
                   has_file ? "status" : "probe", is_on_subject ? "failed member" : "leader");
    const char *const fields[] = {"runs_on", is_on_subject ? "subject" : "leader", "source",
                                  has_file ? "file" : "probe", NULL};
    muster_live_log_fields(log, MUSTER_LIVE_INFO, "health_action", room, fields);
}

void muster_live_log_actions(struct muster_live_log *log, const struct muster_live_config *c)
{
    char room[MUSTER_LIVE_ACTIONS_MAX * sizeof c->actions.command->name];
    struct muster_text t = muster_text_in(room, sizeof room);
    const struct muster_policy *p = c->core.policy;
    for (const char *const *name = p ? p->actions : NULL; name && *name; name++)
        add_word(&t, *name);
    for (uint32_t i = 0; !(p && p->actions) && i < c->actions.count; i++)
        if (strcmp(c->actions.command[i].name, "default") != 0)
            add_word(&t, c->actions.command[i].name);
    if (t.length > 0)
        muster_live_log_say(log, MUSTER_LIVE_INFO, "actions_loaded", room);
    log_health_action(log, c);
}

void muster_live_log_work(struct muster_live_log *log, const struct muster_node *n,
                          const struct muster_record *r, char last[MUSTER_LIVE_WORK_ROOM])
{
    const bool takes_over = r->kind == MUSTER_EVENT_NOTE + MUSTER_NOTE_LEDGER_INHERITED;
    char work[MUSTER_LIVE_WORK_ROOM];
    if ((!takes_over && r->kind != MUSTER_EVENT_NOTE + MUSTER_NOTE_POLICY_STATE) ||
        !n->cfg.policy || !n->cfg.policy->unfinished)
        return;
    (void)muster_policy_work_list(n, work, sizeof work);
    if (takes_over || strcmp(work, last) != 0)
        muster_live_log_say(log, MUSTER_LIVE_INFO, "policy_work", work);
    memcpy(last, work, strlen(work) + 1);
}
