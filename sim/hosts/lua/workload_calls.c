/* SPDX-License-Identifier: Apache-2.0 */
/* See workload_calls.h. */
#include "sim/hosts/lua/workload_calls.h"

#include "sim/history/lua_values.h"

/* Tables in the registry. */
#define QUEUED "queued operations"
#define OPEN   "open operations" /* those from invoke(), by process number */

static int push_registry_table(lua_State *l, const char *name)
{
    (void)luaL_findtable(l, LUA_REGISTRYINDEX, name, 0);
    return lua_gettop(l);
}

static int queue_operation(lua_State *l)
{
    const struct muster_bytes json = script_member_of(l)->in->data;
    const int queue = push_registry_table(l, QUEUED);
    lua_pushlstring(l, (const char *)json.at, json.size);
    lua_rawseti(l, queue, (int)lua_objlen(l, queue) + 1);
    return 0;
}

void script_hear_operation(struct script_member *m)
{
    for (const struct script_task *t = m->task; t < m->task + SCRIPT_TASKS_MAX; t++) {
        if (t->waits == SCRIPT_OPERATION) {
            script_tasks_hear(m);
            return;
        }
    }
    m->failed = !script_machine_call(&m->machine, queue_operation, NULL);
}

static int call_next(lua_State *l)
{
    const int queue = push_registry_table(l, QUEUED), count = (int)lua_objlen(l, queue);
    struct muster_bytes json;
    if (count == 0)
        return script_task_wait(l, SCRIPT_OPERATION, 0, MUSTER_NEVER);
    lua_rawgeti(l, queue, 1);
    for (int i = 1; i <= count; i++) {
        lua_rawgeti(l, queue, i + 1);
        lua_rawseti(l, queue, i);
    }
    json.at = (const uint8_t *)lua_tolstring(l, -1, &json.size);
    muster_lua_push_json(l, json);
    return 1;
}

static void set_field(lua_State *l, const char *name, int index)
{
    lua_pushvalue(l, index);
    lua_setfield(l, -2, name);
}

/* Report the table on top of the stack. The upvalue is its type. */
static void report(lua_State *l)
{
    set_field(l, "type", lua_upvalueindex(1));
    lua_pushvalue(l, -1);
    const struct muster_bytes json = muster_lua_to_json(l);
    struct muster_effect *e = script_effect(l, MUSTER_OUT_NOTE);
    e->note = MUSTER_NOTE_OP_REPORTED;
    script_effect_data(l, e, json.at, json.size);
    lua_pop(l, 1);
}

static int call_invoke(lua_State *l)
{
    luaL_checktype(l, 1, LUA_TSTRING);
    lua_settop(l, 3);
    const int open = push_registry_table(l, OPEN);
    const int process = (int)lua_objlen(l, open) + 1; /* always a free index */
    lua_pushinteger(l, process);
    lua_newtable(l);
    set_field(l, "f", 1);
    set_field(l, "value", 2);
    set_field(l, "key", 3);
    set_field(l, "process", open + 1);
    report(l);
    lua_pushvalue(l, -1);
    lua_rawseti(l, open, process);
    return 1;
}

static int call_complete(lua_State *l)
{
    enum { OP = 1, DETAIL, ID, PROCESS };
    const char *type = lua_tostring(l, lua_upvalueindex(1));
    luaL_checktype(l, OP, LUA_TTABLE);
    lua_settop(l, DETAIL);
    lua_getfield(l, OP, "id");
    lua_getfield(l, OP, "process");
    const int open = push_registry_table(l, OPEN), process = (int)lua_tointeger(l, PROCESS);
    lua_rawgeti(l, open, process);
    const bool is_own = lua_rawequal(l, -1, OP);
    if (!is_own && lua_isnil(l, ID))
        return script_fail(l, "workload.%s() needs an open operation from next() or invoke()",
                           type);
    if (is_own) {
        lua_pushnil(l);
        lua_rawseti(l, open, process);
    }
    lua_newtable(l);
    set_field(l, is_own ? "process" : "id", is_own ? PROCESS : ID);
    set_field(l, strcmp(type, "ok") == 0 ? "value" : "error", DETAIL);
    report(l);
    return 0;
}

void script_add_workload_calls(lua_State *l)
{
    static const char *const types[] = {"invoke", "ok", "fail", "info", NULL};
    lua_createtable(l, 0, 5);
    muster_lua_set_function(l, "next", call_next);
    for (const char *const *type = types; *type; type++) {
        lua_pushstring(l, *type);
        lua_pushcclosure(l, type == types ? call_invoke : call_complete, 1);
        lua_setfield(l, -2, *type);
    }
    lua_setfield(l, -2, "workload");
}
