/* SPDX-License-Identifier: Apache-2.0 */
/* See mentioned_events.h. */
#include "sim/hosts/lua/mentioned_events.h"

#include <string.h>

struct walk {
    script_string_sink sink;
    void *cookie;
    int queue; /* stack index of a table with the values to visit, as a list and as keys; 0: none */
    uint32_t since_tag; /* blocks of the dump since the type tag of a string */
};

/* Pops the value. */
static void reach(lua_State *l, struct walk *x)
{
    if (lua_type(l, -1) == LUA_TSTRING)
        x->sink(x->cookie, lua_tostring(l, -1));
    lua_pushvalue(l, -1);
    lua_rawget(l, x->queue);
    if (lua_isnil(l, -1) &&
        (lua_istable(l, -2) || (lua_isfunction(l, -2) && !lua_iscfunction(l, -2)))) {
        lua_pushvalue(l, -2);
        lua_rawseti(l, x->queue, (int)lua_objlen(l, x->queue) + 1);
        lua_pushvalue(l, -2);
        lua_pushboolean(l, true);
        lua_rawset(l, x->queue);
    }
    lua_pop(l, 2);
}

/* Only lua_dump shows constants. Lua 5.1 writes a string as three blocks: tag, size and text. */
static int take_block(lua_State *l, const void *data, size_t size, void *cookie)
{
    struct walk *x = cookie;
    const char *text = data;
    x->since_tag = size == 1 && text[0] == LUA_TSTRING ? 0 : x->since_tag + 1;
    if (x->since_tag != 2 || size == 0 || text[size - 1] != 0)
        return 0;
    x->sink(x->cookie, text);
    if (x->queue) { /* it may be the name of a global */
        lua_pushstring(l, text);
        lua_rawget(l, LUA_GLOBALSINDEX);
        reach(l, x);
    }
    return 0;
}

static void visit(lua_State *l, struct walk *x)
{
    if (lua_isfunction(l, -1)) {
        (void)lua_dump(l, take_block, x);
        for (int i = 1; x->queue && lua_getupvalue(l, -1, i); i++)
            reach(l, x);
        return;
    }
    for (lua_pushnil(l); lua_next(l, -2);) {
        reach(l, x);
        lua_pushvalue(l, -1);
        reach(l, x);
    }
}

void script_function_strings(lua_State *l, bool follows, script_string_sink sink, void *cookie)
{
    struct walk x = {.sink = sink, .cookie = cookie, .since_tag = 2};
    luaL_checkstack(l, 8, "property");
    lua_newtable(l);
    const int queue = lua_gettop(l);
    x.queue = follows ? queue : 0;
    lua_pushvalue(l, -2);
    for (int next = 1; !lua_isnil(l, -1); lua_rawgeti(l, queue, next++)) {
        visit(l, &x);
        lua_pop(l, 1);
    }
    lua_pop(l, 2);
}

bool script_string_mentions(const char *text, const char *event)
{
    const bool is_anchored = *text == '^';
    const char *at = event;
    for (text += is_anchored; *text && *text != '$'; text++)
        if (*text != '%' && *text != *at++)
            return false;
    return !*at || (at > event && at[-1] == '.') ||
           (is_anchored && at >= event + strcspn(event, "."));
}
