/* SPDX-License-Identifier: Apache-2.0 */
/* Property: an action for an anomaly that a cooldown or a storm has stopped is taken up when that
 * is over. */
#include "core/base/text.h"
#include "core/recovery/action_names.h"
#include "sim/musterd/check/disturbances.h"
#include "sim/musterd/check/orders.h"

/* Times are true time. */
struct anomaly {
    char type[MUSTER_NAME_MAX + 1]; /* empty: a free place */
    muster_time last_told;
    uint64_t strongest; /* of the decisions about it */
    bool is_weaker;     /* the last decision is; its action is tried only once */
    bool waits;         /* an action was stopped … */
    uint32_t action;
    muster_time until; /* … until then; MUSTER_NEVER: until the storm is over */
};

struct process {
    struct anomaly anomaly[MUSTER_ANOMALIES_MAX];
    uint32_t told;   /* the place of the newest report */
    uint32_t failed; /* bit i: action i has failed, so its breaker may be open */
    bool is_crowded; /* it was told of more anomalies than it keeps */
    bool in_storm;
};

/* A step that waits is asked for in silence. These are the rules that may stop it next. */
struct cluster {
    uint64_t actions, safe_modes; /* begun by anybody */
    bool had_storm;
    bool is_in_doubt; /* there may be a dry run, or a damaged ledger */
};

static bool is_enhanced(const struct muster_world *w, uint32_t process)
{
    return muster_to_one_config(w, process) && muster_to_enhanced(w, process);
}

/* ---- judging ---- */

static bool may_be_stopped(const struct muster_world *w, const struct process *p, uint32_t action)
{
    const struct muster_config *c = muster_check_config(w);
    const struct muster_intents_options *o = &c->enhanced->intents;
    const struct cluster *x = muster_shared(w);
    const bool is_at_limit = x->actions >= o->limits.max_actions_per_hour ||
                             (muster_check_is_safe_mode(c, action) &&
                              x->safe_modes >= o->limits.max_safe_mode_entries_per_day);
    return x->is_in_doubt || c->enhanced->dry_run || p->is_crowded || p->in_storm ||
           (o->limited && is_at_limit) || (o->breaks && (p->failed >> action & 1));
}

/* Only a leader is judged: at a follower the chain waits at its first cluster action. */
static void judge_waiting(struct muster_world *w, uint32_t process, const struct anomaly *a)
{
    const struct muster_config *c = muster_check_config(w);
    if (!a->waits || !muster_leads(w, process) ||
        may_be_stopped(w, muster_state_of(w, process), a->action))
        return;
    muster_time from = muster_world_observed(w, process)->led_since;
    if (c->enhanced->intents.bounded) /* it must have counted the healthy members */
        from = muster_time_add(from, c->vote_ttl + c->recovery.poll_interval);
    from = muster_time_max(from, muster_check_free_since(w, process, a->action));
    from = muster_time_max(from, a->until);
    const muster_time until =
        muster_time_min(muster_world_now(w),
                        muster_time_add(a->last_told, c->enhanced->active_for));
    if (muster_time_since(until, from) <= muster_check_time_to_act(c))
        return;
    muster_judged(w);
    muster_violated(w,
                    "%s has not taken up %s for %s, though nothing has stopped it since " SECONDS,
                    muster_world_name(w, process), c->recovery.action[a->action].name, a->type,
                    SECONDS_OF(from));
}

static void end(void *self, struct muster_world *w)
{
    for (uint32_t i = 0; is_enhanced(w, MUSTER_NOBODY) && i < muster_world_members(w); i++)
        for (uint32_t k = 0; k < MUSTER_ANOMALIES_MAX; k++)
            judge_waiting(w, i, &((const struct process *)muster_state_of(w, i))->anomaly[k]);
}

/* The record comes before its fault, so the calm that it ends can still be judged. */
HANDLER_DOES(on_fired, void, none, end(NULL, w))

/* ---- reports ---- */

/* A report restarts the chain, and a withdrawal ends it. */
HANDLER(on_command, struct process, p)
{
    if (r->in_command.verb != MUSTER_VERB_ANOMALY && r->in_command.verb != MUSTER_VERB_ANOMALY_OVER)
        return;
    const struct muster_bytes type = muster_check_read_report(r->data).type;
    uint32_t i = 0;
    while (i < MUSTER_ANOMALIES_MAX && p->anomaly[i].type[0] != 0 &&
           !muster_text_equal(type, p->anomaly[i].type))
        i++;
    p->is_crowded |= i == MUSTER_ANOMALIES_MAX;
    if (p->is_crowded)
        return;
    p->told = i;
    memcpy(p->anomaly[i].type, type.at, type.size);
    p->anomaly[i].last_told = r->time;
    p->anomaly[i].waits = false;
}

HANDLER(on_anomaly, struct process, p)
{
    struct anomaly *a = &p->anomaly[p->told];
    a->is_weaker = r->anomaly.decision < a->strongest;
    a->strongest = a->is_weaker ? a->strongest : r->anomaly.decision;
}

/* ---- actions ---- */

HANDLER(on_skipped, struct process, p)
{
    const uint64_t result = r->action_skipped.result, action = r->action_skipped.action;
    const bool cools = result == MUSTER_RESULT_SKIPPED_COOLDOWN;
    const muster_time until = r->time + muster_time_since(r->action_skipped.until, clock_of(w, r));
    for (uint32_t i = 0; i < MUSTER_ANOMALIES_MAX; i++) {
        struct anomaly *a = &p->anomaly[i];
        if (!muster_check_answers(w, r, a->type))
            continue;
        if (a->waits && a->action == action)
            muster_judged(w);
        a->waits &= a->action != action;
        a->until = muster_time_max(a->until, r->time);
        if (a->is_weaker || (!cools && result != MUSTER_RESULT_SKIPPED_BLAST_RADIUS))
            continue;
        a->waits = true;
        a->action = (uint32_t)action;
        a->until = cools ? until : MUSTER_NEVER;
    }
}

/* A run for another cause begins a new cooldown. */
static void begin_action(struct process *p, struct muster_world *w, const struct muster_record *r)
{
    struct cluster *x = muster_shared(w);
    const uint64_t action = r->action_started.action;
    x->actions++;
    x->safe_modes += muster_check_is_safe_mode(config_of(w, r), action);
    for (uint32_t i = 0; i < MUSTER_ANOMALIES_MAX; i++) {
        struct anomaly *a = &p->anomaly[i];
        if (a->waits && a->action == action && muster_check_answers(w, r, a->type))
            muster_judged(w);
        a->waits &= a->action != action;
    }
}

HANDLER_DOES(on_prepared, struct process, p, begin_action(p, w, r))

HANDLER(on_started, struct process, p)
{
    if (r->action_started.epoch == 0 || !config_of(w, r)->hold_history) /* else it was prepared */
        begin_action(p, w, r);
}

HANDLER(on_no_longer_owed, struct process, p)
{
    for (uint32_t i = 0; i < MUSTER_ANOMALIES_MAX; i++)
        p->anomaly[i].waits = false;
}

/* An action that has repaired the fault makes the stopped one needless. */
HANDLER(on_ended, struct process, p)
{
    const uint32_t action = (uint32_t)(r->action_ended.action % MUSTER_ACTIONS_MAX);
    if (r->action_ended.result != MUSTER_RESULT_SUCCESS)
        p->failed |= UINT32_C(1) << action;
    else if (muster_action_repairs(&config_of(w, r)->recovery, action))
        on_no_longer_owed(p, w, r);
    for (uint32_t i = 0; i < MUSTER_ANOMALIES_MAX; i++)
        p->anomaly[i].waits &= p->anomaly[i].action != action;
}

/* ---- other rules ---- */

HANDLER(on_storm, struct process, p)
{
    p->in_storm = r->storm.storm == MUSTER_STORM_ON || r->storm.storm == MUSTER_STORM_OVER;
    ((struct cluster *)muster_shared(w))->had_storm |= p->in_storm;
    for (uint32_t i = 0; i < MUSTER_ANOMALIES_MAX && !p->in_storm; i++) {
        struct anomaly *a = &p->anomaly[i];
        a->until = a->until == MUSTER_NEVER ? r->time : muster_time_max(a->until, r->time);
    }
}

/* A new leader takes over cooldowns, and a storm without a note. */
HANDLER(on_inherited, struct process, p)
{
    p->in_storm |= ((const struct cluster *)muster_shared(w))->had_storm;
    on_no_longer_owed(p, w, r);
}

/* A reload can lengthen a cooldown, also without a note. */
HANDLER(on_reload_or_command, struct process, p)
{
    if (r->in_command.verb == MUSTER_VERB_RELOAD)
        on_no_longer_owed(p, w, r);
    else
        on_command(p, w, r);
}

HANDLER_DOES(on_doubt, void, own, ((struct cluster *)muster_shared(w))->is_in_doubt = true)
HANDLER_DOES(on_dry_run, void, own,
             ((struct cluster *)muster_shared(w))->is_in_doubt |= r->dry_run.on != 0)
HANDLER_DOES(on_disk_fault, void, own,
             ((struct cluster *)muster_shared(w))->is_in_doubt |= muster_check_may_damage_ledger(r))

static const struct muster_on on[] = {
    {INPUT(COMMAND), on_reload_or_command},
    {NOTE(ANOMALY), on_anomaly},
    {NOTE(ACTION_SKIPPED), on_skipped},
    {NOTE(ACTION_PREPARED), on_prepared},
    {NOTE(ACTION_STARTED), on_started},
    {NOTE(ACTION_ENDED), on_ended},
    {NOTE(STORM), on_storm},
    {NOTE(PHASE), on_no_longer_owed},
    {NOTE(LEDGER_INHERITED), on_inherited},
    {NOTE(DRY_RUN), on_dry_run},
    {NOTE(ORDERS_LOST), on_doubt},
    {NOTE(VOTER_UNFIT), on_doubt},
    {EVENT(DISK_FAULT), on_disk_fault},
    {EVENT(FIRED), on_fired},
    {EVENT(RESTART), muster_forget},
    {0},
};

const struct muster_property muster_check_blocked_steps_return = {
    .name = "blocked_steps_return",
    .rule = "an action for an active anomaly that a cooldown or a storm has stopped is taken up "
            "when that is over, without another report",
    .explain =
        "A detector may report a fault only once. When a cooldown or storm ends, the chain step "
        "or phase response that it blocked must start, or be refused for a new reason, within a "
        "lease and two chain pauses. Checked at an idle leader after faults end; not after "
        "another action made a repair, or if a limit, breaker, new phase or dry run may block the "
        "action. A violation means that the fault persists without the action that the log "
        "announced.",
    .assumes = MUSTER_ASSUME_DRIFT | MUSTER_ASSUME_DURABLE | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .applies = is_enhanced,
    .shared = sizeof(struct cluster),
    .per_process = sizeof(struct process),
    .on = on,
    .end = end,
};
