/* SPDX-License-Identifier: Apache-2.0 */
/* See lua_values.h. */
#include "sim/history/lua_values.h"

#include "sim/redis/lua/lua_json.h"

static void convert(lua_State *l, lua_CFunction codec)
{
    static const struct muster_json_settings settings = {.sparse_converts = 1,
                                                         .sparse_ratio = 2,
                                                         .sparse_safe = 10,
                                                         .encode_depth = 32,
                                                         .decode_depth = 100,
                                                         .precision = 17};
    lua_pushlightuserdata(l, (void *)(uintptr_t)&settings);
    lua_pushcclosure(l, codec, 1);
    lua_insert(l, -2);
    lua_call(l, 1, 1);
}

static void remove_nulls(lua_State *l)
{
    luaL_checkstack(l, 4, "nested values");
    if (lua_islightuserdata(l, -1)) {
        lua_pop(l, 1);
        lua_pushnil(l);
    } else if (lua_istable(l, -1)) {
        for (lua_pushnil(l); lua_next(l, -2);) {
            remove_nulls(l);
            lua_pushvalue(l, -2);
            lua_insert(l, -2);
            lua_rawset(l, -4);
        }
    }
}

void muster_lua_push_json(lua_State *l, struct muster_bytes json)
{
    lua_pushlstring(l, (const char *)json.at, json.size);
    convert(l, muster_json_decode);
    remove_nulls(l);
}

struct muster_bytes muster_lua_to_json(lua_State *l)
{
    struct muster_bytes json;
    convert(l, muster_json_encode);
    json.at = (const uint8_t *)lua_tolstring(l, -1, &json.size);
    return json;
}
