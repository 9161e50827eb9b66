/* SPDX-License-Identifier: Apache-2.0 */
/* Proves from its bytecode that a Lua property ignores the events which it does not name, so that
 * it need not be called for them. */
#ifndef MUSTER_SIM_HOSTS_LUA_IGNORED_EVENTS_H
#define MUSTER_SIM_HOSTS_LUA_IGNORED_EVENTS_H

#include "sim/hosts/lua/script_top.h"

/* True if the function on top of the stack surely changes nothing and returns nothing, whenever
 * `e.event` is none of its constants. may_deny: a bare `false` also counts as nothing. */
bool script_ignores_unnamed_events(lua_State *l, bool may_deny);

#endif
