/* SPDX-License-Identifier: Apache-2.0 */
/* Remembers the latest records of a run, to say what its programs were doing at its end. */
#ifndef MUSTER_SIM_CAMPAIGN_RECENT_ACTIVITY_H
#define MUSTER_SIM_CAMPAIGN_RECENT_ACTIVITY_H

#include "core/base/text.h"
#include "sim/world.h"

#define MUSTER_RECENT_RECORDS 256

/* Empty when zeroed. */
struct muster_recent_activity {
    struct muster_activity {
        uint16_t kind, process;
    } at[MUSTER_RECENT_RECORDS];
    uint64_t count; /* of all records of nodes so far */
};

void muster_recent_activity_add(struct muster_recent_activity *x, const struct muster_record *r);
/* Append a clause such as "; 128 of its last 256 events are net.sent on n2", if there are any. */
void muster_recent_activity_describe(const struct muster_recent_activity *x,
                                     const struct muster_scenario *s, struct muster_text *t);

#endif
