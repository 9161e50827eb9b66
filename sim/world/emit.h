/* SPDX-License-Identifier: Apache-2.0 */
/* The way of a record through a world. Inline for the inputs and effects of processes, which are
 * most records; all others go through world_emit. */
#ifndef MUSTER_SIM_WORLD_EMIT_H
#define MUSTER_SIM_WORLD_EMIT_H

#include "sim/world/observe/audience.h"

/* world.c: update the claim of the process, the numbers, and the facts for properties. */
void world_keep_facts(struct muster_world *w, struct muster_record *r);

/* a: the audience of the record's process. */
__attribute__((always_inline)) static inline uint64_t emit_record(struct muster_world *w,
                                                                  struct audience *a,
                                                                  struct muster_record *r)
{
    const uint8_t interest = w->interest[kind_index(r->kind)];
    const struct property_call *calls = audience_calls(w, a, r);
    r->number = ++w->numbers;
    r->time = w->now;
    w->has_emitted[r->kind % EMITTED_KINDS] = true;
    w->hash = muster_record_hash(w->hash, r);
    if (interest & INTEREST_FACTS)
        world_keep_facts(w, r);
    else if (interest & INTEREST_NUMBERS)
        numbers_on_record(w, r);
    if (w->sink)
        w->sink(w->sink_cookie, w, r);
    audience_show(w, calls, r);
    if (interest & (INTEREST_TIMELINE | INTEREST_EXPECT | INTEREST_WORKLOAD)) {
        if (interest & INTEREST_TIMELINE)
            timeline_on_record(w, r);
        if (interest & INTEREST_EXPECT)
            w->hooks->show_to_expectations(w, r);
        if (interest & INTEREST_WORKLOAD)
            w->hooks->show_to_clients(w, r);
    }
    return r->number;
}

#endif
