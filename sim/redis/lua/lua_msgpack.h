/* SPDX-License-Identifier: Apache-2.0 */
/* The reading half of cmsgpack: functions of Lua. */
#ifndef MUSTER_SIM_REDIS_LUA_LUA_MSGPACK_H
#define MUSTER_SIM_REDIS_LUA_LUA_MSGPACK_H

#include "sim/redis/lua/lua_library.h"

/* unpack(text): all values. */
int muster_msgpack_unpack(lua_State *l);
/* unpack_one(text, offset = 0): where the next value begins, or -1 at the end; the value. */
int muster_msgpack_unpack_one(lua_State *l);
/* unpack_limit(text, most, offset = 0): likewise with at most so many values. */
int muster_msgpack_unpack_limit(lua_State *l);

#endif
