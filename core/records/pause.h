/* SPDX-License-Identifier: Apache-2.0 */
/* Whether the cluster's recovery is paused, as a number that only rises (R16).
 *
 * A leader raises the number when an operator pauses or resumes. It starts with the leader's epoch,
 * so the order of the newer leader always wins. An order that a replaced leader could not store in
 * time does not undo a later one. The number is the value of an order (orders/standing_orders.h).
 *
 * Release 0.10.0 kept it in each voter's state (voter_state.h) and record (records.h) instead.
 * Voters still pass it on there, and the newer of the two numbers counts. */
#ifndef MUSTER_CORE_RECORDS_PAUSE_H
#define MUSTER_CORE_RECORDS_PAUSE_H

#include "core/types.h"

#ifdef __cplusplus
extern "C" {
#endif

#define MUSTER_PAUSE_REASON_MAX 95 /* bytes of an operator's reason that are noted */

struct muster_pause {
    uint64_t epoch; /* of the leader that ordered it; 0: recovery was never paused */
    uint64_t count; /* of this leader's orders; odd: paused */
};

static inline bool muster_pause_is_on(struct muster_pause p)
{
    return p.count & 1;
}

static inline bool muster_pause_is_newer(struct muster_pause a, struct muster_pause b)
{
    return a.epoch != b.epoch ? a.epoch > b.epoch : a.count > b.count;
}

/* The next order of a leader with this epoch, after `last`. */
static inline struct muster_pause muster_pause_next(struct muster_pause last, uint64_t epoch,
                                                    bool on)
{
    uint64_t next = last.epoch == epoch ? last.count + 1 : 1;
    return (struct muster_pause){epoch, (next & 1) == on ? next : next + 1};
}

#ifdef __cplusplus
}
#endif

#endif
