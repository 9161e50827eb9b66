/* SPDX-License-Identifier: Apache-2.0 */
/* Property: sick members that wait for the same action get it in turn. */
#include "sim/musterd/check/orders.h"

/* When a leader did something about a member, in true time; 0: none did. */
struct deed {
    muster_time at;
    uint16_t leader;
};

struct process {
    struct muster_health_reading health;
    muster_time sick_since; /* by the health that it reads, in true time; 0: it is not */
    struct deed put_off;    /* by a rule that holds for all members alike */
    struct deed served;
    uint64_t intent; /* of that recovery, until it has ended */
    struct muster_check_intents prepared;
};

HANDLER(on_reply, struct process, p)
{
    const struct muster_health *h = muster_health_reading_take(&p->health, r);
    if (!h)
        return;
    const struct muster_recovery_config *c = &config_of(w, r)->recovery;
    if (!(c->system_failed && h->system == MUSTER_SYSTEM_FAILED) &&
        (h->failed_components == MUSTER_COUNT_UNKNOWN ||
         h->failed_components < c->failed_components))
        p->sick_since = 0;
    else if (p->sick_since == 0)
        p->sick_since = r->time;
}

HANDLER_DOES(on_silent, struct process, p, *p = (struct process){0})

/* The member whose failure a note on safe mode is about; null: none. */
static struct process *subject_of(const struct muster_world *w, const struct muster_record *r,
                                  uint64_t action, uint64_t subject)
{
    bool is_about = action == MUSTER_ACTION_SAFE_MODE && subject < muster_world_members(w) &&
                    (muster_check_contains(r->data, " failed components") ||
                     muster_check_contains(r->data, "system FAILED")) &&
                    !muster_check_contains(r->data, "manual: ");
    return is_about ? muster_state_of(w, (uint32_t)subject) : NULL;
}

HANDLER(on_skipped, void, own)
{
    struct process *p = subject_of(w, r, r->action_skipped.action, r->action_skipped.subject);
    const uint64_t result = r->action_skipped.result;
    if (!p || !muster_leads(w, r->process) || result == MUSTER_RESULT_SKIPPED_CONCURRENCY)
        return;
    if (result != MUSTER_RESULT_SKIPPED_COOLDOWN && result != MUSTER_RESULT_SKIPPED_RATE_LIMIT)
        p->put_off.at = 0;
    else if (p->put_off.at == 0 || p->put_off.leader != r->process)
        p->put_off = (struct deed){r->time, r->process};
}

/* Since when a leader has known, without a break, that a member waits; MUSTER_NEVER: it has not. */
static muster_time waits_since(const struct muster_world *w, uint32_t leader, uint32_t member)
{
    const struct process *p = muster_state_of(w, member);
    if (p->sick_since == 0 || p->put_off.at == 0 || p->put_off.leader != leader || p->intent != 0 ||
        !muster_is_up(w, member) || muster_world_observed(w, member)->drains)
        return MUSTER_NEVER;
    muster_time heard = muster_time_add(muster_time_max(p->sick_since, muster_world_calm_since(w)),
                                        muster_check_time_to_hear(muster_check_slowest_config(w)));
    heard = muster_time_max(heard, muster_world_observed(w, leader)->led_since);
    return muster_time_max(heard, p->put_off.at);
}

static void judge_turn(struct muster_world *w, const struct muster_record *r)
{
    const uint32_t subject = (uint32_t)r->action_started.subject;
    struct process *p = subject_of(w, r, r->action_started.action, subject);
    if (!p || r->action_started.epoch == 0)
        return;
    for (uint32_t i = 0; p->served.leader == r->process && i < muster_world_members(w); i++) {
        const muster_time since = waits_since(w, r->process, i);
        if (i != subject && since != MUSTER_NEVER)
            JUDGE(w, r, p->served.at <= since,
                  "recovers %s a second time, while %s has been waiting since " SECONDS,
                  muster_world_name(w, subject), muster_world_name(w, i), SECONDS_OF(since));
    }
    p->served = (struct deed){r->time, r->process};
    p->intent = r->action_started.intent;
}

HANDLER(on_prepared, struct process, p)
{
    muster_check_replace(&p->prepared, 0, r->action_prepared.intent);
    judge_turn(w, r);
}

HANDLER(on_started, const struct process, p)
{
    if (!muster_check_has(&p->prepared, r->action_started.intent))
        judge_turn(w, r);
}

/* A member begins to wait again when its own recovery is over. */
HANDLER(on_ended, struct process, own)
{
    muster_check_replace(&own->prepared, r->action_ended.intent, 0);
    for (uint32_t i = 0; i < muster_world_members(w); i++) {
        struct process *p = muster_state_of(w, i);
        if (p->intent != r->action_ended.intent)
            continue;
        p->intent = 0;
        p->put_off.at = p->put_off.at ? r->time : 0;
    }
}

static const struct muster_on on[] = {
    {INPUT(REPLY), on_reply},
    {NOTE(ACTION_SKIPPED), on_skipped},
    {NOTE(ACTION_PREPARED), on_prepared},
    {NOTE(ACTION_STARTED), on_started},
    {NOTE(ACTION_ENDED), on_ended},
    {NOTE(STOPPED), on_silent},
    {EVENT(CRASH), on_silent},
    {EVENT(RESTART), on_silent},
    {0},
};
static const uint8_t tags[] = {MUSTER_TAG_SAMPLE, 0};

const struct muster_property muster_check_members_take_turns = {
    .name = "members_take_turns",
    .rule = "a leader does not recover one member twice while another one waits for the same",
    .explain =
        "All members share the cooldown and limits of safe mode, so one can starve if another "
        "always goes first. Checked within one leadership, for members that were unhealthy and "
        "reachable since before the first of the two recoveries. A violation means that the "
        "leader scans members in a fixed order.",
    .assumes = MUSTER_ASSUME_DRIFT | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .applies = muster_to_native_wire,
    .per_process = sizeof(struct process),
    .tags = tags,
    .on = on,
};
