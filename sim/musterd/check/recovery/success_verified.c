/* SPDX-License-Identifier: Apache-2.0 */
/* Property: an action whose fault persists is no success. */
#include "core/coordinator/coordinator.h"
#include "core/health/health.h"
#include "sim/musterd/check/attempt_records.h"
#include "sim/musterd/check/orders.h"

/* An action that its target has reported as a success. */
struct success {
    uint64_t intent;
    muster_time at; /* true time */
};

struct process {
    struct muster_health_reading health;
    bool failed; /* so said the newest sample of its health */
    RING(struct success, MUSTER_RUNS_MAX) successes;
};

static bool verifies(const struct muster_world *w, uint32_t process)
{
    return muster_to_enhanced(w, process) &&
           muster_check_config_of(w, process)->enhanced->intents.verify_delay > 0;
}

HANDLER(on_reply, struct process, p)
{
    const struct muster_health *heard = muster_health_reading_take(&p->health, r);
    if (heard)
        p->failed = heard->system == MUSTER_SYSTEM_FAILED;
}

ATTEMPT_HANDLER(on_came_back, struct process, p)
{
    const struct muster_observed *o = muster_world_observed(w, r->process);
    for (const struct muster_open_action *a = o->open; a < o->open + MUSTER_RUNS_MAX; a++)
        if (a->intent == r->tag && a->subject != muster_world_place(w, r->process)->index)
            return; /* the health of another member decides */
    if (r->in_action.result == MUSTER_RESULT_SUCCESS)
        *RING_ADD(&p->successes) = (struct success){r->tag, r->time};
}

HANDLER(on_ended, const struct process, p)
{
    if (r->action_ended.result != MUSTER_RESULT_SUCCESS ||
        r->action_ended.action <= MUSTER_ACTION_SAFE_MODE)
        return; /* what a sample itself calls for is judged by other numbers of it */
    for (uint64_t i = 0; i < RING_KEPT(&p->successes); i++) {
        const struct success *one = &p->successes.at[i];
        if (one->intent != r->action_ended.intent || one->at == r->time)
            continue; /* it ended at once: there was nothing to verify */
        JUDGE(w, r, !p->failed, "recorded intent " U64 " as a success while its system is FAILED",
              one->intent);
    }
}

static const struct muster_on on[] = {
    {INPUT(REPLY), on_reply},
    ON_RESULT(on_came_back),
    {NOTE(ACTION_ENDED), on_ended},
    {EVENT(RESTART), muster_forget},
    {0},
};
static const uint8_t tags[] = {MUSTER_TAG_SAMPLE, 0};

const struct muster_property muster_check_success_verified = {
    .name = "success_verified",
    .rule = "a verified action does not succeed while the latest health sample is FAILED",
    .explain =
        "A target's `done` does not prove that the action helped. With verify_recovery_success "
        "the orchestrator rechecks that the cause is gone; after an anomaly or manual trigger, at "
        "least that the system has not failed. Checked against the health that the process "
        "received. A violation means that the chain stops although the fault persists.",
    .by_default = true,
    .applies = verifies,
    .per_process = sizeof(struct process),
    .tags = tags,
    .on = on,
};
