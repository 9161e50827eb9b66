/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a leader that a target refuses as too old gives way, and comes back above its epoch. */
#include "sim/musterd/check/check.h"

struct process {
    uint64_t highest; /* epoch that a target has refused it with; 0: none */
};

HANDLER(on_answer, struct process, p)
{
    const uint64_t epoch = r->in_action.epoch;
    if (epoch > muster_world_observed(w, r->process)->epoch && epoch > p->highest &&
        epoch < MUSTER_INTEGER_MAX)
        p->highest = epoch;
}

/* An attempt that was under way may still win. Its targets refuse it again. */
HANDLER(on_elected, struct process, p)
{
    if (p->highest > 0 && config_of(w, r)->local)
        JUDGE(w, r, r->leader_elected.epoch > p->highest,
              "leads in epoch " U64 ", though a target has told it of epoch " U64,
              r->leader_elected.epoch, p->highest);
    p->highest = 0;
}

HANDLER(on_extended, const struct process, p)
{
    if (p->highest > 0)
        JUDGE(w, r, r->lease_extended.epoch >= p->highest,
              "leads on in epoch " U64 ", though a target has told it of epoch " U64,
              r->lease_extended.epoch, p->highest);
}

HANDLER(on_lost, const struct process, p)
{
    if (p->highest > 0)
        muster_judged(w);
}

HANDLER(on_campaign, const struct process, p)
{
    if (p->highest > 0)
        JUDGE(w, r, r->campaign.epoch >= p->highest,
              "campaigns for an epoch above " U64 ", though a target has told it of epoch " U64,
              r->campaign.epoch, p->highest);
}

static bool has_epochs(const struct muster_world *w, uint32_t process)
{
    return muster_to_members(w, process) &&
           (muster_to_native_wire(w, process) || !muster_to_clustered(w, process));
}

static const struct muster_on on[] = {
    {INPUT(ACTION), on_answer},
    {NOTE(LEADER_ELECTED), on_elected},
    {NOTE(LEASE_EXTENDED), on_extended},
    {NOTE(LEADER_LOST), on_lost},
    {NOTE(CAMPAIGN), on_campaign},
    {EVENT(RESTART), muster_forget},
    {0},
};

const struct muster_property muster_check_rises_above_targets = {
    .name = "rises_above_targets",
    .rule = "a leader that a target rejects as stale steps down, and its next attempt exceeds "
            "that target's epoch",
    .explain =
        "Targets remember the highest epoch permanently. A cluster that was rebuilt begins at "
        "epoch 1, and they refuse all that it does. So the refusal names the epoch, and the "
        "leader steps down and asks for one above it (rule R14). Checked at the next renewal and "
        "the next campaign of that process. A violation means a cluster that has a leader and "
        "recovers nothing, or needs one election for each epoch that it has lost.",
    .by_default = true,
    .applies = has_epochs,
    .per_process = sizeof(struct process),
    .on = on,
};
