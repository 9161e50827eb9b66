/* SPDX-License-Identifier: Apache-2.0 */
/* The library cjson of scripts: its table and its settings. Those outlive a script, as in Redis. */
#include "sim/redis/lua/lua_json.h"

#include <limits.h>
#include <stdio.h>

static struct muster_json_settings *settings_of(lua_State *l, int arguments)
{
    luaL_argcheck(l, lua_gettop(l) <= arguments, arguments + 1, "found too many arguments");
    lua_settop(l, arguments);
    return lua_touserdata(l, lua_upvalueindex(1));
}

static int number_setting(lua_State *l, int at, int *setting, int least, int most)
{
    char text[64];
    if (!lua_isnil(l, at)) {
        lua_Integer v = luaL_checkinteger(l, at);
        (void)snprintf(text, sizeof(text), "expected integer between %d and %d", least, most);
        luaL_argcheck(l, least <= v && v <= most, 1, text);
        *setting = (int)v;
    }
    lua_pushinteger(l, *setting);
    return 1;
}

static int choice_setting(lua_State *l, int *setting, const char *const *names)
{
    if (lua_isboolean(l, 1))
        *setting = lua_toboolean(l, 1);
    else if (!lua_isnil(l, 1))
        *setting = luaL_checkoption(l, 1, NULL, names);
    if (*setting < 2)
        lua_pushboolean(l, *setting);
    else
        lua_pushstring(l, names[*setting]);
    return 1;
}

static const char *const switch_names[] = {"off", "on", NULL};
static const char *const invalid_names[] = {"off", "on", "null", NULL};

static int encode_sparse_array(lua_State *l)
{
    struct muster_json_settings *s = settings_of(l, 3);
    (void)choice_setting(l, &s->sparse_converts, switch_names);
    (void)number_setting(l, 2, &s->sparse_ratio, 0, INT_MAX);
    (void)number_setting(l, 3, &s->sparse_safe, 0, INT_MAX);
    return 3;
}

static int encode_max_depth(lua_State *l)
{
    return number_setting(l, 1, &settings_of(l, 1)->encode_depth, 1, INT_MAX);
}

static int decode_max_depth(lua_State *l)
{
    return number_setting(l, 1, &settings_of(l, 1)->decode_depth, 1, INT_MAX);
}

static int encode_number_precision(lua_State *l)
{
    return number_setting(l, 1, &settings_of(l, 1)->precision, 1, 14);
}

static int encode_keep_buffer(lua_State *l)
{
    return choice_setting(l, &settings_of(l, 1)->keeps_buffer, switch_names);
}

static int encode_invalid_numbers(lua_State *l)
{
    return choice_setting(l, &settings_of(l, 1)->encode_invalid, invalid_names);
}

static int decode_invalid_numbers(lua_State *l)
{
    return choice_setting(l, &settings_of(l, 1)->decode_invalid, switch_names);
}

int muster_lua_open_json(lua_State *l)
{
    static const luaL_Reg functions[] = {
        {"encode", muster_json_encode},
        {"decode", muster_json_decode},
        {"encode_sparse_array", encode_sparse_array},
        {"encode_max_depth", encode_max_depth},
        {"decode_max_depth", decode_max_depth},
        {"encode_number_precision", encode_number_precision},
        {"encode_keep_buffer", encode_keep_buffer},
        {"encode_invalid_numbers", encode_invalid_numbers},
        {"decode_invalid_numbers", decode_invalid_numbers},
        {"new", muster_lua_open_json},
        {NULL, NULL},
    };
    lua_newtable(l);
    struct muster_json_settings *s = lua_newuserdata(l, sizeof(*s));
    *s = (struct muster_json_settings){.sparse_ratio = 2,
                                       .sparse_safe = 10,
                                       .encode_depth = 1000,
                                       .decode_depth = 1000,
                                       .decode_invalid = 1,
                                       .precision = 14,
                                       .keeps_buffer = 1};
    for (const luaL_Reg *f = functions; f->name; f++) {
        lua_pushvalue(l, -1);
        lua_pushcclosure(l, f->func, 1);
        lua_setfield(l, -3, f->name);
    }
    lua_pop(l, 1);
    lua_pushlightuserdata(l, NULL);
    lua_setfield(l, -2, "null");
    lua_pushliteral(l, "cjson");
    lua_setfield(l, -2, "_NAME");
    lua_pushliteral(l, "2.1.0");
    lua_setfield(l, -2, "_VERSION");
    return 1;
}
