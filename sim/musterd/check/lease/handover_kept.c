/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a leader that is asked to give the leadership up does it as it was asked. */
#include "sim/musterd/check/attempt_records.h"
#include "sim/musterd/check/orders.h"
#include "sim/scenario.h"

struct process {
    muster_time stands_back;          /* own clock: no campaign before; 0: it may at any time */
    struct muster_check_intents runs; /* cluster actions at their targets */
    uint16_t successor;               /* named in its last switchover */
    bool yields;                      /* it has accepted a switchover, and still leads */
    bool was_idle;                    /* nothing ran at its last renewal since then */
    bool paused;
    bool disturbed; /* it was paused or slow since the last election */
    muster_dur slow_by;
    muster_time slow_until; /* true time: until then it reads what came to it while it was slow */
};

struct state {
    muster_time elected; /* true time of the last election */
    bool two_stores;     /* which member asks which is not known */
    /* From when a leader releases the record until its successor leads or gives up. */
    uint16_t from, to;                     /* from: MUSTER_NOBODY while nobody is waited for */
    bool named;                            /* the record names the successor */
    muster_time handed_at;                 /* true time at which the leadership was given up */
    muster_dur confirm_timeout, lease_ttl; /* of the leader, at that time */
};

static void reset(struct process *p, muster_dur slow_by)
{
    *p = (struct process){.successor = MUSTER_NOBODY, .slow_by = slow_by};
}

static void init(void *self, const struct muster_world *w)
{
    ((struct state *)self)->from = MUSTER_NOBODY;
    for (uint32_t p = 0; p < muster_world_places(w); p++)
        reset(muster_state_of(w, p), 0);
}

/* The successor is waited for no more. */
static void end_handover(const struct muster_world *w)
{
    ((struct state *)muster_shared(w))->from = MUSTER_NOBODY;
}

/* ---- what an operator asks, and what runs ---- */

HANDLER(on_handover, struct process, p)
{
    p->yields = r->handover.planned;
    p->was_idle = false;
    if (!r->handover.planned) {
        p->stands_back = muster_time_add(clock_of(w, r), config_of(w, r)->lease_ttl);
        return;
    }
    p->successor = MUSTER_NOBODY;
    for (uint32_t i = 0; i < muster_world_members(w) && p->successor == MUSTER_NOBODY; i++)
        if (muster_text_equal(r->data, muster_world_name(w, i)))
            p->successor = (uint16_t)i;
}

HANDLER(on_stuck, struct process, p)
{
    if (r->stuck.hands_over)
        p->successor = (uint16_t)r->stuck.successor;
}

ATTEMPT_HANDLER(on_handed_out, struct process, p)
{
    if (r->out_action.epoch != 0 && muster_check_is_action(r))
        muster_check_replace(&p->runs, 0, r->tag);
}

ATTEMPT_HANDLER(on_came_back, struct process, p)
{
    muster_check_replace(&p->runs, r->tag, 0);
}

/* A refusal of a further switchover is taken for the end of this one. */
HANDLER_DOES(on_refused, struct process, p, p->yields = false)

static bool has_started_action(const struct muster_observed *o)
{
    for (uint32_t i = 0; i < MUSTER_RUNS_MAX; i++)
        if (o->open[i].intent != 0 && o->open[i].started && o->open[i].epoch != 0)
            return true;
    return false;
}

/* Renewals are counted instead of time, so a leader that is slow or paused needs no excuse. */
HANDLER(on_extended, struct process, p)
{
    if (!p->yields || config_of(w, r)->duty.has_program)
        return;
    const bool is_idle = !has_started_action(muster_world_observed(w, r->process));
    JUDGE(w, r, !is_idle || !p->was_idle,
          "goes on renewing its lease after a switchover, though no cluster action runs");
    p->was_idle = is_idle;
}

HANDLER(on_lost, struct process, p)
{
    struct state *s = muster_shared(w);
    uint64_t runs = muster_check_any(&p->runs);
    p->yields = false;
    end_handover(w);
    if ((r->leader_lost.reason != MUSTER_LOST_SWITCHOVER &&
         r->leader_lost.reason != MUSTER_LOST_STUCK &&
         r->leader_lost.reason != MUSTER_LOST_UNHEALTHY &&
         r->leader_lost.reason != MUSTER_LOST_NO_PROGRAM &&
         r->leader_lost.reason != MUSTER_LOST_REELECTION &&
         r->leader_lost.reason != MUSTER_LOST_PROGRAM) ||
        p->successor == MUSTER_NOBODY)
        return;
    JUDGE(w, r, runs == 0, "gave epoch " U64 " up to %s while its intent " U64 " was still running",
          r->leader_lost.epoch, muster_world_name(w, p->successor), runs);
    s->from = r->process;
    s->to = p->successor;
    s->named = false;
    s->handed_at = r->time;
    s->confirm_timeout = config_of(w, r)->confirm_timeout;
    s->lease_ttl = config_of(w, r)->lease_ttl;
    ((struct process *)muster_state_of(w, s->to))->stands_back = 0; /* it is asked to lead now */
}

/* ---- the way of the successor ---- */

HANDLER(on_released, void, own)
{
    struct state *s = muster_shared(w);
    s->named |= r->process == s->from;
}

/* The successor has had its turn, or will have none. */
HANDLER(on_given_up, void, own)
{
    if (r->process == ((struct state *)muster_shared(w))->to)
        end_handover(w);
}

/* Perhaps a bid of before, which wrote over the name; or the store was disturbed. */
HANDLER(on_name_gone, void, own)
{
    struct state *s = muster_shared(w);
    s->two_stores |= r->kind == EVENT(STORE) && r->store.what == MUSTER_STORE_FAILOVER;
    end_handover(w);
}

HANDLER(on_elected, void, own)
{
    ((struct state *)muster_shared(w))->elected = r->time;
    end_handover(w);
    for (uint32_t i = 0; i < muster_world_members(w); i++) {
        struct process *p = muster_state_of(w, i);
        p->disturbed = p->paused || p->slow_by > 0 || r->time < p->slow_until;
    }
}

/* A member that has not looked since the last election may know nothing of the successor. */
static bool has_looked(const struct process *p, const struct state *s,
                       const struct muster_config *c)
{
    muster_dur look = c->poll_every + 2 * c->request_timeout + c->jitter;
    return !p->disturbed && s->handed_at - s->elected > muster_check_with_drift(c, look);
}

/* For how long a member lets the successor pass. The legacy lock keeps the successor's name for as
 * long as the leader has chosen, and a tombstone expires after the leader's lease_ttl. */
static muster_dur turn_of(const struct muster_config *own, const struct state *s)
{
    if (own->wire == MUSTER_WIRE_ASTRA)
        return s->confirm_timeout;
    return muster_time_min(own->confirm_timeout, s->lease_ttl);
}

HANDLER(on_campaign, struct process, p)
{
    const struct state *s = muster_shared(w);
    const struct muster_config *c = config_of(w, r);
    muster_time clock = clock_of(w, r);
    muster_dur age = r->time - s->handed_at;
    if (p->stands_back != 0) {
        JUDGE(w, r, clock >= p->stands_back,
              "campaigns " SECONDS
              " too early: it was asked to step down and to leave the leadership to others for a "
              "lease_ttl",
              SECONDS_OF(p->stands_back - clock));
        p->stands_back = 0;
    }
    if (s->from == MUSTER_NOBODY || r->process == s->to || !s->named || s->two_stores ||
        !has_looked(p, s, c))
        return;
    JUDGE(w, r, muster_check_with_drift(c, age) >= turn_of(c, s),
          "campaigns " SECONDS " after %s gave the leadership up to %s, which has not had its turn",
          SECONDS_OF(age), muster_world_name(w, s->from), muster_world_name(w, s->to));
}

/* ---- disturbances ---- */

HANDLER(on_pause, struct process, p)
{
    p->paused = r->kind == EVENT(PAUSE);
    p->disturbed = true;
}

HANDLER(on_slow, struct process, p)
{
    p->slow_until = muster_time_add(r->time, p->slow_by);
    p->slow_by = r->slow.delay;
    p->disturbed = true;
}

HANDLER(on_clock, struct process, p)
{
    if (!p) {
        end_handover(w); /* the store's clock: the record may be gone */
        return;
    }
    p->stands_back = 0;
    p->disturbed = true;
}

HANDLER(on_restart, struct process, p)
{
    reset(p, p->slow_by);
    p->disturbed = true;
    on_given_up(p, w, r);
}

static const struct muster_on on[] = {
    ON_ATTEMPT(on_handed_out),
    ON_RESULT(on_came_back),
    {NOTE(HANDOVER), on_handover},
    {NOTE(HANDOVER_REFUSED), on_refused},
    {NOTE(LEASE_EXTENDED), on_extended},
    {NOTE(STUCK), on_stuck},
    {NOTE(LEADER_LOST), on_lost},
    {NOTE(RELEASED), on_released},
    {NOTE(CAMPAIGN), on_campaign},
    {NOTE(ACQUIRED), on_name_gone},
    {NOTE(ZOMBIE_RELEASED), on_name_gone},
    {EVENT(STORE), on_name_gone},
    {NOTE(LEADER_ELECTED), on_elected},
    {NOTE(ATTEMPT_RELEASED), on_given_up},
    {NOTE(DRAINING), on_given_up},
    {EVENT(PAUSE), on_pause},
    {EVENT(RESUME), on_pause},
    {EVENT(SLOW), on_slow},
    {EVENT(CLOCK), on_clock},
    {EVENT(RESTART), on_restart},
    {0},
};

const struct muster_property muster_check_handover_kept = {
    .name = "handover_kept",
    .rule = "a leader told to step down does not campaign for a lease_ttl, a planned switchover "
            "waits only for running work, and nobody campaigns before the successor could",
    .explain =
        "An operator ends a leadership for maintenance or to choose another leader (rule R12). "
        "The old leader must not campaign at once, no third member may overtake the successor, "
        "and no action may be interrupted. Checked against outstanding actions, the old leader's "
        "clock, and the successor record, which delays others for a confirm_timeout; not after a "
        "Redis fault or a stall. A leader without a program must not renew twice while its "
        "switchover has no action to wait for. A violation means that the command was lost, or "
        "members do not yield to the successor.",
    .assumes = MUSTER_ASSUME_DRIFT | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .applies = muster_to_members,
    .shared = sizeof(struct state),
    .per_process = sizeof(struct process),
    .init = init,
    .on = on,
};
