/* SPDX-License-Identifier: Apache-2.0 */
/* The library cmsgpack of scripts: writing MessagePack, and the table of the library. */
#include "sim/redis/lua/lua_msgpack.h"

#include <limits.h>
#include <string.h>

#define NESTING_MOST 16 /* deeper tables are written as nil */

static void put_byte(struct muster_lua_text *t, int byte)
{
    *muster_lua_text_grow(t, 1) = (char)byte;
}

/* A type of which MessagePack has one for each size of number: the smallest that holds `v`. */
static void put_sized(struct muster_lua_text *t, int type, uint64_t v, int least, int most)
{
    int bytes = least;
    while (bytes < most && v >> (8 * bytes)) {
        bytes *= 2;
        type++;
    }
    put_byte(t, type);
    muster_lua_text_add_number(t, v, bytes);
}

static void put_integer(struct muster_lua_text *t, int64_t v)
{
    if (v >= -32 && v <= 127) {
        put_byte(t, (int)v);
    } else if (v > 0) {
        put_sized(t, 0xcc, (uint64_t)v, 1, 8);
    } else {
        int i = v >= INT8_MIN ? 0 : v >= INT16_MIN ? 1 : v >= INT32_MIN ? 2 : 3;
        put_byte(t, 0xd0 + i);
        muster_lua_text_add_number(t, (uint64_t)v, 1 << i);
    }
}

static void put_number(struct muster_lua_text *t, double v)
{
    float small = (float)v;
    uint32_t bits;
    uint64_t more_bits;
    if (muster_lua_is_whole(v)) {
        put_integer(t, (int64_t)v);
    } else if ((double)small == v) {
        memcpy(&bits, &small, sizeof(bits));
        put_byte(t, 0xca);
        muster_lua_text_add_number(t, bits, 4);
    } else {
        memcpy(&more_bits, &v, sizeof(more_bits));
        put_byte(t, 0xcb);
        muster_lua_text_add_number(t, more_bits, 8);
    }
}

static void put_string(struct muster_lua_text *t)
{
    size_t size;
    const char *at = lua_tolstring(t->l, -1, &size);
    if (size < 32)
        put_byte(t, 0xa0 | (int)size);
    else
        put_sized(t, 0xd9, size, 1, 4);
    muster_lua_text_add(t, at, size);
}

/* The head of an array or a map. */
static void put_many(struct muster_lua_text *t, int short_type, int type, size_t count)
{
    if (count <= 15)
        put_byte(t, short_type | (int)count);
    else
        put_sized(t, type, count, 2, 4);
}

/* Whether the keys of the table on top are 1 to their number, which it counts. */
static bool is_array(lua_State *l, size_t *count)
{
    lua_Number most = 0;
    bool numbered = true;
    *count = 0;
    for (lua_pushnil(l); lua_next(l, -2); lua_pop(l, 1)) {
        lua_Number k = lua_type(l, -2) == LUA_TNUMBER ? lua_tonumber(l, -2) : 0;
        numbered = numbered && k > 0 && k <= INT_MAX && muster_lua_is_whole(k);
        most = k > most ? k : most;
        (*count)++;
    }
    return numbered && most == (lua_Number)*count;
}

static void put_value(struct muster_lua_text *t, int level);

static void put_table(struct muster_lua_text *t, int level)
{
    lua_State *l = t->l;
    size_t count;
    luaL_checkstack(l, 5, "in function mp_encode_lua_table_as_map");
    if (is_array(l, &count)) {
        put_many(t, 0x90, 0xdc, count);
        for (size_t i = 1; i <= count; i++) {
            lua_rawgeti(l, -1, (int)i);
            put_value(t, level + 1);
        }
        return;
    }
    put_many(t, 0x80, 0xde, count);
    for (lua_pushnil(l); lua_next(l, -2);) {
        lua_pushvalue(l, -2);
        put_value(t, level + 1);
        put_value(t, level + 1);
    }
}

/* Takes the value from the stack. */
static void put_value(struct muster_lua_text *t, int level)
{
    lua_State *l = t->l;
    int type = lua_type(l, -1);
    if (type == LUA_TSTRING)
        put_string(t);
    else if (type == LUA_TNUMBER)
        put_number(t, lua_tonumber(l, -1));
    else if (type == LUA_TBOOLEAN)
        put_byte(t, lua_toboolean(l, -1) ? 0xc3 : 0xc2);
    else if (type == LUA_TTABLE && level < NESTING_MOST)
        put_table(t, level);
    else
        put_byte(t, 0xc0);
    lua_pop(l, 1);
}

static int pack(lua_State *l)
{
    struct muster_lua_text t;
    int values = lua_gettop(l);
    if (values == 0)
        return luaL_argerror(l, 0, "MessagePack pack needs input.");
    luaL_checkstack(l, 3, "Too many arguments for MessagePack pack.");
    muster_lua_text_open(&t, l);
    for (int i = 1; i <= values; i++) {
        lua_pushvalue(l, i);
        put_value(&t, 0);
    }
    lua_pushlstring(l, t.at, t.used);
    return 1;
}

int muster_lua_open_msgpack(lua_State *l)
{
    static const luaL_Reg functions[] = {{"pack", pack},
                                         {"unpack", muster_msgpack_unpack},
                                         {"unpack_one", muster_msgpack_unpack_one},
                                         {"unpack_limit", muster_msgpack_unpack_limit},
                                         {NULL, NULL}};
    lua_newtable(l);
    luaL_register(l, NULL, functions);
    lua_pushliteral(l, "cmsgpack");
    lua_setfield(l, -2, "_NAME");
    lua_pushliteral(l, "lua-cmsgpack 0.4.0");
    lua_setfield(l, -2, "_VERSION");
    return 1;
}
