/* SPDX-License-Identifier: Apache-2.0 */
/* Property: an attempt with an unknown result is the last one of its intent. */
#include "sim/musterd/check/attempt_records.h"
#include "sim/musterd/check/check.h"

struct process {
    struct muster_check_intents open;    /* at least one attempt was handed out */
    struct muster_check_intents unknown; /* those whose last attempt has an unknown result */
};

ATTEMPT_HANDLER(on_handed_out, struct process, p)
{
    if (!muster_check_is_action(r))
        return;
    if (!muster_check_has(&p->open, r->tag))
        muster_check_replace(&p->open, 0, r->tag);
    if (muster_check_has(&p->unknown, r->tag))
        VIOLATED(w, r, "retries intent " U64 ", although attempt " U64 " may have succeeded",
                 r->tag, r->out_action.attempt - 1);
}

ATTEMPT_HANDLER(on_came_back, struct process, p)
{
    if (r->in_action.result != MUSTER_RESULT_UNKNOWN || !muster_check_has(&p->open, r->tag))
        return;
    muster_judged(w);
    muster_check_replace(&p->unknown, 0, r->tag);
}

HANDLER(on_ended, struct process, p)
{
    muster_check_replace(&p->open, r->action_ended.intent, 0);
    muster_check_replace(&p->unknown, r->action_ended.intent, 0);
}

static const struct muster_on on[] = {
    ON_ATTEMPT(on_handed_out),
    ON_RESULT(on_came_back),
    {NOTE(ACTION_ENDED), on_ended},
    {EVENT(RESTART), muster_forget},
    {0},
};

const struct muster_property muster_check_unknown_not_retried = {
    .name = "unknown_not_retried",
    .rule = "an attempt of an action with an unknown result is not retried",
    .explain = "The attempt may have succeeded, or may still be running. `max_retries` therefore "
               "covers only failures and timeouts, and it takes a new decision to run the action "
               "again. A violation means that one decision can take effect twice.",
    .by_default = true,
    .applies = muster_to_members,
    .per_process = sizeof(struct process),
    .on = on,
};
