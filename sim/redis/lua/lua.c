/* SPDX-License-Identifier: Apache-2.0 */
/* The Lua state, made once in a span of the arena. It runs each script inside a protected call, so
 * that memory that runs out is an error reply and not an end. */
#include "sim/redis/lua/lua_state.h"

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
static void count_steps(lua_State *l, lua_Debug *)
{
    struct muster_lua *lua = muster_lua_of(l);
    lua->steps += STEPS_SLICE;
    if (lua->steps < lua->steps_most)
        return;
    if (lua->run)
        lua->run->call->r->limit_reached = "runs a script for more than 20 million instructions";
    lua_sethook(l, count_steps, LUA_MASKCOUNT, 1);
    lua_sethook(lua->state, count_steps, LUA_MASKCOUNT, 1);
    (void)hook_error(l);
}

/* The error value's text, with Redis's code in front of what has none, and the place. */
static int handle_error(lua_State *l)
{
    struct muster_lua_run *run = muster_lua_of(l)->run;
    lua_Debug at = {.source = "?"};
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

/* KEYS and ARGV, the function, its result as the reply. Called protected: the script may fail, and
 * all of it may run out of memory. */
static int run_script(lua_State *l)
{
    struct muster_lua *lua = muster_lua_of(l);
    muster_lua_push_script(l, lua);
    lua->steps = 0; /* those of a maker do not count */
    lua_sethook(l, count_steps, LUA_MASKCOUNT, STEPS_SLICE);
    lua_call(l, 0, 1);
    muster_lua_reply(l, lua->run->call);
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
    run.code = s->code;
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

static int make(lua_State *l)
{
    struct muster_lua *lua = muster_lua_of(l);
    muster_lua_sandbox(l);
    lua->globals = luaL_ref(l, LUA_REGISTRYINDEX);
    muster_lua_open_arguments(l);
    lua_pushcfunction(l, run_script);
    lua->runner = luaL_ref(l, LUA_REGISTRYINDEX);
    lua_pushcfunction(l, handle_error);
    lua->handler = luaL_ref(l, LUA_REGISTRYINDEX);
    return 0;
}

bool muster_lua_widen(struct muster_lua *lua, struct muster_arena *a, size_t reply, uint64_t steps)
{
    lua->reply = muster_arena_reserve(a, reply);
    lua->reply_size = reply;
    lua->steps_most = steps;
    return lua->reply;
}

struct muster_lua *muster_lua_create(struct muster_arena *a, size_t size)
{
    struct muster_lua *lua = muster_arena_take(a, sizeof(*lua));
    void *span = muster_arena_take(a, size);
    if (!lua || !span || !muster_lua_widen(lua, a, REPLY_ROOM, STEPS_MOST))
        return NULL;
    lua->state = muster_lua_new_state(&lua->memory, span, size, NULL);
    if (!lua->state || lua_cpcall(lua->state, make, NULL))
        return NULL;
    lua_settop(lua->state, 0);
    return lua;
}
