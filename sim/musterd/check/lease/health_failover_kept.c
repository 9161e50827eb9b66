/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a leader hands over for its health when it should, and only then. */
#include "core/coordinator/health_failover.h"
#include "core/lease/electorate.h"
#include "sim/musterd/check/disturbances.h"

/* Times are true time; 0: it is not so, or has not happened. */
struct process {
    struct muster_health_reading reading;
    muster_time program_since;
    bool has_passed; /* in this run of the program */
    muster_time fails_since, passes_since;
    muster_time impaired_since, impaired_at; /* samples that are not fully healthy */
    muster_time failed_first, failed_at;     /* its last confirmed failure */
    muster_time may_have_failed_at;          /* its last failed sample, confirmed or not */
    uint64_t promised;                       /* epoch */
    bool yields;
};

struct cluster {
    uint64_t verbs;
    muster_time changed;        /* the last election or promise */
    muster_time stable_at;      /* a program had passed for health_recovery_time … */
    muster_time long_stable_at; /* … and every follower must have read that */
};

static bool of_program(const struct muster_config *c)
{
    return c->health_failover == MUSTER_FAILOVER_PROGRAM;
}

/* Clocks drift, so a length has surely passed only after `most`, and may have after `least`. */
static muster_dur most(const struct muster_config *c, muster_dur length)
{
    return muster_check_with_drift(c, length);
}

static muster_dur least(const struct muster_config *c, muster_dur length)
{
    return muster_time_since(2 * length, most(c, length));
}

static bool has_lasted(const struct muster_record *r, muster_time since, muster_dur length)
{
    return since > 0 && r->time >= since + length;
}

static void track(muster_time *since, bool holds, muster_time now)
{
    *since = !holds ? 0 : *since > 0 ? *since : now;
}

/* Time for a member to confirm a change, and for another one to read it. */
static muster_dur reaction_time(const struct muster_config *c)
{
    return most(c, MUSTER_FAILOVER_CONFIRM + 3 * MUSTER_FAILOVER_SAMPLE_EVERY + 2 * c->poll_every +
                       2 * c->request_timeout);
}

static bool is_timely(const struct muster_world *w, uint32_t q)
{
    const struct cluster *x = muster_shared(w);
    return (x->verbs & (VERBS_THAT_DELAY | VERB(PARTITION) | VERB(DISK) | VERB(CLOCK))) == 0 &&
           muster_check_is_near(w, q, muster_check_config(w));
}

HANDLER(on_reply, struct process, p)
{
    const struct muster_health *h = muster_health_reading_take(&p->reading, r);
    if (!h)
        return;
    const struct muster_config *c = config_of(w, r);
    struct cluster *x = muster_shared(w);
    const bool is_bad = h->system == MUSTER_SYSTEM_FAILED || h->system == MUSTER_SYSTEM_UNKNOWN ||
                        muster_health_classify(muster_health_score(h)) == MUSTER_HEALTH_FAILED;
    p->has_passed |= !is_bad;
    const bool counts =
        !of_program(c) ||
        has_lasted(r, p->program_since, p->has_passed ? 0 : least(c, c->health_start_period));
    track(&p->fails_since, counts && is_bad, r->time);
    track(&p->passes_since, counts && !is_bad, r->time);
    track(&p->impaired_since,
          counts && (is_bad || h->system != MUSTER_SYSTEM_HEALTHY || h->failed_components > 0),
          r->time);
    if (p->impaired_since > 0)
        p->impaired_at = r->time;
    if (p->fails_since > 0)
        p->may_have_failed_at = r->time;
    if (has_lasted(r, p->fails_since, most(c, MUSTER_FAILOVER_CONFIRM))) {
        p->failed_first = p->fails_since;
        p->failed_at = r->time;
    }
    if (has_lasted(r, p->passes_since, least(c, c->health_recovery_time)))
        x->stable_at = r->time;
    if (has_lasted(r, p->passes_since,
                   most(c, c->health_recovery_time + c->heartbeat_every) + reaction_time(c)))
        x->long_stable_at = r->time;
}

/* ---- no needless handover ---- */

static void judge_successor(struct muster_world *w, const struct muster_record *r, uint32_t q)
{
    const struct muster_config *c = config_of(w, r);
    const struct cluster *x = muster_shared(w);
    const struct process *p = muster_state_of(w, q);
    const muster_dur to_read =
        2 * (muster_world_round_trip(w, q) + muster_world_round_trip(w, r->process));
    if (!is_timely(w, q) || !muster_check_is_steady(w, q, reaction_time(c)))
        return;
    JUDGE(w, r, of_program(c) || !has_lasted(r, p->impaired_since, to_read),
          "hands over to %s, which has not been healthy since " SECONDS, muster_world_name(w, q),
          SECONDS_OF(p->impaired_since));
    const bool has_recovered = of_program(c)
                                   ? x->stable_at > p->failed_at
                                   : has_lasted(r, p->failed_at, least(c, c->health_recovery_time));
    JUDGE(w, r, has_recovered || !has_lasted(r, p->failed_first, to_read),
          "hands over to %s, which has not recovered from its failure at " SECONDS,
          muster_world_name(w, q), SECONDS_OF(p->failed_at));
}

HANDLER(on_unhealthy, const struct process, p)
{
    if (!r->unhealthy.hands_over)
        return;
    const bool is_timed = is_timely(w, r->process);
    const muster_dur confirm = is_timed ? least(config_of(w, r), MUSTER_FAILOVER_CONFIRM) : 0;
    JUDGE(w, r, has_lasted(r, p->fails_since, confirm),
          "gives up epoch " U64 " without a confirmed health failure", r->unhealthy.epoch);
    if (is_timed)
        judge_successor(w, r, (uint32_t)r->unhealthy.successor);
}

/* ---- no missing handover ---- */

static bool is_long_eligible(const struct muster_world *w, const struct muster_record *r,
                             uint32_t q)
{
    const struct muster_config *c = config_of(w, r);
    const struct cluster *x = muster_shared(w);
    const struct process *p = muster_state_of(w, q);
    const muster_dur length = reaction_time(c);
    const bool has_recovered =
        of_program(c)
            ? x->long_stable_at > p->may_have_failed_at
            : has_lasted(r, p->may_have_failed_at, most(c, c->health_recovery_time) + length);
    return is_timely(w, q) && muster_check_is_steady(w, q, 2 * c->heartbeat_every + length) &&
           r->time >= p->impaired_at + length && (p->may_have_failed_at == 0 || has_recovered) &&
           (p->promised == r->lease_extended.epoch || muster_config_trusts_store(c));
}

HANDLER(on_extended, const struct process, p)
{
    const struct cluster *x = muster_shared(w);
    const muster_dur length = reaction_time(config_of(w, r));
    if (p->yields || !has_lasted(r, p->fails_since, length) || !has_lasted(r, x->changed, length) ||
        !is_timely(w, r->process) || !muster_check_is_steady(w, r->process, length))
        return;
    for (uint32_t q = 0; q < muster_world_voters(w); q++)
        JUDGE(w, r, q == r->process || !is_long_eligible(w, r, q),
              "is unhealthy since " SECONDS " and still leads, though %s could",
              SECONDS_OF(p->fails_since), muster_world_name(w, q));
}

HANDLER(on_elected, struct process, p)
{
    ((struct cluster *)muster_shared(w))->changed = r->time;
    p->yields = false;
}

HANDLER(on_promised, struct process, p)
{
    ((struct cluster *)muster_shared(w))->changed = r->time;
    p->promised = r->promised.epoch;
}

HANDLER_DOES(on_handover, struct process, p, p->yields = true)
HANDLER_DOES(on_stuck, struct process, p, p->yields |= r->stuck.hands_over != 0)
HANDLER_DOES(on_program, struct process, p, p->program_since = r->time, p->has_passed = false)
HANDLER_DOES(on_program_end, struct process, p, p->program_since = 0)
HANDLER_DOES(on_restart, struct process, p, *p = (struct process){0})

static bool applies(const struct muster_world *w, uint32_t process)
{
    return muster_to_one_config(w, process) && muster_config_fails_over(muster_check_config(w));
}

static const struct muster_on on[] = {
    {INPUT(REPLY), on_reply},
    {NOTE(UNHEALTHY), on_unhealthy},
    {NOTE(LEASE_EXTENDED), on_extended},
    {NOTE(LEADER_ELECTED), on_elected},
    {NOTE(PROMISED), on_promised},
    {NOTE(HANDOVER), on_handover},
    {NOTE(STUCK), on_stuck},
    {NOTE(PROGRAM_STARTED), on_program},
    {NOTE(PROGRAM_STOPPING), on_program_end},
    {NOTE(PROGRAM_ENDED), on_program_end},
    {EVENT(RESTART), on_restart},
    {EVENT(FIRED), muster_check_add_verbs},
    {0},
};

const struct muster_property muster_check_health_failover_kept = {
    .name = "health_failover_kept",
    .rule =
        "with `health_failover`, a leader hands over if and only if it is unhealthy and another "
        "voter is healthy and has recovered from its last failure",
    .explain =
        "An unhealthy leader must not stay beside a healthy voter, and leadership must not flap "
        "among unhealthy ones (rule R12). Checked against the health samples that each member "
        "received. Timing and the choice of successor are checked until the first network, Redis, "
        "disk or clock fault or stall. A violation means that a member misjudges its health, or "
        "the leader acts on outdated settings.",
    .assumes = MUSTER_ASSUME_DRIFT | MUSTER_ASSUME_DURABLE | MUSTER_ASSUME_UNIQUE,
    .by_default = true,
    .applies = applies,
    .shared = sizeof(struct cluster),
    .per_process = sizeof(struct process),
    .on = on,
};
