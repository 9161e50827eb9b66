/* SPDX-License-Identifier: Apache-2.0 */
/* All that questions to the API are answered from, as of one instant. The member's thread makes one
 * for the requests that wait, and never changes it. */
#ifndef MUSTER_LIVE_ADMIN_ADMIN_SNAPSHOT_H
#define MUSTER_LIVE_ADMIN_ADMIN_SNAPSHOT_H

#include "core/recovery/claimed_periods.h"
#include "live/admin/counters.h"

#include <stdatomic.h>

struct admin_snapshot {
    atomic_uint references;
    muster_time started_at; /* of the daemon, on the lease clock … */
    uint64_t started_wall;  /* … and in ms since 1970 */
    const char *log_level;  /* a constant */
    bool has_health;        /* the config names a health file */
    struct muster_node_report report;
    struct admin_counters counters;
    bool knows_jobs; /* it leads, and has read the ledger */
    struct muster_claimed_periods jobs;
};

/* Give up a reference; the last one frees it. s may be null. */
void admin_snapshot_release(struct admin_snapshot *s);

/* Why the member does not take its full part in the cluster, as a sentence; null: it does. */
const char *admin_why_not_ready(const struct muster_node_report *r);
/* A warning if this is a sole voter that has begun from nothing, without an operator's command;
 * else null. */
const char *admin_start_warning(const struct admin_snapshot *s);
/* Why traffic for the leader must not go to this member, as a sentence; null: it may. */
const char *admin_why_not_leading(const struct muster_node_report *r);

/* True if the member is a voter, is alive, and has a valid voter state that it can write. */
bool admin_member_can_vote(const struct muster_member_report *m);
uint32_t admin_voters_live(const struct muster_node_report *r);
/* How many more voters can fail, whichever they are, and leave a majority and a candidate. A voter
 * that does not back the leader counts as failed. */
uint32_t admin_voters_spare(const struct muster_node_report *r);

/* Of the votes: "none", "decided", "no_quorum" or "split_brain". */
const char *admin_outcome_text(uint32_t outcome);
/* "live", "suspect", "gone" or "unknown". */
const char *admin_liveness_text(enum muster_liveness liveness);

#endif
