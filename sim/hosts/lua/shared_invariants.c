/* SPDX-License-Identifier: Apache-2.0 */
/* See shared_invariants.h. */
#include "sim/hosts/lua/shared_invariants.h"

#include "sim/hosts/lua/member.h"
#include "sim/judge/all_runs/must_reach.h"
#include "sim/world/observe/goals.h"
#include "sim/world/world_inside.h"

enum { HOLDS = 1, MESSAGE, FIRST_LINE }; /* the arguments of a check */

void script_property_print(struct muster_world *w, const char *text, size_t size)
{
    const struct muster_record r = {.kind = MUSTER_EVENT_PROPERTY_PRINT,
                                    .process = MUSTER_NOBODY,
                                    .number = ++w->numbers,
                                    .time = w->now,
                                    .data = {(const uint8_t *)text, size}};
    w->hash = muster_record_hash(w->hash, &r);
    if (w->sink)
        w->sink(w->sink_cookie, w, &r);
}

/* Null if the call must have no effect. */
static struct muster_world *world_of(lua_State *l, const char *name)
{
    const struct script_machine *m = script_machine_of(l);
    if (!m->checks)
        (void)script_fail(l, "'%s' can only be called inside a property, such as always()", name);
    return m->is_silent ? NULL : m->checks;
}

static void print_lines(lua_State *l, struct muster_world *w)
{
    for (int i = FIRST_LINE; i <= lua_gettop(l); i++) {
        size_t size;
        const char *line = luaL_checklstring(l, i, &size);
        if (size >= SCRIPT_TEXT_MAX)
            (void)script_fail(l, "a line has more than %d bytes", SCRIPT_TEXT_MAX - 1);
        script_property_print(w, line, size);
    }
}

static int check(lua_State *l)
{
    const char *name = lua_tostring(l, lua_upvalueindex(1));
    struct muster_world *w = world_of(l, name);
    if (!w || world_has_report(w))
        return 0;
    const uint32_t caller = w->judging;
    const uint32_t own = muster_scenario_property_index(w->scenario, name);
    if (own == w->use_count || !w->use[own].in_force)
        return 0;
    const char *message = NULL;
    if (!lua_toboolean(l, HOLDS)) {
        message = luaL_optstring(l, MESSAGE, "(no message)");
        print_lines(l, w);
    }
    w->judging = own;
    muster_judged(w);
    if (message)
        muster_violated(w, "%s", message);
    w->judging = caller;
    return 0;
}

int script_invariant_push(lua_State *l)
{
    lua_pushvalue(l, 1);
    lua_pushcclosure(l, check, 1);
    return 1;
}

int script_call_remark(lua_State *l)
{
    const char *text = luaL_checkstring(l, 1);
    struct muster_world *w = world_of(l, "remark");
    if (w)
        muster_remark(w, lua_toboolean(l, 2), "%s", text);
    return 0;
}
