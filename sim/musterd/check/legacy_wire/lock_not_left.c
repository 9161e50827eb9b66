/* SPDX-License-Identifier: Apache-2.0 */
/* Property: the legacy lock bears the name of no member that could lead and does not. */
#include "core/legacy_wire/astra_wire.h"
#include "sim/musterd/check/check.h"

struct process {
    bool stopped;       /* shut down: what arrives still is of its past */
    uint64_t instance;  /* of the store, where it was heard last */
    muster_time failed; /* 1 + true time at which a request of it failed last; 0: never */
    muster_time idle;   /* since when the lock has borne its name for nothing; 0: it does not */
};

static bool speaks_legacy_wire(const struct muster_world *w, uint32_t process)
{
    return muster_to_clustered(w, process) && !muster_to_native_wire(w, process);
}

static bool is_named(const struct muster_world *w, const struct process *p,
                     const struct muster_record *r)
{
    struct muster_bytes value;
    muster_dur left;
    return muster_world_stored(w, (uint32_t)p->instance, MUSTER_ASTRA_LEADER, &value, &left) &&
           muster_text_equal(value, name_of(w, r));
}

HANDLER(on_reply, struct process, p)
{
    struct muster_flat_value v;
    if (r->in_reply.endpoint == MUSTER_ENDPOINT_STORE &&
        (r->status != MUSTER_STATUS_OK || muster_check_values(r->data, &v, 1) == 0 ||
         v.type == MUSTER_FLAT_ERROR))
        p->failed = r->time + 1;
}

/* A request without an answer may be done or not: then the lock is left to its TTL. */
HANDLER(on_stopped, struct process, p)
{
    p->stopped = true;
    if (p->failed != 0 && r->time - (p->failed - 1) < MUSTER_ASTRA_LOCK_TTL)
        return;
    JUDGE(w, r, !is_named(w, p, r),
          "has shut down and left its name in the legacy lock, though the store had answered it "
          "all the time");
}

HANDLER(on_executed, struct process, p)
{
    const struct muster_config *c = config_of(w, r);
    bool claims = muster_world_observed(w, r->process)->claims;
    p->instance = r->executed.instance;
    if (p->stopped || claims || !is_named(w, p, r)) {
        if (p->idle > 0 && claims) /* it has taken up what bore its name */
            muster_judged(w);
        p->idle = 0;
        return;
    }
    p->idle = p->idle > 0 ? p->idle : r->time;
    muster_time from = muster_time_max(p->idle, muster_world_calm_since(w));
    /* Two looks at the lock, a jitter, and a campaign. */
    muster_dur enough =
        muster_check_with_drift(c, 2 * c->poll_every + c->jitter + 2 * c->request_timeout);
    if (r->time < from + enough)
        return;
    muster_judged(w);
    muster_violated(w,
                    "the legacy lock has borne the name of %s for " SECONDS
                    " without a fault, and it does not lead",
                    name_of(w, r), SECONDS_OF(r->time - from));
}

HANDLER(on_restart, struct process, p)
{
    p->idle = 0;
    p->stopped = false;
}

static const struct muster_on on[] = {
    {INPUT(REPLY), on_reply},
    {EVENT(EXECUTED), on_executed},
    {NOTE(STOPPED), on_stopped},
    {EVENT(RESTART), on_restart},
    {0},
};

const struct muster_property muster_check_lock_not_left = {
    .name = "lock_not_left",
    .rule = "without faults, the legacy lock never stays with a member that could lead but does "
            "not: a shutdown releases it, a restart reclaims it",
    .explain =
        "The legacy lock is a name with a 30 s TTL. Keeping it at shutdown, or being locked out "
        "by one's own name after a restart, leaves the cluster leaderless for that long. A member "
        "therefore deletes its own lock at shutdown, and reclaims one with its name at once. "
        "Checked in Redis when a member stops whose requests were all answered, and when a live "
        "member's name stays there, without faults, for longer than two polls and a campaign. A "
        "violation means that failover waits for the TTL.",
    .class = MUSTER_LIVENESS,
    .assumes = MUSTER_ASSUME_UNIQUE,
    .applies = speaks_legacy_wire,
    .per_process = sizeof(struct process),
    .on = on,
};
