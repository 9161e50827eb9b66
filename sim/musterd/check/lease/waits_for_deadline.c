/* SPDX-License-Identifier: Apache-2.0 */
/* Property: a leader without echoes stays until its renew_deadline. */
#include "sim/musterd/check/check.h"
#include "sim/musterd/check/given_keys.h"

/* The default is as the docs state it. It is shorter only where
 * the margin and the time to stop a program leave no room for it. */
static muster_dur promised_deadline(const struct muster_world *w, const struct muster_config *c)
{
    const muster_dur usual = c->lease_ttl / 3 * 2;
    const bool has_room = usual + c->margin + c->duty.stop_timeout < c->lease_ttl;
    return has_room && !muster_check_may_give(w, "renew_deadline")
               ? muster_time_max(usual, c->renew_deadline)
               : c->renew_deadline;
}

HANDLER(on_lost, void, own)
{
    if (r->leader_lost.reason != MUSTER_LOST_DEADLINE)
        return;
    const struct muster_config *c = config_of(w, r);
    const muster_time sent = muster_time_since(muster_world_observed(w, r->process)->until,
                                               muster_check_lease_used(c, r->leader_lost.attempt));
    const muster_dur waited = muster_time_since(clock_of(w, r), sent);
    const muster_dur promised = promised_deadline(w, c);
    JUDGE(w, r, waited + MUSTER_MILLISECOND >= promised,
          "gave up epoch " U64 " only " SECONDS
          " after its last confirmed renewal; it is to try for " SECONDS,
          r->leader_lost.epoch, SECONDS_OF(waited), SECONDS_OF(promised));
}

static const struct muster_on on[] = {{NOTE(LEADER_LOST), on_lost}, {0}};

const struct muster_property muster_check_waits_for_deadline = {
    .name = "waits_for_deadline",
    .rule = "a leader whose renewals fail stays until its renew_deadline, which is two thirds of "
            "lease_ttl unless the config gives it",
    .explain =
        "A Redis failover or short outage must not cause a cluster failover, and a longer "
        "lease_ttl should tolerate longer outages (rules R6 and R11). Checked on the leader's "
        "clock when it steps down for lack of echoes, from the send time of the last confirmed "
        "renewal. A violation means that the leader counts failures instead of time, or "
        "renew_deadline is not derived from lease_ttl.",
    .by_default = true,
    .applies = muster_to_native_wire,
    .on = on,
};
