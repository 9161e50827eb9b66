/* SPDX-License-Identifier: Apache-2.0 */
/* What a script calls for time, tasks, leadership and events. */
#include "sim/hosts/lua/event_arguments.h"
#include "sim/hosts/lua/member.h"
#include "sim/hosts/lua/shared_invariants.h"
#include "sim/hosts/lua/value_text.h"

#include <assert.h>
#include <string.h>

#define SLEEP_MS 315360000000 /* ten years: more than any run */

struct muster_effect *script_effect(lua_State *l, uint16_t kind)
{
    struct script_member *m = script_member_of(l);
    if (m->out->count == MUSTER_EFFECTS_MAX - 1) /* the last one is kept for a failure */
        (void)script_fail(script_at_limit(l, SCRIPT_YIELD), "more than %d calls without waiting",
                          MUSTER_EFFECTS_MAX - 1);
    return muster_effects_add(m->out, kind);
}

const uint8_t *script_room_add(lua_State *l, const void *data, size_t size)
{
    struct muster_effects *out = script_member_of(l)->out;
    if (size > MUSTER_EFFECTS_ROOM - sizeof(((struct script_machine *)0)->error) - out->used)
        (void)script_fail(script_at_limit(l, SCRIPT_YIELD), "more than %d KiB without waiting",
                          MUSTER_EFFECTS_ROOM / 1024);
    out->used += (uint32_t)size;
    return memcpy(out->room + out->used - size, data, size);
}

void script_effect_data(lua_State *l, struct muster_effect *e, const void *data, size_t size)
{
    struct muster_effects *out = script_member_of(l)->out;
    assert(e == &out->at[out->count - 1]);
    out->count--; /* an error must not leave the effect without its data */
    e->data = (struct muster_bytes){script_room_add(l, data, size), size};
    out->count++;
}

/* ---- time ---- */

muster_dur script_length(lua_State *l, int argument, const char *function)
{
    lua_Number ms = lua_tonumber(l, argument);
    if (!lua_isnumber(l, argument) || !(ms >= 0 && ms <= (lua_Number)SLEEP_MS))
        (void)script_fail(l, "%s() takes a length in milliseconds", function);
    return (muster_dur)(ms * (lua_Number)MUSTER_MILLISECOND);
}

uint64_t script_token(lua_State *l, int argument, uint64_t otherwise)
{
    lua_Number token = luaL_optnumber(l, argument, (lua_Number)otherwise);
    if (!(token >= 0 && token <= (lua_Number)MUSTER_INTEGER_MAX))
        (void)script_fail(l, "a fencing token is a whole number from 0 on");
    return (uint64_t)token;
}

static int call_sleep(lua_State *l)
{
    muster_dur length = script_length(l, 1, "sleep");
    muster_time now = script_member_of(l)->in->now;
    return script_task_wait(l, SCRIPT_TIME, 0, muster_time_add(now, length));
}

static int call_now(lua_State *l)
{
    const uint64_t milliseconds = script_member_of(l)->in->now / MUSTER_MILLISECOND;
    lua_pushnumber(l, (lua_Number)milliseconds);
    return 1;
}

static int call_wall(lua_State *l)
{
    lua_pushnumber(l, (lua_Number)script_member_of(l)->in->wall);
    return 1;
}

static int call_task(lua_State *l)
{
    if (!lua_isfunction(l, 1))
        return script_fail(l, "task() takes a function, and its arguments");
    script_task_start(l);
    return 0;
}

/* End the task, but keep its coroutine. */
static int call_park(lua_State *l)
{
    return script_task_wait(l, SCRIPT_FREE, 0, MUSTER_NEVER);
}

/* ---- leadership ---- */

/* The token is the epoch; 0: it has none. It leads until it says otherwise, so `until` stays 0. */
static int call_leading(lua_State *l)
{
    struct script_member *m = script_member_of(l);
    bool leads = lua_toboolean(l, 1), led = m->leads;
    m->leads = leads;
    if (leads)
        m->token = script_token(l, 2, 0);
    else if (!led)
        return 0;
    struct muster_effect *e = script_effect(l, MUSTER_OUT_NOTE);
    e->note = leads ? MUSTER_NOTE_LEADER_ELECTED : MUSTER_NOTE_LEADER_LOST;
    e->arg[0] = m->token;
    e->arg[2] = leads ? 0 : MUSTER_LOST_GAVE_UP;
    return 0;
}

/* ---- events ---- */

/* Push a value as a string. A table shows as much of its contents as fits in `size` bytes. */
static void push_printed(lua_State *l, int index, size_t size)
{
    char room[SCRIPT_TEXT_MAX];
    if (!lua_istable(l, index)) {
        lua_getglobal(l, "tostring");
        lua_pushvalue(l, index);
        lua_call(l, 1, 1);
    } else if (!luaL_callmeta(l, index, "__tostring")) {
        luaL_checkstack(l, SCRIPT_VALUE_SLOTS, "table");
        lua_pushvalue(l, index);
        lua_pushstring(l, script_value_show(l, room, size < 8 ? 8 : size));
        lua_remove(l, -2);
    }
}

size_t script_print_text(lua_State *l, char text[SCRIPT_TEXT_MAX])
{
    size_t used = 0, others = 0, tables = 0;
    for (int i = 1; i <= lua_gettop(l); i++) {
        tables += lua_istable(l, i);
        others += lua_type(l, i) == LUA_TSTRING ? lua_objlen(l, i) + 1 : LUAI_MAXNUMBER2STR;
    }
    const size_t share =
        tables > 0 && others < SCRIPT_TEXT_MAX ? (SCRIPT_TEXT_MAX - others) / tables : 0;
    for (int i = 1; i <= lua_gettop(l); i++) {
        size_t size;
        push_printed(l, i, share);
        const char *word = luaL_checklstring(l, -1, &size);
        if (size + 1 > SCRIPT_TEXT_MAX - used)
            (void)script_fail(script_at_limit(l, SCRIPT_FIXED), "more than %d bytes of text",
                              SCRIPT_TEXT_MAX - 1);
        if (used > 0)
            text[used++] = ' ';
        memcpy(text + used, word, size);
        used += size;
        lua_pop(l, 1);
    }
    return used;
}

/* A note with all arguments. */
static void add_note(lua_State *l, uint16_t note)
{
    char text[SCRIPT_TEXT_MAX];
    const size_t used = script_print_text(l, text);
    const struct muster_bytes data = {script_room_add(l, text, used), used};
    if (note >= MUSTER_SCRIPT_EVENT && script_member_of(l)->config->script->property[0])
        script_arguments_write(l);
    struct muster_effect *e = script_effect(l, MUSTER_OUT_NOTE);
    e->note = note;
    e->data = data;
}

static int call_print(lua_State *l)
{
    add_note(l, MUSTER_SCRIPT_PRINTED);
    return 0;
}

static int say_event(lua_State *l)
{
    add_note(l, (uint16_t)lua_tointeger(l, lua_upvalueindex(1)));
    return 0;
}

/* event "granted": a function that says so. */
static int call_event(lua_State *l)
{
    const char *name = luaL_checkstring(l, 1);
    const char *const *known = script_member_of(l)->config->script->process.note_names;
    for (uint16_t i = MUSTER_SCRIPT_EVENT - MUSTER_NOTE_CUSTOM; known[i]; i++) {
        if (strcmp(known[i], name) != 0)
            continue;
        lua_pushinteger(l, MUSTER_NOTE_CUSTOM + i);
        lua_pushcclosure(l, say_event, 1);
        return 1;
    }
    return script_fail(l, "event \"%.40s\" must be declared before the script first waits", name);
}

/* Without an argument it counts one more. */
static int say_count(lua_State *l)
{
    lua_Number amount = luaL_optnumber(l, 1, 1);
    if (!(amount >= 0 && amount <= (lua_Number)MUSTER_INTEGER_MAX) ||
        amount != (lua_Number)(uint64_t)amount)
        return script_fail(l, "a counter takes a whole number from 0 on");
    size_t size;
    const char *name = lua_tolstring(l, lua_upvalueindex(2), &size);
    struct muster_effect *e = script_effect(l, MUSTER_OUT_NOTE);
    e->note = MUSTER_NOTE_COUNTED;
    e->arg[0] = (uint64_t)lua_tointeger(l, lua_upvalueindex(1));
    e->arg[1] = (uint64_t)amount;
    script_effect_data(l, e, name, size);
    return 0;
}

/* counter "retries": a function that counts. */
static int call_counter(lua_State *l)
{
    const char *name = luaL_checkstring(l, 1);
    const char *const *known = script_member_of(l)->config->script->process.counter_names;
    for (int i = 0; known[i]; i++) {
        if (strcmp(known[i], name) != 0)
            continue;
        lua_pushinteger(l, i);
        lua_pushvalue(l, 1);
        lua_pushcclosure(l, say_count, 2);
        return 1;
    }
    return script_fail(l, "counter \"%.40s\" must be declared before the script first waits", name);
}

/* Properties are checked in script_properties.c, but only those that the loader has seen. */
static int call_property(lua_State *l)
{
    const struct muster_lua_script *s = script_member_of(l)->config->script;
    const char *name = luaL_checkstring(l, 1);
    luaL_checktype(l, 2, LUA_TFUNCTION);
    for (size_t i = 0; s->property[i]; i++) {
        if (strcmp(s->property[i]->name, name) != 0)
            continue;
        if (s->property_line[i] != script_function_line(l, 2))
            return script_fail(l, "property \"%s\" is already declared in line %d", name,
                               s->property_line[i]);
        return 0;
    }
    return script_fail(l,
                       "property \"%.40s\" must be declared on every node, outside of tasks, "
                       "before the script first waits",
                       name);
}

static int call_invariant(lua_State *l)
{
    lua_settop(l, 1);
    (void)script_invariant_push(l);
    (void)call_property(l);
    return 1;
}

void script_add_basic_calls(lua_State *l)
{
    muster_lua_set_function(l, "sleep", call_sleep);
    muster_lua_set_function(l, "now", call_now);
    muster_lua_set_function(l, "wall", call_wall);
    muster_lua_set_function(l, "task", call_task);
    muster_lua_set_function(l, "leading", call_leading);
    muster_lua_set_function(l, "print", call_print);
    muster_lua_set_function(l, "event", call_event);
    muster_lua_set_function(l, "counter", call_counter);
    muster_lua_set_function(l, "always", call_property);
    muster_lua_set_function(l, "eventually", call_property);
    muster_lua_set_function(l, "recovers_when", call_property);
    muster_lua_set_function(l, "sometimes", call_property);
    muster_lua_set_function(l, "invariant", call_invariant);
    muster_lua_set_function(l, "remark", script_call_remark);
    muster_lua_set_function(l, SCRIPT_PARK, call_park);
}
