/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a process in dry run hands no action out. */
#include "core/work/work_submitter.h"
#include "sim/musterd/check/command_log.h"
#include "sim/musterd/check/attempt_records.h"
#include "sim/musterd/claims.h"
#include "sim/world.h"

struct process {
    struct muster_member_commands commands;
    bool says_on;      /* in this life */
    bool was_released; /* a command to it has ended its config's dry run, in this life */
};

static struct muster_command_log *log_of(const struct muster_world *w,
                                         const struct muster_record *r)
{
    struct process *p = muster_state_of(w, muster_check_cluster(w, r->process));
    return &p->commands.cluster;
}

static bool is_on(const struct muster_command *c)
{
    return c && strcmp(c->value, "on") == 0;
}

static bool is_in_dry_run(const struct process *p, const struct muster_world *w,
                          const struct muster_record *r)
{
    const struct muster_command *own = &p->commands.own;
    return p->says_on || (config_of(w, r)->enhanced->dry_run && !p->was_released) ||
           (is_on(own) && muster_command_stands(log_of(w, r), own, w));
}

/* ---- commands ---- */

HANDLER(on_command, struct process, p)
{
    if (r->in_command.verb != MUSTER_VERB_DRY_RUN ||
        (!muster_text_equal(r->data, "on") && !muster_text_equal(r->data, "off")))
        return;
    muster_command_given(log_of(w, r), &p->commands, r, r->data);
    p->was_released = true;
}

HANDLER_DOES(on_said, struct process, p, p->says_on = r->dry_run.on)
HANDLER_DOES(on_lost, struct process, p, p->says_on = true)
HANDLER_DOES(on_kept, struct process, p, p->commands.is_kept = true)
HANDLER_DOES(on_campaign, struct process, p, p->commands.campaign = r->time)

HANDLER(on_confirmed, const struct process, p)
{
    if (r->orders_held.verb == MUSTER_VERB_DRY_RUN)
        muster_command_confirmed(log_of(w, r), &p->commands, r);
}

HANDLER(on_restart, struct process, p)
{
    muster_command_restarted(&p->commands, w);
    p->says_on = p->was_released = false;
}

/* ---- actions ---- */

HANDLER(on_skipped, const struct process, p)
{
    if (is_in_dry_run(p, w, r))
        muster_judged(w);
}

ATTEMPT_HANDLER(on_handed_out, const struct process, p)
{
    const uint64_t epoch = r->out_action.epoch;
    if (!muster_check_is_action(r))
        return;
    if (is_in_dry_run(p, w, r))
        JUDGE(w, r, false, "handed intent " U64 " out (attempt " U64 ") in dry run", r->tag,
              r->out_action.attempt);
    else if (epoch != 0 && is_on(muster_command_for_leader(log_of(w, r), &p->commands, w)))
        JUDGE(w, r, false,
              "handed intent " U64 " out with epoch " U64
              ", though a dry run was confirmed before its election, and nobody has ended it",
              r->tag, epoch);
}

HANDLER(on_accepted, const struct process, p)
{
    if (is_in_dry_run(p, w, r))
        JUDGE(w, r, false, "ran the leader's intent " U64 " in dry run",
              r->delegation_accepted.intent);
}

HANDLER(on_work_started, const struct process, p)
{
    if (is_in_dry_run(p, w, r) && !musterd_is_claim_id(muster_world_scenario(w), r->data))
        JUDGE(w, r, false, "started work item " X64 " in dry run", r->work_started.intent);
}

HANDLER(on_work_refused, void, own)
{
    if (r->work_refused.reason == MUSTER_WORK_REFUSED_DRY_RUN)
        muster_judged(w);
}

static const struct muster_on on[] = {
    {NOTE(DELEGATION_ACCEPTED), on_accepted},
    {NOTE(DELEGATION_DECLINED), on_skipped},
    {NOTE(WORK_STARTED), on_work_started},
    {NOTE(WORK_REFUSED), on_work_refused},
    ON_ATTEMPT(on_handed_out),
    {NOTE(ACTION_SKIPPED), on_skipped},
    {INPUT(COMMAND), on_command},
    {NOTE(ORDERS_KEPT), on_kept},
    {NOTE(ORDERS_HELD), on_confirmed},
    {NOTE(DRY_RUN), on_said},
    {NOTE(ORDERS_LOST), on_lost},
    {NOTE(CAMPAIGN), on_campaign},
    {EVENT(RESTART), on_restart},
    {0},
};

const struct muster_property muster_check_dry_run_runs_nothing = {
    .name = "dry_run_runs_nothing",
    .rule = "a process in dry run dispatches no action or work item, even on retry or after a "
            "restart; a new leader dispatches no cluster action after a confirmed dry run",
    .explain =
        "Operators rely on dry run to try policies on a real cluster, so only a newer command may "
        "end it (rule R16). Running actions finish but are not retried. Every attempt is checked "
        "against what its member reports, against its config, against the last command to it, "
        "also across restarts, and against a command that was confirmed before the leader's "
        "election. A violation means that a dispatch path skips the check, or that a command was "
        "lost or replaced by an older one.",
    .by_default = true,
    .applies = muster_to_enhanced,
    .per_process = sizeof(struct process),
    .on = on,
};
