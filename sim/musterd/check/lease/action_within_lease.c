/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a cluster action runs at its target only while its leader's lease lasts. */
#include "sim/musterd/check/check.h"

#define LEASES 8 /* kept; an action of an older one has ended long ago */

/* Times are true time. */
struct lease {
    uint64_t epoch;
    muster_time until; /* by the slowest clock that the config allows, or the next election */
    muster_dur stop_time;
    uint32_t cluster;
};

/* An attempt that a target has accepted from this process. */
struct attempt {
    uint64_t intent, number, epoch;
    muster_time started;
    muster_dur overdue; /* how long it has outlasted its lease */
};

struct state {
    RING(struct lease, LEASES) leases;
};

struct process {
    RING(struct attempt, 2 * MUSTER_RUNS_MAX) attempts;
};

static struct lease *find_lease(const struct muster_world *w, uint32_t process, uint64_t epoch)
{
    struct state *s = muster_shared(w);
    for (uint64_t i = 0; i < RING_KEPT(&s->leases); i++) {
        struct lease *l = RING_NEWEST(&s->leases, i);
        if (l->epoch == epoch && l->cluster == muster_check_cluster(w, process))
            return l;
    }
    return NULL;
}

static struct attempt *find_attempt(struct process *p, uint64_t intent, uint64_t number)
{
    for (uint64_t i = 0; i < RING_KEPT(&p->attempts); i++) {
        struct attempt *a = RING_NEWEST(&p->attempts, i);
        if (a->intent == intent && a->number == number)
            return a;
    }
    return NULL;
}

HANDLER(on_lease, void, own)
{
    struct state *s = muster_shared(w);
    const struct muster_config *c = config_of(w, r);
    const muster_dur left = muster_time_since(r->leader_elected.until, clock_of(w, r));
    struct lease *l = find_lease(w, r->process, r->leader_elected.epoch);
    l = l ? l : RING_ADD(&s->leases);
    l->epoch = r->leader_elected.epoch;
    l->cluster = muster_check_cluster(w, r->process);
    l->stop_time = c->stop_time;
    l->until = muster_time_add(r->time, muster_check_with_drift(c, left));
}

/* A released lease ends early. */
HANDLER(on_elected, void, own)
{
    struct state *s = muster_shared(w);
    for (struct lease *l = s->leases.at; l < s->leases.at + RING_KEPT(&s->leases); l++) {
        if (l->epoch >= r->leader_elected.epoch || l->until + l->stop_time <= r->time ||
            l->cluster != muster_check_cluster(w, r->process))
            continue;
        l->until = muster_time_min(l->until, r->time);
        l->stop_time = r->time - l->until;
    }
    on_lease(own, w, r);
}

HANDLER(on_started, struct process, p)
{
    if (r->target_started.epoch > 0 && !muster_work_is_intent(r->target_started.intent))
        *RING_ADD(&p->attempts) = (struct attempt){
            r->target_started.intent, r->target_started.attempt, r->target_started.epoch, r->time};
}

HANDLER(on_ended, struct process, p)
{
    struct attempt *a = find_attempt(p, r->target_ended.intent, r->target_ended.attempt);
    const struct lease *l = a ? find_lease(w, r->process, a->epoch) : NULL;
    /* A request that was already sent can still arrive after the lease. */
    if (l && a->started < muster_time_since(l->until, config_of(w, r)->margin))
        a->overdue = muster_time_since(r->time, muster_time_add(l->until, l->stop_time));
}

/* Only the result tells whether the target could be reached. If not, the command was stopped, but
 * the request that it had sent was not. The same goes for a command whose process has crashed. */
HANDLER(on_result, struct process, p)
{
    const struct attempt *a = find_attempt(p, r->tag, r->in_action.attempt);
    if (a && r->in_action.result != MUSTER_RESULT_UNKNOWN)
        JUDGE(w, r, a->overdue == 0,
              "let intent " U64 " run at its target for " SECONDS " beyond the lease of epoch " U64,
              a->intent, SECONDS_OF(a->overdue), a->epoch);
}

static const struct muster_on on[] = {
    {NOTE(LEADER_ELECTED), on_elected}, {NOTE(LEASE_EXTENDED), on_lease},
    {EVENT(TARGET_STARTED), on_started}, {EVENT(TARGET_ENDED), on_ended},
    {INPUT(ACTION), on_result},          {0},
};

const struct muster_property muster_check_action_within_lease = {
    .name = "action_within_lease",
    .rule = "a cluster action has stopped at its target within stop_time of the end of its "
            "leader's lease, and before the next leader is elected",
    .explain =
        "The next leader responds to the same fault, so the action of the last one must be over, "
        "on the leader or on its subject, even if that daemon hangs (rules R14 and R23). Checked "
        "in true time against when targets finished. A request that the command has already sent "
        "is excused: one that arrives late, or that goes on because its target is out of reach or "
        "its sender has crashed. A violation means that a guard does not stop a command, or that "
        "a lease is released too early.",
    .assumes =
        MUSTER_ASSUME_DRIFT | MUSTER_ASSUME_DURABLE | MUSTER_ASSUME_UNIQUE | MUSTER_ASSUME_STORE,
    .by_default = true,
    .applies = muster_to_members,
    .shared = sizeof(struct state),
    .per_process = sizeof(struct process),
    .on = on,
};
