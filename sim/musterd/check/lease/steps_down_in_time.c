/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a leader steps down at its renew_deadline. */
#include "sim/musterd/check/check.h"

struct process {
    muster_time deadline; /* own clock; 0: it does not lead */
    bool slow;
    bool disturbed; /* since its lease was last extended, it or its clock stood still */
};

/* The lease runs for its length - margin from the sending of a renewal, the deadline likewise. That
 * of a bridge may end with the legacy lock, which does not tell when it was renewed. */
static muster_time deadline_of(const struct muster_config *c, const struct muster_record *r)
{
    muster_time until = r->leader_elected.until;
    return c->wire == MUSTER_WIRE_BRIDGE
               ? until
               : until - muster_check_lease_used(c, r->leader_elected.attempt) + c->renew_deadline;
}

HANDLER(on_lease, struct process, p)
{
    p->deadline = deadline_of(config_of(w, r), r);
    /* What was held up may hear of a renewal when that is over, too. */
    p->disturbed = p->slow || (p->disturbed && clock_of(w, r) > p->deadline);
}

HANDLER(on_lost, struct process, p)
{
    muster_dur late = muster_time_since(clock_of(w, r), p->deadline);
    bool judged = p->deadline != 0 && !p->disturbed;
    p->deadline = 0;
    if (!judged)
        return;
    JUDGE(w, r, late <= MUSTER_MILLISECOND,
          "gave up epoch " U64 " " SECONDS " after its renew_deadline, though nothing held it up",
          r->leader_lost.epoch, SECONDS_OF(late));
}

HANDLER_DOES(on_gone, struct process, p, p->deadline = 0)

HANDLER(on_disturbance, struct process, p)
{
    if (!p)
        return; /* the store's clock */
    if (r->kind == EVENT(SLOW))
        p->slow = r->slow.delay > 0;
    p->disturbed = true;
}

static const struct muster_on on[] = {
    {NOTE(LEASE_EXTENDED), on_lease}, {NOTE(LEADER_ELECTED), on_lease},
    {NOTE(LEADER_LOST), on_lost},     {NOTE(STOPPED), on_gone},
    {EVENT(CRASH), on_gone},          {EVENT(RESTART), on_gone},
    {EVENT(PAUSE), on_disturbance},   {EVENT(SLOW), on_disturbance},
    {EVENT(CLOCK), on_disturbance},   {0},
};

const struct muster_property muster_check_steps_down_in_time = {
    .name = "steps_down_in_time",
    .rule = "a leader steps down at its renew_deadline at the latest",
    .explain =
        "A leader cancels its running actions when it steps down, and the lease margin allows "
        "time for that (stop_time, rule R6). Noticing only at the next poll is too late (rule "
        "R11; compare renewDeadline in Kubernetes). Checked on the leader's clock, unless it or "
        "its clock stalled since the last renewal. A violation means that the process sets no "
        "timer for its lease deadline.",
    .by_default = true,
    .applies = muster_to_members,
    .per_process = sizeof(struct process),
    .on = on,
};
