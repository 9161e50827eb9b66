/* SPDX-License-Identifier: Apache-2.0 */
/* The times of a member that follow from lease_ttl, where a config does not give them.
 *
 *   renew_every       lease_ttl / 5        3 s at the usual 15 s
 *   renew_deadline    2/3 of lease_ttl     10 s
 *   request_timeout   lease_ttl / 15       1 s
 *   poll_every        lease_ttl / 10       1.5 s, and for a longer lease at most heartbeat_every:
 *                                          a member that polls less often misses heartbeats
 *
 * A given time may leave less room than that. Then the others shrink, or renew_deadline grows, so
 * that R6 is kept if any values can keep it (muster_config_check). */
#ifndef MUSTER_CORE_BASE_LEASE_TIMES_H
#define MUSTER_CORE_BASE_LEASE_TIMES_H

#include "core/config.h"

/* The given times, as bits. */
enum muster_lease_time {
    MUSTER_TIME_RENEW_EVERY = 1,
    MUSTER_TIME_RENEW_DEADLINE = 2,
    MUSTER_TIME_REQUEST_TIMEOUT = 4,
    MUSTER_TIME_POLL_EVERY = 8,
};

/* Set those of the four times that are not given. Call it before muster_config_finish; jitter and
 * margin are 0 if they are not given. The times of the legacy wire stay as they are. */
void muster_lease_times_follow(struct muster_config *c, uint32_t given);

/* Whether `margin` leaves time to renew the lock of the legacy wire. */
static inline bool muster_astra_margin_fits(const struct muster_config *c)
{
    return muster_time_add(c->margin, c->request_timeout) <
           MUSTER_ASTRA_LOCK_TTL - MUSTER_ASTRA_RENEW_EVERY;
}

#endif
