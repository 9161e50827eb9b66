/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a member is in dry run only while there is a reason for it. */
#include "core/base/text.h"
#include "sim/musterd/check/command_log.h"

struct process {
    struct muster_member_commands commands;
    bool says_on;      /* in this life */
    bool lacks_phase;  /* it reports a phase that its config does not have */
    bool is_open;      /* it got `on`, which is not confirmed and may yet take effect */
    bool may_be_blind; /* its disk has failed, so it may not know what was commanded */
    uint64_t input;    /* the record of its last command */
    /* Of its cluster. */
    bool is_commanded; /* no end was confirmed that was given after the last `on` had settled */
    muster_time settled;
    struct muster_command phase; /* the last one that was commanded */
};

static struct process *cluster_of(const struct muster_world *w, const struct muster_record *r)
{
    return muster_state_of(w, muster_check_cluster(w, r->process));
}

static bool lacks(const struct muster_config *c, struct muster_bytes phase)
{
    return phase.size > 0 && muster_phase_find(&c->enhanced->phases, phase) == MUSTER_NAME_NONE;
}

/* ---- reasons ---- */

HANDLER(on_command, struct process, p)
{
    struct process *x = cluster_of(w, r);
    const bool on = muster_text_equal(r->data, "on");
    p->input = r->number;
    if (r->in_command.verb != MUSTER_VERB_DRY_RUN || (!on && !muster_text_equal(r->data, "off")))
        return;
    muster_command_given(&x->commands.cluster, &p->commands, r, r->data);
    p->is_open |= on;
    x->is_commanded |= on;
}

/* Whether all members have been up for long enough to have learned everything from each other. */
static bool all_have_heard(const struct muster_world *w, muster_time since)
{
    for (uint32_t i = 0; i < muster_world_members(w); i++) {
        const struct muster_observed *o = muster_world_observed(w, i);
        const struct process *p = muster_state_of(w, i);
        if (!muster_is_up(w, i) || !o->joined || o->refuses || o->drains || o->up_since > since ||
            p->is_open || !muster_check_shares_commands(w, i))
            return false;
    }
    return muster_world_calm_since(w) <= since;
}

/* The time before which news has reached every member by `now`. */
static muster_time heard_by(const struct muster_world *w, muster_time now)
{
    const struct muster_config *c = muster_check_slowest_config(w);
    return muster_time_since(now, muster_check_time_to_hear(c) +
                                      muster_check_with_drift(c, c->renew_deadline));
}

/* Whether every `on` was known to all members when this `off` was given. */
static bool is_surely_last(const struct muster_world *w, const struct process *cluster,
                           const struct muster_command *off)
{
    const muster_time since = heard_by(w, off->at);
    return cluster->settled <= since && all_have_heard(w, since);
}

HANDLER(on_confirmed, struct process, p)
{
    struct process *x = cluster_of(w, r);
    const struct muster_command *own = &p->commands.own;
    if (r->orders_held.verb != MUSTER_VERB_DRY_RUN)
        return;
    if (strcmp(own->value, "off") != 0 ||
        (r->orders_held.dry_run && !is_surely_last(w, x, own))) {
        x->is_commanded = true;
        x->settled = r->time;
    } else if (own->at > x->settled && muster_check_shares_commands(w, r->process)) {
        x->is_commanded = false;
    }
    p->is_open = false;
}

HANDLER(on_phase, struct process, p)
{
    const struct muster_bytes commanded = muster_commanded_phase(r, p->input);
    struct muster_bytes text = r->data, name;
    if (commanded.size > 0) {
        struct muster_command *phase = &cluster_of(w, r)->phase;
        struct muster_text t = muster_text_in(phase->value, sizeof phase->value);
        muster_text_add_bytes(&t, commanded);
        phase->at = r->time;
    }
    p->lacks_phase = false;
    while ((name = muster_next_phase(&text)).size > 0)
        p->lacks_phase |= lacks(config_of(w, r), name);
}

HANDLER_DOES(on_said, struct process, p, p->says_on = r->dry_run.on)
HANDLER_DOES(on_disk_fault, struct process, p, p->may_be_blind = true)

HANDLER(on_restart, struct process, p)
{
    muster_command_restarted(&p->commands, w);
    p->says_on = p->lacks_phase = false;
}

HANDLER_DOES(on_kept, struct process, p, p->commands.is_kept = true)

/* ---- the verdict ---- */

HANDLER(on_timer, const struct process, p)
{
    const struct process *x = cluster_of(w, r);
    const struct muster_config *c = config_of(w, r);
    const muster_time since = heard_by(w, r->time);
    const muster_time last = muster_time_max(x->phase.at, x->commands.cluster.last.at);
    if (last == 0 || last > since || x->is_commanded || c->enhanced->dry_run || p->lacks_phase ||
        lacks(c, muster_text_bytes(x->phase.value)) || !all_have_heard(w, since) ||
        (p->may_be_blind && muster_world_place(w, r->process)->voters == 1))
        return;
    JUDGE(w, r, !p->says_on,
          "is in dry run, although no command asks for one and its config has the present phase");
}

static const struct muster_on on[] = {
    {INPUT(COMMAND), on_command},
    {NOTE(ORDERS_HELD), on_confirmed},
    {NOTE(ORDERS_KEPT), on_kept},
    {NOTE(PHASE), on_phase},
    {NOTE(DRY_RUN), on_said},
    {EVENT(DISK_FAULT), on_disk_fault},
    {EVENT(RESTART), on_restart},
    {INPUT(TIMER), on_timer},
    {0},
};

const struct muster_property muster_check_dry_run_ends = {
    .name = "dry_run_ends",
    .rule = "a member is in dry run only while a command, its config or a phase that it does not "
            "know is a reason for it",
    .explain =
        "A confirmed command ends a dry run on all members, whatever they were told before. A dry "
        "run that a member began because it lacked a phase or could not read its disk ends with "
        "that reason (rule R16). Checked at each timer, once all members are up, and the last "
        "command and the last fault are five heartbeats and a renew_deadline old. A violation "
        "means that the cluster recovers nothing while its operator believes it does.",
    .assumes = MUSTER_ASSUME_DRIFT | MUSTER_ASSUME_DURABLE | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .applies = muster_check_shares_commands,
    .per_process = sizeof(struct process),
    .on = on,
};
