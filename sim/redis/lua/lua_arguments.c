/* SPDX-License-Identifier: Apache-2.0 */
/* Gives a script its KEYS and ARGV.
 *
 * Plain scripts (lua_compile.c) cannot change these tables, so they share two that are kept from
 * run to run. Only the strings that differ from those of the last run are made anew. All other
 * scripts, and plain ones with many arguments, get new tables. */
#include "sim/redis/lua/lua_state.h"

struct strings {
    const struct muster_bytes *at;
    uint32_t count;
};

void muster_lua_open_arguments(lua_State *l)
{
    struct muster_lua *lua = muster_lua_of(l);
    lua_createtable(l, MUSTER_LUA_KEPT, 0);
    lua->keys.table = luaL_ref(l, LUA_REGISTRYINDEX);
    lua_createtable(l, MUSTER_LUA_KEPT, 0);
    lua->argv.table = luaL_ref(l, LUA_REGISTRYINDEX);
}

/* Make a kept table hold these strings. `kept` is true after each step, because memory may run out
 * in the next. */
static void keep(lua_State *l, struct muster_lua_kept *kept, struct strings s)
{
    uint32_t i = 0;
    const uint32_t common = s.count < kept->count ? s.count : kept->count;
    while (i < common && muster_bytes_same(kept->string[i], s.at[i]))
        i++;
    if (i == s.count && i == kept->count)
        return;
    lua_rawgeti(l, LUA_REGISTRYINDEX, kept->table);
    for (; kept->count > s.count; kept->count--) {
        lua_pushnil(l);
        lua_rawseti(l, -2, (int)kept->count);
    }
    for (; i < s.count; i++) {
        if (i < common && muster_bytes_same(kept->string[i], s.at[i]))
            continue;
        lua_pushlstring(l, (const char *)s.at[i].at, s.at[i].size);
        kept->string[i].at = (const uint8_t *)lua_tolstring(l, -1, &kept->string[i].size);
        lua_rawseti(l, -2, (int)i + 1);
        kept->count += i >= common;
    }
    lua_pop(l, 1);
}

static void push_table(lua_State *l, struct strings s)
{
    lua_createtable(l, (int)s.count, 0);
    for (uint32_t i = 0; i < s.count; i++) {
        lua_pushlstring(l, (const char *)s.at[i].at, s.at[i].size);
        lua_rawseti(l, -2, (int)i + 1);
    }
}

/* Pop two values into the globals KEYS and ARGV. */
static void set_globals(lua_State *l, const struct muster_lua *lua)
{
    lua_rawgeti(l, LUA_REGISTRYINDEX, lua->globals);
    lua_insert(l, -3);
    lua_setfield(l, -3, "ARGV");
    lua_setfield(l, -2, "KEYS");
    lua_pop(l, 1);
}

/* Each way lets go of the other way's strings, so that they take no memory from the script. */
void muster_lua_push_script(lua_State *l, struct muster_lua *lua)
{
    const struct muster_lua_run *run = lua->run;
    const struct muster_call *c = run->call;
    const struct strings keys = {c->argv + 3, run->keys}, none = {NULL, 0};
    const struct strings argv = {keys.at + keys.count, c->argc - 3 - keys.count};
    const bool shares =
        run->code.maker && keys.count <= MUSTER_LUA_KEPT && argv.count <= MUSTER_LUA_KEPT;
    if (run->code.maker && lua->has_global_arguments) {
        lua_pushnil(l);
        lua_pushnil(l);
        set_globals(l, lua);
    }
    lua->has_global_arguments = !run->code.maker;
    keep(l, &lua->keys, shares ? keys : none);
    keep(l, &lua->argv, shares ? argv : none);
    if (shares) {
        lua_rawgeti(l, LUA_REGISTRYINDEX, run->code.function);
    } else if (run->code.maker) {
        lua_rawgeti(l, LUA_REGISTRYINDEX, run->code.maker);
        push_table(l, keys);
        push_table(l, argv);
        muster_lua_make_plain(l);
    } else {
        push_table(l, keys);
        push_table(l, argv);
        set_globals(l, lua);
        lua_rawgeti(l, LUA_REGISTRYINDEX, run->code.function);
    }
}
