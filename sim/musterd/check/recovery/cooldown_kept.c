/* SPDX-License-Identifier: Apache-2.0 */
/* Property: an action does not start again before its cooldown is over: on one process, and a
 * cluster action anywhere. */
#include "core/node/local_ledger.h"
#include "sim/musterd/check/check.h"
#include "sim/world.h"

/* The last start or known end of a cluster action. An end that comes when a successor has been
 * elected already is no news to that one: for it, the action has just ended. */
struct last {
    muster_time at;  /* 1 + true time; 0: there was none */
    uint64_t intent; /* started last: one that was only prepared binds nobody */
    uint64_t epoch;  /* under which that was */
    bool open;       /* nobody has said yet that it has ended */
};

struct process {
    struct muster_check_intents started; /* and not ended: one that never started costs nothing */
    /* 1 + reading of its clock at the last end of each action; 0: none in this life. */
    muster_time ended[MUSTER_ACTIONS_MAX];
    /* The same of local actions, as its disk has them, or as they are being written. */
    muster_time on_disk[MUSTER_ACTIONS_MAX], writing[MUSTER_ACTIONS_MAX];
    /* Of its cluster; `last` of an action with cooldowns per member is of this member. */
    uint64_t newest_epoch;
    struct last last[MUSTER_ACTIONS_MAX];
};

static struct process *cluster_of(const struct muster_world *w, const struct muster_record *r)
{
    return muster_state_of(w, muster_check_cluster(w, r->process));
}

/* Whether any config gives the action a cooldown for each member. */
static bool is_per_member(const struct muster_world *w, uint64_t action)
{
    const struct muster_scenario *s = muster_world_scenario(w);
    for (uint32_t i = 0; i < s->config_count; i++) {
        const struct muster_config *c = s->configs[i];
        if (!c->local && muster_action_cools_per_member(&c->recovery.action[action]))
            return true;
    }
    return false;
}

/* The action as in the config with its shortest cooldown, which a reload or restart may select. */
static const struct muster_action_config *with_shortest_cooldown(const struct muster_world *w,
                                                                 uint64_t action)
{
    const struct muster_scenario *s = muster_world_scenario(w);
    const struct muster_action_config *found = &muster_check_config(w)->recovery.action[action];
    for (uint32_t i = 1; i < s->config_count; i++) {
        const struct muster_config *c = s->configs[i];
        const struct muster_action_config *other = &c->recovery.action[action];
        if (other->cooldown < found->cooldown && strcmp(other->name, found->name) == 0)
            found = other;
    }
    return found;
}

/* Nobody knows when the actions end that a former leader had under way: they may run on. */
HANDLER(on_elected, void, own)
{
    struct process *cluster = cluster_of(w, r);
    if (r->leader_elected.epoch <= cluster->newest_epoch)
        return;
    cluster->newest_epoch = r->leader_elected.epoch;
    for (uint32_t m = 0; m < muster_world_members(w); m++) {
        struct process *p = config_of(w, r)->local ? cluster : muster_state_of(w, m);
        for (struct last *last = p->last; last < p->last + MUSTER_ACTIONS_MAX; last++) {
            last->at = last->open ? r->time + 1 : last->at;
            last->open = false;
        }
    }
}

static void judge_cluster(struct muster_world *w, const struct muster_record *r,
                          const struct muster_action_config *action)
{
    const bool per_member = is_per_member(w, r->action_started.action);
    struct process *owner =
        per_member ? muster_state_of(w, (uint32_t)r->action_started.subject) : cluster_of(w, r);
    struct last *last = &owner->last[r->action_started.action], before = *last;
    *last = (struct last){r->time + 1, r->action_started.intent, r->action_started.epoch, true};
    if (before.at == 0 || !muster_check_hands_on(w, r->process))
        return;
    muster_dur age = muster_time_since(r->time, before.at - 1);
    JUDGE(w, r, muster_check_with_drift(muster_check_config(w), age) >= action->cooldown,
          "started %s (intent " U64 ") " SECONDS
          " after the cluster last began or ended it; its cooldown is " SECONDS,
          action->name, r->action_started.intent, SECONDS_OF(age), SECONDS_OF(action->cooldown));
}

HANDLER(on_started, struct process, p)
{
    const struct muster_recovery_config *c = &muster_check_config(w)->recovery;
    uint64_t which = r->action_started.action;
    muster_check_replace(&p->started, 0, r->action_started.intent);
    if (which >= c->action_count)
        return;
    const struct muster_action_config *action = with_shortest_cooldown(w, which);
    if (r->action_started.epoch > 0)
        judge_cluster(w, r, action);
    if (p->ended[which] == 0 || is_per_member(w, which))
        return;
    muster_dur age = muster_time_since(clock_of(w, r), p->ended[which] - 1);
    JUDGE(w, r, age >= action->cooldown,
          "started %s (intent " U64 ") " SECONDS " after its last end; its cooldown is " SECONDS,
          action->name, r->action_started.intent, SECONDS_OF(age), SECONDS_OF(action->cooldown));
}

static void on_ended(void *own, struct muster_world *w, const struct muster_record *r)
{
    struct process *p = own, *cluster = cluster_of(w, r);
    uint64_t which = r->action_ended.action, epoch = r->action_ended.epoch;
    bool ran = muster_check_has(&p->started, r->action_ended.intent);
    muster_check_replace(&p->started, r->action_ended.intent, 0);
    if (which >= MUSTER_ACTIONS_MAX || !ran)
        return;
    p->ended[which] = clock_of(w, r) + 1;
    struct last *last = &cluster->last[which];
    for (uint32_t m = 0; m < muster_world_members(w) && last->intent != r->action_ended.intent; m++)
        last = &((struct process *)muster_state_of(w, m))->last[which];
    if (epoch == 0 || last->intent != r->action_ended.intent)
        return;
    last->open = false;
    if (epoch == cluster->newest_epoch)
        last->at = r->time + 1;
}

/* ---- what the disk has of local actions ---- */

HANDLER(on_write, struct process, p)
{
    if (r->out_disk.operation != MUSTER_DISK_WRITE || r->out_disk.file != MUSTER_LOCAL_LEDGER_FILE)
        return;
    const struct muster_recovery_config *c = &config_of(w, r)->recovery;
    for (uint32_t i = 0; i < c->action_count; i++)
        p->writing[i] = c->action[i].scope == MUSTER_SCOPE_LOCAL ? p->ended[i] : 0;
}

HANDLER(on_disk, struct process, p)
{
    uint64_t operation = r->in_disk.operation;
    if (r->in_disk.file != MUSTER_LOCAL_LEDGER_FILE)
        return;
    if (r->status != MUSTER_STATUS_OK)
        memset(p->writing, 0, sizeof p->writing);
    else if (operation == MUSTER_DISK_SYNC)
        memcpy(p->on_disk, p->writing, sizeof p->on_disk);
    else if (operation == MUSTER_DISK_READ) /* at the start of a new life */
        for (uint32_t i = 0; i < MUSTER_ACTIONS_MAX; i++)
            p->ended[i] = muster_time_max(p->ended[i], p->on_disk[i]);
}

static void forget(struct process *p)
{
    memset(p->ended, 0, sizeof p->ended);
}

static void forget_disk(struct process *p)
{
    memset(p->on_disk, 0, sizeof p->on_disk);
    memset(p->writing, 0, sizeof p->writing);
}

HANDLER(on_disk_fault, struct process, p)
{
    if (muster_check_damages_disk(r))
        forget_disk(p);
}

HANDLER(on_new_life, struct process, p)
{
    if (r->kind == EVENT(CRASH) && r->crash.disk == DISK_LOST)
        forget_disk(p);
    memcpy(p->writing, p->on_disk, sizeof p->writing);
    forget(p);
    p->started = (struct muster_check_intents){0};
}

HANDLER(on_clock, struct process, p)
{
    if (!muster_check_lease_clock_went_back(r))
        return;
    forget(p);
    forget_disk(p);
}

static const struct muster_on on[] = {
    {NOTE(ACTION_STARTED), on_started},
    {NOTE(ACTION_ENDED), on_ended},
    {NOTE(LEADER_ELECTED), on_elected},
    {EFFECT(DISK), on_write},
    {INPUT(DISK), on_disk},
    {EVENT(DISK_FAULT), on_disk_fault},
    {EVENT(CLOCK), on_clock},
    {EVENT(CRASH), on_new_life},
    {EVENT(RESTART), on_new_life},
    {0},
};

const struct muster_property muster_check_cooldown_kept = {
    .name = "cooldown_kept",
    .rule = "after an action has ended, whatever the result, the same process does not start it "
            "again before its cooldown is over; nor does anybody start a cluster action again",
    .explain =
        "Repeating an action at every poll does more harm than the fault. A cooldown starts when "
        "the action ends, even in failure, and uses the lease clock so that wall clock jumps "
        "cannot shorten it. Checked on that clock within one incarnation, and across restarts for "
        "local actions once stored; retries of an intent are one start. Cluster actions are also "
        "checked in true time across leaders and restarts, from the last start or end known to a "
        "leader, or the election of one that found the action running (rule R16); not if Redis is "
        "the authority, or without the drift, durable voters or unique ids assumptions. With "
        "`cooldown_per: member`, only this check applies, to each member. limits_at_target checks "
        "what the targets received. A violation means that failures do not count, the wrong clock "
        "was used, or a leader did not inherit the ledger.",
    .by_default = true,
    .applies = muster_to_members,
    .per_process = sizeof(struct process),
    .on = on,
};
