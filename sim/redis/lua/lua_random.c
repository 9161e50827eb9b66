/* SPDX-License-Identifier: Apache-2.0 */
/* math.random of scripts: Redis's own generator, that of lrand48. It begins with the server, and
 * goes on from one script to the next. */
#include "sim/redis/lua/lua_state.h"

#define FACTOR  UINT64_C(0x5deece66d)
#define ADDEND  0xb
#define BITS_48 ((UINT64_C(1) << 48) - 1)

/* From 0 on, less than 1. */
static lua_Number draw(lua_State *l)
{
    struct muster_lua *lua = muster_lua_of(l);
    lua->random = (lua->random * FACTOR + ADDEND) & BITS_48;
    return (lua_Number)((lua->random >> 17) % INT32_MAX) / INT32_MAX;
}

static int random_number(lua_State *l)
{
    int arguments = lua_gettop(l);
    lua_Number drawn = draw(l);
    if (arguments == 0) {
        lua_pushnumber(l, drawn);
        return 1;
    }
    if (arguments > 2)
        return luaL_error(l, "wrong number of arguments");
    int low = arguments == 1 ? 1 : luaL_checkint(l, 1);
    int high = luaL_checkint(l, arguments);
    luaL_argcheck(l, low <= high, arguments, "interval is empty");
    lua_pushnumber(l, (lua_Number)((int64_t)(drawn * ((lua_Number)high - low + 1)) + low));
    return 1;
}

static int random_seed(lua_State *l)
{
    uint32_t seed = (uint32_t)luaL_checkint(l, 1);
    muster_lua_of(l)->random = (uint64_t)seed << 16 | 0x330e;
    return 0;
}

void muster_lua_add_random(lua_State *l)
{
    muster_lua_of(l)->random = UINT64_C(0x1234abcd330e);
    muster_lua_set_function(l, "random", random_number);
    muster_lua_set_function(l, "randomseed", random_seed);
}
