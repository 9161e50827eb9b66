/* SPDX-License-Identifier: Apache-2.0 */
/* Finds out which entries of the timeline have an effect. A fault that does nothing tests nothing.
 *
 * Code that lets an entry change something remembers the entry's number there; code that meets the
 * change calls entry_acted. Nothing here is part of the run hash. */
#ifndef MUSTER_SIM_WORLD_TIMELINE_ENTRY_EFFECTS_H
#define MUSTER_SIM_WORLD_TIMELINE_ENTRY_EFFECTS_H

#include "sim/world/world_inside.h"

/* The number of an entry, from 1. */
static inline uint32_t entry_number(const struct muster_world *w, const struct muster_entry *e)
{
    return 1 + (uint32_t)(e - w->scenario->timeline);
}

/* When an entry that fires now ends; MUSTER_NEVER: it has no `for`. */
static inline muster_time entry_end(const struct muster_world *w, const struct muster_entry *e)
{
    return e->lasts > 0 ? w->now + e->lasts : MUSTER_NEVER;
}

/* Give a process the entry's `as` name. Do this first, so that the fault's records match it. */
static inline void entry_bind(struct muster_world *w, const struct muster_entry *e, uint32_t p)
{
    if (e->binding != MUSTER_ANY)
        w->binding[e->binding] = p;
}

/* The entry with this number has had an effect. 0: nobody has. */
static inline void entry_acted(struct muster_world *w, uint32_t number)
{
    if (number > 0)
        w->entry[number - 1].acted = true;
}

/* Take a `phase_refused`. An entry whose orders are all refused has no effect, unless the scenario
 * expects that event. */
void entry_phase_refused(struct muster_world *w, const struct muster_record *r);

/* Begin and stop to count the packets that an entry touches (`touched` of its verb). */
void entry_count_from(struct muster_world *w, uint32_t entry);
void entry_count_to(struct muster_world *w, uint32_t entry);

#endif
