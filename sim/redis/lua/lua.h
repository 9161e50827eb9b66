/* SPDX-License-Identifier: Apache-2.0 */
/* The Lua state of a world: compiling scripts and running them on behalf of a server. */
#ifndef MUSTER_SIM_REDIS_LUA_LUA_H
#define MUSTER_SIM_REDIS_LUA_LUA_H

#include "core/types.h"

struct muster_call;
struct muster_lua;
struct muster_redis_script;

/* A compiled script: numbers in the registry of Lua. A plain script (lua_compile.c) has two. */
struct muster_lua_code {
    int function; /* 0: there is no script */
    int maker;    /* of a plain script: makes its function for other tables KEYS and ARGV */
};

/* Compile. Without a function in the result, `error` has the reason. */
struct muster_lua_code muster_lua_compile(struct muster_lua *lua, struct muster_bytes source,
                                          char error[256]);
void muster_lua_drop(struct muster_lua *lua, struct muster_lua_code code);
/* Run with KEYS = the first `keys` arguments after argv[2], ARGV = the rest; replies. */
void muster_lua_run(struct muster_lua *lua, const struct muster_redis_script *s, bool reads_only,
                    uint32_t keys, struct muster_call *c);

#endif
