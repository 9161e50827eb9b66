/* SPDX-License-Identifier: Apache-2.0 */
/* Property: an intent starts once and ends once. */
#include "sim/check/handlers.h"

struct intent {
    uint64_t number;
    bool started, ended;
};

struct state {
    RING(struct intent, 128) intents;
};

static struct intent *find_intent(struct state *s, uint64_t number)
{
    for (uint64_t i = 0; i < RING_KEPT(&s->intents); i++) {
        struct intent *one = RING_NEWEST(&s->intents, i); /* mostly it is the newest */
        if (one->number == number)
            return one;
    }
    return NULL;
}

HANDLER(on_prepared, struct state, s)
{
    uint64_t number = r->action_started.intent; /* of action_prepared, too */
    bool starts = r->kind == NOTE(ACTION_STARTED);
    struct intent *one = find_intent(s, number);
    if (!one)
        *RING_ADD(&s->intents) = (struct intent){number, starts, false};
    else if (!starts || one->started || one->ended)
        VIOLATED(w, r, "started intent " U64 ", a number already used", number);
    else
        one->started = true;
}

HANDLER(on_ended, struct state, s)
{
    uint64_t number = r->action_ended.intent;
    const char *result = muster_result_text(r->action_ended.result);
    struct intent *one = find_intent(s, number);
    if (!one && RING_FORGETS(&s->intents))
        return; /* it may have been forgotten here */
    muster_judged(w);
    if (!one)
        VIOLATED(w, r, "ended intent " U64 " (%s), which was never started", number, result);
    else if (one->ended)
        VIOLATED(w, r, "ended intent " U64 " a second time, now as %s", number, result);
    else
        one->ended = true;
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
        "An operator reads in the history what became of an action, and counts results. Two ends "
        "of one intent contradict each other, an end without a start is an invention, and a number "
        "used twice defeats the deduplication at the target. A violation means that a late answer "
        "of one attempt was taken for another's, or that a cancelled action was ended by the "
        "cancel and again by its answer.",
    .by_default = true,
    .shared = sizeof(struct state),
    .on = on,
};
