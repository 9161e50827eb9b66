/* SPDX-License-Identifier: Apache-2.0 */
/* What scripts may reach: the libraries of sim/lua, those that Redis adds, `redis` and os.clock,
 * behind tables that cannot be written.
 *
 * Stock Lua has no read-only tables, so scripts see empty ones whose metatable reads through. */
#include "sim/redis/lua/lua_library.h"
#include "sim/redis/lua/lua_state.h"

#include <assert.h>
#include <string.h>

static int refuse_write(lua_State *l)
{
    return luaL_error(l, MUSTER_LUA_READONLY);
}

/* Replace the table on top by a read-only view of it. */
static void protect(lua_State *l)
{
    lua_newtable(l);
    lua_createtable(l, 0, 3);
    lua_pushvalue(l, -3);
    lua_setfield(l, -2, "__index");
    lua_pushcfunction(l, refuse_write);
    lua_setfield(l, -2, "__newindex");
    lua_pushboolean(l, 0);
    lua_setfield(l, -2, "__metatable");
    lua_setmetatable(l, -2);
    lua_remove(l, -2);
}

/* Most scripts use none of these, so a library is made when a script first asks for it. Called with
 * the real table of globals and a name. */
static int missing_global(lua_State *l)
{
    static const luaL_Reg libraries[] = {{"cjson", muster_lua_open_json},
                                         {"cmsgpack", muster_lua_open_msgpack},
                                         {"bit", muster_lua_open_bit},
                                         {"struct", muster_lua_open_struct},
                                         {NULL, NULL}};
    const char *name = lua_type(l, 2) == LUA_TSTRING ? lua_tostring(l, 2) : "?";
    for (const luaL_Reg *library = libraries; library->name; library++) {
        if (strcmp(name, library->name) != 0)
            continue;
        (void)library->func(l);
        protect(l);
        lua_pushvalue(l, 2);
        lua_pushvalue(l, -2);
        lua_rawset(l, 1);
        return 1;
    }
    return luaL_error(l, "Script attempted to access nonexistent global variable '%s'", name);
}

static bool is_protected(lua_State *l, int at)
{
    bool found = luaL_getmetafield(l, at, "__newindex") && lua_tocfunction(l, -1) == refuse_write;
    return found;
}

static int safe_rawset(lua_State *l)
{
    luaL_checktype(l, 1, LUA_TTABLE);
    luaL_checkany(l, 3);
    if (is_protected(l, 1)) {
        lua_pushliteral(l, MUSTER_LUA_READONLY);
        return lua_error(l);
    }
    lua_settop(l, 3);
    lua_rawset(l, 1);
    return 1;
}

static int safe_setmetatable(lua_State *l)
{
    luaL_checktype(l, 1, LUA_TTABLE);
    if (is_protected(l, 1)) {
        lua_pushliteral(l, MUSTER_LUA_READONLY);
        return lua_error(l);
    }
    lua_settop(l, 2);
    luaL_argcheck(l, lua_isnil(l, 2) || lua_istable(l, 2), 2, "nil or table expected");
    if (luaL_getmetafield(l, 1, "__metatable"))
        return luaL_error(l, "cannot change a protected metatable");
    lua_setmetatable(l, 1);
    return 1;
}

/* An error of redis.call is a table; who catches it gets its text, as in Redis. */
static int safe_pcall(lua_State *l)
{
    luaL_checkany(l, 1);
    int error = lua_pcall(l, lua_gettop(l) - 1, LUA_MULTRET, 0);
    lua_pushboolean(l, error == 0);
    lua_insert(l, 1);
    if (error && lua_istable(l, -1)) {
        lua_pushliteral(l, "err");
        lua_rawget(l, -2);
        if (lua_isstring(l, -1))
            lua_replace(l, -2);
        else
            lua_pop(l, 1);
    }
    return lua_gettop(l);
}

/* Lua's tonumber, the upvalue, calls strtod twice for a text. Up to 15 digits need no rounding. */
static int quick_tonumber(lua_State *l)
{
    struct muster_bytes text = MUSTER_NOTHING;
    int64_t v;
    if (lua_gettop(l) == 1 && lua_type(l, 1) == LUA_TSTRING)
        text.at = (const uint8_t *)lua_tolstring(l, 1, &text.size);
    if (text.size > 15 || !muster_text_integer(text, &v))
        return lua_tocfunction(l, lua_upvalueindex(1))(l);
    lua_pushnumber(l, (lua_Number)v);
    return 1;
}

static int safe_collectgarbage(lua_State *l)
{
    lua_pushinteger(l, 0);
    return 1;
}

/* Time stands still inside a script. */
static int frozen_clock(lua_State *l)
{
    const struct muster_lua_run *run = muster_lua_of(l)->run;
    lua_pushnumber(l, run ? (lua_Number)run->call->r->now_ms / 1000 : 0);
    return 1;
}

/* --- assembling --- */

static void adapt_globals(lua_State *l)
{
    muster_lua_set_function(l, "rawset", safe_rawset);
    muster_lua_set_function(l, "setmetatable", safe_setmetatable);
    muster_lua_set_function(l, "pcall", safe_pcall);
    muster_lua_set_function(l, "collectgarbage", safe_collectgarbage);
    lua_getfield(l, -1, "tonumber");
    lua_pushcclosure(l, quick_tonumber, 1);
    lua_setfield(l, -2, "tonumber");
}

static void add_libraries(lua_State *l)
{
    lua_getfield(l, -1, "math");
    muster_lua_add_random(l);
    lua_pop(l, 1);
    lua_newtable(l);
    muster_lua_set_function(l, "clock", frozen_clock);
    lua_setfield(l, -2, "os");
    muster_lua_push_redis(l);
    lua_setfield(l, -2, "redis");
}

/* In the order of a maker's parameters (lua_compile.c). */
static void keep_libraries(lua_State *l)
{
    static const char *const names[] = {"redis", "string", "math"};
    lua_createtable(l, 3, 0);
    for (int i = 0; i < 3; i++) {
        lua_getfield(l, -2, names[i]);
        lua_rawseti(l, -2, i + 1);
    }
    muster_lua_of(l)->libraries = luaL_ref(l, LUA_REGISTRYINDEX);
}

static void protect_libraries(lua_State *l)
{
    static const char *const names[] = {"string", "table", "math", "os", "redis", "coroutine"};
    for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
        lua_getfield(l, -1, names[i]);
        protect(l);
        lua_setfield(l, -2, names[i]);
    }
    /* ("x"):len() goes by the metatable of strings, which shows the library unprotected. */
    lua_pushliteral(l, "");
    if (lua_getmetatable(l, -1)) {
        lua_pushboolean(l, 0);
        lua_setfield(l, -2, "__metatable");
        lua_pop(l, 1);
    }
    lua_pop(l, 1);
}

/* Leaves the real table of globals on the stack: KEYS and ARGV go there. */
void muster_lua_sandbox(lua_State *l)
{
    muster_lua_open_libraries(l);
    lua_pushvalue(l, LUA_GLOBALSINDEX);
    adapt_globals(l);
    add_libraries(l);
    keep_libraries(l);
    protect_libraries(l);
    lua_createtable(l, 0, 1);
    muster_lua_set_function(l, "__index", missing_global);
    lua_setmetatable(l, -2);
    lua_pushvalue(l, -1);
    protect(l);
    lua_pushvalue(l, -1);
    lua_setfield(l, -3, "_G");
    lua_replace(l, LUA_GLOBALSINDEX);
}
