/* SPDX-License-Identifier: Apache-2.0 */
/* Property: `on_change` is told of gains and losses one at a time, and ends up with the truth. */
#include "sim/musterd/check/check.h"

struct told {
    bool any, leads;
    uint64_t epoch;
    uint64_t tag; /* of the call that has not ended; 0: none */
};

HANDLER(on_order, struct told, t)
{
    const uint64_t operation = r->out_program.operation;
    if (operation != MUSTER_PROGRAM_TELL_LEADER && operation != MUSTER_PROGRAM_TELL_FOLLOWER)
        return;
    JUDGE(w, r, t->tag == 0, "calls on_change while the call before has not ended");
    *t = (struct told){true, operation == MUSTER_PROGRAM_TELL_LEADER, r->out_program.epoch, r->tag};
}

HANDLER(on_ended, struct told, t)
{
    if (r->tag == t->tag)
        t->tag = 0;
}

/* With no call under way, nothing waits to be told. */
HANDLER(on_idle, const struct told, t)
{
    const struct muster_observed *o = muster_world_observed(w, r->process);
    if (!config_of(w, r)->duty.has_on_change || t->tag != 0)
        return;
    JUDGE(w, r, t->any, "has not told on_change that it starts as a follower");
    JUDGE(w, r, t->leads == o->claims && (!t->leads || t->epoch == o->epoch),
          "has not told on_change that it has %s epoch " U64, o->claims ? "gained" : "lost",
          o->claims ? o->epoch : t->epoch);
}

HANDLER(on_stopped, struct told, t)
{
    JUDGE(w, r, t->tag == 0, "stops while on_change has not ended");
    on_idle(t, w, r);
}

static const struct muster_on on[] = {
    {EFFECT(PROGRAM), on_order}, {INPUT(PROGRAM), on_ended},      {INPUT(TIMER), on_idle},
    {NOTE(STOPPED), on_stopped}, {EVENT(RESTART), muster_forget}, {0},
};

const struct muster_property muster_check_roles_told = {
    .name = "roles_told",
    .rule = "on_change calls never overlap, and the last one reports the member's actual role",
    .explain =
        "Users move addresses or labels with on_change, and the last call stays in effect. Calls "
        "therefore never overlap, an incarnation's first call says 'follower', and shutdown waits "
        "for the call that reports lost leadership (rule R17). Checked at each timer with no call "
        "in progress. A violation means that an external system keeps a stale role.",
    .by_default = true,
    .applies = muster_to_duty,
    .per_process = sizeof(struct told),
    .on = on,
};
