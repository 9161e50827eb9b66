/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a subject cannot start an attempt after the leader's deadline. */
#include "sim/musterd/check/attempt_records.h"

struct state {
    struct muster_check_table deadlines; /* by intent and attempt: true time, at the latest */
};

HANDLER(on_delegated, struct state, s)
{
    const muster_dur left = muster_time_since(r->action_delegated.not_after, clock_of(w, r));
    muster_check_put(w, &s->deadlines, r->action_delegated.intent, r->action_delegated.attempt,
                     r->time + muster_check_with_drift(config_of(w, r), left));
}

/* The executor may start it until not_after (no_late_effect), so that is the time to judge. */
HANDLER(on_started, struct state, s)
{
    const muster_time deadline = muster_check_get(&s->deadlines, r->tag, r->out_action.attempt);
    if (deadline == 0 || !muster_check_is_granted(w, r))
        return;
    const muster_dur left = muster_time_since(r->out_action.not_after, clock_of(w, r));
    const muster_dur drift = muster_check_with_drift(config_of(w, r), left) - left;
    const muster_time latest = muster_time_add(r->time, muster_time_since(left, drift));
    JUDGE(w, r, latest <= deadline,
          "lets intent " U64 " start until " SECONDS ", after its leader's deadline at " SECONDS,
          r->tag, SECONDS_OF(latest), SECONDS_OF(deadline));
}

static const struct muster_on on[] = {
    {NOTE(ACTION_DELEGATED), on_delegated},
    {EFFECT(ACTION), on_started},
    {0},
};

const struct muster_property muster_check_delegation_in_time = {
    .name = "delegation_in_time",
    .rule = "an attempt with `runs_on: subject` cannot start after its leader's deadline",
    .explain =
        "A grant can wait in the network or at a paused subject, and the two clocks do not agree. "
        "The leader therefore states the deadline relative to a reading of the subject's clock "
        "(rule R23). Checked in true time. A violation means that a command can start under a "
        "lease that has ended.",
    .assumes = MUSTER_ASSUME_DRIFT,
    .by_default = true,
    .applies = muster_to_delegating,
    .shared = sizeof(struct state),
    .on = on,
};
