/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a leader keeps its program running: it starts it again after growing pauses, and hands
 * over when it keeps failing. */
#include "core/duty/duty.h"
#include "sim/musterd/check/check.h"
#include "sim/world.h"

#define RENEWALS_MAX 3 /* that a leader may see while a start is due */

/* Of one leadership. Times are on the lease clock. */
struct leader {
    uint64_t tag; /* of the run whose end the member has not heard of; 0: none */
    bool was_stopped;
    muster_time started_at;
    uint32_t failures;
    muster_time restart_at;
    muster_time stalled_at; /* 0: it has not */
    uint32_t renewals;  /* since a start is due */
    bool may_hand_over; /* a handover may be under way, so no start is due */
};

struct cluster {
    bool is_disturbed; /* by anything but programs: perhaps no other member can take over */
};

static muster_dur pause_after(const struct muster_duty_config *c, uint32_t failures)
{
    const muster_dur most = muster_time_max(c->restart_pause, MUSTER_RESTART_PAUSE_MAX);
    const uint32_t doublings = failures - 1;
    return doublings < 32 && c->restart_pause <= most >> doublings ? c->restart_pause << doublings
                                                                   : most;
}

/* True if another voter has promised this leadership long ago, and so can follow. */
static bool has_successor(const struct muster_world *w, const struct muster_record *r)
{
    const struct cluster *cluster = muster_shared(w);
    const struct muster_config *c = config_of(w, r);
    uint32_t steady = 0;
    for (uint32_t q = 0; q < muster_world_voters(w); q++) {
        const muster_time joined = muster_world_observed(w, q)->joined;
        steady += joined > 0 && joined + muster_check_failover_bound(c) < r->time &&
                  muster_world_round_trip(w, q) < c->renew_every / 12;
    }
    return !c->local && !cluster->is_disturbed && steady > 1 && steady == muster_world_voters(w);
}

HANDLER(on_order, struct leader, l)
{
    const muster_time clock = clock_of(w, r);
    l->was_stopped |= r->out_program.operation == MUSTER_PROGRAM_STOP;
    if (r->out_program.operation != MUSTER_PROGRAM_START)
        return;
    JUDGE(w, r, clock >= l->restart_at,
          "starts the program " SECONDS " before the pause after failure %u has ended",
          SECONDS_OF(l->restart_at - clock), (unsigned)l->failures);
    *l = (struct leader){.tag = r->tag, .started_at = clock, .failures = l->failures};
}

HANDLER(on_ended, struct leader, l)
{
    const struct muster_duty_config *c = &config_of(w, r)->duty;
    if (l->tag == 0 || r->tag != l->tag)
        return;
    l->tag = 0;
    l->may_hand_over |= l->was_stopped;
    if (r->clock - l->started_at >= c->reset_after)
        l->failures = 0;
    if (l->was_stopped || r->in_program.how != MUSTER_END_EXITED)
        return;
    l->failures++;
    l->restart_at = r->clock + pause_after(c, l->failures);
    l->may_hand_over |= l->failures > c->max_restarts;
}

HANDLER(on_failed, const struct leader, l)
{
    JUDGE(w, r, r->program_failed.failures == l->failures,
          "counts " U64 " failures of the program in a row, and there were %u",
          r->program_failed.failures, (unsigned)l->failures);
}

HANDLER(on_renewed, struct leader, l)
{
    const struct muster_duty_config *c = &config_of(w, r)->duty;
    const struct muster_observed *o = muster_world_observed(w, r->process);
    if (!c->has_program || l->tag != 0 || o->drains)
        return;
    if (l->may_hand_over || clock_of(w, r) < l->restart_at)
        return;
    /* After a stall it may act only once a renewal that it has begun since then is confirmed. */
    if (l->stalled_at > 0 && r->lease_extended.until < l->stalled_at + config_of(w, r)->lease_ttl)
        return;
    JUDGE(w, r, ++l->renewals <= RENEWALS_MAX,
          "has renewed epoch " U64 " %u times without starting its program", o->epoch,
          (unsigned)l->renewals);
}

HANDLER(on_started, const struct leader, l)
{
    JUDGE(w, r, l->failures <= config_of(w, r)->duty.max_restarts || !has_successor(w, r),
          "starts the program again after %u failures in a row, and another member could take over",
          (unsigned)l->failures);
}

HANDLER_DOES(on_handover, struct leader, l, l->may_hand_over = true)

HANDLER(on_stalled, struct leader, l)
{
    l->renewals = 0;
    l->stalled_at = clock_of(w, r);
}

HANDLER(on_fired, void, none)
{
    const enum muster_verb_kind verb = muster_world_scenario(w)->timeline[r->fired.entry].verb;
    struct cluster *cluster = muster_shared(w);
    cluster->is_disturbed |= verb != MUSTER_DO_PROGRAM && verb != MUSTER_DO_NAME;
}

static const struct muster_on on[] = {
    {EFFECT(PROGRAM), on_order},
    {INPUT(PROGRAM), on_ended},
    {NOTE(PROGRAM_STARTED), on_started},
    {NOTE(PROGRAM_FAILED), on_failed},
    {NOTE(LEASE_EXTENDED), on_renewed},
    {NOTE(HANDOVER), on_handover},
    {NOTE(STUCK), on_handover},
    {NOTE(STALLED), on_stalled},
    {NOTE(LEADER_ELECTED), muster_forget},
    {NOTE(LEADER_LOST), muster_forget},
    {EVENT(RESTART), muster_forget},
    {EVENT(FIRED), on_fired},
    {0},
};

const struct muster_property muster_check_program_restarted = {
    .name = "program_restarted",
    .rule = "a leader starts its program, restarts it with a delay that doubles per failure, and "
            "hands over after too many failures",
    .explain =
        "A leader whose program is down keeps all others from running it (rule R17), but "
        "immediate restarts overload the machine and the program's peers; systemd and Kubernetes "
        "also back off. Only an unrequested exit is a failure. Checked on the member's clock. A "
        "handover is required only if all voters are up and faults affected only programs. A "
        "violation means that the work is not done despite a leader, or that the backoff is too "
        "short.",
    .by_default = true,
    .applies = muster_to_duty,
    .shared = sizeof(struct cluster),
    .per_process = sizeof(struct leader),
    .on = on,
};
