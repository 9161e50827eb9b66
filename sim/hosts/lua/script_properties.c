/* SPDX-License-Identifier: Apache-2.0 */
/* Judging what a script declares. Each property has a Lua state of its own, in which the top of the
 * script has run; its function is called for every record. */
#include "sim/hosts/lua/script_properties.h"
#include "sim/hosts/lua/event_table.h"
#include "sim/hosts/lua/member.h"
#include "sim/hosts/lua/script_top.h"
#include "sim/world/limit_reached.h"
#include "sim/world/mistakes.h"

#include <stdio.h>
#include <string.h>

#define NOTE(note) (uint16_t)(MUSTER_EVENT_NOTE + (note))

struct judge {
    struct script_machine machine; /* first */
    struct muster_world *w;
    int function;  /* registry */
    uint32_t line; /* where the function is defined */
    bool answered; /* it has returned something other than nil */
    _Alignas(16) uint8_t memory[];
};

/* One call of a property's function. */
struct question {
    const struct muster_record *r; /* null: the run has ended */
    struct muster_memory scratch;
};

static struct judge *judge_of(lua_State *l)
{
    return (struct judge *)(void *)script_machine_of(l);
}

static void warn(const struct judge *j, enum muster_mistake_kind kind)
{
    (void)mistake_add(j->w, kind, muster_world_judging(j->w)->name, j->line);
}

/* End the run because a node or a property has raised an error. That violates no other property. */
static void report_failure(struct muster_world *w, const struct script_machine *m)
{
    char text[SCRIPT_EXPLANATION_SIZE];
    (void)script_machine_explain(m, text);
    if (m->remedy)
        muster_limit_reached(w, "%s", text);
    else
        world_fail(w, MUSTER_RUN_SAFETY, muster_script_runs.name, text, (struct muster_mark){0});
}

/* ---- inside Lua ---- */

/* __index of the globals; the upvalue is the value of `me`. */
static int read_global(lua_State *l)
{
    if (lua_type(l, 2) != LUA_TSTRING || strcmp(lua_tostring(l, 2), "me") != 0)
        return 0;
    warn(judge_of(l), MUSTER_MISTAKE_READS_ME);
    lua_pushvalue(l, lua_upvalueindex(1));
    return 1;
}

/* Called protected, after the top of the script. */
static int begin_checking(lua_State *l)
{
    struct judge *j = judge_of(l);
    j->machine.checks = j->w;
    lua_getfield(l, LUA_REGISTRYINDEX, SCRIPT_PROPERTIES);
    lua_getfield(l, -1, muster_world_judging(j->w)->name);
    luaL_checktype(l, -1, LUA_TFUNCTION);
    j->line = (uint32_t)script_function_line(l, -1);
    j->function = luaL_ref(l, LUA_REGISTRYINDEX);
    if (lua_getmetatable(l, LUA_GLOBALSINDEX))
        return 0; /* the script has its own */
    lua_newtable(l);
    lua_getglobal(l, "me");
    lua_pushcclosure(l, read_global, 1);
    lua_setfield(l, -2, "__index");
    lua_setmetatable(l, LUA_GLOBALSINDEX);
    lua_pushnil(l);
    lua_setglobal(l, "me");
    return 0;
}

/* Called protected: call the function, and act on its two results. */
static int ask(lua_State *l)
{
    struct question *q = lua_touserdata(l, 1);
    struct judge *j = judge_of(l);
    lua_rawgeti(l, LUA_REGISTRYINDEX, j->function);
    script_push_event(l, j->w, q->r, &q->scratch);
    lua_call(l, 1, 2);
    const int type = lua_type(l, -2);
    const bool truthy = lua_toboolean(l, -2);
    j->answered |= type != LUA_TNIL;
    if (type == LUA_TSTRING || (!truthy && lua_toboolean(l, -1))) {
        const char *message = lua_tostring(l, truthy ? -2 : -1);
        muster_judged(j->w);
        muster_violated(j->w, "%s", message && *message ? message : "(no message)");
    } else if (truthy) {
        muster_judged(j->w);
        if (type != LUA_TBOOLEAN)
            warn(j, MUSTER_MISTAKE_RESULT_TYPE);
    } else if (type == LUA_TBOOLEAN) {
        warn(j, MUSTER_MISTAKE_BARE_FALSE);
    }
    return 0;
}

/* ---- the property ---- */

static size_t size(const struct muster_world *w)
{
    const struct muster_script_config *c = muster_world_config(w);
    return sizeof(struct judge) + c->memory;
}

static bool prepare(struct judge *j, struct muster_world *w)
{
    j->w = w;
    return j->machine.lua ||
           (script_top_open(&j->machine, muster_world_config(w), muster_world_place(w, 0),
                            j->memory) &&
            script_top_run(&j->machine) && script_machine_call(&j->machine, begin_checking, NULL));
}

static void see(void *self, struct muster_world *w, const struct muster_record *r)
{
    struct judge *j = self;
    struct question q = {.r = r};
    if (!w->failed && !(prepare(j, w) && script_machine_call(&j->machine, ask, &q)))
        report_failure(w, &j->machine);
    muster_memory_free(&q.scratch);
}

static void end(void *self, struct muster_world *w)
{
    const struct judge *j = self;
    see(self, w, NULL);
    if (!j->answered && !w->failed && !w->use[w->judging].named)
        warn(j, MUSTER_MISTAKE_UNEXERCISED);
}

const struct muster_property *const *script_properties(const char *const *names,
                                                       struct muster_memory *memory)
{
    size_t count = 0;
    while (names[count])
        count++;
    struct muster_property *all = muster_memory_take(memory, (count + 1) * sizeof *all);
    const struct muster_property **list = muster_memory_take(memory, (count + 1) * sizeof *list);
    for (size_t i = 0; i < count; i++) {
        all[i] = (struct muster_property){
            .name = names[i],
            .rule = "what the script says of it",
            .explain = "Declared by always() in the script of the members.",
            .class = MUSTER_SAFETY,
            .by_default = true,
            .size = size,
            .see = see,
            .end = end,
        };
        list[i] = &all[i];
    }
    return list;
}

/* ---- of every script ---- */

static void see_failure(void *self, struct muster_world *w, const struct muster_record *r)
{
    (void)self;
    if (r->kind == NOTE(MUSTER_SCRIPT_FAILED) &&
        muster_process_is_script(muster_world_scenario(w)->process))
        report_failure(w,
                       &((const struct script_member *)muster_world_state(w, r->process))->machine);
}

static const uint16_t failures[] = {NOTE(MUSTER_SCRIPT_FAILED), 0};

const struct muster_property muster_script_runs = {
    .name = "script_runs",
    .rule = "no script ends in an error",
    .explain = "Checked whenever members are scripts. A script fails on a Lua error "
               "in a node or property, or after a million instructions without waiting. "
               "The text names the file and the line. Running out of memory is reported as a "
               "resource limit instead.",
    .class = MUSTER_SAFETY,
    .kinds = failures,
    .see = see_failure,
};
