/* SPDX-License-Identifier: Apache-2.0 */
/* See script_top.h. */
#include "sim/hosts/lua/script_top.h"
#include "sim/numbers.h"

#include <string.h>

/* Whatever waits ends the top. */
static int stop(lua_State *l)
{
    return lua_yield(l, 0);
}

static int make_stop(lua_State *l)
{
    lua_pushcfunction(l, stop);
    return 1;
}

static int ignore(lua_State *l)
{
    (void)l;
    return 0;
}

static int zero(lua_State *l)
{
    lua_pushinteger(l, 0);
    return 1;
}

/* Append the name at argument 1 to a list of the registry, and leave the list on the stack. */
static void declare(lua_State *l, const char *list, const char *what)
{
    const char *name = luaL_checkstring(l, 1);
    size_t size = 0;
    for (const char *c = name; *c; c++, size++)
        if (!(*c == '_' || (*c >= 'a' && *c <= 'z') || (size > 0 && *c >= '0' && *c <= '9')))
            size = 64;
    if (size == 0 || size >= 64)
        (void)script_fail(l, "'%.40s' is no name of %s: small letters, digits and '_'", name, what);
    lua_getfield(l, LUA_REGISTRYINDEX, list);
    int count = (int)lua_objlen(l, -1);
    for (int i = 1; i <= count; i++) {
        lua_rawgeti(l, -1, i);
        if (lua_rawequal(l, -1, 1))
            (void)script_fail(l, "%s '%s' is declared twice", what, name);
        lua_pop(l, 1);
    }
    lua_pushvalue(l, 1);
    lua_rawseti(l, -2, count + 1);
}

static int declare_event(lua_State *l)
{
    declare(l, SCRIPT_EVENTS, "an event");
    lua_pushcfunction(l, ignore);
    return 1;
}

/* A scenario names counters and muster's own numbers in the same place. */
static int declare_counter(lua_State *l)
{
    struct muster_number_type type;
    declare(l, SCRIPT_COUNTERS, "a counter");
    for (uint32_t i = 0; i < MUSTER_NUMBER_OWN; i++)
        if (muster_number_describe(i, NULL, &type) && strcmp(type.name, lua_tostring(l, 1)) == 0)
            return script_fail(l, "muster itself counts '%s'; take another name", type.name);
    lua_pushcfunction(l, ignore);
    return 1;
}

static int declare_property(lua_State *l)
{
    luaL_checktype(l, 2, LUA_TFUNCTION);
    declare(l, SCRIPT_PROPERTIES, "a property");
    lua_pushvalue(l, 1);
    lua_pushvalue(l, 2);
    lua_rawset(l, -3);
    return 0;
}

static void add_disk(lua_State *l)
{
    lua_newtable(l);
    muster_lua_set_function(l, "read", stop);
    muster_lua_set_function(l, "write", stop);
    muster_lua_set_function(l, "sync", stop);
    lua_setfield(l, -2, "disk");
}

static void add_calls(lua_State *l)
{
    static const char *const waiting[] = {"sleep", "redis", "receive", "act", NULL};
    static const char *const silent[] = {"task", "leading", "print", "send", NULL};
    for (const char *const *name = waiting; *name; name++)
        muster_lua_set_function(l, *name, stop);
    for (const char *const *name = silent; *name; name++)
        muster_lua_set_function(l, *name, ignore);
    muster_lua_set_function(l, "now", zero);
    muster_lua_set_function(l, "wall", zero);
    muster_lua_set_function(l, "store", make_stop);
    muster_lua_set_function(l, "event", declare_event);
    muster_lua_set_function(l, "counter", declare_counter);
    muster_lua_set_function(l, "always", declare_property);
    add_disk(l);
    lua_newtable(l);
    lua_setfield(l, LUA_REGISTRYINDEX, SCRIPT_EVENTS);
    lua_newtable(l);
    lua_setfield(l, LUA_REGISTRYINDEX, SCRIPT_COUNTERS);
    lua_newtable(l);
    lua_setfield(l, LUA_REGISTRYINDEX, SCRIPT_PROPERTIES);
}

bool script_top_open(struct script_machine *m, const struct muster_script_config *config,
                     const struct muster_place *place, void *memory)
{
    const struct script_machine_use use = {config, place, 0, add_calls};
    return script_machine_open(m, &use, memory);
}

static int run(lua_State *l)
{
    lua_State *thread = lua_newthread(l);
    script_machine_push(l);
    lua_xmove(l, thread, 1);
    int status = lua_resume(thread, 0);
    if (status <= LUA_YIELD)
        return 0;
    script_machine_failed(script_machine_of(l), thread, status);
    *(bool *)lua_touserdata(l, 1) = true;
    return 0;
}

bool script_top_run(struct script_machine *m)
{
    bool failed = false;
    return script_machine_call(m, run, &failed) && !failed;
}
