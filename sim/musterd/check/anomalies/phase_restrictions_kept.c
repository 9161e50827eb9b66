/* SPDX-License-Identifier: Apache-2.0 */
/* Property: no action is handed out in a phase that does not allow it. */
#include "core/base/text.h"
#include "sim/musterd/check/command_log.h"
#include "sim/musterd/check/attempt_records.h"

struct process {
    struct muster_member_commands commands;
    uint32_t obeyed; /* a bit for each phase, as it has said in this life; 0: the initial one */
    uint64_t input;  /* the record of its last command or action result */
    RING(uint64_t, MUSTER_RUNS_MAX) entering; /* intents of enter_safe_mode */
    /* Of its cluster: the epoch in which enter_safe_mode was handed out, and no result came. */
    uint64_t entering_epoch;
    struct muster_command entered;
};

static struct process *cluster_of(const struct muster_world *w, const struct muster_record *r)
{
    return muster_state_of(w, muster_check_cluster(w, r->process));
}

/* ---- commands ---- */

HANDLER_DOES(on_input, struct process, p, p->input = r->number)
HANDLER_DOES(on_kept, struct process, p, p->commands.is_kept = true)
HANDLER_DOES(on_campaign, struct process, p, p->commands.campaign = r->time)

HANDLER(on_answer, struct process, p)
{
    const struct muster_bytes phase = muster_commanded_phase(r, p->input);
    if (phase.size > 0)
        muster_command_given(&cluster_of(w, r)->commands.cluster, &p->commands, r, phase);
}

HANDLER(on_phase, struct process, p)
{
    struct muster_bytes text = r->data, name;
    p->obeyed = 0;
    while ((name = muster_next_phase(&text)).size > 0) {
        const uint32_t i = muster_phase_find(&config_of(w, r)->enhanced->phases, name);
        p->obeyed |= i == MUSTER_NAME_NONE ? 0 : UINT32_C(1) << i;
    }
    on_answer(p, w, r);
}

HANDLER(on_confirmed, const struct process, p)
{
    if (r->orders_held.verb == MUSTER_VERB_PHASE)
        muster_command_confirmed(&cluster_of(w, r)->commands.cluster, &p->commands, r);
}

HANDLER(on_restart, struct process, p)
{
    muster_command_restarted(&p->commands, w);
    p->obeyed = 0;
}

/* ---- actions ---- */

static bool forbids(const struct muster_enhanced_config *c, uint32_t phase, uint32_t action)
{
    return (c->restricted[phase] >> action & 1) != 0 ||
           (c->phases.phase[phase].forbidden >> action & 1) != 0;
}

/* A phase that the config lacks may forbid anything. */
static void judge(struct muster_world *w, const struct muster_record *r, uint32_t action,
                  const char *phase, const char *why)
{
    const struct muster_config *c = config_of(w, r);
    const uint32_t i = muster_phase_find(&c->enhanced->phases, muster_text_bytes(phase));
    if (i == MUSTER_NAME_NONE || forbids(c->enhanced, i, action))
        JUDGE(w, r, false, "handed %s out (intent " U64 "), which %s does not allow; %s",
              c->recovery.action[action].name, r->tag, phase, why);
}

static void judge_as_leader(struct muster_world *w, const struct muster_record *r,
                            const struct process *p, uint32_t action)
{
    const struct process *x = cluster_of(w, r);
    const struct muster_command_log *log = &x->commands.cluster;
    const struct muster_command *confirmed = muster_command_for_leader(log, &p->commands, w);
    if (confirmed)
        judge(w, r, action, confirmed->value, "that phase was confirmed before its election");
    if (x->entering_epoch != 0 && r->out_action.epoch > x->entering_epoch &&
        muster_command_stands(log, &x->entered, w) && muster_check_hands_on(w, r->process))
        judge(w, r, action, "SAFE_MODE", "a leader before it was entering that phase");
}

ATTEMPT_HANDLER(on_handed_out, struct process, p)
{
    const struct muster_enhanced_config *c = config_of(w, r)->enhanced;
    const uint32_t action = muster_check_action(config_of(w, r), r);
    const uint32_t obeyed = p->obeyed ? p->obeyed : UINT32_C(1) << c->phases.initial;
    struct process *x = cluster_of(w, r);
    if (action == MUSTER_ACTIONS_MAX || !muster_check_is_action(r))
        return;
    for (uint32_t i = 0; i < c->phases.phase_count; i++) {
        if (forbids(c, i, action))
            muster_judged(w);
        if (obeyed >> i & 1)
            judge(w, r, action, c->phases.phase[i].name, "it is in that phase");
    }
    if (muster_command_stands(&x->commands.cluster, &p->commands.own, w))
        judge(w, r, action, p->commands.own.value, "it was told to enter that phase");
    if (r->out_action.epoch != 0)
        judge_as_leader(w, r, p, action);
    if (!muster_text_equal(muster_check_action_name(r), "enter_safe_mode") ||
        muster_phase_find(&c->phases, muster_text_bytes("SAFE_MODE")) == MUSTER_NAME_NONE)
        return;
    *RING_ADD(&p->entering) = r->tag;
    x->entering_epoch = r->out_action.epoch;
    x->entered = (struct muster_command){"SAFE_MODE", r->time};
}

ATTEMPT_HANDLER(on_came_back, struct process, p)
{
    for (uint64_t i = 0; i < RING_KEPT(&p->entering); i++)
        if (r->tag != 0 && p->entering.at[i] == r->tag)
            cluster_of(w, r)->entering_epoch = 0;
}

/* Any input can end an attempt that runs on its subject. */
HANDLER(on_result, struct process, p)
{
    p->input = r->kind == NOTE(DELEGATION_ENDED) ? r->cause : r->number;
    on_came_back(p, w, r);
}

static const struct muster_on on[] = {
    ON_ATTEMPT(on_handed_out),
    ON_RESULT(on_result),
    {INPUT(COMMAND), on_input},
    {NOTE(PHASE), on_phase},
    {NOTE(PHASE_REFUSED), on_answer},
    {NOTE(ORDERS_KEPT), on_kept},
    {NOTE(ORDERS_HELD), on_confirmed},
    {NOTE(CAMPAIGN), on_campaign},
    {EVENT(RESTART), on_restart},
    {0},
};

const struct muster_property muster_check_phase_restrictions_kept = {
    .name = "phase_restrictions_kept",
    .rule = "no attempt of an action is dispatched in a phase that does not allow it, nor after a "
            "restart, nor a cluster action by the next leader",
    .explain =
        "In phases such as launch, recovery can be worse than the fault. No policy, operator or "
        "retry may run a forbidden action, and only a newer command may end a phase (rule R16). "
        "Every attempt is checked against the phases that its member reports, against the last "
        "command to that member, also across restarts, and against a command that was confirmed "
        "before the leader's election. If a leader dies during enter_safe_mode, its successors "
        "must obey SAFE_MODE. A violation means that the check was skipped, perhaps only on "
        "retries, or that a phase was lost or replaced by an older one.",
    .by_default = true,
    .applies = muster_to_enhanced,
    .per_process = sizeof(struct process),
    .on = on,
};
