/* SPDX-License-Identifier: Apache-2.0 */
/* Property: sick members that wait for the same action get it in turn. */
#include "core/anomalies/enhanced_state.h"
#include "core/base/crc32c.h"
#include "sim/musterd/check/disturbances.h"
#include "sim/musterd/check/orders.h"

/* When a leader did something about a member, in true time; 0: none did. */
struct deed {
    muster_time at;
    uint16_t leader;
};

/* A member's anomaly, and what leaders did about it. Times are true time; 0: never. */
struct anomaly {
    muster_time reported;
    struct deed put_off; /* by the cooldown of `action` */
    uint64_t action;
    muster_time served[MUSTER_ACTIONS_MAX]; /* by action: when the last run for it was begun */
    uint64_t open;                          /* 1 + the last intent for it, until that has ended */
};

struct cluster {
    uint64_t verbs; /* of the timeline so far */
    uint64_t type;  /* a hash of the first anomaly */
    bool is_mixed;  /* there were anomalies of another type, or one was withdrawn */
};

struct process {
    struct anomaly anomaly;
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

/* ---- forwarded anomalies ---- */

HANDLER(on_command, struct process, p)
{
    struct cluster *x = muster_shared(w);
    x->is_mixed |= r->in_command.verb == MUSTER_VERB_ANOMALY_OVER;
    if (r->in_command.verb != MUSTER_VERB_ANOMALY)
        return;
    const uint64_t type = muster_fingerprint(muster_check_read_report(r->data).type);
    x->is_mixed |= x->type != 0 && x->type != type;
    x->type = type;
    if (config_of(w, r)->enhanced &&
        r->time - p->anomaly.reported >= config_of(w, r)->enhanced->active_for / 2)
        p->anomaly.put_off.at = 0;
    p->anomaly.reported = r->time;
}

/* The anomaly that a leader's note on an action is about; null: none. */
static struct anomaly *anomaly_of(const struct muster_world *w, const struct muster_record *r,
                                  uint64_t action, uint64_t subject)
{
    if (!muster_leads(w, r->process) || action >= MUSTER_ACTIONS_MAX ||
        subject >= muster_world_members(w) || !muster_check_contains(r->data, " of severity "))
        return NULL;
    return &((struct process *)muster_state_of(w, (uint32_t)subject))->anomaly;
}

static void note_anomaly_skipped(struct muster_world *w, const struct muster_record *r)
{
    struct anomaly *a = anomaly_of(w, r, r->action_skipped.action, r->action_skipped.subject);
    if (!a)
        return;
    const bool waits = r->action_skipped.result == MUSTER_RESULT_SKIPPED_COOLDOWN && a->open == 0;
    a->put_off = (struct deed){waits ? r->time : 0, r->process};
    a->action = r->action_skipped.action;
}

HANDLER(on_phase, void, own)
{
    for (uint32_t i = 0; i < muster_world_members(w); i++)
        ((struct process *)muster_state_of(w, i))->anomaly.put_off.at = 0;
}

/* Whether the same rules stop this action for all members. */
static bool is_shared(const struct muster_world *w, const struct muster_record *r, uint64_t action)
{
    const struct cluster *x = muster_shared(w);
    const struct muster_config *c = config_of(w, r);
    return !x->is_mixed && !(x->verbs & (VERBS_THAT_DELAY | VERB(PARTITION))) &&
           muster_to_one_config(w, r->process) && !c->enhanced->intents.bounded &&
           !muster_action_cools_per_member(&c->recovery.action[action]) &&
           c->recovery.action[action].runs_on != MUSTER_RUNS_ON_SUBJECT;
}

static void judge_anomaly_turn(struct muster_world *w, const struct muster_record *r)
{
    const uint64_t action = r->action_started.action;
    const uint32_t subject = (uint32_t)r->action_started.subject;
    struct anomaly *a = anomaly_of(w, r, action, subject);
    const muster_time led_since = muster_world_observed(w, r->process)->led_since;
    if (!a || !config_of(w, r)->enhanced)
        return;
    for (uint32_t i = 0; a->served[action] > led_since && i < muster_world_members(w); i++) {
        const struct anomaly *b = &((struct process *)muster_state_of(w, i))->anomaly;
        /* A chain that was put off, or reported again, first goes through its other steps. */
        const muster_time since = muster_time_max(b->put_off.at, b->reported);
        if (i != subject && b->put_off.at > led_since && b->put_off.leader == r->process &&
            b->action == action && r->time - since > 2 * MUSTER_CHAIN_PAUSE &&
            r->time - b->reported < config_of(w, r)->enhanced->active_for / 2 &&
            is_shared(w, r, action))
            JUDGE(w, r, b->served[action] > a->served[action],
                  "answers the anomaly of %s again, while that of %s has been waiting since "
                  SECONDS, muster_world_name(w, subject), muster_world_name(w, i),
                  SECONDS_OF(b->put_off.at));
    }
    a->served[action] = r->time;
    a->put_off.at = 0;
    a->open = 1 + r->action_started.intent;
}

/* ---- both ---- */

HANDLER(on_skipped, void, own)
{
    struct process *p = subject_of(w, r, r->action_skipped.action, r->action_skipped.subject);
    const uint64_t result = r->action_skipped.result;
    note_anomaly_skipped(w, r);
    if (!p || !muster_leads(w, r->process) || result == MUSTER_RESULT_SKIPPED_CONCURRENCY)
        return;
    if (result != MUSTER_RESULT_SKIPPED_COOLDOWN && result != MUSTER_RESULT_SKIPPED_RATE_LIMIT)
        p->put_off.at = 0;
    else if (p->put_off.at == 0 || p->put_off.leader != r->process)
        p->put_off = (struct deed){r->time, r->process};
}

HANDLER(on_prepared, struct process, p)
{
    judge_anomaly_turn(w, r);
    muster_check_replace(&p->prepared, 0, r->action_prepared.intent);
    judge_turn(w, r);
}

HANDLER(on_started, const struct process, p)
{
    if (muster_check_has(&p->prepared, r->action_started.intent))
        return;
    judge_anomaly_turn(w, r);
    judge_turn(w, r);
}

/* A member begins to wait again when its own recovery is over. */
HANDLER(on_ended, struct process, own)
{
    muster_check_replace(&own->prepared, r->action_ended.intent, 0);
    for (uint32_t i = 0; i < muster_world_members(w); i++) {
        struct process *p = muster_state_of(w, i);
        if (p->anomaly.open == 1 + r->action_ended.intent)
            p->anomaly.open = 0;
        if (p->intent != r->action_ended.intent)
            continue;
        p->intent = 0;
        p->put_off.at = p->put_off.at ? r->time : 0;
    }
}

static const struct muster_on on[] = {
    {INPUT(REPLY), on_reply},
    {INPUT(COMMAND), on_command},
    {NOTE(ACTION_SKIPPED), on_skipped},
    {NOTE(PHASE), on_phase},
    {NOTE(DRY_RUN), on_phase},
    {EVENT(FIRED), muster_check_add_verbs},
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
        "reachable since before the first of the two recoveries. The same holds for forwarded "
        "anomalies of one type that wait for a shared cooldown. A violation means that the "
        "leader scans members in a fixed order.",
    .assumes = MUSTER_ASSUME_DRIFT | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .applies = muster_to_native_wire,
    .shared = sizeof(struct cluster),
    .per_process = sizeof(struct process),
    .tags = tags,
    .on = on,
};
