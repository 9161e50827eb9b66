/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a member gets answers from a store that answers within the request timeout. */
#include "core/coordinator/reconnect.h"
#include "sim/musterd/check/check.h"

/* A dead connection is found out within two timeouts. The two steps towards a new one take at most
 * two timeouts each, and may have to be taken twice. */
#define TIMEOUTS 10

struct process {
    muster_time failing_since; /* its first failed request since the last answer; 0: none */
};

static muster_dur longest_failure(const struct muster_config *c)
{
    return muster_check_with_drift(c, MUSTER_RECONNECT_PAUSE_MAX + TIMEOUTS * c->request_timeout +
                                          2 * c->poll_every);
}

HANDLER(on_reply, struct process, p)
{
    if (r->in_reply.endpoint != MUSTER_ENDPOINT_STORE)
        return;
    if (r->status == MUSTER_STATUS_OK) {
        p->failing_since = 0;
        return;
    }
    const struct muster_config *c = config_of(w, r);
    if (p->failing_since == 0)
        p->failing_since = r->time;
    if (muster_check_with_drift(c, muster_world_round_trip(w, r->process)) >= c->request_timeout)
        return;
    muster_dur failed =
        muster_time_since(r->time, muster_time_max(p->failing_since, muster_world_calm_since(w)));
    JUDGE(w, r, failed <= longest_failure(c),
          "has had no answer from the store for " SECONDS
          ", with no fault and a round trip below its request_timeout; the bound is " SECONDS,
          SECONDS_OF(failed), SECONDS_OF(longest_failure(c)));
}

static const struct muster_on on[] = {
    {INPUT(REPLY), on_reply},
    {EVENT(RESTART), muster_forget},
    {0},
};

const struct muster_property muster_check_store_reached = {
    .name = "store_reached",
    .rule = "when faults are over, a member whose round trip to the store is below its "
            "request_timeout gets answers again",
    .explain =
        "A new connection takes two round trips before its first request. If connecting timed out "
        "with that request, a distant member could keep a connection but never open another. "
        "Connections can also die silently, so an unresponsive one must be dropped (rule R10). "
        "The bound is 1 s of backoff, ten request_timeout and two poll_every. A violation means "
        "that a member drops connections too early, or never.",
    .by_default = true,
    .applies = muster_to_members,
    .per_process = sizeof(struct process),
    .on = on,
};
