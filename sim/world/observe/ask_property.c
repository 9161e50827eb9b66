/* SPDX-License-Identifier: Apache-2.0 */
/* Passes records to properties: see ask_property.h. The state of a property has three parts: the
 * shared state, the state of each process, and the bytes that size() asks for. */
#include "sim/world/observe/ask_property.h"

#include <string.h>

static size_t room_offset(const struct muster_property *p, const struct muster_world *w)
{
    return muster_property_shared(p) +
           muster_state_aligned(muster_world_places(w) * p->per_process);
}

size_t muster_property_size(const struct muster_property *p, const struct muster_world *w)
{
    return room_offset(p, w) + (p->size ? p->size(w) : 0);
}

void *muster_shared(const struct muster_world *w)
{
    return muster_world_memory(w);
}

void *muster_state_of(const struct muster_world *w, uint32_t process)
{
    return muster_property_state(muster_world_judging(w), muster_world_memory(w), process);
}

void *muster_room(const struct muster_world *w)
{
    return (uint8_t *)muster_world_memory(w) + room_offset(muster_world_judging(w), w);
}

void muster_forget(void *own, struct muster_world *w, const struct muster_record *)
{
    memset(own, 0, muster_world_judging(w)->per_process);
}

const struct muster_on *muster_property_row(const struct muster_property *p, uint16_t kind)
{
    for (const struct muster_on *row = p->on; row->record; row++)
        if (row->kind == kind)
            return row;
    return NULL;
}

bool muster_property_wants(const struct muster_property *p, uint16_t kind)
{
    if (p->on)
        return muster_property_row(p, kind) != NULL;
    for (const uint16_t *k = p->kinds; k && *k; k++)
        if (*k == kind)
            return true;
    return p->see && !p->kinds;
}

void muster_property_ask(const struct muster_property *p, struct muster_world *w,
                         const struct muster_record *r)
{
    void *memory = muster_world_memory(w);
    if (!p->on) {
        p->see(memory, w, r);
        return;
    }
    const struct muster_on *row = muster_property_row(p, r->kind);
    if (!row || (p->applies && r->process != MUSTER_NOBODY && !p->applies(w, r->process)))
        return;
    void *own = p->per_process == 0           ? memory
                : r->process == MUSTER_NOBODY ? NULL
                                              : muster_property_state(p, memory, r->process);
    row->record(own, w, r);
}
