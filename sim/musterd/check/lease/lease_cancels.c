/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a leader that loses its lease cancels what runs under it. */
#include "sim/musterd/check/attempt_records.h"
#include "sim/musterd/check/orders.h"

/* A cluster action at its target. */
struct run {
    uint64_t intent; /* 0: a free place */
    bool cancelled;
    muster_time
        lost_at; /* 1 + true time at which the lease ended under which it runs; 0: not yet */
};

struct process {
    struct run run[MUSTER_RUNS_MAX];
    uint64_t stopping;    /* attempt of the leadership that it had to give up; 0: none */
    muster_time ended_at; /* own clock: when that ended */
};

static struct run *find_run(struct process *p, uint64_t intent)
{
    for (uint32_t i = 0; i < MUSTER_RUNS_MAX; i++)
        if (p->run[i].intent == intent)
            return &p->run[i];
    return NULL;
}

ATTEMPT_HANDLER(on_handed_out, void, own)
{
    struct run *run = find_run(own, r->tag);
    run = run ? run : find_run(own, 0);
    if (run && r->out_action.epoch > 0 && muster_check_is_action(r))
        *run = (struct run){.intent = r->tag};
}

HANDLER(on_cancelled, void, own)
{
    struct run *run = r->tag != 0 ? find_run(own, r->tag) : NULL;
    if (run)
        run->cancelled = true;
}

/* A lease that ends as planned waits for what runs; any other leaves it stop_time. */
HANDLER(on_lost, struct process, p)
{
    static const uint32_t planned = 1U << MUSTER_LOST_SHUTDOWN | 1U << MUSTER_LOST_SWITCHOVER |
                                    1U << MUSTER_LOST_DUPLICATE | 1U << MUSTER_LOST_STUCK |
                                    1U << MUSTER_LOST_PROGRAM | 1U << MUSTER_LOST_NO_PROGRAM |
                                    1U << MUSTER_LOST_UNHEALTHY | 1U << MUSTER_LOST_REELECTION;
    p->stopping = planned >> r->leader_lost.reason & 1 ? 0 : r->leader_lost.attempt;
    p->ended_at = clock_of(w, r);
    for (uint32_t i = 0; i < MUSTER_RUNS_MAX; i++)
        if (p->run[i].lost_at == 0)
            p->run[i].lost_at = r->time + 1;
}

static void end_run(struct run *run, struct muster_world *w, uint32_t process)
{
    if (run->intent != 0 && run->lost_at > 0) {
        muster_judged(w);
        if (!run->cancelled)
            muster_violated(w,
                            "%s lost its lease at " SECONDS " and did not cancel intent " U64
                            ", which ran under it",
                            muster_world_name(w, process), SECONDS_OF(run->lost_at - 1),
                            run->intent);
    }
    run->intent = 0;
}

/* This input is later than the end of the lease: by now all is said that came of that. */
ATTEMPT_HANDLER(on_came_back, void, own)
{
    struct run *run = r->tag != 0 ? find_run(own, r->tag) : NULL;
    if (run)
        end_run(run, w, r->process);
}

HANDLER(on_released, const struct process, p)
{
    const struct muster_config *c = config_of(w, r);
    muster_dur after = muster_time_since(clock_of(w, r), p->ended_at);
    if (!c || p->stopping == 0 || r->released.attempt != p->stopping)
        return;
    JUDGE(w, r, after >= c->stop_time,
          "frees everybody " SECONDS
          " after its lease ended, and what ran under it may take " SECONDS " to stop",
          SECONDS_OF(after), SECONDS_OF(c->stop_time));
}

static void end(void *self, struct muster_world *w)
{
    for (uint32_t p = 0; p < muster_world_members(w); p++) {
        struct process *x = muster_state_of(w, p);
        for (uint32_t i = 0; i < MUSTER_RUNS_MAX; i++)
            end_run(&x->run[i], w, p);
    }
}

static const struct muster_on on[] = {
    ON_ATTEMPT(on_handed_out), {EFFECT(CANCEL), on_cancelled},
    ON_RESULT(on_came_back),   {NOTE(LEADER_LOST), on_lost},
    {NOTE(RELEASED), on_released},   {EVENT(CRASH), muster_forget},
    {EVENT(RESTART), muster_forget}, {0},
};

const struct muster_property muster_check_lease_cancels = {
    .name = "lease_cancels",
    .rule =
        "a leader that loses its lease cancels the cluster actions that run under it, and frees "
        "the others no sooner than these have had stop_time to end",
    .explain =
        "An action may run for a long time, and the next leader responds to the same fault (rule "
        "R14). Fencing stops late starts, but only the sender can cancel a running action. A "
        "leader therefore cancels as it steps down, and writes the tombstone that lets others "
        "lead only after the cancellation can have taken effect. A planned handover waits for the "
        "actions instead. A violation means that two leaders' actions overlap.",
    .by_default = true,
    .per_process = sizeof(struct process),
    .on = on,
    .end = end,
};
