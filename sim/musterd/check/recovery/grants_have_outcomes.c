/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a policy that keeps the state of a grant also finds the run in its history. */
#include "sim/musterd/check/recovery/policy_memory.h"

#define ROUNDING (2 * MUSTER_MILLISECOND) /* of a time and an age in the ledger */

struct grant {
    uint64_t intent, epoch;
    uint64_t version; /* of the first ledger with its state */
    muster_time at;   /* cluster time */
    uint32_t subject;
    char action[MUSTER_NAME_MAX + 1];
};

struct cluster {
    RING(struct grant, 16) grants;
};

/* A later run of the same action replaces the entry, and the horizon stands for forgotten ones. */
static bool is_in_history(const struct muster_intents *intents, const struct grant *g)
{
    const struct muster_recent_runs *recent = &intents->recent;
    for (const struct muster_recent_run *run = recent->at; run < recent->at + recent->count; run++)
        if (run->subject == g->subject && run->ended + ROUNDING >= g->at &&
            strcmp(intents->cfg->action[run->action].name, g->action) == 0)
            return true;
    return recent->horizon + ROUNDING >= g->at;
}

static void judge(struct muster_world *w, const struct muster_record *r, const struct grant *g)
{
    JUDGE(w, r, is_in_history(intents_of(w, r->process), g),
          "keeps its policy's state from the grant of %s for %s, but the history has no such run",
          g->action, muster_world_name(w, g->subject));
}

HANDLER(on_prepared, void, own)
{
    struct cluster *c = muster_shared(w);
    const struct muster_intents *intents = intents_of(w, r->process);
    for (uint32_t i = 0; intents && i < MUSTER_RUNS_MAX; i++) {
        const struct muster_history_record *record = &intents->run[i].record;
        if (record->intent != r->action_prepared.intent || record->cause != MUSTER_CAUSE_POLICY)
            continue;
        struct grant *g = RING_ADD(&c->grants);
        g->intent = record->intent;
        g->epoch = record->epoch;
        g->version = intents->run[i].ledger_version;
        g->at = muster_recent_clock(&intents->recent, record->began);
        g->subject = record->subject;
        memcpy(g->action, intents->cfg->action[record->action].name, sizeof g->action);
    }
}

HANDLER(on_ended, void, own)
{
    const struct cluster *c = muster_shared(w);
    for (uint64_t i = 0; i < RING_KEPT(&c->grants); i++) {
        const struct grant *g = RING_NEWEST(&c->grants, i);
        if (g->intent != r->action_ended.intent)
            continue;
        const bool has_inherited_since = intents_of(w, r->process)->recent.epoch > g->epoch;
        if (!has_inherited_since)
            judge(w, r, g);
    }
}

HANDLER(on_inherited, void, own)
{
    const struct cluster *c = muster_shared(w);
    if (config_of(w, r)->local || !muster_check_hands_on(w, r->process))
        return; /* an epoch may have had several leaders */
    for (uint64_t i = 0; i < RING_KEPT(&c->grants); i++) {
        const struct grant *g = RING_NEWEST(&c->grants, i);
        if (g->epoch == r->ledger_inherited.epoch && g->version <= r->ledger_inherited.count)
            judge(w, r, g);
    }
}

static const struct muster_on on[] = {
    {NOTE(ACTION_PREPARED), on_prepared},
    {NOTE(ACTION_ENDED), on_ended},
    {NOTE(LEDGER_INHERITED), on_inherited},
    {0},
};

const struct muster_property muster_check_grants_have_outcomes = {
    .name = "grants_have_outcomes",
    .rule = "every action that a policy was granted ends in its history, or the state that came "
            "with the grant is gone, too",
    .explain = "A policy notes in its state what it has requested, and learns the result from its "
               "history. Checked when the action ends, even before its start, and when a leader "
               "inherits a ledger with that state. A violation means that the policy may take an "
               "action for done that never ran.",
    .by_default = true,
    .applies = muster_to_policies,
    .shared = sizeof(struct cluster),
    .on = on,
};
