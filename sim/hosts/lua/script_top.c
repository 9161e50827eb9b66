/* SPDX-License-Identifier: Apache-2.0 */
/* See script_top.h. */
#include "sim/hosts/lua/script_top.h"
#include "sim/hosts/lua/member.h"
#include "sim/hosts/lua/shared_invariants.h"
#include "sim/numbers.h"
#include "sim/world/world_inside.h"

#include <string.h>

/* A property only observes. Each function here has its name as upvalue. */
static void refuse_in_property(lua_State *l)
{
    if (script_machine_of(l)->checks)
        (void)script_fail(l, "%s() cannot be called inside a property, which only observes events",
                          lua_tostring(l, lua_upvalueindex(1)));
}

static int push_named(lua_State *l, const char *name, lua_CFunction f)
{
    lua_pushstring(l, name);
    lua_pushcclosure(l, f, 1);
    return 1;
}

static void set_named(lua_State *l, const char *name, lua_CFunction f)
{
    (void)push_named(l, name, f);
    lua_setfield(l, -2, name);
}

/* Whatever waits ends the top. */
static int stop(lua_State *l)
{
    refuse_in_property(l);
    return lua_yield(l, 0);
}

static int make_stop(lua_State *l)
{
    return push_named(l, "store", stop);
}

static int ignore(lua_State *l)
{
    refuse_in_property(l);
    return 0;
}

static int call_now(lua_State *l)
{
    const struct muster_world *w = script_machine_of(l)->checks;
    const uint64_t milliseconds = w ? muster_world_now(w) / MUSTER_MILLISECOND : 0;
    lua_pushnumber(l, (lua_Number)milliseconds);
    return 1;
}

static int call_wall(lua_State *l)
{
    refuse_in_property(l);
    return call_now(l);
}

static int call_print(lua_State *l)
{
    char text[SCRIPT_TEXT_MAX];
    struct muster_world *w = script_machine_of(l)->checks;
    if (!w || script_machine_of(l)->is_silent)
        return 0;
    lua_pushfstring(l, "%s:", muster_world_judging(w)->name);
    lua_insert(l, 1);
    const size_t size = script_print_text(l, text);
    script_property_print(w, text, size);
    return 0;
}

/* Append the name at argument 1 to a list of the registry, and leave the list on the stack. */
static void declare(lua_State *l, const char *list, const char *what)
{
    const char *name = luaL_checkstring(l, 1);
    size_t size = 0;
    refuse_in_property(l);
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
    return push_named(l, lua_tostring(l, 1), ignore);
}

/* A scenario names counters and muster's own numbers in the same place. */
static int declare_counter(lua_State *l)
{
    struct muster_number_type type;
    declare(l, SCRIPT_COUNTERS, "a counter");
    for (uint32_t i = 0; i < MUSTER_NUMBER_OWN; i++)
        if (muster_number_describe(i, NULL, &type) && strcmp(type.name, lua_tostring(l, 1)) == 0)
            return script_fail(l, "muster itself counts '%s'; take another name", type.name);
    return push_named(l, lua_tostring(l, 1), ignore);
}

static void keep_filters(lua_State *l)
{
    const int last = lua_gettop(l);
    lua_pushfstring(l, SCRIPT_FILTERS, luaL_checkstring(l, 1));
    lua_newtable(l);
    for (int i = 3; i <= last; i++) {
        luaL_checktype(l, i, LUA_TTABLE);
        lua_pushvalue(l, i);
        lua_rawseti(l, -2, i - 2);
    }
    lua_rawset(l, LUA_REGISTRYINDEX);
}

/* Whether the caller is code of the script itself, as opposed to a module. */
static bool is_own_code(lua_State *l)
{
    lua_Debug caller;
    if (!lua_getstack(l, 1, &caller) || !lua_getinfo(l, "S", &caller))
        return true;
    const struct muster_script_module *m = script_machine_of(l)->config->script->modules;
    while (m && strcmp(m->path, caller.source + strspn(caller.source, "@=")) != 0)
        m = m->next;
    return !m && strcmp(caller.what, "tail") != 0;
}

static int declare_property(lua_State *l)
{
    luaL_checktype(l, 2, LUA_TFUNCTION);
    if (!lua_isnoneornil(l, 3))
        keep_filters(l);
    declare(l, SCRIPT_PROPERTIES, "a property");
    lua_pushvalue(l, 1);
    lua_pushvalue(l, 2);
    lua_rawset(l, -3);
    lua_getfield(l, LUA_REGISTRYINDEX, SCRIPT_KINDS);
    lua_pushfstring(l, "%s%s", lua_tostring(l, lua_upvalueindex(1)),
                    is_own_code(l) ? "" : SCRIPT_OF_MODULE);
    lua_rawseti(l, -2, (int)lua_objlen(l, -2) + 1);
    return 0;
}

static int declare_invariant(lua_State *l)
{
    if (lua_gettop(l) != 1)
        return script_fail(l, "invariant() takes only a name; always() also takes a function");
    (void)script_invariant_push(l);
    (void)declare_property(l);
    lua_settop(l, 2);
    return 1;
}

static void add_disk(lua_State *l)
{
    lua_newtable(l);
    set_named(l, "read", stop);
    set_named(l, "write", stop);
    set_named(l, "sync", stop);
    lua_setfield(l, -2, "disk");
}

static int make_operation(lua_State *l)
{
    refuse_in_property(l);
    lua_settop(l, 3);
    lua_newtable(l);
    lua_insert(l, 1);
    lua_setfield(l, 1, "key");
    lua_setfield(l, 1, "value");
    lua_setfield(l, 1, "f");
    return 1;
}

static void add_workload(lua_State *l)
{
    lua_newtable(l);
    set_named(l, "next", stop);
    set_named(l, "invoke", make_operation);
    set_named(l, "ok", ignore);
    set_named(l, "fail", ignore);
    set_named(l, "info", ignore);
    lua_setfield(l, -2, "workload");
}

static void add_calls(lua_State *l)
{
    static const char *const waiting[] = {"sleep", "redis", "receive", "act", NULL};
    static const char *const silent[] = {"task", "leading", SCRIPT_PARK, "send", NULL};
    for (const char *const *name = waiting; *name; name++)
        set_named(l, *name, stop);
    for (const char *const *name = silent; *name; name++)
        set_named(l, *name, ignore);
    set_named(l, "now", call_now);
    set_named(l, "wall", call_wall);
    set_named(l, "store", make_stop);
    set_named(l, "event", declare_event);
    set_named(l, "counter", declare_counter);
    set_named(l, "always", declare_property);
    set_named(l, "eventually", declare_property);
    set_named(l, "recovers_when", declare_property);
    set_named(l, "sometimes", declare_property);
    set_named(l, "invariant", declare_invariant);
    set_named(l, "remark", script_call_remark);
    set_named(l, "print", call_print);
    add_disk(l);
    add_workload(l);
    lua_newtable(l);
    lua_setfield(l, LUA_REGISTRYINDEX, SCRIPT_EVENTS);
    lua_newtable(l);
    lua_setfield(l, LUA_REGISTRYINDEX, SCRIPT_COUNTERS);
    lua_newtable(l);
    lua_setfield(l, LUA_REGISTRYINDEX, SCRIPT_PROPERTIES);
    lua_newtable(l);
    lua_setfield(l, LUA_REGISTRYINDEX, SCRIPT_KINDS);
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
