/* SPDX-License-Identifier: Apache-2.0 */
/* The inside of a coordinator as operators see it (node/node_report.h). A member works without
 * it, so a coordinator from outside (coordinator.h) needs none. */
#ifndef MUSTER_CORE_COORDINATOR_COORDINATOR_VIEW_H
#define MUSTER_CORE_COORDINATOR_COORDINATOR_VIEW_H

#include "core/coordinator/members.h"

struct muster_vote; /* votes.h */

struct muster_coordinator_view {
    /* The members' records, as last read. */
    const struct muster_members *(*members)(const void *self);
    /* Fills in a vote for each voter of the present electorate. */
    void (*votes)(const void *self, muster_time now, struct muster_vote *ret_votes);
    bool (*disk_fails)(const void *self, uint32_t voter);  /* null: unknown */
};

extern const struct muster_coordinator_view muster_view_of_redis, muster_view_of_astra,
    muster_view_of_bridge;

#endif
