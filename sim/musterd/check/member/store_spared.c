/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a process sends the store a bounded number of commands, whatever it answers. */
#include "core/work/work.h"
#include "sim/musterd/check/check.h"
#include "sim/musterd/claims.h"
#include "sim/world.h"

#define POLLS           12 /* in a renew_every, while an attempt waits for its majority */
#define POLLS_BY_MEMBER 2 /* more: a member says "look now" when it acquires, leads, promises … */
#define BY_POLL         2 /* the poll, and the own record that may come of it */
#define BY_HEARTBEAT    4 /* record, health, state, decision */
#define BY_ORDER        16 /* more: an order is published, answered, looked at, led by */
#define BY_LEDGER       4  /* ledger read and written, record, wake: once for each version */
#define BY_STALL        4  /* leader record read and renewed, own record, question for a twin */
#define BY_RESET        4  /* subscription, question for a twin, two scripts sent whole */
#define BY_LOSS         4  /* leader record restored, own record, wake, poll */

/* Commands that a process has sent since `from`, by its own clock. */
struct process {
    muster_time from;
    uint64_t count;
    uint64_t more;   /* that orders, new versions of the ledger and starts allow besides … */
    uint64_t before; /* … and did in the span before: what follows from them may come in this one */
};

static uint64_t bound_of(const struct muster_world *w, const struct muster_config *c)
{
    uint64_t beats = c->renew_every / c->heartbeat_every + 1;
    uint64_t paced = c->renew_every / c->poll_every + 1;
    uint64_t polls = paced > POLLS ? paced : POLLS;
    polls += POLLS_BY_MEMBER * (uint64_t)muster_world_members(w);
    /* The own ledger, if it was refused, and one that others have and is gone from the store. */
    uint64_t bound = (BY_POLL + 2 * (uint64_t)c->hold_history) * polls + BY_HEARTBEAT * beats;
    if (c->wire == MUSTER_WIRE_BRIDGE) /* the same on another wire, at the pace of its polls */
        bound += BY_POLL * paced + BY_HEARTBEAT * beats;
    return bound;
}

HANDLER(on_request, struct process, p)
{
    if (r->out_request.endpoint != MUSTER_ENDPOINT_STORE || (r->tag & 0xff) > MUSTER_TAG_NODE)
        return; /* what work asks follows what was submitted */
    const struct muster_config *c = muster_world_config_of(w, r->process);
    muster_time now = clock_of(w, r);
    if (p->count == 0 || now - p->from >= c->renew_every)
        *p = (struct process){.from = now, .before = p->more};
    muster_judged(w);
    if (++p->count <= BY_POLL * POLLS)
        return; /* every bound is higher, and takes long to compute */
    uint64_t most = bound_of(w, c) + p->more + p->before;
    if (p->count > most)
        VIOLATED(w, r,
                 "has sent the store " U64 " commands within " SECONDS
                 "; in a renew_every (" SECONDS ") they are at most " U64,
                 p->count, SECONDS_OF(now - p->from), SECONDS_OF(c->renew_every), most);
}

/* ---- news to all members, which has no pace but its own ---- */

static void allow(const struct muster_world *w, uint64_t more)
{
    for (uint32_t p = 0; p < muster_world_members(w); p++)
        ((struct process *)muster_state_of(w, p))->more += more;
}

HANDLER_DOES(on_command, void, own, allow(w, BY_ORDER))

/* After a stall a member trusts nothing that it knew (R13). A leader renews, which all echo. */
HANDLER(on_stalled, struct process, p)
{
    p->more += BY_STALL;
    allow(w, BY_POLL);
}

/* Only a fault resets a connection, and a store that has restarted knows no script. */
HANDLER_DOES(on_reset, struct process, p, p->more += BY_RESET)

/* Only a fault deletes keys, and the leader then writes its record again. */
HANDLER(on_store, void, own)
{
    if (r->store.what == MUSTER_STORE_EVICT || r->store.what == MUSTER_STORE_FLUSHALL)
        allow(w, BY_LOSS);
}

/* It joins, votes, and leads perhaps. */
HANDLER(on_restart, void, own)
{
    allow(w, BY_POLL * POLLS_BY_MEMBER);
    muster_forget(own, w, r);
}

/* A new version of the ledger: each voter takes it over and says so, and all look. */
HANDLER_DOES(on_ledger, void, own,
             allow(w, BY_LEDGER + BY_POLL * (uint64_t)muster_world_members(w)))

HANDLER(on_elected, void, own)
{
    if (r->leader_elected.attempt > 0)
        on_ledger(own, w, r);
}

HANDLER(on_ended, void, own)
{
    if (r->action_ended.epoch > 0)
        on_ledger(own, w, r);
}

/* The period of a claim is reserved after its assignment, and may be released after its end. */
HANDLER(on_work, void, own)
{
    if (musterd_is_claim_id(muster_world_scenario(w), r->data))
        on_ledger(own, w, r);
}

static const struct muster_on on[] = {
    {NOTE(WORK_ASSIGNED), on_work},     {NOTE(WORK_ENDED), on_work},
    {EFFECT(REQUEST), on_request},      {INPUT(COMMAND), on_command},
    {NOTE(ACTION_PREPARED), on_ledger}, {NOTE(ACTION_ENDED), on_ended},
    {NOTE(LEADER_ELECTED), on_elected}, {NOTE(STALLED), on_stalled},
    {EVENT(RESTART), on_restart},       {EVENT(RESET), on_reset},
    {NOTE(POLICY_STATE), on_ledger},    {EVENT(STORE), on_store},
    {0},
};

const struct muster_property muster_check_store_spared = {
    .name = "store_spared",
    .rule = "a process sends Redis a bounded number of commands per renew_every, whatever the "
            "replies",
    .explain =
        "Unthrottled retries turn a short fault into a long one (metastable failures, Bronson et "
        "al. 2021), so errors are retried at the lease's pace (rule R11). The bound per "
        "renew_every is 12 polls (or renew_every / poll_every + 1, if larger) plus 2 per member "
        "that can request a poll; times four, because a poll may resend a rejected record and "
        "ledger and fetch a missing ledger; plus 4 per heartbeat. That is 76 in 3 s for three "
        "members with defaults; unthrottled retries send hundreds. Each start or end of a cluster "
        "action or claim, new policy state and new leader adds 4 for a ledger and 2 per member, an "
        "operator command adds 16, and a restart, stall, connection reset or loss of keys 4, in "
        "that window and the next. Another member's stall adds 2. Work and status traffic is "
        "excluded. A violation means that a failed command is retried immediately.",
    .by_default = true,
    .applies = muster_to_members,
    .per_process = sizeof(struct process),
    .on = on,
};
