/* SPDX-License-Identifier: Apache-2.0 */
/* How long leases last when members have different settings or versions (R5, R6).
 *
 * An attempt carries the length of its lease. So a voter waits as long as the lease that it backs
 * may last, whatever its own lease_ttl is. Members of version 0.1.0 neither publish nor read a
 * length. They lead and wait for their own lease_ttl, which the others measure by the TTL of the
 * leader record. Their votes count only for a lease that is no longer than that. A voter that backs
 * one of them waits for the longest time that its lease_ttl can be.
 *
 * A measurement is too short if the store's clock jumps forward. So unless it confirms the own
 * lease_ttl, the lease counts as at least that version's default, or as `old_lease_ttl`. */
#include "core/lease/lease_parts.h"

/* The lease_ttl of a version 0.1.0 leader counts as this many times the own one until it is
 * measured. */
#define IN_DOUBT 2
#define STEPS    32 /* lengths are rounded down to this fraction of the own lease_ttl */

#define OLD_DEFAULT (15 * MUSTER_SECOND) /* lease_ttl of version 0.1.0 */

muster_dur lease_stretched(const struct muster_lease *l, muster_dur length)
{
    if (!l->shares_settings)
        return length;
    uint64_t drift = l->cfg->max_clock_drift_ppm;
    return length + length / MUSTER_PPM * drift +
           (length % MUSTER_PPM * drift + MUSTER_PPM - 1) / MUSTER_PPM;
}

muster_dur muster_lease_old_length(const struct muster_config *cfg)
{
    return cfg->old_lease_ttl > 0 ? cfg->old_lease_ttl : OLD_DEFAULT;
}

/* A measurement is as precise as the time between two polls. */
static bool is_measured_as_own(const struct muster_lease *l)
{
    const struct muster_old_lease old = l->others.old_lease;
    return old.least <= l->cfg->lease_ttl && l->cfg->lease_ttl <= old.most &&
           old.most - old.least <= l->cfg->poll_every + l->cfg->poll_every / 2;
}

muster_dur muster_lease_old_estimate(const struct muster_lease *l)
{
    const muster_dur own = l->cfg->lease_ttl, most = l->others.old_lease.most;
    return most > 0 ? muster_time_max(most, own) : IN_DOUBT * own;
}

muster_dur muster_lease_length_of(const struct muster_lease *l, uint64_t attempt)
{
    muster_dur own = l->cfg->lease_ttl, said = muster_attempt_length(attempt);
    if (!l->shares_settings)
        return own;
    if (said > 0)
        return said;
    muster_dur most = muster_lease_old_estimate(l);
    if (l->since_0_3 && (l->cfg->old_lease_ttl > 0 || !is_measured_as_own(l)))
        most = muster_time_max(most, muster_lease_old_length(l->cfg));
    return most;
}

/* A shorter lease ends before its renewal is confirmed: that takes a poll of the voters, one of the
 * leader, and their requests. */
static muster_dur shortest_usable_length(const struct muster_config *c)
{
    return c->margin + c->renew_every + 2 * c->poll_every + c->request_timeout;
}

/* If the own lease_ttl equals that of the old members, ask for the least that theirs can be. Then
 * their votes count, and this member can go back to version 0.1.0. The measurements of several
 * members differ a little, so round down. If that least is too short to lead with, do without their
 * votes: an old member leads instead, and is measured again. */
muster_dur lease_own_length(const struct muster_lease *l)
{
    muster_dur own = l->cfg->lease_ttl;
    bool is_theirs =
        l->shares_settings && own > l->others.old_lease.least && own <= l->others.old_lease.most;
    muster_dur rounded = l->others.old_lease.least - l->others.old_lease.least % (own / STEPS);
    rounded -= rounded % MUSTER_ATTEMPT_UNIT;
    return is_theirs && rounded >= shortest_usable_length(l->cfg) ? rounded : own;
}

bool lease_is_awaited(const struct muster_lease *l, const struct muster_lease_view *v,
                      uint32_t voter, muster_dur length)
{
    return !l->shares_settings || voter == l->place->index || length <= l->others.old_lease.least ||
           (v->shares_settings && v->shares_settings[voter]);
}
