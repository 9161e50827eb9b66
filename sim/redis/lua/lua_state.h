/* SPDX-License-Identifier: Apache-2.0 */
/* One mechanism with lua.h: the state and functions that the files of the Lua side share. */
#ifndef MUSTER_SIM_REDIS_LUA_LUA_STATE_H
#define MUSTER_SIM_REDIS_LUA_LUA_STATE_H

#include "sim/lua/lua_base.h"
#include "sim/memory/heap.h"
#include "sim/redis/call.h"

#include <lua.h>

#include <lauxlib.h>
#include <lualib.h>

#define MUSTER_LUA_READONLY "Attempt to modify a readonly table"

struct muster_lua_run { /* one script under way; lives on the C stack */
    struct muster_call *call;
    const char *sha; /* 40 digits */
    struct muster_lua_code code;
    uint32_t keys;
    bool has_written; /* it has called a command that may write */
    bool reads_only;
    uint8_t protocol; /* 3: redis.call answers as RESP3 does */
    bool replicates;  /* what redis.call changes */
    char error[512];
    char source[64];
    int line;
};

#define MUSTER_LUA_KEPT 16 /* strings in a kept table */

/* The table KEYS or ARGV that plain scripts share, and a copy of what it holds. */
struct muster_lua_kept {
    int table; /* registry */
    uint32_t count;
    struct muster_bytes string[MUSTER_LUA_KEPT]; /* Lua's own bytes, which the table keeps alive */
};

struct muster_lua {
    struct muster_lua_memory memory; /* first, for muster_lua_of */
    lua_State *state;
    struct muster_lua_run
        *run; /* null between scripts, so that a snapshot holds no stack address */
    uint64_t random;
    uint64_t steps;
    uint64_t steps_most; /* VM instructions of one script */
    int globals;         /* registry: the table behind the read-only one that scripts see */
    int libraries;       /* registry: redis, string and math without their read-only views */
    int runner;          /* registry: the protected function that runs a script */
    int handler;         /* registry: the error handler */
    uint8_t *reply;      /* room for what redis.call hands to a script */
    size_t reply_size;
    struct muster_lua_kept keys, argv;
    bool has_global_arguments; /* the globals KEYS and ARGV are tables */
};

static inline struct muster_lua *muster_lua_of(lua_State *l)
{
    void *self;
    (void)lua_getallocf(l, &self);
    return self;
}

/* Fill a new state with the libraries that scripts may use. Raises Lua errors. */
void muster_lua_sandbox(lua_State *l);

/* lua_bytecode.c: both examine the Lua function on top of the stack. */
/* False if it certainly assigns no global variable. */
bool muster_lua_may_assign_globals(lua_State *l);
/* True if it is the maker of a plain script. */
bool muster_lua_makes_plain(lua_State *l);

/* Replace a maker, KEYS and ARGV on top of the stack by the script's function. */
void muster_lua_make_plain(lua_State *l);

/* lua_arguments.c */
/* Create the kept tables. */
void muster_lua_open_arguments(lua_State *l);
/* Push the function of the script under way, with its KEYS and ARGV in place. */
void muster_lua_push_script(lua_State *l, struct muster_lua *lua);

/* Give the table on top of the stack random and randomseed. */
void muster_lua_add_random(lua_State *l);
/* redis.call and its kind, as a table on the stack. */
void muster_lua_push_redis(lua_State *l);
/* Reply the value on top of the stack. Allocates nothing that Lua could refuse but short keys. */
void muster_lua_reply(lua_State *l, struct muster_call *c);
/* Push a reply as redis.call returns it. */
void muster_lua_push_reply(lua_State *l, struct muster_bytes flat);
/* Push a table with one text field: {err=…} or {ok=…}. */
void muster_lua_push_tagged(lua_State *l, const char *tag, const char *text, size_t size);

#endif
