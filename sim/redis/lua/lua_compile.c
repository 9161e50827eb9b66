/* SPDX-License-Identifier: Apache-2.0 */
/* Compiles scripts, and gives each the fastest safe way to its global variables.
 *
 * Most scripts are plain: they only look into the tables KEYS, ARGV, redis, string and math, and
 * name no other global than tonumber, tostring and type. Such a script can neither change these
 * tables nor hand them on. So it needs no read-only views, and no new KEYS and ARGV for each run.
 * Its text becomes the body of a function that has the five tables as upvalues; the chunk around it
 * is its maker. Lines and the number of instructions stay the same. */
#include "sim/redis/lua/lua_state.h"

#include <assert.h>
#include <stdio.h>

#define CHUNK_NAME  "@user_script"
#define MAKER_BEGIN "local KEYS, ARGV, redis, string, math = ... return function() "
#define MAKER_END   "\nend"
#define LIBRARIES   3
#define PLAIN_MOST  4096 /* bytes; a longer script is hardly plain, and would be compiled twice */

struct job {
    struct muster_bytes source;
    struct muster_lua_code code;
    char *error;
};

void muster_lua_make_plain(lua_State *l)
{
    lua_rawgeti(l, LUA_REGISTRYINDEX, muster_lua_of(l)->libraries);
    for (int i = 1; i <= LIBRARIES; i++)
        lua_rawgeti(l, -i, i);
    lua_remove(l, -1 - LIBRARIES);
    lua_call(l, 2 + LIBRARIES, 1);
}

/* Reading a global through the read-only view takes three searches instead of one. A function that
 * assigns none may have the real table: getfenv is gone, and `_G` is still the view. */
static void give_real_globals(lua_State *l)
{
    lua_rawgeti(l, LUA_REGISTRYINDEX, muster_lua_of(l)->globals);
    (void)lua_setfenv(l, -2);
}

/* A lua_Reader for an array of texts; an empty one ends it. */
static const char *next_part(lua_State *, void *cursor, size_t *size)
{
    const struct muster_bytes **part = cursor;
    const struct muster_bytes text = **part;
    *part += text.size > 0;
    *size = text.size;
    return (const char *)text.at;
}

/* False if the script is not plain, or has an error. */
static bool compile_plain(lua_State *l, struct job *job)
{
    const struct muster_lua *lua = muster_lua_of(l);
    const struct muster_bytes parts[] = {muster_text(MAKER_BEGIN), job->source,
                                         muster_text(MAKER_END), MUSTER_NOTHING};
    const struct muster_bytes *cursor = parts;
    if (lua_load(l, next_part, &cursor, CHUNK_NAME) || !muster_lua_makes_plain(l)) {
        lua_pop(l, 1);
        return false;
    }
    give_real_globals(l);
    lua_pushvalue(l, -1);
    lua_rawgeti(l, LUA_REGISTRYINDEX, lua->keys.table);
    lua_rawgeti(l, LUA_REGISTRYINDEX, lua->argv.table);
    muster_lua_make_plain(l);
    job->code.function = luaL_ref(l, LUA_REGISTRYINDEX);
    job->code.maker = luaL_ref(l, LUA_REGISTRYINDEX);
    return true;
}

static int compile(lua_State *l)
{
    struct job *job = lua_touserdata(l, 1);
    if (job->source.size <= PLAIN_MOST && compile_plain(l, job))
        return 0;
    if (luaL_loadbuffer(l, (const char *)job->source.at, job->source.size, CHUNK_NAME)) {
        (void)snprintf(job->error, 256, "%s", lua_tostring(l, -1));
        return 0;
    }
    if (!muster_lua_may_assign_globals(l))
        give_real_globals(l);
    job->code.function = luaL_ref(l, LUA_REGISTRYINDEX);
    return 0;
}

struct muster_lua_code muster_lua_compile(struct muster_lua *lua, struct muster_bytes source,
                                          char error[256])
{
    struct job job = {source, {0}, error};
    assert(!lua->run);
    if (source.size > 0 && source.at[0] == (uint8_t)LUA_SIGNATURE[0]) {
        (void)snprintf(error, 256, "user_script: precompiled code is not accepted");
        return job.code;
    }
    lua_sethook(lua->state, NULL, 0, 0);
    if (lua_cpcall(lua->state, compile, &job)) {
        if (job.code.function) { /* luaL_unref could run out of memory, too */
            lua_pushboolean(lua->state, 0);
            lua_rawseti(lua->state, LUA_REGISTRYINDEX, job.code.function);
        }
        job.code = (struct muster_lua_code){0};
        (void)snprintf(error, 256, "not enough memory");
    }
    lua_settop(lua->state, 0);
    return job.code;
}

void muster_lua_drop(struct muster_lua *lua, struct muster_lua_code code)
{
    assert(!lua->run);
    luaL_unref(lua->state, LUA_REGISTRYINDEX, code.function);
    if (code.maker)
        luaL_unref(lua->state, LUA_REGISTRYINDEX, code.maker);
}
