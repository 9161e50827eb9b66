/* SPDX-License-Identifier: Apache-2.0 */
/* Property: an action waits for a cooldown only if it ran, or may have run, and no longer than
 * that. */
#include "core/anomalies/enhanced_state.h"
#include "sim/musterd/check/orders.h"
#include "sim/world.h"

/* An action that was prepared and has neither started nor ended. */
struct prepared {
    uint64_t intent; /* 0: a free place */
    uint64_t action;
};

/* Bit i stands for action i. */
struct process {
    struct prepared prepared[MUSTER_RUNS_MAX];
    uint32_t given_up; /* prepared and never started: the ledger of another member may tell of it */
    uint32_t ran;      /* local actions that this process has started */
    uint32_t cooled;   /* no cooldown ran when it was prepared, and nothing can have begun one */
    uint32_t cluster;  /* of its cluster: started, or nobody knows whether they were */
    /* Until when, in true time, a cooldown, another action or a pause stops at least what a fault
     * of each member calls for, as the process has said; 0: none of them does. */
    muster_time until[MUSTER_MEMBERS_MAX];
    /* Of its cluster: a resume was asked for and not acknowledged. It may end the pause at any
     * time, without a note, when the voter that has it is heard again. */
    bool may_resume;
    bool is_ill; /* so many components of this member have failed that they call for an action */
    bool shows_fault;  /* its last health sample said so */
    bool is_missing;   /* Redis may have lost its record since its last heartbeat */
    bool is_hidden;    /* an earlier one did, and the last one did not */
    muster_time
        inherited;     /* when it last took cooldowns from a ledger or a former life; 0: never */
    muster_time heard; /* true time at which the store has taken its last heartbeat; 0: none */
    uint64_t order;    /* record of the last word of an operator */
};

static uint32_t bit_of(uint64_t action)
{
    return action < MUSTER_ACTIONS_MAX ? UINT32_C(1) << action : 0;
}

static struct process *cluster_of(const struct muster_world *w, uint32_t process)
{
    return muster_state_of(w, muster_check_cluster(w, process));
}

/* Put one prepared action in the place of another. Returns the bit of the old one; 0: there was
 * none. */
static uint32_t replace(struct process *p, uint64_t old, struct prepared new)
{
    for (uint32_t i = 0; i < MUSTER_RUNS_MAX; i++) {
        struct prepared before = p->prepared[i];
        if (before.intent != old)
            continue;
        p->prepared[i] = new;
        return old != 0 ? bit_of(before.action) : 0;
    }
    return 0;
}

/* ---- what may have run ---- */

static void answered(struct process *p, struct muster_world *w, const struct muster_record *r,
                     uint64_t action, uint64_t subject);

static bool has_started_action(const struct muster_observed *o)
{
    for (uint32_t i = 0; i < MUSTER_RUNS_MAX; i++)
        if (o->open[i].intent != 0 && o->open[i].started)
            return true;
    return false;
}

HANDLER(on_prepared, struct process, p)
{
    const uint64_t action = r->action_prepared.action % MUSTER_ACTIONS_MAX;
    if (!has_started_action(muster_world_observed(w, r->process)) && /* its end begins a cooldown */
        !muster_action_cools_per_member(&config_of(w, r)->recovery.action[action]))
        p->cooled |= bit_of(r->action_prepared.action);
    answered(p, w, r, r->action_prepared.action, r->action_prepared.subject);
    (void)replace(p, 0, (struct prepared){r->action_prepared.intent, r->action_prepared.action});
}

HANDLER(on_started, struct process, p)
{
    uint32_t action = bit_of(r->action_started.action);
    p->cooled &= ~action;
    if (replace(p, r->action_started.intent, (struct prepared){0}) == 0)
        answered(p, w, r, r->action_started.action, r->action_started.subject);
    if (r->action_started.epoch > 0)
        cluster_of(w, r->process)->cluster |= action;
    else
        p->ran |= action;
}

HANDLER_DOES(on_ended, struct process, p,
             p->given_up |= replace(p, r->action_ended.intent, (struct prepared){0}))

/* The fault of a member is over, or nothing is known of it: when it comes again it is another one,
 * and waits for the next poll. */
static void forget_subject(const struct muster_world *w, uint32_t subject)
{
    for (uint32_t i = 0; i < muster_world_members(w); i++)
        ((struct process *)muster_state_of(w, i))->until[subject] = 0;
}

/* It no longer knows whether what it had prepared was started. */
HANDLER(on_new_life, struct process, p)
{
    uint32_t unknown = p->given_up;
    for (uint32_t i = 0; i < MUSTER_RUNS_MAX; i++)
        if (p->prepared[i].intent != 0)
            unknown |= bit_of(p->prepared[i].action);
    cluster_of(w, r->process)->cluster |= unknown;
    memset(p->prepared, 0, sizeof p->prepared);
    memset(p->until, 0, sizeof p->until);
    forget_subject(w, r->process);
    p->given_up = p->cooled = 0;
    p->inherited = r->time;
}

/* Until a member has joined, the others see the record of its former life, which grows too old. */
HANDLER_DOES(on_joined, void, own, forget_subject(w, r->process))

static bool calls_for_action(const struct muster_world *w, uint64_t failed)
{
    return failed != MUSTER_COUNT_UNKNOWN &&
           failed >= muster_check_config(w)->recovery.failed_components;
}

/* A fault that was out of sight may wait for the first poll after it is heard of again. */
static void await_poll(const struct muster_world *w, uint32_t subject)
{
    const struct muster_config *c = muster_check_slowest_config(w);
    const muster_time polled = muster_world_now(w) + muster_check_time_to_hear(c) +
                               muster_check_with_drift(c, c->recovery.poll_interval);
    for (uint32_t i = 0; i < muster_world_members(w); i++) {
        muster_time *until = &((struct process *)muster_state_of(w, i))->until[subject];
        *until = *until == 0 ? 0 : muster_time_max(*until, polled);
    }
}

/* The health source may miss a sample. */
HANDLER(on_health, struct process, p)
{
    const bool showed_fault = p->shows_fault;
    p->shows_fault = calls_for_action(w, r->health.failed);
    p->is_hidden = !p->shows_fault && (showed_fault || p->is_hidden);
    if (!showed_fault)
        await_poll(w, r->process);
}

/* A record that Redis has lost is missing until its member's next heartbeat. */
HANDLER(on_store, void, own)
{
    const uint64_t what = r->store.what;
    const bool persists = muster_world_scenario(w)->store.persistence != MUSTER_PERSIST_NONE;
    if (!muster_check_config(w) || (what != MUSTER_STORE_EVICT && what != MUSTER_STORE_FLUSHALL &&
                                    (what != MUSTER_STORE_CRASH || persists)))
        return;
    for (uint32_t subject = 0; subject < muster_world_scenario(w)->members; subject++) {
        ((struct process *)muster_state_of(w, subject))->is_missing = true;
        await_poll(w, subject);
    }
}

/* Whether a heartbeat of a member is overdue. Its record then no longer counts as fresh, and it may
 * not have fresh ones of the others. */
static bool is_silent(const struct muster_world *w, uint32_t member)
{
    const struct process *p = muster_state_of(w, member);
    const muster_dur every = muster_check_config_of(w, member)->heartbeat_every;
    return p->heard != 0 && muster_world_now(w) - p->heard > every + every / 2;
}

HANDLER(on_reply, struct process, p)
{
    if (!muster_check_is_heartbeat_taken(r))
        return;
    if (is_silent(w, r->process)) {
        forget_subject(w, r->process);
        memset(p->until, 0, sizeof p->until);
    }
    if (p->is_missing) /* a leader that cannot reach Redis still reports its cooldowns */
        await_poll(w, r->process);
    p->is_missing = false;
    p->heard = r->time;
}

/* A new leader may have read of what others had prepared, and not that they have given it up. */
HANDLER(on_inherited, struct process, p)
{
    struct process *cluster = cluster_of(w, r->process);
    p->cooled = 0;
    p->inherited = r->time;
    for (uint32_t i = 0; i < muster_world_members(w); i++) {
        struct process *other = muster_state_of(w, i);
        if (i == r->process)
            continue;
        cluster->cluster |= other->given_up;
        for (uint32_t k = 0; k < MUSTER_RUNS_MAX; k++)
            if (other->prepared[k].intent != 0)
                cluster->cluster |= bit_of(other->prepared[k].action);
    }
}

/* A ledger that cannot be read counts as if everything had just run. */
HANDLER(on_disk_fault, void, own)
{
    if (muster_check_may_damage_ledger(r))
        cluster_of(w, r->process)->cluster = UINT32_MAX;
}

/* ---- what is stopped, and for how long ---- */

/* Whether the health of this member calls for the action, so that the orchestrator looks at it by
 * itself. The enhanced one has more rules, of which it does not say each when it begins to stop the
 * action. */
static bool is_looked_at(const struct muster_world *w, const struct process *p,
                         const struct muster_record *r, uint64_t action, uint64_t subject)
{
    return action == MUSTER_ACTION_SAFE_MODE && subject < MUSTER_MEMBERS_MAX &&
           !muster_deciding_policy(config_of(w, r)) &&
           !config_of(w, r)->enhanced && (r->cause == 0 || r->cause != p->order);
}

/* For how long nothing has stopped what the fault of a member calls for. The cooldown of the last
 * action counts, too: the process need not have said that it goes on waiting for that. */
static muster_dur free_for(const struct muster_world *w, uint32_t process, uint32_t subject)
{
    const struct muster_config *c = muster_check_config_of(w, process);
    muster_dur cooldown = c->recovery.action[MUSTER_ACTION_SAFE_MODE].cooldown;
    const struct process *p = muster_state_of(w, process);
    const struct muster_observed *o = muster_world_observed(w, process);
    const struct process *sick = muster_state_of(w, subject);
    if (is_silent(w, subject) || (sick->is_ill && sick->is_hidden))
        return 0;
    muster_time from = muster_time_max(p->until[subject], muster_world_calm_since(w));
    from = muster_time_max(from, o->up_since);
    if (o->last_end > 0)
        from = muster_time_max(from, muster_time_add(o->last_end, cooldown));
    from = muster_time_max(from, o->resumed_at);
    from = o->led_since == MUSTER_NEVER ? from : muster_time_max(from, o->led_since);
    return muster_time_since(muster_world_now(w), from);
}

/* Within which an action begins once nothing stops it. */
static muster_dur time_to_begin(const struct muster_config *c)
{
    return muster_check_with_drift(c, 2 * c->request_timeout + MUSTER_SECOND);
}

/* Judge how long after the end of its cooldown an action begins. */
static void answered(struct process *p, struct muster_world *w, const struct muster_record *r,
                     uint64_t action, uint64_t subject)
{
    if (!is_looked_at(w, p, r, action, subject) || p->until[subject] == 0)
        return;
    const struct muster_config *c = config_of(w, r);
    muster_dur late = free_for(w, r->process, (uint32_t)subject);
    p->until[subject] = 0;
    JUDGE(w, r, late <= time_to_begin(c),
          "begins %s for %s only " SECONDS " after nothing stopped it any more",
          c->recovery.action[action].name, muster_world_name(w, (uint32_t)subject),
          SECONDS_OF(late));
}

/* At the end of the run: judge an action that has not begun, although its fault stands. */
static void judge_waiting(struct muster_world *w, uint32_t process, uint32_t subject)
{
    const struct process *p = muster_state_of(w, process);
    const struct muster_config *c = muster_check_config_of(w, process);
    if (p->until[subject] == 0 || !muster_is_up(w, subject) ||
        muster_world_observed(w, subject)->joined == 0 ||
        !((const struct process *)muster_state_of(w, subject))->is_ill ||
        muster_check_free_since(w, process, MUSTER_ACTION_SAFE_MODE) == MUSTER_NEVER)
        return;
    muster_dur late = free_for(w, process, subject);
    muster_judged(w);
    if (late > time_to_begin(c))
        muster_violated(w, "%s has not begun %s for %s, though nothing has stopped it for " SECONDS,
                        muster_world_name(w, process),
                        c->recovery.action[MUSTER_ACTION_SAFE_MODE].name,
                        muster_world_name(w, subject), SECONDS_OF(late));
}

static void end(void *self, struct muster_world *w)
{
    for (uint32_t p = 0; muster_check_config(w) && p < muster_world_members(w); p++)
        for (uint32_t subject = 0; subject < muster_world_members(w); subject++)
            judge_waiting(w, p, subject);
}

/* The local actions that this member may have started. A twin begins with a copy of its disk. */
static uint32_t ran_here(const struct muster_world *w, uint32_t process)
{
    const uint32_t member = muster_world_place(w, process)->index;
    uint32_t ran = 0;
    for (uint32_t i = 0; i < muster_world_members(w); i++)
        if (muster_world_place(w, i)->index == member)
            ran |= ((const struct process *)muster_state_of(w, i))->ran;
    return ran;
}

/* The process reports such a result once, and it holds for every subject. */
static bool stops_all(uint64_t result)
{
    return result == MUSTER_RESULT_SKIPPED_NO_QUORUM ||
           result == MUSTER_RESULT_SKIPPED_NOT_LEADER || result == MUSTER_RESULT_SKIPPED_STORE_LOST;
}

/* Until when a block without a time of its own excuses the action at least; 0: its end cannot be
 * seen. A pause is reported first, so it can hide a cooldown that the process has inherited. */
static muster_time untimed_block_until(const struct muster_world *w, const struct process *p,
                                       const struct muster_record *r, uint32_t may_have_run)
{
    const struct muster_config *c = config_of(w, r);
    const uint64_t result = r->action_skipped.result, action = r->action_skipped.action;
    if (c->recovery.action[action].scope == MUSTER_SCOPE_CLUSTER && !muster_leads(w, r->process))
        return 0; /* it is starting: whom it will follow, and what it will inherit, is open */
    if (result != MUSTER_RESULT_SKIPPED_PAUSED || cluster_of(w, r->process)->may_resume)
        return result == MUSTER_RESULT_SKIPPED_CONCURRENCY ? r->time : 0;
    if (p->inherited == 0 || (may_have_run & bit_of(action)) == 0)
        return r->time;
    const muster_dur cooldown = muster_check_with_drift(c, c->recovery.action[action].cooldown);
    return muster_time_max(r->time, muster_time_add(p->inherited, cooldown));
}

HANDLER(on_skipped, struct process, p)
{
    const struct muster_config *c = config_of(w, r);
    uint64_t action = r->action_skipped.action, subject = r->action_skipped.subject;
    muster_time until = r->action_skipped.until, now = clock_of(w, r);
    if (action >= c->recovery.action_count)
        return;
    bool local = c->recovery.action[action].scope == MUSTER_SCOPE_LOCAL;
    uint32_t may_have_run = local ? ran_here(w, r->process) : cluster_of(w, r->process)->cluster;
    if (stops_all(r->action_skipped.result))
        memset(p->until, 0, sizeof p->until);
    if (is_looked_at(w, p, r, action, subject))
        p->until[subject] = until > now ? muster_time_add(r->time, until - now)
                                        : untimed_block_until(w, p, r, may_have_run);
    if (r->action_skipped.result != MUSTER_RESULT_SKIPPED_COOLDOWN)
        return;
    JUDGE(w, r, (may_have_run & bit_of(action)) != 0,
          "waits for the cooldown of %s, which never ran", c->recovery.action[action].name);
    JUDGE(w, r, (p->cooled & bit_of(action)) == 0,
          "waits for the cooldown of %s, which has not run since its last cooldown ended",
          c->recovery.action[action].name);
}

HANDLER_DOES(on_pause_asked, void, own, cluster_of(w, r->process)->may_resume |= !r->pause_asked.on)
HANDLER_DOES(on_pause_durable, void, own, cluster_of(w, r->process)->may_resume = false)

HANDLER(on_command, struct process, p)
{
    p->order = r->number;
    if (r->in_command.verb == MUSTER_VERB_RELOAD) { /* a longer cooldown also covers past runs */
        p->cooled = 0;
        memset(p->until, 0, sizeof p->until);
    }
}

HANDLER(on_health_set, struct process, p)
{
    struct muster_health h;
    muster_health_parse(&h, r->data);
    p->is_ill = calls_for_action(w, h.failed_components);
    forget_subject(w, r->process);
}

/* A follower does not look at the faults of others. When it leads again, they are new to it. */
HANDLER_DOES(on_lost_lead, struct process, p, memset(p->until, 0, sizeof p->until))

HANDLER(on_clock, struct process, p)
{
    if (p) /* else the clock is that of the store */
        memset(p->until, 0, sizeof p->until);
}

static const struct muster_on on[] = {
    {NOTE(ACTION_PREPARED), on_prepared},
    {NOTE(ACTION_STARTED), on_started},
    {NOTE(ACTION_SKIPPED), on_skipped},
    {NOTE(ACTION_ENDED), on_ended},
    {NOTE(LEDGER_INHERITED), on_inherited},
    {NOTE(LEADER_LOST), on_lost_lead},
    {NOTE(PAUSE_ASKED), on_pause_asked},
    {NOTE(PAUSE_DURABLE), on_pause_durable},
    {NOTE(JOINED), on_joined},
    {NOTE(HEALTH), on_health},
    {INPUT(COMMAND), on_command},
    {INPUT(REPLY), on_reply},
    {EVENT(HEALTH_SET), on_health_set},
    {EVENT(DISK_FAULT), on_disk_fault},
    {EVENT(STORE), on_store},
    {EVENT(CLOCK), on_clock},
    {EVENT(CRASH), on_new_life},
    {EVENT(RESTART), on_new_life},
    {0},
};

const struct muster_property muster_check_block_is_real = {
    .name = "block_is_real",
    .rule = "an action waits for a cooldown only if it ran, or may have run, and begins as soon as "
            "nothing stops it any more",
    .explain =
        "An action abandoned before dispatch changed nothing and must not start a cooldown. The "
        "cooldown does apply if dispatch is uncertain: the leader died, or another leader read "
        "the prepared action. Once no cooldown, pause or other action blocks it, an action must "
        "start within two request_timeout and a second, without waiting for a poll. Only a fault "
        "that a missed health sample or a loss in Redis has hidden may wait for the next poll, "
        "and the end of a pause is not timed while a resume is unacknowledged. Checked against "
        "started actions, also at the end of the run, and reported blockers. A violation means "
        "that a prepared action counts as having run, or nothing wakes the orchestrator when a "
        "block ends.",
    .by_default = true,
    .applies = muster_to_members,
    .per_process = sizeof(struct process),
    .tags = muster_check_heartbeat_tags,
    .on = on,
    .end = end,
};
