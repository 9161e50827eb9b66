/* SPDX-License-Identifier: Apache-2.0 */
/* Property: the attempts of an intent wait between each other, and behind an open circuit. */
#include "sim/musterd/check/attempt_records.h"
#include "sim/musterd/check/orders.h"

/* An intent whose newest attempt is at its target, or has come back. Times are of the lease clock.
 */
struct run {
    uint64_t intent; /* 0: a free place */
    uint64_t attempt;
    uint32_t action;
    muster_time handed, back; /* back 0: not yet */
};

/* Of one action: what has failed in a row, and when that opened its circuit. */
struct circuit {
    uint32_t failures;
    bool open;
    muster_time opened;
};

struct process {
    struct run run[MUSTER_RUNS_MAX];
    struct circuit circuit[MUSTER_ACTIONS_MAX];
};

static bool waits(const struct muster_world *w, uint32_t process)
{
    const struct muster_config *c = muster_check_config_of(w, process);
    const struct muster_intents_options *o = c ? muster_check_options(c) : NULL;
    return o && (o->backs_off || o->breaks);
}

/* The run of an intent, or with 0 a free place; null: there is none. */
static struct run *find_run(struct process *p, uint64_t intent)
{
    for (uint32_t i = 0; i < MUSTER_RUNS_MAX; i++)
        if (p->run[i].intent == intent)
            return &p->run[i];
    return NULL;
}

/* The least that the jitter leaves of the wait before an attempt; 0: it may be nothing. */
static muster_dur least_wait(const struct muster_retry_config *c, uint64_t attempt)
{
    muster_dur ceiling = c->base;
    for (uint64_t i = 2; i < attempt && ceiling < c->cap; i++)
        ceiling *= 2;
    ceiling = ceiling < c->cap ? ceiling : c->cap;
    return c->jitter == MUSTER_JITTER_FULL    ? 0
           : c->jitter == MUSTER_JITTER_EQUAL ? ceiling / 2
                                              : c->base;
}

static void judge_wait(struct muster_world *w, const struct muster_record *r,
                       const struct muster_retry_config *c, muster_dur waited)
{
    muster_dur least = least_wait(c, r->out_action.attempt);
    if (least == 0)
        return;
    JUDGE(w, r, waited >= least,
          "handed attempt " U64 " of intent " U64 " out " SECONDS
          " after the one before had failed; the wait is at least " SECONDS,
          r->out_action.attempt, r->tag, SECONDS_OF(waited), SECONDS_OF(least));
}

static void judge_circuit(struct muster_world *w, const struct muster_record *r,
                          const struct circuit *circuit, muster_dur closes_after)
{
    muster_dur age = clock_of(w, r) - circuit->opened;
    JUDGE(w, r, age >= closes_after,
          "handed intent " U64 " out " SECONDS
          " after %u failures in a row had opened its action's circuit for " SECONDS,
          r->tag, SECONDS_OF(age), circuit->failures, SECONDS_OF(closes_after));
}

ATTEMPT_HANDLER(on_handed_out, struct process, p)
{
    const struct muster_config *c = config_of(w, r);
    const struct muster_intents_options *o = muster_check_options(c);
    muster_time now = clock_of(w, r);
    uint32_t action = muster_check_action(c, r);
    struct run *run = find_run(p, r->tag);
    if (action == MUSTER_ACTIONS_MAX || !muster_check_is_action(r))
        return;
    if (run && run->back != 0 && o->backs_off)
        judge_wait(w, r, &o->retry, now - run->back);
    if (o->breaks && p->circuit[action].open)
        judge_circuit(w, r, &p->circuit[action], o->breaker.recovery_timeout);
    run = run ? run : find_run(p, 0);
    if (run)
        *run = (struct run){r->tag, r->out_action.attempt, action, now, 0};
}

ATTEMPT_HANDLER(on_came_back, struct process, p)
{
    uint64_t result = r->in_action.result;
    struct run *run = find_run(p, r->tag);
    if (!run || r->tag == 0 || run->attempt != r->in_action.attempt)
        return;
    struct circuit *circuit = &p->circuit[run->action];
    run->back = clock_of(w, r);
    if (result == MUSTER_RESULT_SUCCESS || result == MUSTER_RESULT_FENCED)
        circuit->failures = 0;
    else if (result != MUSTER_RESULT_CANCELLED && /* nor does a call count of before it opened */
             !(circuit->open && run->handed <= circuit->opened))
        circuit->failures++;
    else
        return;
    const struct muster_breaker_config *breaker = &muster_check_options(config_of(w, r))->breaker;
    if (circuit->failures < breaker->failure_threshold)
        return;
    circuit->opened = run->back;
    if (circuit->open && breaker->probe_timeout != 0) /* a probe has failed once it is overdue */
        circuit->opened = muster_time_min(run->back, run->handed + breaker->probe_timeout);
    circuit->open = true;
}

HANDLER(on_ended, void, own)
{
    struct run *run = find_run(own, r->action_ended.intent);
    if (run)
        run->intent = 0;
}

HANDLER(on_clock, void, own)
{
    if (muster_check_lease_clock_went_back(r))
        muster_forget(own, w, r);
}

static const struct muster_on on[] = {
    ON_ATTEMPT(on_handed_out),
    ON_RESULT(on_came_back),
    {NOTE(ACTION_ENDED), on_ended},
    {EVENT(CLOCK), on_clock},
    {EVENT(CRASH), muster_forget},
    {EVENT(RESTART), muster_forget},
    {0},
};

const struct muster_property muster_check_attempts_wait = {
    .name = "attempts_wait",
    .rule = "a retry waits for `action_backoff`, and none is dispatched while `action_breaker` "
            "holds the action's circuit open",
    .explain =
        "Immediate retries tend to fail and add load to the target. After a failure, the next "
        "attempt waits at least the backoff minus jitter (possibly zero with `full`). After "
        "failure_threshold consecutive failures, the action is not attempted for "
        "recovery_timeout. Checked against target replies, on the lease clock, within one "
        "incarnation. A violation means that a wait was skipped, or the breaker missed a result.",
    .by_default = true,
    .applies = waits,
    .per_process = sizeof(struct process),
    .on = on,
};
