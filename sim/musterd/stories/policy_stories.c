/* SPDX-License-Identifier: Apache-2.0 */
/* Failovers and health changes that are aimed at an action in progress. A policy's own actions may
 * lie behind many steps, so faults wait for one by name. */
#include "core/node/status_exchange.h"
#include "sim/musterd/stories/story_parts.h"

#define ROUNDS_MAX  3
#define ENTRIES_MAX (2 + 2 * ROUNDS_MAX)
#define FAILOVERS                                                                                  \
    (FAULT(CRASH) | FAULT(PAUSE) | FAULT(PARTITION) | FAULT(STEP_DOWN) | FAULT(STOP))

bool plan_has_own_recovery(const struct muster_plan_frame *f)
{
    for (uint32_t i = 0; f->scenario && i < f->scenario->config_count; i++) {
        const struct muster_config *c = f->scenario->configs[i];
        if (muster_config_shares_status(c) || muster_has_member_cooldowns(&c->recovery))
            return true;
    }
    return muster_doc_get(f->cluster, "script") != NULL;
}

static const char *draw_name(struct muster_random *r, const char *const *names)
{
    uint32_t count = 1;
    while (names[count])
        count++;
    return names[below(r, count)];
}

static const char *draw_action(const struct muster_config *c, struct muster_random *r)
{
    if (c->policy && c->policy->actions && c->policy->actions[0])
        return draw_name(r, c->policy->actions);
    const uint32_t others = c->recovery.action_count - MUSTER_ACTION_SAFE_MODE;
    return c->recovery.action[MUSTER_ACTION_SAFE_MODE + below(r, others)].name;
}

/* A moment between the decision and the storing of its result. */
static struct muster_entry_trigger draw_action_moment(const struct muster_plan *p,
                                                      const struct muster_config *c,
                                                      struct muster_random *r)
{
    static const uint16_t steps[] = {NOTE(ACTION_PREPARED), MUSTER_EVENT_TARGET_STARTED,
                                     MUSTER_EVENT_TARGET_STARTED, MUSTER_EVENT_TARGET_ENDED,
                                     NOTE(ACTION_ENDED)};
    struct muster_entry_trigger t = {.at = one_in(r, 3) ? draw_time(p, r) : p->first};
    t.event = steps[below(r, sizeof steps / sizeof *steps)];
    t.then = one_in(r, 2) ? 0 : draw_length(r, MUSTER_MILLISECOND, p->pace / 4);
    struct muster_text name = muster_text_in(t.action, sizeof t.action);
    muster_text_add(&name, draw_action(c, r));
    return t;
}

static struct muster_plan_entry *add_failover(struct muster_plan *p,
                                              const struct muster_plan_frame *f,
                                              struct muster_random *r)
{
    const uint32_t fault = draw_bit(r, p->allowed & FAILOVERS);
    const muster_dur stay = draw_stay(f, p->deadline, 2 * usual_lease(p), r);
    if (fault == MUSTER_FAULT_PARTITION)
        return add_entry(p, fault, 0, stay, CUT("leader", "store"));
    const char *who = fault == MUSTER_FAULT_CRASH && one_in(r, 4) ? "all" : "leader";
    return add_entry(p, fault, 0, fault == MUSTER_FAULT_STEP_DOWN ? 0 : stay,
                     WORD(muster_fault_names[fault], who));
}

static struct muster_plan_entry *add_health(struct muster_plan *p, const char *who, bool fails,
                                            struct muster_random *r)
{
    const char *components = fails && one_in(r, 2) ? "2" : "0"; /* a failed probe names none */
    return add_entry(p, MUSTER_FAULT_HEALTH, p->first, 0,
                     MAP("health", MAP(who, WORD("system", fails ? "FAILED" : "HEALTHY"),
                                       WORD("failed_components", components))));
}

/* Something that calls for recovery, or that ends the need for it. Null if none is allowed. */
static struct muster_plan_entry *add_change(struct muster_plan *p,
                                            const struct muster_plan_frame *f, bool may_recover,
                                            struct muster_random *r)
{
    const struct muster_config *config = f->scenario->config;
    const struct muster_policy *policy = config->policy;
    const char *who = draw_member(f, r);
    if ((p->allowed & FAULT(ANOMALY)) && one_in(r, 2)) {
        const bool is_listed = policy && policy->anomalies && policy->anomalies[0];
        const char *type = is_listed ? draw_name(r, policy->anomalies) : draw_anomaly(p, r);
        return add_entry(p, MUSTER_FAULT_ANOMALY, p->first, 0,
                         MAP("anomaly", WORD("type", type), WORD("severity", "0.95"),
                             WORD("confidence", "0.9")),
                         WORD("on", who));
    }
    const bool fails = !may_recover || one_in(r, 2);
    return (p->allowed & FAULT(HEALTH)) ? add_health(p, who, fails, r) : NULL;
}

void story_interrupted_actions(struct muster_plan *p, const struct muster_plan_frame *f,
                               struct muster_random *r)
{
    if (!has_room(p, 0, ENTRIES_MAX))
        return;
    for (uint32_t causes = below(r, 3); causes > 0; causes--) {
        struct muster_plan_entry *cause = add_change(p, f, false, r);
        if (cause)
            cause->when.at = draw_early_time(p, r);
    }
    for (uint32_t rounds = 1 + below(r, ROUNDS_MAX); rounds > 0; rounds--) {
        const struct muster_entry_trigger moment = draw_action_moment(p, f->scenario->config, r);
        struct muster_plan_entry *change = one_in(r, 2) ? add_change(p, f, true, r) : NULL;
        if (change)
            change->when = moment;
        if ((p->allowed & FAILOVERS) && is_everybody(f) && (!change || !one_in(r, 3)))
            add_failover(p, f, r)->when = moment;
    }
}
