/* SPDX-License-Identifier: Apache-2.0 */
/* Property: an action waits for its circuit breaker only after enough of its attempts have failed,
 * and no longer than the breaker's timeout. */
#include "sim/musterd/check/attempt_records.h"
#include "sim/musterd/check/orders.h"

/* The attempts of one action, in this life of the process. */
struct attempts {
    uint64_t failed;
    muster_time last_failed; /* by the clock of the process */
};

struct process {
    struct attempts of[MUSTER_ACTIONS_MAX];
};

ATTEMPT_HANDLER(on_attempt_ended, struct process, p)
{
    const struct muster_observed *o = muster_world_observed(w, r->process);
    if (r->in_action.result == MUSTER_RESULT_SUCCESS)
        return;
    for (uint32_t i = 0; i < MUSTER_RUNS_MAX; i++) {
        if (o->open[i].intent != r->tag || o->open[i].action >= MUSTER_ACTIONS_MAX)
            continue;
        p->of[o->open[i].action].failed++;
        p->of[o->open[i].action].last_failed = clock_of(w, r);
    }
}

HANDLER(on_skipped, const struct process, p)
{
    if (r->action_skipped.result != MUSTER_RESULT_SKIPPED_CIRCUIT_OPEN)
        return;
    const struct muster_config *c = config_of(w, r);
    const struct muster_breaker_config *breaker = &c->enhanced->intents.breaker;
    const struct attempts *a = &p->of[r->action_skipped.action];
    const char *name = c->recovery.action[r->action_skipped.action].name;
    const muster_dur waits = muster_time_since(r->action_skipped.until, a->last_failed);
    muster_judged(w);
    if (a->failed < breaker->failure_threshold)
        VIOLATED(w, r, "has opened the breaker of %s after " U64 " failures; it takes %u", name,
                 a->failed, breaker->failure_threshold);
    else if (breaker->probe_timeout == 0 && waits > breaker->recovery_timeout)
        VIOLATED(w, r, "keeps the breaker of %s open for " SECONDS " after its last failure", name,
                 SECONDS_OF(waits));
}

static const struct muster_on on[] = {
    ON_RESULT(on_attempt_ended),
    {NOTE(ACTION_SKIPPED), on_skipped},
    {EVENT(RESTART), muster_forget},
    {0},
};

const struct muster_property muster_check_breaker_is_real = {
    .name = "breaker_is_real",
    .rule = "an action waits for its breaker only after failure_threshold of its attempts have "
            "failed, and for no more than recovery_timeout after the last of them",
    .explain =
        "A breaker spares a target that keeps failing. One that opens without cause, or stays "
        "open, keeps a recovery away that would work. Checked against how the attempts of this "
        "action really ended, within one incarnation of the process. Where a probe has a timeout "
        "of its own, only the failures are checked. A violation means that failures of another "
        "action are counted, that a success counts as a failure, or that the timeout begins again.",
    .assumes = MUSTER_ASSUME_DRIFT,
    .by_default = true,
    .applies = muster_to_enhanced,
    .per_process = sizeof(struct process),
    .on = on,
};
