/* SPDX-License-Identifier: Apache-2.0 */
/* Converts the values of operations between Lua and JSON. Both functions raise Lua errors. */
#ifndef MUSTER_SIM_HISTORY_LUA_VALUES_H
#define MUSTER_SIM_HISTORY_LUA_VALUES_H

#include "core/types.h"

#include <lua.h>

/* Push a value. null becomes nil, at any depth. */
void muster_lua_push_json(lua_State *l, struct muster_bytes json);
/* Replace the value on top of the stack with its JSON, and return that. */
struct muster_bytes muster_lua_to_json(lua_State *l);

#endif
