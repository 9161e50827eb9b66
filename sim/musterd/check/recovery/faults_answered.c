/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a health fault that stands is acted on, or refused with a reason. */
#include "core/health/health.h"
#include "core/recovery/intents.h"
#include "sim/musterd/check/check.h"

#define FAULTS MUSTER_CHECK_FAULTS

/* Times are true time. */
struct fault {
    muster_time since; /* when it called for its action; MUSTER_NEVER: it does not */
    muster_time quiet; /* since when its process has heard that it does not … */
    muster_time gone;  /* … and when it did last */
    bool answered;     /* since then */
    /* What was done about it, perhaps before it came: while that goes on, or is being verified, the
     * next action waits for its end. */
    uint64_t intent;   /* 0: none is open */
    uint16_t by;       /* whose it is */
    muster_time ended; /* when the last one was */
    bool for_others;   /* its own process has said last that this is for the leader */
};

struct process {
    struct muster_health_reading health;
    struct fault fault[FAULTS];
    uint64_t order; /* record of the last word of an operator */
    bool yields;    /* asked for a switchover since it was elected */
    muster_time
        open_since; /* the circuit, where its source does not say; MUSTER_NEVER: it is not */
};

static void init(void *self, const struct muster_world *w)
{
    for (uint32_t i = 0; i < muster_world_places(w); i++) {
        struct process *p = muster_state_of(w, i);
        p->open_since = MUSTER_NEVER;
        for (uint32_t f = 0; f < FAULTS; f++)
            p->fault[f].since = MUSTER_NEVER;
    }
}

/* ---- judging ---- */

/* A fault has to be seen twice before silence about it counts. */
static muster_dur time_to_answer(const struct muster_config *c)
{
    return muster_check_with_drift(c, 2 * c->recovery.poll_interval + c->request_timeout);
}

/* Before it acts a new leader tells its targets of its epoch, and reads what its voters know of the
 * past: they publish that again with their heartbeats. */
static muster_dur time_to_take_over(const struct muster_config *c)
{
    muster_dur hears = 3 * c->heartbeat_every + 4 * c->poll_every + 2 * c->request_timeout;
    return time_to_answer(c) + muster_check_with_drift(c, c->renew_every + hears);
}

/* Since when somebody leads; MUSTER_NEVER: nobody does. */
static muster_time somebody_leads_since(const struct muster_world *w)
{
    muster_time since = MUSTER_NEVER;
    for (uint32_t p = 0; p < muster_world_members(w); p++)
        if (muster_leads(w, p))
            since = muster_time_min(since, muster_world_observed(w, p)->led_since);
    return since;
}

static bool runs_cluster_action(const struct muster_observed *o)
{
    for (uint32_t i = 0; i < MUSTER_RUNS_MAX; i++)
        if (o->open[i].intent != 0 && o->open[i].started && o->open[i].epoch != 0)
            return true;
    return false;
}

/* A leader must not leave a fault to the leader, unless a switchover waits for what it runs. */
static void judge_leader(struct muster_world *w, const struct muster_config *c, uint32_t process,
                         uint32_t f)
{
    const struct process *p = muster_state_of(w, process);
    const struct muster_observed *o = muster_world_observed(w, process);
    muster_time from = muster_time_max(o->led_since, muster_world_calm_since(w));
    from = muster_time_max(muster_time_max(from, o->up_since), p->fault[f].since);
    from = p->yields ? muster_time_max(from, o->last_end) : from;
    if ((p->yields && runs_cluster_action(o)) || !muster_leads(w, process) ||
        !p->fault[f].for_others || !muster_check_hands_on(w, process) ||
        muster_time_since(muster_world_now(w), from) <= time_to_take_over(c))
        return;
    muster_judged(w);
    muster_violated(
        w, "%s calls for %s and leaves it to the leader, which it has been itself since " SECONDS,
        muster_world_name(w, process), c->recovery.action[f].name, SECONDS_OF(o->led_since));
}

static void judge_fault(struct muster_world *w, uint32_t process, uint32_t f)
{
    const struct muster_config *c = muster_check_config(w);
    const struct muster_observed *o = muster_world_observed(w, process);
    const struct fault *fault = &((const struct process *)muster_state_of(w, process))->fault[f];
    muster_time led_since = somebody_leads_since(w);
    if (!c->recovery.enabled || o->refuses || !muster_is_up(w, process) ||
        fault->since == MUSTER_NEVER || led_since == MUSTER_NEVER)
        return;
    if (fault->answered) {
        muster_judged(w);
        judge_leader(w, c, process, f);
        return;
    }
    muster_time from = muster_time_max(fault->since, led_since);
    from = muster_time_max(from, muster_time_max(fault->ended, fault->gone));
    from = muster_time_max(from, muster_time_max(o->up_since, muster_world_calm_since(w)));
    if (fault->intent != 0 || muster_time_since(muster_world_now(w), from) <= time_to_answer(c))
        return;
    muster_judged(w);
    muster_violated(w,
                    "%s has called for %s since " SECONDS
                    ": neither was it started nor is it said why not",
                    muster_world_name(w, process), c->recovery.action[f].name,
                    SECONDS_OF(fault->since));
}

/* ---- health ---- */

/* From when on a circuit is open for too long, where its source does not say for how long it is. */
static muster_time circuit_due(struct process *p, const struct muster_health *h,
                               const struct muster_config *c, muster_time now)
{
    bool untold = h->circuit == MUSTER_CIRCUIT_OPEN && h->open_duration == MUSTER_NEVER;
    p->open_since = untold ? muster_time_min(p->open_since, now) : MUSTER_NEVER;
    /* The source tells whole seconds, so the bound is passed up to one later. */
    return muster_time_add(p->open_since, c->recovery.circuit_open_duration + MUSTER_SECOND);
}

HANDLER(on_health_set, struct process, p)
{
    const struct muster_config *c = muster_check_config(w);
    struct muster_health h;
    bool calls[FAULTS];
    muster_health_parse(&h, r->data);
    muster_check_find_calls(&h, c, calls);
    muster_time due = circuit_due(p, &h, c, r->time);
    for (uint32_t f = 0; f < FAULTS; f++) {
        struct fault *fault = &p->fault[f];
        muster_time since = f == MUSTER_ACTION_CIRCUIT_RESTART ? due : MUSTER_NEVER;
        since = calls[f] ? r->time : since;
        if ((fault->since == MUSTER_NEVER) == (since == MUSTER_NEVER))
            continue;
        if (since == MUSTER_NEVER)
            judge_fault(w, r->process, f);
        fault->since = since;
    }
}

/* A fault that comes back before its process has heard that it was gone, and has had a look at it,
 * is still the same to it. */
HANDLER(on_reply, struct process, p)
{
    const struct muster_config *c = muster_check_config(w);
    const struct muster_health *heard = muster_health_reading_take(&p->health, r);
    bool calls[FAULTS];
    if (!heard)
        return;
    muster_check_find_calls(heard, c, calls);
    for (uint32_t f = 0; f < FAULTS; f++) {
        struct fault *fault = &p->fault[f];
        fault->quiet = calls[f] ? MUSTER_NEVER : muster_time_min(fault->quiet, r->time);
        if (calls[f])
            continue;
        fault->gone = r->time;
        if (!fault->answered)
            continue;
        muster_time from = muster_time_max(fault->quiet, muster_world_calm_since(w));
        fault->answered = muster_time_since(r->time, from) <= time_to_answer(c);
    }
}

/* ---- answers ---- */

/* The fault that an action of a process is for; null: it is for another. One that is over counts,
 * too: it may be back before its process has heard that it was. */
static struct fault *find_fault(const struct muster_world *w, uint64_t action, uint64_t subject)
{
    if (action >= FAULTS || subject >= muster_world_members(w))
        return NULL;
    return &((struct process *)muster_state_of(w, (uint32_t)subject))->fault[action];
}

HANDLER(on_started, void, own)
{
    struct fault *fault = find_fault(w, r->action_started.action, r->action_started.subject);
    if (!fault)
        return;
    fault->answered = true;
    fault->for_others = false;
    fault->intent = r->action_started.intent;
    fault->by = r->process;
}

/* What is refused to an operator says nothing of what the fault itself waits for. */
HANDLER(on_skipped, const struct process, p)
{
    struct fault *fault = find_fault(w, r->action_skipped.action, r->action_skipped.subject);
    if (!fault)
        return;
    fault->answered = true;
    if (r->action_skipped.subject == r->process && (r->cause == 0 || r->cause != p->order))
        fault->for_others = r->action_skipped.result == MUSTER_RESULT_SKIPPED_NOT_LEADER;
}

/* End what a process has under way for any fault: one intent, or with 0 all. */
static void end_intents(const struct muster_world *w, uint16_t by, uint64_t intent, muster_time now)
{
    for (uint32_t p = 0; p < muster_world_members(w); p++)
        for (uint32_t f = 0; f < FAULTS; f++) {
            struct fault *fault = find_fault(w, f, p);
            if (fault->intent == 0 || fault->by != by || (intent != 0 && fault->intent != intent))
                continue;
            fault->intent = 0;
            fault->ended = now;
        }
}

HANDLER_DOES(on_ended, void, own, end_intents(w, r->process, r->action_ended.intent, r->time))

/* It has forgotten what it had under way. */
HANDLER_DOES(on_crash, void, own, end_intents(w, r->process, 0, r->time))
HANDLER_DOES(on_command, struct process, p, p->order = r->number)
HANDLER_DOES(on_handover, struct process, p, p->yields = r->handover.planned)
HANDLER_DOES(on_elected, struct process, p, p->yields = false)

static void end(void *self, struct muster_world *w)
{
    for (uint32_t p = 0; muster_check_config(w) && p < muster_world_members(w); p++)
        for (uint32_t f = 0; f < FAULTS; f++)
            judge_fault(w, p, f);
}

static const struct muster_on on[] = {
    {INPUT(REPLY), on_reply},
    {INPUT(COMMAND), on_command},
    {EVENT(HEALTH_SET), on_health_set},
    {NOTE(ACTION_STARTED), on_started},
    {NOTE(ACTION_SKIPPED), on_skipped},
    {NOTE(ACTION_ENDED), on_ended},
    {NOTE(HANDOVER), on_handover},
    {NOTE(LEADER_ELECTED), on_elected},
    {EVENT(CRASH), on_crash},
    {EVENT(RESTART), on_crash},
    {0},
};
static const uint8_t tags[] = {MUSTER_TAG_SAMPLE, 0};

const struct muster_property muster_check_faults_answered = {
    .name = "faults_answered",
    .rule = "a health fault that lasts more than two polls is acted on, or refused with a reason",
    .explain =
        "No fault may go both unhandled and unreported. A skipped action is recorded with the "
        "rule that blocked it and what would clear it. Checked against the actual health source "
        "and configured thresholds, while there is a leader and the member is up. An established "
        "leader must not defer its own work to the leader, except while a switchover waits for an "
        "action. A violation means that bad health was read as good, a skip went unrecorded, or a "
        "new leader waits forever on its predecessor's work.",
    .class = MUSTER_LIVENESS,
    .assumes = MUSTER_ASSUME_DRIFT,
    .applies = muster_to_members,
    .per_process = sizeof(struct process),
    .init = init,
    .tags = tags,
    .on = on,
    .end = end,
};
