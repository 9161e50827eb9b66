/* SPDX-License-Identifier: Apache-2.0 */
/* Property: what the targets receive stays within the cooldowns and the rate limits. */
#include "core/recovery/recent_runs.h"
#include "sim/musterd/check/attempt_records.h"
#include "sim/musterd/check/orders.h"
#include "sim/world.h"

/* One run of a cluster action, which is its first attempt and the retries. Times are true time. */
struct run {
    uint64_t intent, epoch;
    muster_time last;    /* the latest moment at which it is known to have been at its target */
    muster_dur cooldown; /* this and `max_retries` are of its leader's config when it began */
    uint32_t action, subject; /* hashes of their names, because configs may differ */
    uint16_t leader;
    uint8_t index; /* of the action in its leader's config */
    uint8_t max_retries, received;
    bool is_per_member, is_safe_mode;
    bool is_running, has_succeeded;
    bool is_over;         /* its result is recorded, or its leader has been replaced */
    bool has_restarted;   /* its leader has, since it began */
    bool may_be_unstored; /* Redis has lost data since it began */
};

struct state {
    RING(struct run, 2 * MUSTER_LIMIT_MAX) runs;
};

static struct run *find_run(struct state *s, uint64_t intent)
{
    for (uint64_t i = 0; i < RING_KEPT(&s->runs); i++)
        if (RING_NEWEST(&s->runs, i)->intent == intent)
            return RING_NEWEST(&s->runs, i);
    return NULL;
}

/* Targets see only an intent, so its dispatch tells which action it is, and for whom. */
ATTEMPT_HANDLER(on_dispatched, struct state, s)
{
    const struct muster_config *c = config_of(w, r);
    if (r->out_action.epoch == 0 || !muster_check_is_action(r) || find_run(s, r->tag))
        return;
    const uint32_t index = muster_check_action(c, r);
    if (index == MUSTER_ACTIONS_MAX)
        return;
    const struct muster_action_config *action = &c->recovery.action[index];
    struct muster_flat_value v[3]; /* an array that begins with the action and the subject */
    muster_check_values(r->data, v, 3);
    struct run *run = RING_ADD(&s->runs);
    *run = (struct run){.intent = r->tag,
                        .epoch = r->out_action.epoch,
                        .cooldown = action->cooldown,
                        .action = muster_name_hash(action->name),
                        .subject = muster_crc32c(0, v[2].bytes.at, v[2].bytes.size),
                        .leader = r->process,
                        .index = (uint8_t)index,
                        .max_retries = (uint8_t)action->max_retries,
                        .is_per_member = muster_action_cools_per_member(action),
                        .is_safe_mode = muster_check_is_safe_mode(c, index)};
}

/* ---- an attempt arrives ---- */

/* Whether the guarantees say that `other` counts against `run`. */
static bool counts_against(const struct muster_world *w, const struct run *other,
                           const struct run *run)
{
    if (other == run || other->received == 0 ||
        muster_check_cluster(w, other->leader) != muster_check_cluster(w, run->leader))
        return false;
    if (other->leader == run->leader && !other->has_restarted)
        return true;
    return muster_check_hands_on(w, run->leader) ||
           (muster_check_has_ledger(w) && !other->may_be_unstored);
}

/* As the fastest clock that the config allows would measure it. */
static muster_dur age_of(const struct muster_world *w, const struct run *other,
                         const struct run *run)
{
    return muster_check_with_drift(muster_check_config_of(w, run->leader),
                                   muster_world_now(w) - other->last);
}

static void judge_cooldown(const struct state *s, struct muster_world *w, const struct run *run,
                           const char *name)
{
    for (uint64_t i = 0; i < RING_KEPT(&s->runs) && run->cooldown > 0; i++) {
        const struct run *other = RING_NEWEST(&s->runs, i);
        if (other->action != run->action || !counts_against(w, other, run) ||
            (run->is_per_member && other->subject != run->subject))
            continue;
        if (other->is_running)
            muster_violated(w,
                            "a target received %s (intent " U64 ") while it still ran intent " U64
                            "; its cooldown is " SECONDS,
                            name, run->intent, other->intent, SECONDS_OF(run->cooldown));
        else if (age_of(w, other, run) < run->cooldown)
            muster_violated(w,
                            "a target received %s (intent " U64 ") " SECONDS " after intent " U64
                            "; its cooldown is " SECONDS,
                            name, run->intent, SECONDS_OF(muster_world_now(w) - other->last),
                            other->intent, SECONDS_OF(run->cooldown));
    }
}

static void judge_limit(const struct state *s, struct muster_world *w, const struct run *run,
                        enum muster_limit limit, uint32_t max)
{
    const bool is_daily = limit == MUSTER_LIMIT_SAFE_MODE;
    uint32_t count = 0;
    for (uint64_t i = 0; i < RING_KEPT(&s->runs); i++) {
        const struct run *other = RING_NEWEST(&s->runs, i);
        count += (!is_daily || other->is_safe_mode) && counts_against(w, other, run) &&
                 age_of(w, other, run) < muster_check_limit_window(limit);
    }
    if (count >= max)
        muster_violated(w, "a target received intent " U64 " beyond '%s: %u'", run->intent,
                        is_daily ? "max_safe_mode_entries_per_day" : "max_actions_per_hour", max);
}

HANDLER(on_received, struct state, s)
{
    struct run *run = find_run(s, r->target_started.intent);
    if (!run || run->is_over) /* a request that was already sent can still arrive */
        return;
    const struct muster_config *c = muster_check_config_of(w, run->leader);
    const char *name = c->recovery.action[run->index].name;
    muster_judged(w);
    judge_cooldown(s, w, run, name);
    if (run->received > run->max_retries || run->is_running || run->has_succeeded)
        muster_violated(w, "a target received %s (intent " U64 ") again, although %s", name,
                        run->intent,
                        run->received > run->max_retries ? "no retry was left"
                                                         : "the last attempt had not failed");
    if (run->received == 0 && c->enhanced && c->enhanced->intents.limited) {
        const struct muster_limits_config *l = &c->enhanced->intents.limits;
        judge_limit(s, w, run, MUSTER_LIMIT_ACTIONS, l->max_actions_per_hour);
        if (run->is_safe_mode)
            judge_limit(s, w, run, MUSTER_LIMIT_SAFE_MODE, l->max_safe_mode_entries_per_day);
    }
    run->received++;
    run->is_running = true;
    run->last = r->time;
}

/* ---- a run ends ---- */

static void stop(struct run *run, muster_time now)
{
    run->last = run->is_running ? now : run->last;
    run->is_running = false;
}

HANDLER(on_finished, struct state, s)
{
    struct run *run = find_run(s, r->target_ended.intent);
    if (!run)
        return;
    stop(run, r->time);
    run->has_succeeded = r->target_ended.result == MUSTER_RESULT_SUCCESS;
}

HANDLER(on_recorded, struct state, s)
{
    struct run *run = find_run(s, r->action_ended.intent);
    if (!run)
        return;
    stop(run, r->time);
    run->is_over = true;
}

HANDLER(on_elected, struct state, s)
{
    for (struct run *run = s->runs.at; run < s->runs.at + RING_KEPT(&s->runs); run++) {
        if (run->epoch >= r->leader_elected.epoch ||
            muster_check_cluster(w, run->leader) != muster_check_cluster(w, r->process))
            continue;
        stop(run, r->time);
        run->is_over = true;
    }
}

HANDLER(on_restart, struct state, s)
{
    for (struct run *run = s->runs.at; run < s->runs.at + RING_KEPT(&s->runs); run++)
        run->has_restarted |= run->leader == r->process;
}

HANDLER(on_store, struct state, s)
{
    if (!muster_check_may_lose_data(w, r))
        return;
    for (struct run *run = s->runs.at; run < s->runs.at + RING_KEPT(&s->runs); run++)
        run->may_be_unstored = true;
}

static const struct muster_on on[] = {
    ON_ATTEMPT(on_dispatched),
    {EVENT(TARGET_STARTED), on_received},
    {EVENT(TARGET_ENDED), on_finished},
    {NOTE(ACTION_ENDED), on_recorded},
    {NOTE(LEADER_ELECTED), on_elected},
    {EVENT(RESTART), on_restart},
    {EVENT(STORE), on_store},
    {EVENT(ENDED), on_store},
    {0},
};

const struct muster_property muster_check_limits_at_target = {
    .name = "limits_at_target",
    .rule = "targets receive a cluster action no more often than its cooldown, its max_retries and "
            "the limits per hour and per day allow",
    .explain =
        "An operator sets a cooldown so that one fault cannot cause several failovers, whoever "
        "reports it. Checked in true time against the attempts that targets accepted, whatever "
        "started them. The retries of a failed attempt belong to its run. A request that arrives "
        "after its result was recorded, or after its leader was replaced, does not count. Runs "
        "count across leaders and restarts (rule R16), unless there is no ledger, voters lose "
        "their disks, ids are duplicated, or Redis is the authority and has lost data. A "
        "violation means that some way to start an action bypasses a cooldown or a limit.",
    .assumes = MUSTER_ASSUME_DRIFT,
    .by_default = true,
    .applies = muster_to_members,
    .shared = sizeof(struct state),
    .on = on,
};
