/* SPDX-License-Identifier: Apache-2.0 */
/* The libraries that Redis adds to Lua: cjson, cmsgpack, bit and struct. Each function here leaves
 * its library's table on the stack, and may raise Lua errors. */
#ifndef MUSTER_SIM_REDIS_LUA_LUA_LIBRARY_H
#define MUSTER_SIM_REDIS_LUA_LUA_LIBRARY_H

#include <lua.h>

#include <lauxlib.h>
#include <stddef.h>
#include <stdint.h>

int muster_lua_open_json(lua_State *l);
int muster_lua_open_msgpack(lua_State *l);
int muster_lua_open_bit(lua_State *l);
int muster_lua_open_struct(lua_State *l);

/* Whether a number has no fraction and fits 64 bits. */
static inline bool muster_lua_is_whole(lua_Number v)
{
    return v >= -9223372036854775808.0 && v < 9223372036854775808.0 && (lua_Number)(int64_t)v == v;
}

/* Text that grows, in memory of Lua's: an error frees it. It occupies one slot of the stack. */
struct muster_lua_text {
    lua_State *l;
    int slot;
    char *at;
    size_t used, room;
};

void muster_lua_text_open(struct muster_lua_text *t, lua_State *l);
/* Where `size` more bytes fit; counts them as written. Needs a free slot of the stack. */
char *muster_lua_text_grow(struct muster_lua_text *t, size_t size);
void muster_lua_text_add(struct muster_lua_text *t, const char *at, size_t size);
/* A number's `size` low bytes, the highest first. */
void muster_lua_text_add_number(struct muster_lua_text *t, uint64_t v, int size);

#endif
