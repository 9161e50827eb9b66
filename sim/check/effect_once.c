/* SPDX-License-Identifier: Apache-2.0 */
/* Property: one attempt of one intent is handed out once, and starts at most once at a target. */
#include "sim/check/handlers.h"
#include "sim/world.h"
#include "trace/failure_evidence.h"

struct start {
    uint64_t intent;
    uint32_t attempt, where; /* the process that handed it out, or the target */
};

struct state {
    struct muster_check_table handed, started;
};

/* Whether it is the first of its kind; then it is kept. */
static bool is_new(struct muster_world *w, struct muster_check_table *seen, struct start one)
{
    const uint64_t rest = (uint64_t)one.where << 32 | one.attempt;
    if (muster_check_get(seen, one.intent, rest))
        return false;
    muster_check_put(w, seen, one.intent, rest, 1);
    return true;
}

HANDLER(on_handed_out, struct state, s)
{
    struct start one = {r->tag, (uint32_t)r->out_action.attempt, r->process};
    if (!muster_check_is_action(r) || is_new(w, &s->handed, one))
        return;
    muster_judged(w);
    VIOLATED(w, r, "handed attempt %u of intent " U64 " out twice", one.attempt, one.intent);
}

HANDLER(on_started, struct state, s)
{
    struct start one = {r->target_started.intent, (uint32_t)r->target_started.attempt,
                        (uint32_t)r->target_started.target};
    muster_judged(w);
    if (!is_new(w, &s->started, one))
        muster_violated_with(w, EVIDENCE(STALE_EFFECT, .detail = "repeated"),
                             "target %u started attempt %u of intent " U64 " of %s a second time",
                             one.where, one.attempt, one.intent, name_of(w, r));
}

static const struct muster_on on[] = {
    {EFFECT(ACTION), on_handed_out},
    {EVENT(TARGET_STARTED), on_started},
    {0},
};

const struct muster_property muster_check_effect_once = {
    .name = "effect_once",
    .rule = "one attempt of one intent is dispatched once, and starts at most once at a target",
    .explain =
        "A sender cannot tell a lost reply from a duplicated message. Intent and attempt identify "
        "an action so that a target can ignore repeats (rule R14). A violation means that one "
        "decision takes effect twice: the target does not deduplicate, or an intent or attempt "
        "number was reused. Declare a target that does not deduplicate with `assumptions: "
        "{fencing_targets: false}`.",
    .assumes = MUSTER_ASSUME_FENCING,
    .by_default = true,
    .shared = sizeof(struct state),
    .on = on,
};
