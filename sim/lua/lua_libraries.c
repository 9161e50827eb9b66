/* SPDX-License-Identifier: Apache-2.0 */
/* Lua's own libraries, without what touches the world, an address or libc's generator. */
#include "sim/lua/lua_base.h"

#include <lauxlib.h>
#include <lualib.h>
#include <string.h>

#define PATTERN_DEPTH_MAX 5000

void muster_lua_set_function(lua_State *l, const char *name, lua_CFunction f)
{
    lua_pushcfunction(l, f);
    lua_setfield(l, -2, name);
}

void muster_lua_remove_fields(lua_State *l, const char *const *names)
{
    for (; *names; names++) {
        lua_pushnil(l);
        lua_setfield(l, -2, *names);
    }
}

/* As Lua's, but without addresses: what differs from process to process must not reach a reply. */
static int safe_tostring(lua_State *l)
{
    luaL_checkany(l, 1);
    if (luaL_callmeta(l, 1, "__tostring"))
        return 1;
    switch (lua_type(l, 1)) {
    case LUA_TNUMBER:
        lua_pushstring(l, lua_tostring(l, 1));
        break;
    case LUA_TSTRING:
        lua_pushvalue(l, 1);
        break;
    case LUA_TBOOLEAN:
        lua_pushstring(l, lua_toboolean(l, 1) ? "true" : "false");
        break;
    case LUA_TNIL:
        lua_pushliteral(l, "nil");
        break;
    case LUA_TLIGHTUSERDATA:
        lua_pushstring(l, lua_touserdata(l, 1) ? "userdata: 0" : "userdata: (nil)");
        break;
    default:
        lua_pushfstring(l, "%s: 0", luaL_typename(l, 1));
        break;
    }
    return 1;
}

/* Text only: precompiled code could do anything to the interpreter. */
static int safe_loadstring(lua_State *l)
{
    size_t size;
    const char *text = luaL_checklstring(l, 1, &size);
    const char *name = luaL_optstring(l, 2, text);
    if (size > 0 && text[0] == LUA_SIGNATURE[0])
        return luaL_error(l, "precompiled code is not accepted");
    if (luaL_loadbuffer(l, text, size, name) == 0)
        return 1;
    lua_pushnil(l);
    lua_insert(l, -2);
    return 2;
}

/* ---- guards for arguments that crash Lua 5.1; the original function is the upvalue ---- */

static int call_original(lua_State *l)
{
    return lua_tocfunction(l, lua_upvalueindex(1))(l);
}

/* The number of results overflows an int. */
static int guard_unpack(lua_State *l)
{
    luaL_checktype(l, 1, LUA_TTABLE);
    const int64_t first = luaL_optint(l, 2, 1), last = luaL_optint(l, 3, (int)lua_objlen(l, 1));
    if (last - first >= LUAI_MAXCSTACK)
        return luaL_error(l, "too many results to unpack");
    return call_original(l);
}

/* The matcher recurses for each quantifier, without a bound. */
static int guard_pattern(lua_State *l)
{
    if (lua_type(l, 2) == LUA_TSTRING && lua_objlen(l, 2) > PATTERN_DEPTH_MAX) {
        size_t depth = 0;
        for (const char *at = lua_tostring(l, 2); (at = strpbrk(at, "?*+-")); at++)
            depth++;
        if (depth > PATTERN_DEPTH_MAX)
            return luaL_error(l, "pattern too complex");
    }
    return call_original(l);
}

static int guard_find(lua_State *l)
{
    return lua_toboolean(l, 4) ? call_original(l) : guard_pattern(l);
}

/* Wrap a function of the table on top of the stack, if it exists. */
static void add_guard(lua_State *l, const char *name, lua_CFunction guard)
{
    lua_getfield(l, -1, name);
    if (!lua_isnil(l, -1))
        lua_pushcclosure(l, guard, 1);
    lua_setfield(l, -2, name);
}

/* ---- opening ---- */

static void open_library(lua_State *l, lua_CFunction open, const char *name)
{
    lua_pushcfunction(l, open);
    lua_pushstring(l, name);
    lua_call(l, 1, 0);
}

static void trim(lua_State *l, const char *library, const char *const *names)
{
    lua_getfield(l, LUA_GLOBALSINDEX, library);
    muster_lua_remove_fields(l, names);
    lua_pop(l, 1);
}

void muster_lua_open_libraries(lua_State *l)
{
    static const char *const globals[] = {"dofile",   "loadfile", "load",    "print",
                                          "newproxy", "getfenv",  "setfenv", "module",
                                          "require",  "package",  "gcinfo",  NULL};
    static const char *const math[] = {"random", "randomseed", NULL};
    static const char *const matchers[] = {"match", "gmatch", "gfind", "gsub", NULL};
    static const char *const strings[] = {"dump", NULL};
    open_library(l, luaopen_base, "");
    open_library(l, luaopen_table, LUA_TABLIBNAME);
    open_library(l, luaopen_string, LUA_STRLIBNAME);
    open_library(l, luaopen_math, LUA_MATHLIBNAME);
    trim(l, "_G", globals);
    trim(l, "math", math);
    trim(l, "string", strings);
    lua_pushvalue(l, LUA_GLOBALSINDEX);
    muster_lua_set_function(l, "tostring", safe_tostring);
    muster_lua_set_function(l, "loadstring", safe_loadstring);
    add_guard(l, "unpack", guard_unpack);
    lua_getfield(l, -1, LUA_STRLIBNAME);
    add_guard(l, "find", guard_find);
    for (const char *const *name = matchers; *name; name++)
        add_guard(l, *name, guard_pattern);
    lua_pop(l, 2);
}
