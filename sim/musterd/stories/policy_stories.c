/* SPDX-License-Identifier: Apache-2.0 */
/* Faults that are aimed at an action in progress: at its leader, its target and its subject. A
 * policy's own actions may lie behind many steps, so faults wait for one by name. */
#include "core/node/status_exchange.h"
#include "sim/musterd/stories/story_parts.h"

#define ROUNDS_MAX  3
#define COMMANDS_MAX 5
#define ENTRIES_MAX (3 + 2 * ROUNDS_MAX + COMMANDS_MAX)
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
        const char *severity = one_in(r, 2) ? "0.95" : one_in(r, 2) ? "0.75" : "0.3";
        return add_entry(p, MUSTER_FAULT_ANOMALY, p->first, 0,
                         MAP("anomaly", WORD("type", type), WORD("severity", severity),
                             WORD("confidence", "0.9")),
                         WORD("on", who));
    }
    const bool fails = !may_recover || one_in(r, 2);
    return (p->allowed & FAULT(HEALTH)) ? add_health(p, who, fails, r) : NULL;
}

/* ---- mishaps: each returns null if the plan or the scenario rules it out ---- */

struct aim {
    struct muster_plan *p;
    const struct muster_plan_frame *f;
    struct muster_random *r;
    struct muster_entry_trigger moment;
};

/* Timeouts and grace periods outlast the usual faults, so only a stated `length` limits this. */
static muster_dur draw_long_stay(const struct aim *x)
{
    const muster_dur most = muster_time_max(x->p->calm / 2, x->p->pace);
    return plan_sets(x->f, "length") ? draw_stay(x->f, x->p->pace, most, x->r)
                                     : draw_length(x->r, x->p->pace, most);
}

static const char *draw_subject(const struct aim *x)
{
    return is_everybody(x->f) && !one_in(x->r, 4) ? "subject" : draw_member(x->f, x->r);
}

static const struct muster_target_config *target_of(const struct aim *x)
{
    const struct muster_scenario *s = x->f->scenario;
    const struct muster_target_config *found = NULL;
    for (const struct muster_target_config *t = s->target; t < s->target + s->target_count; t++)
        if (strcmp(t->runs, x->moment.action) == 0 || (!found && strcmp(t->runs, "default") == 0))
            found = t;
    return (x->p->allowed & FAULT(TARGET)) ? found : NULL;
}

static void aim_before_start(struct aim *x)
{
    x->moment.event = NOTE(ACTION_PREPARED);
    x->moment.then = 0;
}

static struct muster_plan_entry *break_target(struct aim *x)
{
    const struct muster_target_config *t = target_of(x);
    if (!t)
        return NULL;
    const char *result = one_in(x->r, 2) ? "hang" : "fail";
    aim_before_start(x);
    return add_entry(x->p, MUSTER_FAULT_TARGET, 0, draw_long_stay(x), WORD("target", t->name),
                     WORD("result", result));
}

static struct muster_plan_entry *vary_times(struct aim *x)
{
    const struct muster_target_config *t = target_of(x);
    if (!t)
        return NULL;
    const bool of_harm = t->harms && !one_in(x->r, 3);
    const muster_dur usual = muster_time_min(of_harm ? t->recovers_by : t->takes, x->p->calm);
    const muster_dur most = 4 * muster_time_max(usual, x->p->pace);
    const muster_dur length = draw_length(x->r, most / 16, most);
    aim_before_start(x);
    return add_entry(x->p, MUSTER_FAULT_TARGET, 0, draw_long_stay(x), WORD("target", t->name),
                     LENGTH(of_harm ? "recovers_in" : "takes", length));
}

static struct muster_plan_entry *change_subject(struct aim *x)
{
    static const char *const states[] = {"FAILED", "FAILED", "DEGRADED", "UNKNOWN", NULL};
    if (!(x->p->allowed & FAULT(HEALTH)))
        return NULL;
    const char *who = draw_subject(x);
    if (one_in(x->r, 4))
        return add_health(x->p, who, false, x->r);
    const char *state = draw_name(x->r, states);
    x->moment.whenever = one_in(x->r, 4);
    if (one_in(x->r, 2)) /* a relapse */
        x->moment.then = draw_length(x->r, x->p->pace / 4, 8 * x->p->pace);
    return add_entry(x->p, MUSTER_FAULT_HEALTH, 0, draw_long_stay(x),
                     MAP("health", MAP(who, WORD("system", state))));
}

static struct muster_plan_entry *keep_away(struct aim *x)
{
    const muster_fault_set kinds = x->p->allowed & (FAULT(CRASH) | AWAY);
    if (!kinds)
        return NULL;
    const uint32_t fault = draw_bit(x->r, kinds);
    const bool is_early = one_in(x->r, 2); /* it has long been away when the action is due */
    const char *who = is_early ? draw_member(x->f, x->r) : draw_subject(x);
    const muster_dur first = draw_long_stay(x), second = draw_long_stay(x);
    const muster_dur stay = muster_time_max(first, second);
    if (is_early)
        x->moment = (struct muster_entry_trigger){.at = draw_early_time(x->p, x->r) / 2};
    if (fault == MUSTER_FAULT_PARTITION)
        return add_entry(x->p, fault, 0, stay, CUT(who, "store"));
    return add_entry(x->p, fault, 0, stay, WORD(muster_fault_names[fault], who));
}

/* Redis fails, or an operator intervenes. */
static struct muster_plan_entry *interfere(struct aim *x)
{
    const muster_fault_set kinds = x->p->allowed & (FAULT(STORE_CRASH) | PLAN_POLICY_FAULTS);
    if (!kinds || !plan_add_drawn(x->p, x->f, draw_bit(x->r, kinds), x->r))
        return NULL;
    struct muster_plan_entry *e = &x->p->entry[x->p->count - 1];
    e->lasts = e->lasts > 0 ? draw_long_stay(x) : 0;
    return e;
}

static struct muster_plan_entry *change_anybody(struct aim *x)
{
    return add_change(x->p, x->f, true, x->r);
}

static bool add_mishap(struct aim x)
{
    static struct muster_plan_entry *(*const mishaps[])(struct aim *) = {
        break_target, break_target, vary_times, change_subject,
        change_subject, keep_away, interfere, change_anybody};
    const uint32_t which = below(x.r, sizeof mishaps / sizeof *mishaps);
    struct muster_plan_entry *e = mishaps[which](&x);
    if (e)
        e->when = x.moment;
    return e != NULL;
}

/* ---- the story ---- */

/* An operator gives several commands in a row, around one action. */
static void add_commands(struct muster_plan *p, const struct muster_plan_frame *f,
                         struct muster_entry_trigger moment, struct muster_random *r)
{
    const muster_fault_set kinds = p->allowed & (FAULT(REQUEST) | FAULT(TELL));
    if (!kinds || one_in(r, 2))
        return;
    for (uint32_t left = 1 + below(r, COMMANDS_MAX); left > 0; left--) {
        moment.then += draw_length(r, p->pace / 16, p->pace);
        if (plan_add_drawn(p, f, draw_bit(r, kinds), r))
            p->entry[p->count - 1].when = moment;
    }
}

void plan_add_final_recovery(struct muster_plan *p, const struct muster_plan_frame *f)
{
    const struct muster_config *c = f->scenario->config;
    if (c->policy && c->policy->unfinished && (p->allowed & FAULT(HEALTH)) && is_everybody(f))
        add_entry(p, MUSTER_FAULT_HEALTH, p->calm, 0,
                  MAP("health", MAP("all", WORD("healthy", "true"))));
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
        const bool has_mishap = !one_in(r, 3) && add_mishap((struct aim){p, f, r, moment});
        if ((p->allowed & FAILOVERS) && is_everybody(f) && (!has_mishap || one_in(r, 3)))
            add_failover(p, f, r)->when = moment;
        if (rounds == 1)
            add_commands(p, f, moment, r);
    }
    if (one_in(r, 2))
        plan_add_final_recovery(p, f);
}
