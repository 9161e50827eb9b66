/* SPDX-License-Identifier: Apache-2.0 */
/* Property: each state of a policy goes into the ledger, and the last stored one is inherited. */
#include "sim/musterd/check/recovery/policy_memory.h"

struct change {
    uint64_t number; /* in the order of all changes, from 1 */
    struct muster_ledger_version version;
};

struct cluster {
    RING(struct change, 16) changes;
    uint64_t stored;                  /* number of the newest change that a majority has stored */
    struct muster_check_table number; /* by checksum of a state: its newest number */
};

static bool is_checked(const struct muster_world *w, const struct muster_record *r)
{
    return intents_of(w, r->process) && !config_of(w, r)->local &&
           muster_check_hands_on(w, r->process);
}

HANDLER(on_state, void, own)
{
    if (!is_checked(w, r))
        return;
    struct cluster *c = muster_shared(w);
    const struct muster_node *n = muster_world_state(w, r->process);
    const struct muster_intents *intents = intents_of(w, r->process);
    assert(intents);
    const struct muster_ledger *ledger = n->kind->ledger(n->coordinator);
    struct change *change = RING_ADD(&c->changes);
    *change = (struct change){.number = c->changes.count};
    muster_check_put(w, &c->number, muster_name_hash(intents->policy_state.text), 0,
                     change->number);
    const bool is_deposed = intents->news || ledger->version.epoch > n->inherited;
    if (is_deposed)
        return;
    struct muster_policy_state written;
    muster_policy_from_ledger(intents->policy, intents->place, muster_ledger_text(ledger),
                              &written);
    change->version = ledger->version;
    JUDGE(w, r, strcmp(written.text, intents->policy_state.text) == 0,
          "changes its policy's state without writing it to the ledger");
}

HANDLER(on_durable, void, own)
{
    struct cluster *c = muster_shared(w);
    for (uint64_t i = 0; i < RING_KEPT(&c->changes); i++) {
        const struct change *change = RING_NEWEST(&c->changes, i);
        if (change->version.epoch == r->ledger_durable.epoch &&
            change->version.count <= r->ledger_durable.count && change->number > c->stored)
            c->stored = change->number;
    }
}

HANDLER(on_inherited, void, own)
{
    const struct cluster *c = muster_shared(w);
    if (c->stored == 0 || !is_checked(w, r))
        return;
    const struct muster_intents *intents = intents_of(w, r->process);
    assert(intents);
    const struct muster_policy_state *s = &intents->policy_state;
    const uint64_t number = muster_check_get(&c->number, muster_name_hash(s->text), 0);
    JUDGE(w, r, s->is_lost || number >= c->stored,
          "continues from a state of its policy that is older than the last stored one");
}

static const struct muster_on on[] = {
    {NOTE(POLICY_STATE), on_state},
    {NOTE(LEDGER_DURABLE), on_durable},
    {NOTE(LEDGER_INHERITED), on_inherited},
    {0},
};

const struct muster_property muster_check_policy_state_inherited = {
    .name = "policy_state_inherited",
    .rule = "every change of a policy's state goes into the ledger, also without an action, and "
            "the next leader inherits the last stored one",
    .explain = "A policy also keeps what it has observed or been told. Checked when the state "
               "changes and when a leader inherits the ledger, if the voters are the authority. A "
               "violation means that a failover can undo a change long after it was made.",
    .assumes = MUSTER_ASSUME_DRIFT | MUSTER_ASSUME_DURABLE | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .applies = muster_to_policies,
    .shared = sizeof(struct cluster),
    .on = on,
};
