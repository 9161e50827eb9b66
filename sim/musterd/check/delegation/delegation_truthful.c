/* SPDX-License-Identifier: Apache-2.0 */
/* Property: the leader reports what became of a delegated attempt, or that it does not know. */
#include "sim/musterd/check/attempt_records.h"

/* What is known of an attempt. A command that has ended has ENDED + its result. */
enum { NOT_STARTED, DENIED, RUNS, ENDED };

struct state {
    struct muster_check_table attempts; /* by intent and attempt */
};

HANDLER(on_started, struct state, s)
{
    if (!muster_check_is_granted(w, r))
        return;
    JUDGE(w, r, muster_check_get(&s->attempts, r->tag, r->out_action.attempt) != DENIED,
          "starts intent " U64 " after its leader has reported that it did not", r->tag);
    muster_check_put(w, &s->attempts, r->tag, r->out_action.attempt, RUNS);
}

HANDLER(on_ended, struct state, s)
{
    if (muster_check_is_granted(w, r))
        muster_check_put(w, &s->attempts, r->tag, r->in_action.attempt,
                         ENDED + r->in_action.result);
}

HANDLER(on_reported, struct state, s)
{
    const uint64_t intent = r->delegation_ended.intent, attempt = r->delegation_ended.attempt;
    const uint64_t result = r->delegation_ended.result;
    const uint64_t truth = muster_check_get(&s->attempts, intent, attempt);
    const bool denies = result == MUSTER_RESULT_FAILED || result == MUSTER_RESULT_FENCED ||
                        result == MUSTER_RESULT_CANCELLED;
    if (result == MUSTER_RESULT_UNKNOWN)
        return;
    JUDGE(w, r, truth == NOT_STARTED ? denies : truth == ENDED + result,
          "reports '%s' for intent " U64 ", but the truth is '%s'", muster_result_text(result),
          intent,
          truth >= ENDED  ? muster_result_text(truth - ENDED)
          : truth == RUNS ? "started, with no result"
                          : "not started");
    if (truth == NOT_STARTED)
        muster_check_put(w, &s->attempts, intent, attempt, DENIED);
}

static const struct muster_on on[] = {
    {EFFECT(ACTION), on_started},
    {INPUT(ACTION), on_ended},
    {NOTE(DELEGATION_ENDED), on_reported},
    {0},
};

const struct muster_property muster_check_delegation_truthful = {
    .name = "delegation_truthful",
    .rule = "the result of an attempt with `runs_on: subject` is that of its command, or `unknown`;"
            " without a command it is `failed`, `fenced` or `cancelled`, and none starts later",
    .explain =
        "A subject may be unreachable or restart. Until the leader has sent "
        "a grant, it knows that nothing has run. After that, silence proves nothing, and neither "
        "does the word of another incarnation (rule R23). A violation means that a retry or a "
        "policy acts on a false result.",
    .by_default = true,
    .applies = muster_to_delegating,
    .shared = sizeof(struct state),
    .on = on,
};
