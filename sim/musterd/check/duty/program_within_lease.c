/* SPDX-License-Identifier: Apache-2.0 */
/* Property: the program of `while_leading` runs only within the lease of its member. */
#include "sim/musterd/check/check.h"

#include "sim/hosts.h"

#define ROUNDING MUSTER_MICROSECOND /* between true time and a clock that drifts */

/* The run of the program on one machine. Times are on the lease clock, which outlives a member. */
struct run {
    uint64_t epoch; /* 0: none runs */
    muster_time until;
    muster_dur stop_timeout;
    muster_time unwanted_since; /* its leadership has ended; 0: it has not */
    muster_time term_at;        /* 0: it has got no TERM */
};

/* A real TERM takes time to arrive, and a real KILL is sent early so that it arrives in time. The
 * end of the lease gets no such allowance. */
static muster_dur signal_delay(const struct muster_world *w)
{
    return muster_world_host(w)->capabilities & MUSTER_HOST_SNAPSHOTS ? ROUNDING
                                                                      : 5 * MUSTER_MILLISECOND;
}

HANDLER(on_up, struct run, run)
{
    const struct muster_observed *o = muster_world_observed(w, r->process);
    JUDGE(w, r, muster_leads(w, r->process) && o->epoch == r->program_up.epoch,
          "starts the program with epoch " U64 ", for which it has no lease", r->program_up.epoch);
    *run = (struct run){.epoch = r->program_up.epoch,
                        .until = o->until,
                        .stop_timeout = config_of(w, r)->duty.stop_timeout};
}

HANDLER(on_extended, struct run, run)
{
    if (run->epoch == r->lease_extended.epoch)
        run->until = r->lease_extended.until;
}

HANDLER(on_lost, struct run, run)
{
    const uint64_t reason = r->leader_lost.reason;
    const bool is_planned = reason == MUSTER_LOST_SHUTDOWN || reason == MUSTER_LOST_SWITCHOVER ||
                            reason == MUSTER_LOST_STUCK || reason == MUSTER_LOST_PROGRAM ||
                            reason == MUSTER_LOST_NO_PROGRAM || reason == MUSTER_LOST_UNHEALTHY ||
                            reason == MUSTER_LOST_REELECTION;
    if (run->epoch != r->leader_lost.epoch)
        return;
    run->unwanted_since = clock_of(w, r);
    JUDGE(w, r, !is_planned, "gives up epoch " U64 " as planned, before its program has ended",
          run->epoch);
}

HANDLER(on_term, struct run, run)
{
    run->term_at = clock_of(w, r);
    const muster_dur late = muster_time_since(run->term_at, run->unwanted_since);
    JUDGE(w, r, run->unwanted_since == 0 || late <= signal_delay(w),
          "lets the program work on for " SECONDS " after it has lost epoch " U64, SECONDS_OF(late),
          run->epoch);
}

HANDLER(on_released, const struct run, run)
{
    JUDGE(w, r, run->epoch != r->released.epoch,
          "releases epoch " U64 " while its program still runs: another member may lead at once",
          run->epoch);
}

static void judge_lease(struct muster_world *w, uint32_t process, const struct run *run)
{
    const muster_dur beyond = muster_time_since(muster_world_clock(w, process), run->until);
    muster_judged(w);
    if (beyond > ROUNDING)
        muster_violated(w, "%s has run the program for " SECONDS " beyond the lease of epoch " U64,
                        muster_world_name(w, process), SECONDS_OF(beyond), run->epoch);
}

HANDLER(on_down, struct run, run)
{
    const muster_dur had = run->term_at > 0 ? muster_time_since(clock_of(w, r), run->term_at) : 0;
    const bool by_guard = r->program_down.how == MUSTER_END_KILLED && r->program_down.code != 0;
    judge_lease(w, r->process, run);
    JUDGE(w, r, !by_guard || had + signal_delay(w) >= run->stop_timeout,
          "kills the program " SECONDS " after TERM, and its stop_timeout is " SECONDS,
          SECONDS_OF(had), SECONDS_OF(run->stop_timeout));
    run->epoch = 0;
}

static void end(void *self, struct muster_world *w)
{
    for (uint32_t p = 0; p < muster_world_members(w); p++) {
        const struct run *run = muster_state_of(w, p);
        if (run->epoch != 0)
            judge_lease(w, p, run);
    }
}

static const struct muster_on on[] = {
    {EVENT(PROGRAM_UP), on_up},
    {NOTE(LEASE_EXTENDED), on_extended},
    {NOTE(LEADER_LOST), on_lost},
    {EVENT(PROGRAM_TERM), on_term},
    {NOTE(RELEASED), on_released},
    {EVENT(PROGRAM_DOWN), on_down},
    {0},
};

const struct muster_property muster_check_program_within_lease = {
    .name = "program_within_lease",
    .rule = "the program of while_leading starts under a valid lease, gets TERM when the "
            "leadership ends and all of its stop_timeout, and is gone before the lease ends or is "
            "released",
    .explain =
        "Others may lead when a lease has ended or is released, so the program must be gone by "
        "then (rule R17), also if its member is dead or stalls. A shutdown and a handover keep "
        "the leadership until the program has ended. Checked against what really runs, and by the "
        "lease clock of its machine. A violation need not mean that two programs ran at once, but "
        "that they could have. Not checked if clocks jump or drift more than allowed.",
    .assumes = MUSTER_ASSUME_DRIFT,
    .by_default = true,
    .applies = muster_to_duty,
    .per_process = sizeof(struct run),
    .on = on,
    .end = end,
};
