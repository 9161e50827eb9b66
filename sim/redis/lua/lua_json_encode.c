/* SPDX-License-Identifier: Apache-2.0 */
/* cjson.encode: a Lua value as JSON, byte for byte as the cjson in Redis writes it. */
#include "sim/redis/lua/lua_json.h"

#include <limits.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

struct encoder {
    const struct muster_json_settings *settings;
    struct muster_lua_text text;
};

static int refuse(lua_State *l, int at, const char *why)
{
    return luaL_error(l, "Cannot serialise %s: %s", luaL_typename(l, at), why);
}

static void put_char(struct encoder *e, char c)
{
    *muster_lua_text_grow(&e->text, 1) = c;
}

static void put_text(struct encoder *e, const char *text)
{
    muster_lua_text_add(&e->text, text, strlen(text));
}

static void put_string(struct encoder *e, int at)
{
    static const char short_ones[] = "\bb\tt\nn\ff\rr\"\"\\\\//";
    size_t size;
    const char *s = lua_tolstring(e->text.l, at, &size);
    put_char(e, '"');
    for (size_t i = 0; i < size; i++) {
        const char *found = s[i] ? strchr(short_ones, s[i]) : NULL;
        if (found && (found - short_ones) % 2)
            found = NULL; /* a letter that stands for another */
        char escaped[8] = {'\\', found ? found[1] : 0};
        if (!found && ((unsigned char)s[i] < 0x20 || s[i] == 0x7f))
            (void)snprintf(escaped, sizeof(escaped), "\\u%04x", (unsigned char)s[i]);
        if (escaped[1])
            put_text(e, escaped);
        else
            put_char(e, s[i]);
    }
    put_char(e, '"');
}

static void put_number(struct encoder *e, int at)
{
    char text[40];
    lua_Number v = lua_tonumber(e->text.l, at);
    if (!isfinite(v) && e->settings->encode_invalid == 0)
        (void)refuse(e->text.l, at, "must not be NaN or Inf");
    if (!isfinite(v) && e->settings->encode_invalid == 2)
        (void)snprintf(text, sizeof(text), "null");
    else if (isnan(v))
        (void)snprintf(text, sizeof(text), "nan");
    else
        (void)snprintf(text, sizeof(text), "%.*g", e->settings->precision, v);
    put_text(e, text);
}

/* Elements of the array on top of the stack; -1: it is an object. */
static int array_length(struct encoder *e)
{
    lua_State *l = e->text.l;
    const struct muster_json_settings *s = e->settings;
    int most = 0;
    int64_t items = 0;
    lua_pushnil(l);
    while (lua_next(l, -2)) {
        lua_Number k = lua_type(l, -2) == LUA_TNUMBER ? lua_tonumber(l, -2) : 0;
        if (k < 1 || !muster_lua_is_whole(k)) {
            lua_pop(l, 2);
            return -1;
        }
        if (k > most) /* what no int can hold counts as the lowest, as in Redis */
            most = k <= INT_MAX ? (int)k : INT_MIN;
        items++;
        lua_pop(l, 1);
    }
    if (s->sparse_ratio == 0 || most <= items * s->sparse_ratio || most <= s->sparse_safe)
        return most;
    if (!s->sparse_converts)
        (void)refuse(l, -1, "excessively sparse array");
    return -1;
}

static void put_value(struct encoder *e, int depth);

static void put_object(struct encoder *e, int depth)
{
    lua_State *l = e->text.l;
    const char *between = "";
    put_char(e, '{');
    for (lua_pushnil(l); lua_next(l, -2); lua_pop(l, 1)) {
        put_text(e, between);
        between = ",";
        if (lua_type(l, -2) == LUA_TSTRING) {
            put_string(e, -2);
        } else if (lua_type(l, -2) == LUA_TNUMBER) {
            put_char(e, '"');
            put_number(e, -2);
            put_char(e, '"');
        } else {
            (void)refuse(l, -2, "table key must be a number or string");
        }
        put_char(e, ':');
        put_value(e, depth);
    }
    put_char(e, '}');
}

static void put_table(struct encoder *e, int depth)
{
    lua_State *l = e->text.l;
    if (depth > e->settings->encode_depth || !lua_checkstack(l, 4))
        (void)luaL_error(l, "Cannot serialise, excessive nesting (%d)", depth);
    int count = array_length(e);
    if (count <= 0) {
        put_object(e, depth);
        return;
    }
    put_char(e, '[');
    for (int i = 1; i <= count; i++) {
        if (i > 1)
            put_char(e, ',');
        lua_rawgeti(l, -1, i);
        put_value(e, depth);
        lua_pop(l, 1);
    }
    put_char(e, ']');
}

static void put_value(struct encoder *e, int depth)
{
    lua_State *l = e->text.l;
    switch (lua_type(l, -1)) {
    case LUA_TSTRING:
        put_string(e, -1);
        return;
    case LUA_TNUMBER:
        put_number(e, -1);
        return;
    case LUA_TBOOLEAN:
        put_text(e, lua_toboolean(l, -1) ? "true" : "false");
        return;
    case LUA_TTABLE:
        put_table(e, depth + 1);
        return;
    default:
        if (!lua_isnil(l, -1) && !(lua_islightuserdata(l, -1) && !lua_touserdata(l, -1)))
            (void)refuse(l, -1, "type not supported");
        put_text(e, "null");
        return;
    }
}

int muster_json_encode(lua_State *l)
{
    struct encoder e = {.settings = lua_touserdata(l, lua_upvalueindex(1))};
    luaL_argcheck(l, lua_gettop(l) == 1, 1, "expected 1 argument");
    muster_lua_text_open(&e.text, l);
    lua_pushvalue(l, 1);
    put_value(&e, 0);
    lua_pushlstring(l, e.text.at, e.text.used);
    return 1;
}
