/* SPDX-License-Identifier: Apache-2.0 */
/* The one fault that strikes before PLAN_FIRST, while a drawn cluster is founded. */
#include "sim/fuzz/series.h"

#define ONE_IN 8 /* drawn clusters has it */

/* One machine loses its power during one of its first writes. The others must be enough to found
 * the cluster, and version 0.1.0 would need an operator afterwards. The draws come from a generator
 * of their own, so that the others do not depend on them. */
void series_draw_founding(struct muster_plan *p, const struct muster_plan_frame *f,
                          const struct muster_random *r)
{
    struct muster_random own = {r->state ^ UINT64_C(0xe7037ed1a0b428db)};
    if (f->base || p->voters < 3 || p->configs > 0 ||
        !has_room(p, MUSTER_FAULT_BIT(CRASH_TORN), 1) || muster_random_below(&own, ONE_IN) != 0)
        return;
    const char *who = draw_member(f, &own);
    const muster_time at = draw_length(&own, p->pace / 100, p->pace / 2);
    struct muster_plan_entry *e =
        add_entry(p, MUSTER_FAULT_CRASH_TORN, at, draw_stay(f, MUSTER_MILLISECOND, p->pace, &own),
                  "crash: %s, disk: torn", who);
    e->event = MUSTER_EVENT_EFFECT + MUSTER_OUT_DISK;
    e->own = e->early = true;
    e->then = draw_length(&own, MUSTER_MICROSECOND, MUSTER_MILLISECOND);
}
