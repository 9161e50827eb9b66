/* SPDX-License-Identifier: Apache-2.0 */
/* The Lua state: made once, in a span of the arena; compiling and running scripts, each inside a
 * protected call, so that memory that runs out is an error reply and not an end. */
#include "sim/redis/lua_state.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#define STEPS_MOST  1000000 /* unless muster_lua_widen gives more */
#define REPLY_ROOM  65536
#define STEPS_SLICE 10000

static int hook_error(lua_State *l)
{
    return luaL_error(l, "Script killed by user with SCRIPT KILL...");
}

/* Counts instructions. Once over the limit every further instruction fails, so that a script cannot
 * catch its own end. */
static void count_steps(lua_State *l, lua_Debug *debug)
{
    (void)debug;
    struct muster_lua *lua = muster_lua_of(l);
    lua->steps += STEPS_SLICE;
    if (lua->steps < lua->steps_most)
        return;
    lua_sethook(l, count_steps, LUA_MASKCOUNT, 1);
    lua_sethook(lua->state, count_steps, LUA_MASKCOUNT, 1);
    (void)hook_error(l);
}

/* The error value's text, with Redis's code in front of what has none, and the place. */
static int handle_error(lua_State *l)
{
    struct muster_lua_run *run = muster_lua_of(l)->run;
    lua_Debug at;
    assert(run);
    if (lua_getstack(l, 1, &at) && lua_getinfo(l, "Sl", &at) && strcmp(at.what, "C") == 0 &&
        lua_getstack(l, 2, &at))
        (void)lua_getinfo(l, "Sl", &at);
    const char *source = at.source[0] == '@' ? at.source + 1 : at.source;
    (void)snprintf(run->source, sizeof(run->source), "%s%s", source == at.source ? "" : "@",
                   source);
    run->line = at.currentline;
    bool tagged = lua_istable(l, 1);
    if (tagged) {
        lua_pushliteral(l, "err");
        lua_rawget(l, 1);
    } else {
        lua_getglobal(l, "tostring");
        lua_pushvalue(l, 1);
        lua_call(l, 1, 1);
    }
    const char *text = lua_tostring(l, -1);
    (void)snprintf(run->error, sizeof(run->error), "%s%s", tagged && text ? "" : "ERR ",
                   text ? text : "unknown error");
    return 0;
}

static void reply_failure(struct muster_lua_run *run)
{
    char text[700];
    (void)snprintf(text, sizeof(text), "%s script: %.40s, on %s:%d.", run->error, run->sha,
                   run->source, run->line);
    for (char *c = text; *c; c++)
        if (*c == '\r' || *c == '\n')
            *c = ' ';
    muster_reply_error(run->call, text);
}

static int collect_all(lua_State *l)
{
    (void)lua_gc(l, LUA_GCCOLLECT, 0);
    return 0;
}

/* Lua 5.1 does not collect when memory runs out, only by its own pace; so collect in time. */
static void make_room(struct muster_lua *lua)
{
    if ((size_t)lua_gc(lua->state, LUA_GCCOUNT, 0) * 1024 < lua->size / 2)
        return;
    lua_rawgeti(lua->state, LUA_REGISTRYINDEX, lua->collector);
    (void)lua_pcall(lua->state, 0, 0, 0);
    lua_settop(lua->state, 0);
}

/* The upvalues of run_script: the real table of globals, and two names in it. */
#define GLOBALS lua_upvalueindex(1)
#define KEYS    lua_upvalueindex(2)
#define ARGV    lua_upvalueindex(3)

static void set_arguments(lua_State *l, int name, const struct muster_bytes *argv, uint32_t count)
{
    lua_pushvalue(l, name);
    lua_createtable(l, (int)count, 0);
    for (uint32_t i = 0; i < count; i++) {
        lua_pushlstring(l, (const char *)argv[i].at, argv[i].size);
        lua_rawseti(l, -2, (int)i + 1);
    }
    lua_rawset(l, GLOBALS);
}

/* KEYS and ARGV, the function, its result as the reply. Called protected: the script may fail, and
 * all of it may run out of memory. */
static int run_script(lua_State *l)
{
    const struct muster_lua_run *run = muster_lua_of(l)->run;
    struct muster_call *c = run->call;
    set_arguments(l, KEYS, c->argv + 3, run->keys);
    set_arguments(l, ARGV, c->argv + 3 + run->keys, c->argc - 3 - run->keys);
    lua_rawgeti(l, LUA_REGISTRYINDEX, run->function);
    lua_call(l, 0, 1);
    muster_lua_reply(l, c);
    return 0;
}

void muster_lua_run(struct muster_lua *lua, const struct muster_redis_script *s, bool reads_only,
                    uint32_t keys, struct muster_call *c)
{
    struct muster_lua_run run;
    lua_State *l = lua->state;
    assert(!lua->run);
    assert(keys + 3 <= c->argc);
    run.call = c;
    run.sha = s->sha;
    run.function = s->function;
    run.reads_only = reads_only;
    run.keys = keys;
    run.has_written = false;
    run.protocol = 0;
    run.replicates = true;
    run.error[0] = '\0';
    run.source[0] = '\0';
    run.line = 0;
    lua->run = &run;
    lua->steps = 0;
    make_room(lua);
    lua_sethook(l, count_steps, LUA_MASKCOUNT, STEPS_SLICE);
    size_t mark = c->reply->used;
    uint32_t database = c->r->database; /* a script's SELECT is its own */
    lua_rawgeti(l, LUA_REGISTRYINDEX, lua->handler);
    lua_rawgeti(l, LUA_REGISTRYINDEX, lua->runner);
    int error = lua_pcall(l, 0, 0, -2);
    if (error)
        c->reply->used = mark;
    if (error == LUA_ERRMEM)
        muster_reply_error(c, "ERR not enough memory");
    else if (error)
        reply_failure(&run);
    lua_settop(l, 0);
    lua->run = NULL;
    c->r->database = database;
}

struct compile {
    struct muster_bytes source;
    int function;
    char *error;
};

static int compile(lua_State *l)
{
    struct compile *job = lua_touserdata(l, 1);
    if (luaL_loadbuffer(l, (const char *)job->source.at, job->source.size, "@user_script")) {
        (void)snprintf(job->error, 256, "%s", lua_tostring(l, -1));
        return 0;
    }
    /* Reading a global through the read-only view takes three searches instead of one. A script
     * that assigns none may have the real table: getfenv is gone, and `_G` is still the view. */
    if (!muster_lua_may_assign_globals(l)) {
        lua_rawgeti(l, LUA_REGISTRYINDEX, muster_lua_of(l)->globals);
        (void)lua_setfenv(l, -2);
    }
    job->function = luaL_ref(l, LUA_REGISTRYINDEX);
    return 0;
}

int muster_lua_compile(struct muster_lua *lua, struct muster_bytes source, char error[256])
{
    struct compile job = {source, 0, error};
    assert(!lua->run);
    if (source.size > 0 && source.at[0] == (uint8_t)LUA_SIGNATURE[0]) {
        (void)snprintf(error, 256, "user_script: precompiled code is not accepted");
        return 0;
    }
    lua_sethook(lua->state, NULL, 0, 0);
    make_room(lua);
    if (lua_cpcall(lua->state, compile, &job)) {
        job.function = 0;
        (void)snprintf(error, 256, "not enough memory");
    }
    lua_settop(lua->state, 0);
    return job.function;
}

void muster_lua_drop(struct muster_lua *lua, int function)
{
    assert(!lua->run);
    luaL_unref(lua->state, LUA_REGISTRYINDEX, function);
}

static int make(lua_State *l)
{
    struct muster_lua *lua = muster_lua_of(l);
    muster_lua_sandbox(l);
    lua_pushvalue(l, -1);
    lua->globals = luaL_ref(l, LUA_REGISTRYINDEX);
    lua_pushliteral(l, "KEYS");
    lua_pushliteral(l, "ARGV");
    lua_pushcclosure(l, run_script, 3);
    lua->runner = luaL_ref(l, LUA_REGISTRYINDEX);
    lua_pushcfunction(l, handle_error);
    lua->handler = luaL_ref(l, LUA_REGISTRYINDEX);
    lua_pushcfunction(l, collect_all);
    lua->collector = luaL_ref(l, LUA_REGISTRYINDEX);
    return 0;
}

static bool give_room(struct muster_lua *lua, struct muster_arena *a, size_t reply, uint64_t steps)
{
    lua->reply = muster_arena_reserve(a, reply);
    lua->reply_size = reply;
    lua->steps_most = steps;
    return lua->reply;
}

/* Opening the library anew fills the table there is, with libc's random, too. */
static int add_math(lua_State *l)
{
    lua_pushcfunction(l, luaopen_math);
    lua_pushliteral(l, LUA_MATHLIBNAME);
    lua_call(l, 1, 1);
    muster_lua_add_random(l);
    return 0;
}

bool muster_lua_widen(struct muster_lua *lua, struct muster_arena *a, size_t reply, uint64_t steps)
{
    return give_room(lua, a, reply, steps) && lua_cpcall(lua->state, add_math, NULL) == 0;
}

struct muster_lua *muster_lua_create(struct muster_arena *a, size_t size)
{
    struct muster_lua *lua = muster_arena_take(a, sizeof(*lua));
    void *span = muster_arena_take(a, size);
    if (!lua || !span || !give_room(lua, a, REPLY_ROOM, STEPS_MOST))
        return NULL;
    lua->heap = muster_heap_format(span, size);
    lua->size = size;
    lua->state = lua_newstate(muster_lua_allocate, lua);
    if (!lua->state || lua_cpcall(lua->state, make, NULL))
        return NULL;
    lua_settop(lua->state, 0);
    return lua;
}
