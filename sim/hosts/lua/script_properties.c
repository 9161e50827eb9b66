/* SPDX-License-Identifier: Apache-2.0 */
/* Judging what a script declares. Each property has a Lua state of its own, in which the top of the
 * script has run; its function is shown what members say and what happens to them. */
#include "sim/hosts/lua/script_properties.h"
#include "sim/hosts/lua/script_top.h"
#include "sim/world.h"

#include <stdio.h>
#include <string.h>

#define NOTE(note) (uint16_t)(MUSTER_EVENT_NOTE + (note))

struct judge {
    struct script_machine machine; /* first */
    bool failed;
    _Alignas(16) uint8_t memory[];
};

/* One call of a property's function. */
struct question {
    const struct muster_world *w;
    const struct muster_record *r; /* null: the run has ended */
    const char *property;
    bool judged;     /* it gave an answer … */
    char wrong[200]; /* … and what it says is wrong */
};

/* ---- what its function is shown ---- */

static void push_member(lua_State *l, const struct question *q)
{
    if (q->r->process == MUSTER_NOBODY)
        return;
    lua_pushstring(l, muster_world_name(q->w, q->r->process));
    lua_setfield(l, -2, "member");
}

/* The arguments of an event of the script's own: words, and numbers where they look like them. */
static void push_words(lua_State *l, struct muster_bytes text)
{
    const char *at = (const char *)text.at, *end = at + text.size;
    for (int i = 1; at < end; i++) {
        const char *blank = memchr(at, ' ', (size_t)(end - at));
        size_t size = (size_t)((blank ? blank : end) - at);
        lua_pushlstring(l, at, size);
        if (lua_isnumber(l, -1)) {
            lua_pushnumber(l, lua_tonumber(l, -1));
            lua_remove(l, -2);
        }
        lua_rawseti(l, -2, i);
        at += size + 1;
    }
}

static void push_arguments(lua_State *l, const struct muster_record *r)
{
    const struct muster_event_type *type = muster_event_type(r->kind);
    for (int i = 0; i < 4; i++) {
        char name[32];
        snprintf(name, sizeof name, "%.*s", (int)strcspn(type->arg[i], ":"), type->arg[i]);
        if (!name[0])
            continue;
        lua_pushnumber(l, (lua_Number)r->arg[i]);
        lua_setfield(l, -2, name);
    }
}

static void push_event(lua_State *l, const struct question *q)
{
    const char *const *own = script_machine_of(l)->config->script->process.note_names;
    const uint64_t milliseconds = muster_world_now(q->w) / MUSTER_MILLISECOND;
    lua_newtable(l);
    lua_pushnumber(l, (lua_Number)milliseconds);
    lua_setfield(l, -2, "at");
    if (!q->r) {
        lua_pushliteral(l, "end");
    } else if (q->r->kind >= NOTE(MUSTER_NOTE_CUSTOM)) {
        lua_pushstring(l, own[q->r->kind - NOTE(MUSTER_NOTE_CUSTOM)]);
    } else {
        lua_pushstring(l, muster_event_type(q->r->kind)->name);
    }
    lua_setfield(l, -2, "event");
    if (!q->r)
        return;
    push_member(l, q);
    if (q->r->kind >= NOTE(MUSTER_NOTE_CUSTOM))
        push_words(l, q->r->data);
    else
        push_arguments(l, q->r);
}

/* Called protected. The answer: nil, it was not put to the test; true, it holds; a text says what
 * is wrong. */
static int ask(lua_State *l)
{
    struct question *q = lua_touserdata(l, 1);
    lua_getfield(l, LUA_REGISTRYINDEX, SCRIPT_PROPERTIES);
    lua_getfield(l, -1, q->property);
    push_event(l, q);
    lua_call(l, 1, 1);
    q->judged = lua_toboolean(l, -1);
    if (lua_type(l, -1) == LUA_TSTRING)
        snprintf(q->wrong, sizeof q->wrong, "%s", lua_tostring(l, -1));
    return 0;
}

/* ---- the property ---- */

static size_t size(const struct muster_world *w)
{
    const struct muster_script_config *c = muster_world_config(w);
    return sizeof(struct judge) + c->memory;
}

static bool prepare(struct judge *j, const struct muster_world *w)
{
    return j->machine.lua || (script_top_open(&j->machine, muster_world_config(w),
                                              muster_world_place(w, 0), j->memory) &&
                              script_top_run(&j->machine));
}

static void judge(struct judge *j, struct muster_world *w, const struct muster_record *r)
{
    struct question q = {.w = w, .r = r, .property = muster_world_judging(w)->name};
    if (j->failed)
        return;
    if (!prepare(j, w) || !script_machine_call(&j->machine, ask, &q)) {
        j->failed = true;
        muster_violated(w, "%s", j->machine.error);
        return;
    }
    if (q.judged)
        muster_judged(w);
    if (q.wrong[0])
        muster_violated(w, "%s", q.wrong);
}

static void see(void *self, struct muster_world *w, const struct muster_record *r)
{
    if (r->kind != NOTE(MUSTER_SCRIPT_PRINTED) && r->kind != NOTE(MUSTER_SCRIPT_FAILED))
        judge(self, w, r);
}

static void end(void *self, struct muster_world *w)
{
    judge(self, w, NULL);
}

/* Of one's own notes every kind is shown. */
static const uint16_t kinds[] = {
    MUSTER_EVENT_CRASH,
    MUSTER_EVENT_RESTART,
    MUSTER_EVENT_PAUSE,
    MUSTER_EVENT_RESUME,
    MUSTER_EVENT_STORE,
    MUSTER_EVENT_TARGET_STARTED,
    MUSTER_EVENT_TARGET_ENDED,
    MUSTER_EVENT_TARGET_REFUSED,
    NOTE(MUSTER_NOTE_LEADER_ELECTED),
    NOTE(MUSTER_NOTE_LEADER_LOST),
    NOTE(MUSTER_NOTE_STOPPED),
    NOTE(MUSTER_SCRIPT_EVENT),
    0,
};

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
            .kinds = kinds,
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
        muster_violated(w, "%.*s", (int)r->data.size, (const char *)r->data.at);
}

static const uint16_t failures[] = {NOTE(MUSTER_SCRIPT_FAILED), 0};

const struct muster_property muster_script_runs = {
    .name = "script_runs",
    .rule = "no script ends in an error",
    .explain = "Judged in every scenario whose members are scripts. One has failed: by an error of "
               "Lua, a million instructions without waiting, or more memory than `memory_kib` "
               "gives it. The text names the file and the line.",
    .class = MUSTER_SAFETY,
    .kinds = failures,
    .see = see_failure,
};
