/* SPDX-License-Identifier: Apache-2.0 */
/* A series with wall clocks, which only the legacy wire goes by. */
#include "sim/fuzz/series.h"

/* The wall clock of a member is set ahead by mistake, and NTP sets it right later. */
void series_clock_set_right(struct muster_plan *p, const struct muster_plan_frame *f,
                            struct muster_random *r)
{
    if (!strstr(p->head, "wire: astra") || !has_room(p, MUSTER_FAULT_BIT(CLOCK_WALL), 2))
        return;
    const char *who = draw_member(f, r);
    const unsigned by = in_milliseconds(draw_length(r, p->pace, 3600 * MUSTER_SECOND));
    const muster_dur stay = draw_stay(f, p->pace / 2, 4 * p->pace, r);
    const muster_time at = draw_start(p, stay, r);
    add_entry(p, MUSTER_FAULT_CLOCK_WALL, at, 0, "clock: %s, which: wall, step: +%ums", who, by);
    add_entry(p, MUSTER_FAULT_CLOCK_WALL, at + stay, 0, "clock: %s, which: wall, step: -%ums", who,
              by);
}
