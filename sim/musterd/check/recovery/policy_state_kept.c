/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a new leader continues from the policy's state, or knows that it is lost. */
#include "sim/musterd/check/recovery/policy_memory.h"

struct process {
    uint64_t changed;              /* number of its last state, in the order of all changes */
    uint64_t intent, intent_state; /* its last prepared action, and `changed` at that time */
};

struct cluster {
    uint64_t changes;
    uint64_t acted;                   /* number of the newest state under which an action started */
    struct muster_check_table number; /* by checksum of a state: its newest number */
};

static const struct muster_policy_state *state_of(const struct muster_world *w, uint32_t process)
{
    const struct muster_intents *intents = intents_of(w, process);
    return intents ? &intents->policy_state : NULL;
}

HANDLER(on_state, struct process, p)
{
    struct cluster *c = muster_shared(w);
    const struct muster_policy_state *s = state_of(w, r->process);
    p->changed = ++c->changes;
    if (s)
        muster_check_put(w, &c->number, muster_name_hash(s->text), 0, p->changed);
}

HANDLER(on_prepared, struct process, p)
{
    p->intent = r->action_prepared.intent;
    p->intent_state = p->changed;
}

HANDLER(on_started, const struct process, p)
{
    struct cluster *c = muster_shared(w);
    if (p->intent == r->action_started.intent && p->intent_state > c->acted)
        c->acted = p->intent_state;
}

HANDLER(on_inherited, struct process, p)
{
    const struct cluster *c = muster_shared(w);
    const struct muster_policy_state *s = state_of(w, r->process);
    p->changed = 0;
    if (s && c->acted > 0 && !config_of(w, r)->local && muster_check_hands_on(w, r->process))
        JUDGE(w, r,
              s->is_lost || muster_check_get(&c->number, muster_name_hash(s->text), 0) >= c->acted,
              "continues from a state of its policy that is older than the last action");
}

static const struct muster_on on[] = {
    {NOTE(POLICY_STATE), on_state},
    {NOTE(ACTION_PREPARED), on_prepared},
    {NOTE(ACTION_STARTED), on_started},
    {NOTE(LEDGER_INHERITED), on_inherited},
    {EVENT(RESTART), muster_forget},
    {0},
};

const struct muster_property muster_check_policy_state_kept = {
    .name = "policy_state_kept",
    .rule = "a new leader has the policy's state as of the last action or later, or knows that it "
            "is lost",
    .explain = "A policy counts on its state to remember what it has started, so the state shares "
               "a ledger version with each action (rule R16). Checked when a leader inherits the "
               "ledger, if the voters are the authority. A violation means that the state was not "
               "stored, or that a missing one was taken for empty.",
    .assumes = MUSTER_ASSUME_DRIFT | MUSTER_ASSUME_DURABLE | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .applies = muster_to_policies,
    .shared = sizeof(struct cluster),
    .per_process = sizeof(struct process),
    .on = on,
};
