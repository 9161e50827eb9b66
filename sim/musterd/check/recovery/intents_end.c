/* SPDX-License-Identifier: Apache-2.0 */
/* Property: every action that was started gets its terminal record in time. */
#include "sim/musterd/check/attempt_records.h"
#include "sim/musterd/check/orders.h"
#include "sim/world.h"

/* The attempt that a process has handed out last. */
struct process {
    uint64_t intent, attempt;
    muster_time
        succeeded; /* 1 + when it did during a shutdown, and has no end yet; 0: it has not */
};

ATTEMPT_HANDLER(on_handed_out, struct process, p)
{
    *p = (struct process){r->tag, r->out_action.attempt, 0};
    if (!muster_check_is_action(r))
        p->intent = 0;
}

ATTEMPT_HANDLER(on_came_back, struct process, p)
{
    if (muster_world_observed(w, r->process)->drains && p->intent == r->tag &&
        p->attempt == r->in_action.attempt && r->in_action.result == MUSTER_RESULT_SUCCESS)
        p->succeeded = r->time + 1;
}

/* Nobody will be there to see whether it has helped, nor to write down what it came to. */
static void judge_shutdown(struct process *p, struct muster_world *w, const struct muster_record *r)
{
    if (p->succeeded == 0 || r->time < p->succeeded)
        return;
    muster_judged(w);
    muster_violated(w,
                    "intent " U64 " succeeded at " SECONDS
                    " while %s was shutting down, which did not record its end at once",
                    p->intent, SECONDS_OF(p->succeeded - 1), name_of(w, r));
}

HANDLER(on_ended, struct process, p)
{
    muster_judged(w);
    if (p->intent != r->action_ended.intent)
        return;
    judge_shutdown(p, w, r);
    p->succeeded = 0;
}

HANDLER(on_life_over, void, own)
{
    judge_shutdown(own, w, r);
    muster_forget(own, w, r);
}

/* The longest that an attempt may take, at whatever step of a policy. */
static muster_dur timeout_of(const struct muster_config *c, uint64_t action)
{
    const struct muster_enhanced_config *e = c->enhanced;
    muster_dur longest = c->recovery.action[action].timeout;
    for (uint32_t i = 0; e && i < e->step_count; i++)
        if (e->step[i].action == action && e->step[i].timeout > longest)
            longest = e->step[i].timeout;
    return e ? longest / MUSTER_PPM * e->intents.timeout_ppm : longest;
}

/* Every attempt may use its whole timeout, and a request's besides for the way there and back; the
 * longest wait is between them, and looks may come after them. */
static muster_dur time_to_end(const struct muster_config *c, uint64_t action)
{
    const struct muster_intents_options *o = muster_check_options(c);
    uint32_t retries = c->recovery.action[action].max_retries;
    muster_dur sum = (timeout_of(c, action) + c->request_timeout) * (retries + 1);
    if (c->recovery.action[action].runs_on == MUSTER_RUNS_ON_SUBJECT) /* asked, then silent */
        sum += (2 * c->renew_every + c->lease_ttl) * (retries + 1);
    if (o && o->backs_off)
        sum += o->retry.cap * retries;
    if (o)
        sum += (o->verify_delay + c->request_timeout) * o->verify_attempts;
    return muster_check_with_drift(c, sum);
}

/* A reload can combine the timeout of one config with the retries of another. */
static muster_dur longest_time_to_end(const struct muster_world *w, uint64_t action)
{
    const struct muster_scenario *s = muster_world_scenario(w);
    struct muster_config slowest = *muster_check_config(w);
    struct muster_action_config *own = &slowest.recovery.action[action];
    for (uint32_t i = 1; i < s->config_count; i++) {
        const struct muster_config *c = s->configs[i];
        const struct muster_action_config *other = &c->recovery.action[action];
        own->timeout = muster_time_max(own->timeout, other->timeout);
        if (other->runs_on == MUSTER_RUNS_ON_SUBJECT)
            own->runs_on = other->runs_on;
        if (other->max_retries > own->max_retries)
            own->max_retries = other->max_retries;
    }
    return time_to_end(&slowest, action);
}

static void end(void *self, struct muster_world *w)
{
    const struct muster_config *c = muster_check_config(w);
    muster_time now = muster_world_now(w);
    for (uint32_t i = 0; c && i < muster_world_members(w) * MUSTER_RUNS_MAX; i++) {
        uint32_t p = i / MUSTER_RUNS_MAX;
        const struct muster_observed *o = muster_world_observed(w, p);
        const struct muster_open_action *a = &o->open[i % MUSTER_RUNS_MAX];
        if (a->intent == 0 || !a->started || a->action >= c->recovery.action_count ||
            !muster_is_up(w, p) ||
            now - muster_time_max(a->since, o->up_since) <= longest_time_to_end(w, a->action))
            continue;
        muster_judged(w);
        muster_violated(w,
                        "%s started %s (intent " U64 ") at " SECONDS
                        " and it has no end after " SECONDS,
                        muster_world_name(w, p), c->recovery.action[a->action].name, a->intent,
                        SECONDS_OF(a->since), SECONDS_OF(now - a->since));
    }
}

static const struct muster_on on[] = {
    ON_ATTEMPT(on_handed_out), ON_RESULT(on_came_back), {NOTE(ACTION_ENDED), on_ended},
    {NOTE(STOPPED), on_life_over},   {EVENT(CRASH), on_life_over},  {0},
};

const struct muster_property muster_check_intents_end = {
    .name = "intents_end",
    .rule = "every action that was started gets its terminal record once its timeouts are over",
    .explain =
        "A running action blocks others, so an intent that never ends blocks recovery "
        "permanently. Every attempt has a timeout, and `unknown` is also a terminal result. "
        "Crashed or stalled processes are exempt. A success during shutdown is recorded at once, "
        "because nobody will remain to verify it (rule R12). A violation means that a process "
        "ignored an executor's reply, or lost a deferred retry.",
    .class = MUSTER_LIVENESS,
    .assumes = MUSTER_ASSUME_DRIFT,
    .per_process = sizeof(struct process),
    .on = on,
    .end = end,
};
