/* SPDX-License-Identifier: Apache-2.0 */
/* Lets the leader know each member's health and anomalies.
 *
 * After every health sample a member writes its status (status_record.h) to the key `status:<id>`,
 * and a voter reads those of all members. Followers read too, so that a new leader knows how long a
 * member has been failing. Only a config that needs the status causes this traffic.
 *
 * A record counts while its sequence keeps advancing, by the reader's clock. A member without such
 * a record is known only by its heartbeat, if it has one. It counts as silent only if the reader
 * has seen its own record advance meanwhile, so a Redis outage silences nobody.
 *
 * The network can hold a write back for any time, so its arrival does not date its sample. A record
 * therefore names the writer's last acknowledged write, and the time from that to the sample. The
 * reader knows the earliest time at which Redis can have executed that write. So the first record
 * that it sees of an incarnation does not count.
 *
 * A member publishes before it has joined, or every restart would look like a long outage. It stops
 * while another process sends heartbeats with its id. */
#ifndef MUSTER_CORE_NODE_STATUS_EXCHANGE_H
#define MUSTER_CORE_NODE_STATUS_EXCHANGE_H

#include "core/anomalies/enhanced_config.h"
#include "core/node/status_record.h"

struct muster_status_exchange;

static inline bool muster_config_shares_status(const struct muster_config *c)
{
    return c->policy || c->recovery.system_failed ||
           (c->enhanced && c->enhanced->forward_anomalies);
}

/* How long an anomaly stays active after a report; 0: this config takes no anomalies. */
static inline muster_dur muster_config_anomaly_lifetime(const struct muster_config *c)
{
    return c->enhanced ? c->enhanced->active_for : c->policy ? MUSTER_ANOMALY_LIFETIME : 0;
}

size_t muster_status_size(const struct muster_place *place);
/* x: zeroed memory of that size. cfg and place outlive it. */
void muster_status_init(struct muster_status_exchange *x, const struct muster_config *cfg,
                        const struct muster_place *place);

/* Show it any input. It takes START, anomalies, health samples and replies to its own requests. */
void muster_status_handle(struct muster_status_exchange *x, const struct muster_input *in,
                          struct muster_effects *out);
/* The member asks its source for the next sample. */
void muster_status_asked(struct muster_status_exchange *x, muster_time now);
/* True once, when the member may write a status that it had to hold back: take a sample now. */
bool muster_status_release(struct muster_status_exchange *x,
                           const struct muster_standing *standing);
/* A member's numbers, as tokens of a health text. Valid until the next call into x. */
const char *muster_status_numbers(const struct muster_status_exchange *x, uint32_t member);
/* A health sample has come: publish it, and report members whose policy differs. Returns the status
 * of all members by index, which is valid until the next call into x. */
const struct muster_member_status *muster_status_sampled(struct muster_status_exchange *x,
                                                         muster_time now,
                                                         const struct muster_standing *standing,
                                                         const struct muster_sight *sight,
                                                         struct muster_effects *out);

/* Whether the member was last reported to run another policy, or other settings of it. */
bool muster_status_differs(const struct muster_status_exchange *x, uint32_t member);
void muster_status_state(struct muster_status_exchange *x, struct muster_state *s);

#endif
