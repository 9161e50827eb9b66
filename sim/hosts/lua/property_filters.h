/* SPDX-License-Identifier: Apache-2.0 */
/* The event filters of a Lua property: the tables that follow its function in always(),
 * eventually() or sometimes(). */
#ifndef MUSTER_SIM_HOSTS_LUA_PROPERTY_FILTERS_H
#define MUSTER_SIM_HOSTS_LUA_PROPERTY_FILTERS_H

#include "sim/hosts/lua/script_top.h"
#include "sim/world.h"

struct property_filters {
    struct property_filter *at; /* in the Lua state's memory */
    uint32_t count;
    bool mentioned[MUSTER_EVENT_KINDS]; /* without filters: the events that its code names */
    bool ignores_others;                /* it provably does nothing for any other event */
};

/* Read those of the property that is being checked, whose function is on top of the stack. Raises a
 * Lua error if one is invalid, and warns if they keep out an event that the function tests for. */
struct property_filters property_filters_read(lua_State *l, struct muster_world *w);
/* Whether the property gets a record; call it once for each. Without filters it gets all but the
 * activity that it does not mention, and the events that it ignores. Each filter is a coverage
 * goal, so that one that never matches is reported. */
bool property_filters_admit(struct property_filters *filters, struct muster_world *w,
                            const struct muster_record *r);
/* The run is over: warn of a `path` that has missed the files in its directory. */
void property_filters_finish(const struct property_filters *filters, struct muster_world *w);

#endif
