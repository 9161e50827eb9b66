/* SPDX-License-Identifier: Apache-2.0 */
/* Property: once the faults are over, a policy finishes its work and stops acting. */
#include "core/node/node_state.h"
#include "core/node/status_exchange.h"
#include "core/recovery/action_names.h"
#include "core/recovery/basic_state.h"
#include "core/recovery/unfinished_work.h"
#include "sim/musterd/check/check.h"
#include "sim/world/action_harm.h"
#include "sim/world/action_labels.h"
#include "sim/world/calm.h"
#include "sim/world/overtime.h"
#include "sim/world/private_traits.h"

#define WAIT_MAX  (MUSTER_SECOND * 6 * 3600) /* a policy that may need longer is not blamed */
#define WORK_ROOM 128

struct member {
    bool awaits_cure; /* its last action would have healed it, but has not succeeded */
};

struct cluster {
    muster_time ended[MUSTER_ACTIONS_MAX]; /* by index in the policy; 0: it has not run */
    muster_time changed;     /* when the last harm ends, or a leader was elected */
    muster_time calm;        /* the start of the fault-free period that … */
    uint64_t starts;         /* … has seen so many actions start */
    uint64_t action, member; /* of the last one */
    bool is_blocked;         /* since then, a rule that needs an operator has refused a request */
};

enum progress { PROGRESS_OPEN, PROGRESS_EXCUSED, PROGRESS_SETTLED, PROGRESS_STUCK };

/* ---- actions ---- */

/* The index of a record's action in the policy, or MUSTER_NO_ACTION. */
static uint32_t action_of(const struct muster_world *w, const struct muster_record *r)
{
    const char *const *names = config_of(w, r)->policy->actions;
    for (uint32_t i = 0; r->action && names[i]; i++)
        if (strcmp(names[i], r->action->name) == 0)
            return i;
    return MUSTER_NO_ACTION;
}

static bool is_of_policy(const struct muster_world *w, const struct muster_record *r)
{
    return action_of(w, r) != MUSTER_NO_ACTION;
}

static muster_dur cooldown_of(const struct muster_config *c, uint32_t action)
{
    const struct muster_bytes name = muster_text_bytes(c->policy->actions[action]);
    return c->recovery.action[muster_action_find(&c->recovery, name)].cooldown;
}

HANDLER(on_started, void, own)
{
    struct cluster *x = muster_shared(w);
    if (!is_of_policy(w, r))
        return;
    const muster_time calm = muster_world_calm_since(w);
    x->starts = x->calm == calm ? x->starts + 1 : 1;
    x->calm = calm;
    x->action = r->action_started.action;
    x->member = r->action_started.subject;
    x->is_blocked = false;
}

HANDLER(on_target_ended, void, own)
{
    struct cluster *x = muster_shared(w);
    const uint32_t subject = action_subject_of(w, r);
    if (!is_of_policy(w, r) || subject == MUSTER_ANY)
        return;
    const struct muster_target_config *target = &w->target[r->target_ended.target].config;
    x->ended[action_of(w, r)] = r->time;
    x->changed = muster_time_max(x->changed, muster_time_add(r->time, target->recovers_by));
    struct member *m = muster_state_of(w, subject);
    m->awaits_cure = (target->heals == MUSTER_HEALS_SUBJECT || target->heals == subject) &&
                     r->target_ended.result != MUSTER_RESULT_SUCCESS;
}

HANDLER(on_skipped, void, own)
{
    struct cluster *x = muster_shared(w);
    const uint64_t rule = r->action_skipped.result;
    if (is_of_policy(w, r))
        x->is_blocked |=
            rule == MUSTER_RESULT_SKIPPED_DRY_RUN || rule == MUSTER_RESULT_SKIPPED_DISABLED ||
            rule == MUSTER_RESULT_SKIPPED_PHASE_RESTRICTION ||
            rule == MUSTER_RESULT_SKIPPED_BLAST_RADIUS || rule == MUSTER_RESULT_SKIPPED_RATE_LIMIT;
}

static bool has_open_action(const struct muster_world *w, uint32_t leader)
{
    const struct muster_open_action *open = muster_world_observed(w, leader)->open;
    for (uint32_t i = 0; i < MUSTER_RUNS_MAX; i++)
        if (open[i].intent != 0 && open[i].epoch != 0)
            return true;
    return false;
}

/* ---- unfinished work ---- */

static void list_fields(const struct muster_policy *p, const struct muster_field *fields,
                        const char *owner, const void *values, struct muster_text *t)
{
    for (const struct muster_field *f = fields; f && f->key; f++) {
        for (const char *const *key = p->unfinished; *key; key++) {
            if (!muster_unfinished_covers(*key, f, muster_field_get(f, values)))
                continue;
            muster_text_add(t, t->length > 0 ? ", " : "");
            muster_text_add(t, owner);
            muster_text_add(t, ".");
            muster_text_add(t, *key);
        }
    }
}

/* Writes a list such as "n2.drained". False if it is empty. */
static bool list_work(const struct muster_world *w, uint32_t leader, char room[WORK_ROOM])
{
    const struct muster_node *n = muster_world_state(w, leader);
    const struct muster_basic_recovery *r = n->orchestrator;
    const struct muster_policy *p = n->cfg.policy;
    struct muster_text t = muster_text_in(room, WORK_ROOM);
    struct muster_policy_values values;
    (void)muster_policy_decode(p, &n->place, r->intents.policy_state.text, &values);
    list_fields(p, p->state, "cluster", values.cluster, &t);
    for (uint32_t i = 0; i < n->place.count; i++)
        list_fields(p, p->member_state, n->place.names[i], values.member[i], &t);
    if (muster_text_is_cut(&t))
        memcpy(room + WORK_ROOM - sizeof "...", "...", sizeof "...");
    return t.length > 0;
}

/* ---- faults that are not over ---- */

static bool has_lasting_fault(const struct muster_world *w)
{
    for (uint32_t p = 0; p < w->scenario->members; p++) {
        const struct muster_observed *o = muster_world_observed(w, p);
        if (!muster_is_up(w, p) || o->refuses || o->drains || o->pauses)
            return true;
    }
    for (const struct target *t = w->target; t < w->target + w->target_count; t++)
        if (t->layers || t->config.result != MUSTER_TARGET_SUCCESS)
            return true;
    return world_is_disturbed(w) || overtime_is_impaired(w);
}

/* A policy may rightly wait for an unhealthy member, unless all that is left is to repeat an action
 * which heals it. */
static bool has_lasting_illness(const struct muster_world *w)
{
    uint32_t ill = 0, curable = 0;
    for (uint32_t p = 0; p < w->scenario->members; p++) {
        const struct member *m = muster_state_of(w, p);
        if (!health_is_impaired(w, p))
            continue;
        ill++;
        curable += m->awaits_cure && strstr(w->process[p].health, "system=FAILED");
    }
    return ill > 1 || ill > curable;
}

/* ---- times ---- */

/* The longest time in the policy's settings, such as a grace period. */
static muster_dur longest_setting(const struct muster_config *c)
{
    muster_dur longest = 0;
    for (const struct muster_field *f = c->policy->settings; f && f->key; f++)
        if (f->type >= MUSTER_FIELD_TIME && f->type <= MUSTER_FIELD_DAYS)
            longest = muster_time_max(longest, muster_field_get(f, c->policy_settings));
    return muster_time_min(longest, WAIT_MAX);
}

/* From a change of a member's health to the leader's decision about it. */
static muster_dur time_to_react(const struct muster_config *c)
{
    return 2 * (c->heartbeat_every + c->recovery.poll_interval);
}

/* Enough for each action to run twice for each member, one after the other. */
static muster_dur patience(const struct muster_world *w, const struct muster_config *c)
{
    muster_dur slowest = 0, round = longest_setting(c);
    for (const struct target *t = w->target; t < w->target + w->target_count; t++)
        slowest = muster_time_max(slowest, muster_time_add(t->config.takes, t->config.recovers_by));
    for (uint32_t i = 0; c->policy->actions[i]; i++) {
        const muster_dur step = muster_time_add(cooldown_of(c, i), slowest);
        round += muster_time_min(step, WAIT_MAX) + time_to_react(c);
    }
    const muster_dur anomalies = c->policy->anomalies ? muster_config_anomaly_lifetime(c) : 0;
    return muster_time_max(overtime_patience(w->scenario),
                           2 * round * w->scenario->members + anomalies);
}

static bool is_idle(const struct muster_world *w, uint32_t leader)
{
    const struct cluster *x = muster_shared(w);
    const struct muster_config *c = muster_check_config_of(w, leader);
    muster_time since = muster_time_max(x->changed, muster_world_calm_since(w));
    for (uint32_t i = 0; c->policy->actions[i]; i++)
        if (x->ended[i] > 0)
            since = muster_time_max(since, muster_time_add(x->ended[i], cooldown_of(c, i)));
    const muster_dur grace = muster_time_min(longest_setting(c), w->scenario->duration);
    return muster_time_since(w->now, since) >= grace + time_to_react(c) &&
           !has_open_action(w, leader);
}

/* ---- the verdict ---- */

static enum progress progress_of(const struct muster_world *w)
{
    char work[WORK_ROOM];
    const struct cluster *x = muster_shared(w);
    const uint32_t leader = select_leader(w);
    if (leader == MUSTER_ANY || !muster_to_policies(w, leader) || w->outside)
        return PROGRESS_EXCUSED; /* `leader_returns` demands a leader */
    const bool idle = is_idle(w, leader);
    if (idle && !list_work(w, leader, work))
        return PROGRESS_SETTLED;
    const muster_dur waited = muster_time_since(w->now, muster_world_calm_since(w));
    const bool is_overdue = waited >= patience(w, muster_check_config_of(w, leader));
    if (has_lasting_fault(w) || ((idle || is_overdue) && (x->is_blocked || has_lasting_illness(w))))
        return PROGRESS_EXCUSED;
    if (is_overdue)
        return PROGRESS_STUCK;
    return w->now < w->scenario->duration + WAIT_MAX ? PROGRESS_OPEN : PROGRESS_EXCUSED;
}

static bool keeps_watching(struct muster_world *w)
{
    return progress_of(w) == PROGRESS_OPEN;
}

HANDLER(on_elected, void, own)
{
    struct cluster *x = muster_shared(w);
    x->changed = muster_time_max(x->changed, r->time);
    overtime_watch(w, keeps_watching);
}

static void report(struct muster_world *w, uint32_t leader)
{
    char work[WORK_ROOM];
    const struct cluster *x = muster_shared(w);
    const uint64_t waited = (w->now - muster_world_calm_since(w)) / MUSTER_SECOND;
    const bool hangs = is_idle(w, leader) && list_work(w, leader, work);
    world_identify(w, &muster_check_policy_settles, hangs ? "hangs" : "repeats");
    if (hangs)
        muster_violated(w, "the policy does nothing about its unfinished work (%s), " U64
                           " s after the last fault", work, waited);
    else
        muster_violated(w, "the policy still acts " U64 " s after the last fault: " U64
                           " actions since then, most recently %s for %s", waited, x->starts,
                        muster_check_config_of(w, leader)->recovery.action[x->action].name,
                        muster_world_name(w, (uint32_t)x->member));
}

static void end(void *self, struct muster_world *w)
{
    const enum progress progress = progress_of(w);
    if (progress == PROGRESS_SETTLED || progress == PROGRESS_STUCK)
        muster_judged(w);
    if (progress == PROGRESS_STUCK)
        report(w, select_leader(w));
}

static const struct muster_on on[] = {
    {NOTE(LEADER_ELECTED), on_elected},
    {NOTE(ACTION_STARTED), on_started},
    {NOTE(ACTION_SKIPPED), on_skipped},
    {EVENT(TARGET_ENDED), on_target_ended},
    {0},
};

const struct muster_property muster_check_policy_settles = {
    .name = "policy_settles",
    .traits = MUSTER_HOLDS_IN_SHORTER_RUN | MUSTER_NEEDS_ITS_CONFIG,
    .rule = "once the faults are over, a policy's `unfinished` work ends and its actions stop",
    .explain =
        "Checked if the policy declares `.unfinished`. The run continues after `duration` until no "
        "work is left, and no action has followed the last cooldown. It fails after four times "
        "`duration`, or the time to run each action twice for each member if that is longer. A "
        "fault that never ends excuses the policy: a member that stays down or unhealthy, a broken "
        "target, a pause, a dry run, a storm or a rate limit. The only unhealthy member is no "
        "excuse if its last action failed and would have healed it. A violation means that the "
        "policy hangs, repeats itself or oscillates.",
    .class = MUSTER_LIVENESS,
    .assumes = MUSTER_ASSUME_DRIFT | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .applies = muster_to_policies,
    .shared = sizeof(struct cluster),
    .per_process = sizeof(struct member),
    .on = on,
    .end = end,
};
