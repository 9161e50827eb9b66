/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the variables of a waiting node, for properties and reports.
 *
 * Nothing here allocates in the node's Lua state. That would move its garbage collections, and so
 * could change the order of pairs() between a run and its replay. */
#ifndef MUSTER_SIM_SCRIPT_NODE_VARIABLES_H
#define MUSTER_SIM_SCRIPT_NODE_VARIABLES_H

#include "sim/hosts/lua/member.h"

/* Find a variable. Returns the node's Lua state, with the value on top of its stack until the
 * next call; null if there is no such variable. */
lua_State *script_variable_find(const struct script_member *m, const char *name);
/* Push on `to` a deep copy of the value on top of `from`, without functions and metatables. Raises
 * errors in `to`. */
void script_variable_copy(lua_State *to, lua_State *from);

#endif
