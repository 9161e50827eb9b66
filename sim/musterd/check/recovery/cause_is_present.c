/* SPDX-License-Identifier: Apache-2.0 */
/* Property: an action for a fault begins only while there is reason to think that it stands. */
#include "core/node/status_exchange.h"
#include "sim/musterd/check/disturbances.h"
#include "sim/musterd/check/orders.h"

struct process {
    struct muster_health_reading health;
    bool calls[MUSTER_CHECK_FAULTS]; /* by the health that it has read last */
    bool has_failed;                 /* of these, what it tells others: failed components */
    muster_time told_until;          /* true time; MUSTER_NEVER: it still tells them */
    uint64_t order;                  /* record of the last word of an operator */
    struct muster_check_intents prepared;
};

/* ---- what members know, and tell ---- */

static void stop_telling(struct process *p, muster_time now)
{
    p->told_until = muster_time_min(p->told_until, now);
}

HANDLER(on_reply, struct process, p)
{
    const struct muster_config *c = config_of(w, r);
    const struct muster_health *h = muster_health_reading_take(&p->health, r);
    if (!h)
        return;
    muster_check_find_calls(h, c, p->calls);
    /* Where the source does not say for how long, the member counts the time itself. */
    p->calls[MUSTER_ACTION_CIRCUIT_RESTART] |=
        h->circuit == MUSTER_CIRCUIT_OPEN && h->open_duration == MUSTER_NEVER;
    p->has_failed = h->failed_components != MUSTER_COUNT_UNKNOWN && h->failed_components > 0;
    p->has_failed |= h->system == MUSTER_SYSTEM_FAILED && muster_config_shares_status(c);
    p->has_failed |=
        p->calls[MUSTER_ACTION_SAFE_MODE] && c->enhanced && c->enhanced->forward_anomalies;
    if (p->has_failed)
        p->told_until = MUSTER_NEVER;
    else
        stop_telling(p, r->time);
}

HANDLER_DOES(on_silent, struct process, p, stop_telling(p, r->time))
HANDLER_DOES(on_resume, struct process, p, p->told_until = p->has_failed ? MUSTER_NEVER : r->time)
HANDLER_DOES(on_restart, struct process, p, *p = (struct process){.told_until = r->time})
HANDLER_DOES(on_command, struct process, p, p->order = r->number)

/* ---- actions ---- */

static void judge_decision(struct muster_world *w, const struct muster_record *r, uint64_t action,
                           uint64_t subject)
{
    const struct process *own = muster_state_of(w, r->process);
    if (action >= MUSTER_CHECK_FAULTS || (r->cause != 0 && r->cause == own->order) ||
        muster_check_anomaly_in(r->data).size > 0)
        return;
    const char *name = config_of(w, r)->recovery.action[action].name;
    if (subject == r->process) {
        JUDGE(w, r, own->calls[action], "begins %s, for which its last health does not call", name);
        return;
    }
    const struct process *other = muster_state_of(w, (uint32_t)subject);
    const uint64_t *verbs = muster_shared(w);
    const muster_time from =
        muster_time_max(other->told_until, muster_check_delayed_until(w, *verbs));
    JUDGE(w, r,
          muster_time_since(r->time, from) <=
              muster_check_time_to_hear(muster_check_slowest_config(w)),
          "begins %s for %s, which has told of no fault since " SECONDS, name,
          muster_world_name(w, (uint32_t)subject), SECONDS_OF(other->told_until));
}

HANDLER(on_prepared, struct process, p)
{
    muster_check_replace(&p->prepared, 0, r->action_prepared.intent);
    judge_decision(w, r, r->action_prepared.action, r->action_prepared.subject);
}

/* A prepared action is judged when it is prepared: its start only waits for the voters. */
HANDLER(on_started, const struct process, p)
{
    if (!muster_check_has(&p->prepared, r->action_started.intent))
        judge_decision(w, r, r->action_started.action, r->action_started.subject);
}

HANDLER_DOES(on_ended, struct process, p,
             muster_check_replace(&p->prepared, r->action_ended.intent, 0))

static const struct muster_on on[] = {
    {INPUT(REPLY), on_reply},
    {INPUT(COMMAND), on_command},
    {NOTE(ACTION_PREPARED), on_prepared},
    {NOTE(ACTION_STARTED), on_started},
    {NOTE(ACTION_ENDED), on_ended},
    {NOTE(STOPPED), on_silent},
    {EVENT(FIRED), muster_check_add_verbs},
    {EVENT(CRASH), on_silent},
    {EVENT(PAUSE), on_silent},
    {EVENT(RESUME), on_resume},
    {EVENT(RESTART), on_restart},
    {0},
};
static const uint8_t tags[] = {MUSTER_TAG_SAMPLE, 0};

const struct muster_property muster_check_cause_is_present = {
    .name = "cause_is_present",
    .rule = "an action for a fault begins only if the member's last health calls for it, and not "
            "for a member that has long been silent",
    .explain =
        "Recovering a healthy or dead member uses up the cooldown that an unhealthy one needs. "
        "Checked for actions that no operator requested. A member's own action must be justified "
        "by its latest health sample. An action for another member requires that member to have "
        "run with failed components, or a low accuracy that it forwards, within five heartbeats, "
        "unless a fault of links, Redis, scheduling or clocks may have delayed the update. "
        "steps_called_for covers anomalies. A violation means that a member acts on a stale "
        "sample or record.",
    .assumes = MUSTER_ASSUME_DRIFT | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .applies = muster_to_members,
    .shared = sizeof(uint64_t),
    .per_process = sizeof(struct process),
    .tags = tags,
    .on = on,
};
