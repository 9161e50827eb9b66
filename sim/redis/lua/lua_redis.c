/* SPDX-License-Identifier: Apache-2.0 */
/* The table `redis` of scripts. */
#include "sim/redis/lua/lua_state.h"
#include "sim/redis/unsupported.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

enum { REPL_REPLICA = 2, REPL_ALL = 3 };

/* An error as Redis hands it to scripts: with a code in front, without line breaks at its ends. */
static void push_error(lua_State *l, const char *text)
{
    const char *end = text + strlen(text);
    lua_newtable(l);
    lua_pushliteral(l, "err");
    const char *blank = text[0] == '-' ? strchr(text, ' ') : NULL;
    if (blank)
        lua_pushlstring(l, text + 1, (size_t)(blank - text - 1));
    else
        lua_pushliteral(l, "ERR");
    text = blank ? blank + 1 : text[0] == '-' ? text + 1 : text;
    while (*text == '\r' || *text == '\n')
        text++;
    while (end > text && (end[-1] == '\r' || end[-1] == '\n'))
        end--;
    lua_pushliteral(l, " ");
    lua_pushlstring(l, text, (size_t)(end - text));
    lua_concat(l, 3);
    lua_rawset(l, -3);
}

static int fail(lua_State *l, const char *text)
{
    push_error(l, text);
    return lua_error(l);
}

/* --- redis.call, redis.pcall --- */

/* Arguments as strings: numbers are formatted in place, as "%.17g" would. */
static const char *read_arguments(lua_State *l, struct muster_bytes *argv, uint32_t argc,
                                  uint32_t most)
{
    if (argc == 0)
        return "ERR Please specify at least one argument for this redis lib call";
    if (argc > most) {
        muster_lua_of(l)->run->call->r->limit_reached =
            "got more than 4096 arguments from a script";
        return "ERR too many arguments";
    }
    for (uint32_t i = 0; i < argc; i++) {
        int at = (int)i + 1;
        int type = lua_type(l, at);
        if (type == LUA_TNUMBER) {
            char text[40];
            int used = snprintf(text, sizeof(text), "%.17g", lua_tonumber(l, at));
            lua_pushlstring(l, text, (size_t)used);
            lua_replace(l, at);
        } else if (type != LUA_TSTRING) {
            return "ERR Lua redis lib command arguments must be strings or integers";
        }
        argv[i].at = (const uint8_t *)lua_tolstring(l, at, &argv[i].size);
    }
    return NULL;
}

static const char *not_callable(const struct muster_call *c, const struct muster_lua_run *run)
{
    if (!c->command || muster_command_is_vague(c->command, c->argc))
        return muster_is_unsupported(c)
                   ? "ERR Unknown Redis command called from script" MUSTER_UNSUPPORTED
                   : "ERR Unknown Redis command called from script";
    if (!muster_command_arity(c->command, c->argc))
        return "ERR Wrong number of args calling Redis command from script";
    if (c->command->flags & MUSTER_COMMAND_NOSCRIPT)
        return "ERR This Redis command is not allowed from script";
    if (run->reads_only && c->command->flags & MUSTER_COMMAND_WRITE)
        return "ERR Write commands are not allowed from read-only scripts.";
    return muster_refusal_in_script(c, run->has_written);
}

/* Execute; leaves the result on the stack. True when it is an error. */
static bool call(lua_State *l)
{
    const struct muster_lua *lua = muster_lua_of(l);
    struct muster_lua_run *run = lua->run;
    assert(run);
    struct muster_call c = *run->call;
    struct muster_bytes *argv = c.r->argv[2];
    struct muster_flat_writer reply = muster_flat_writer_in(lua->reply, lua->reply_size);
    c.argv = argv;
    c.argc = (uint32_t)lua_gettop(l);
    c.protocol = run->protocol;
    c.stream = run->replicates ? c.stream : NULL;
    c.may_wait = false;
    c.scripted = true;
    c.reply = &reply;
    const char *error = read_arguments(l, argv, c.argc, c.r->limits.arguments);
    if (!error) {
        c.command = muster_command_find(argv, c.argc);
        const char *refusal = not_callable(&c, run);
        if (refusal) {
            muster_reply_error(&c, refusal);
        } else {
            run->has_written |= (c.command->flags & MUSTER_COMMAND_WRITE) != 0;
            muster_call_run(&c);
        }
        if (reply.full)
            c.r->limit_reached = "has a reply of more than 64 KiB for a script";
        error = reply.full ? "ERR reply exceeds the room of a script" : NULL;
    }
    if (error) {
        muster_lua_push_tagged(l, "err", error, strlen(error));
        return true;
    }
    muster_lua_push_reply(l, muster_flat_written(&reply));
    return lua->reply[0] == MUSTER_FLAT_ERROR;
}

static int redis_call(lua_State *l)
{
    return call(l) ? lua_error(l) : 1;
}

static int redis_pcall(lua_State *l)
{
    (void)call(l);
    return 1;
}

/* --- the rest --- */

static int error_reply(lua_State *l)
{
    if (lua_gettop(l) != 1 || lua_type(l, 1) != LUA_TSTRING) {
        push_error(l, "wrong number or type of arguments");
        return 1;
    }
    const char *text = lua_tostring(l, 1);
    if (text[0] != '-') {
        lua_pushliteral(l, "-");
        lua_insert(l, 1);
        lua_concat(l, 2);
        text = lua_tostring(l, 1);
    }
    push_error(l, text);
    return 1;
}

static int status_reply(lua_State *l)
{
    size_t size;
    if (lua_gettop(l) != 1 || lua_type(l, 1) != LUA_TSTRING) {
        push_error(l, "wrong number or type of arguments");
        return 1;
    }
    const char *text = lua_tolstring(l, 1, &size);
    muster_lua_push_tagged(l, "ok", text, size);
    return 1;
}

static int sha1hex(lua_State *l)
{
    char hex[40];
    size_t size = 0;
    if (lua_gettop(l) != 1)
        return fail(l, "wrong number of arguments");
    const char *text = lua_tolstring(l, 1, &size);
    muster_sha1_hex((struct muster_bytes){(const uint8_t *)text, size}, hex);
    lua_pushlstring(l, hex, 40);
    return 1;
}

/* Logging goes nowhere; effects are always what is replicated. */
static int redis_log(lua_State *l)
{
    if (lua_gettop(l) < 2)
        return fail(l, "redis.log() requires two arguments or more.");
    if (!lua_isnumber(l, 1))
        return fail(l, "First argument must be a number (log level).");
    if (lua_tonumber(l, 1) < 0 || lua_tonumber(l, 1) >= 4)
        return fail(l, "Invalid debug level.");
    return 0;
}

static int replicate_commands(lua_State *l)
{
    lua_pushboolean(l, 1);
    return 1;
}

/* What a script's commands change goes to replicas, or not. */
static int set_repl(lua_State *l)
{
    if (lua_gettop(l) != 1)
        return fail(l, "redis.set_repl() requires two arguments.");
    lua_Integer to = lua_tointeger(l, 1);
    if (to & ~REPL_ALL)
        return fail(l, "Invalid replication flags. Use REPL_AOF, REPL_REPLICA, REPL_ALL or "
                       "REPL_NONE.");
    muster_lua_of(l)->run->replicates = to & REPL_REPLICA;
    return 0;
}

static int setresp(lua_State *l)
{
    if (lua_gettop(l) != 1)
        return fail(l, "redis.setresp() requires one argument.");
    lua_Integer version = lua_tointeger(l, 1);
    if (version != 2 && version != 3)
        return fail(l, "RESP version must be 2 or 3.");
    muster_lua_of(l)->run->protocol = version == 3 ? 3 : 0;
    return 0;
}

/* There are no users with fewer rights, so only commands that do not exist are refused. */
static int acl_check_cmd(lua_State *l)
{
    struct muster_call *c = muster_lua_of(l)->run->call;
    struct muster_bytes *argv = c->r->argv[2];
    uint32_t argc = (uint32_t)lua_gettop(l);
    const char *error = read_arguments(l, argv, argc, c->r->limits.arguments);
    if (error) {
        muster_lua_push_tagged(l, "err", error, strlen(error));
        return lua_error(l);
    }
    if (!muster_command_find(argv, argc))
        return fail(l, "Invalid command passed to redis.acl_check_cmd()");
    lua_pushboolean(l, 1);
    return 1;
}

/* There is no debugger. */
static int breakpoint(lua_State *l)
{
    lua_pushboolean(l, 0);
    return 1;
}

static int debug(lua_State *)
{
    return 0;
}

void muster_lua_push_redis(lua_State *l)
{
    static const luaL_Reg functions[] = {
        {"call", redis_call},
        {"pcall", redis_pcall},
        {"error_reply", error_reply},
        {"status_reply", status_reply},
        {"sha1hex", sha1hex},
        {"log", redis_log},
        {"replicate_commands", replicate_commands},
        {"acl_check_cmd", acl_check_cmd},
        {"set_repl", set_repl},
        {"setresp", setresp},
        {"breakpoint", breakpoint},
        {"debug", debug},
        {NULL, NULL},
    };
    static const struct {
        const char *name;
        int value;
    } numbers[] = {
        {"LOG_DEBUG", 0},
        {"LOG_VERBOSE", 1},
        {"LOG_NOTICE", 2},
        {"LOG_WARNING", 3},
        {"REPL_NONE", 0},
        {"REPL_AOF", 1},
        {"REPL_SLAVE", REPL_REPLICA},
        {"REPL_REPLICA", REPL_REPLICA},
        {"REPL_ALL", REPL_ALL},
        {"REDIS_VERSION_NUM", 0x0007000f},
    };
    lua_newtable(l);
    for (const luaL_Reg *f = functions; f->name; f++) {
        lua_pushcfunction(l, f->func);
        lua_setfield(l, -2, f->name);
    }
    for (size_t i = 0; i < sizeof(numbers) / sizeof(numbers[0]); i++) {
        lua_pushinteger(l, numbers[i].value);
        lua_setfield(l, -2, numbers[i].name);
    }
    lua_pushliteral(l, "7.0.15");
    lua_setfield(l, -2, "REDIS_VERSION");
}
