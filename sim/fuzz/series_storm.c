/* SPDX-License-Identifier: Apache-2.0 */
/* A series in which a storm gets worse while nobody leads. */
#include "sim/fuzz/series.h"

#define ILL_MAX 4 /* members that fall ill together */

static void add_health(struct muster_plan *p, muster_time at, muster_dur lasts, const char *who,
                       const char *health)
{
    add_entry(p, MUSTER_FAULT_HEALTH, at, lasts, "health: {%s: {%s}}", who, health);
}

/* All members but one fall ill, and an operator acknowledges that storm. Later the leader crashes,
 * and the last member is ill for a moment, too. */
void series_worse_storm(struct muster_plan *p, const struct muster_plan_frame *f,
                        struct muster_random *r)
{
    const uint64_t needed =
        MUSTER_FAULT_BIT(HEALTH) | MUSTER_FAULT_BIT(ACKNOWLEDGE) | MUSTER_FAULT_BIT(CRASH);
    if (!is_everybody(f) || f->members < 3 || f->members > 1 + ILL_MAX ||
        !has_room(p, needed, 2 * f->members + 1))
        return;
    const uint32_t last = draw_index(f, r);
    const muster_dur storm = draw_length(r, 8 * p->pace, 14 * p->pace);
    const muster_time at = draw_start(p, storm + 8 * p->pace, r), worse = at + storm;
    for (uint32_t i = 1; i < f->members; i++) {
        const char *who = f->names[(last + i) % f->members];
        add_health(p, at, 0, who, "failed_components: 1");
        add_health(p, worse + 8 * p->pace, 0, who, "failed_components: 0");
    }
    add_entry(p, MUSTER_FAULT_ACKNOWLEDGE, worse - draw_length(r, p->pace, 4 * p->pace), 0,
              "acknowledge: leader");
    add_entry(p, MUSTER_FAULT_CRASH, worse, draw_stay(f, 5 * p->pace, 8 * p->pace, r),
              "crash: leader");
    add_health(p, worse + draw_length(r, p->pace / 8, p->pace),
               draw_stay(f, p->pace, 3 * p->pace, r), f->names[last], "failed_components: 1");
}
