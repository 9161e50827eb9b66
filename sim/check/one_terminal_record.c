/* SPDX-License-Identifier: Apache-2.0 */
/* Property: an intent starts once and ends once. */
#include "sim/check/handlers.h"

enum stage { UNKNOWN, PREPARED, STARTED, ENDED };

struct state {
    struct muster_check_table stages; /* by intent */
};

HANDLER(on_prepared, struct state, s)
{
    uint64_t number = r->action_started.intent; /* of action_prepared, too */
    const enum stage stage = r->kind == NOTE(ACTION_STARTED) ? STARTED : PREPARED;
    if (muster_check_get(&s->stages, number, 0) >= stage)
        VIOLATED(w, r, "started intent " U64 ", a number already used", number);
    else
        muster_check_put(w, &s->stages, number, 0, stage);
}

HANDLER(on_ended, struct state, s)
{
    uint64_t number = r->action_ended.intent;
    const char *result = muster_result_text(r->action_ended.result);
    const uint64_t stage = muster_check_get(&s->stages, number, 0);
    muster_judged(w);
    if (stage == UNKNOWN)
        VIOLATED(w, r, "ended intent " U64 " (%s), which was never started", number, result);
    else if (stage == ENDED)
        VIOLATED(w, r, "ended intent " U64 " a second time, now as %s", number, result);
    else
        muster_check_put(w, &s->stages, number, 0, ENDED);
}

static const struct muster_on on[] = {
    {NOTE(ACTION_PREPARED), on_prepared},
    {NOTE(ACTION_STARTED), on_prepared},
    {NOTE(ACTION_ENDED), on_ended},
    {0},
};

const struct muster_property muster_check_one_terminal_record = {
    .name = "one_terminal_record",
    .rule =
        "an intent is prepared and started once, and has at most one terminal record after that",
    .explain =
        "Operators read and count outcomes in the history. Two ends of one intent contradict each "
        "other, an end without a start is spurious, and a reused number defeats deduplication at "
        "the target. A violation means that a late reply was attributed to the wrong attempt, or "
        "that both a cancellation and a reply ended the same action.",
    .by_default = true,
    .shared = sizeof(struct state),
    .on = on,
};
