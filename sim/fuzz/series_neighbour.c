/* SPDX-License-Identifier: Apache-2.0 */
/* A series in which another cluster uses the same Redis under the same name. */
#include "sim/fuzz/series.h"

#include "core/records/records.h"

#include <inttypes.h>

#define PREFIX "{muster:muster}:" /* of the keys of a cluster with the default name */

/* A member of another cluster publishes its settings, and has the leader record for a while. That
 * ends a leadership as an eviction does. Often a member of this cluster starts meanwhile. */
void series_foreign_cluster(struct muster_plan *p, const struct muster_plan_frame *f,
                            struct muster_random *r)
{
    if (p->notes || !has_room(p, MUSTER_FAULT_BIT(STORE_EVICT) | MUSTER_FAULT_BIT(CRASH), 3))
        return;
    const muster_dur stay = draw_stay(f, 2 * p->pace, 8 * p->pace, r);
    const muster_time at = draw_start(p, stay, r);
    const uint64_t life = muster_random_next(r);
    const unsigned epoch = (unsigned)draw_wide(r, 1, 100), lease = in_milliseconds(usual_lease(p));
    add_entry(p, MUSTER_FAULT_STORE_SET, at, stay,
              "store: set, key: \"" PREFIX "settings:x1\", value: \"M %032" PRIx64
              " lease_ttl=%u longest=%u voter=x1:%016x voter=x2:%016x\"",
              life, lease, lease, 1U, 2U);
    add_entry(p, MUSTER_FAULT_STORE_SET, at, stay,
              "store: set, key: \"" PREFIX "leader\", value: \"H %u %016" PRIx64 " 1 x1 %032" PRIx64
              " 0 0\"",
              epoch, muster_attempt_with_length(life, usual_lease(p)), life);
    if (muster_random_below(r, 2) == 0)
        add_entry(p, MUSTER_FAULT_CRASH, at, draw_stay(f, MUSTER_MILLISECOND, stay, r), "crash: %s",
                  draw_member(f, r));
}
