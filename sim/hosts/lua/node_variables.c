/* SPDX-License-Identifier: Apache-2.0 */
/* See node_variables.h. */
#include "sim/hosts/lua/node_variables.h"
#include "sim/hosts/lua/value_text.h"

#define SHOWN_MAX       100 /* variables */
#define VALUE_SHOWN_MAX 500 /* bytes */

/* `see` gets each variable's value on top of `l`. If it returns true, the search ends there. */
struct search {
    lua_State *l;
    bool (*see)(struct search *s, const char *name);
    const char *wanted;
    struct muster_text *text;
    const char **shown;
    size_t count;
};

static bool offer(struct search *s, const char *name)
{
    if (name[0] != '(' && s->see(s, name)) /* "(for index)" and the like are Lua's own */
        return true;
    lua_pop(s->l, 1);
    return false;
}

static bool search_frame(struct search *s, lua_State *thread, lua_Debug *frame)
{
    const char *name;
    if (!lua_getinfo(thread, "S", frame) || frame->source[0] != '@')
        return false;
    (void)lua_getinfo(thread, "f", frame);
    lua_xmove(thread, s->l, 1);
    for (int i = 1; (name = lua_getupvalue(s->l, -1, i)); i++)
        if (offer(s, name))
            return true;
    lua_pop(s->l, 1);
    for (int i = 1; (name = lua_getlocal(thread, frame, i)); i++) {
        lua_xmove(thread, s->l, 1);
        if (offer(s, name))
            return true;
    }
    return false;
}

/* Search the outermost `most` calls of a task. */
static bool search_task(struct search *s, lua_State *thread, int most)
{
    lua_Debug frame;
    int level = 0;
    while (lua_getstack(thread, level, &frame))
        level++;
    while (level-- > 0 && most-- > 0)
        if (lua_getstack(thread, level, &frame) && search_frame(s, thread, &frame))
            return true;
    return false;
}

static bool search_node(struct search *s, const struct script_member *m)
{
    s->l = m->machine.lua;
    if (!s->l || m->failed)
        return false;
    lua_settop(s->l, 0);
    if (m->main && search_task(s, m->main, 1))
        return true;
    for (lua_pushnil(s->l); lua_next(s->l, LUA_GLOBALSINDEX);)
        if (offer(s, lua_type(s->l, -2) == LUA_TSTRING ? lua_tostring(s->l, -2) : "("))
            return true;
    for (const struct script_task *t = m->task; t < m->task + SCRIPT_TASKS_MAX; t++)
        if (t->waits != SCRIPT_FREE && search_task(s, t->thread, LUAI_MAXCALLS))
            return true;
    return false;
}

/* ---- one variable ---- */

static bool is_wanted(struct search *s, const char *name)
{
    return strcmp(name, s->wanted) == 0;
}

lua_State *script_variable_find(const struct script_member *m, const char *name)
{
    struct search s = {.see = is_wanted, .wanted = name};
    return search_node(&s, m) ? s.l : NULL;
}

static void copy_scalar(lua_State *to, lua_State *from, int index)
{
    const int type = lua_type(from, index);
    if (type == LUA_TBOOLEAN)
        lua_pushboolean(to, lua_toboolean(from, index));
    else if (type == LUA_TNUMBER)
        lua_pushnumber(to, lua_tonumber(from, index));
    else if (type == LUA_TSTRING)
        lua_pushlstring(to, lua_tostring(from, index), lua_objlen(from, index));
    else if (type == LUA_TLIGHTUSERDATA)
        lua_pushlightuserdata(to, NULL);
    else
        lua_pushnil(to);
}

/* copies: the stack index of a table that maps the address of each original to its copy. */
static void copy_table(lua_State *to, lua_State *from, int copies, int depth)
{
    void *address = (void *)(uintptr_t)lua_topointer(from, -1);
    luaL_checkstack(to, 5, "variable");
    lua_pushlightuserdata(to, address);
    lua_rawget(to, copies);
    if (!lua_isnil(to, -1))
        return;
    if (depth == SCRIPT_VALUE_DEPTH)
        (void)script_fail(to, "a property cannot read more than %d levels of tables", depth);
    lua_pop(to, 1);
    lua_newtable(to);
    lua_pushlightuserdata(to, address);
    lua_pushvalue(to, -2);
    lua_rawset(to, copies);
    for (lua_pushnil(from); lua_next(from, -2); lua_pop(from, 1)) {
        copy_scalar(to, from, -2);
        if (lua_isnil(to, -1))
            (void)script_fail(to, "a property cannot read a table with a %s as a key",
                              luaL_typename(from, -2));
        if (lua_istable(from, -1))
            copy_table(to, from, copies, depth + 1);
        else
            copy_scalar(to, from, -1);
        lua_rawset(to, -3);
    }
}

void script_variable_copy(lua_State *to, lua_State *from)
{
    if (!lua_istable(from, -1)) {
        copy_scalar(to, from, -1);
        return;
    }
    lua_newtable(to);
    copy_table(to, from, lua_gettop(to), 0);
    lua_remove(to, -2);
}

/* ---- all variables ---- */

/* Whether the top value is a function, or a table of nothing but functions. */
static bool is_code(lua_State *l)
{
    bool any = false;
    if (!lua_istable(l, -1))
        return lua_isfunction(l, -1);
    for (lua_pushnil(l); lua_next(l, -2); lua_pop(l, 1)) {
        if (!(any = lua_isfunction(l, -1))) {
            lua_pop(l, 2);
            break;
        }
    }
    return any;
}

static bool show(struct search *s, const char *name)
{
    char value[VALUE_SHOWN_MAX];
    if (lua_isfunction(s->l, -1))
        return false;
    for (size_t i = 0; i < s->count; i++)
        if (strcmp(s->shown[i], name) == 0)
            return false;
    if (s->count == SHOWN_MAX) {
        muster_text_add(s->text, "\n...=...");
        return true;
    }
    s->shown[s->count++] = name;
    if (lua_isnil(s->l, -1) || is_code(s->l))
        return false;
    muster_text_add(s->text, "\n");
    muster_text_add(s->text, name);
    muster_text_add(s->text, "=");
    muster_text_add(s->text, script_value_show(s->l, value, sizeof value));
    return false;
}

void muster_script_variables(const void *self, struct muster_text *t)
{
    const char *shown[SHOWN_MAX] = {"_",    "_G", "_VERSION", "cjson",  "config",
                                    "math", "me", "masters",  "members"};
    struct search s = {.see = show, .text = t, .shown = shown};
    while (shown[s.count])
        s.count++;
    (void)search_node(&s, self);
}
