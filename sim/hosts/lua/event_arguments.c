/* SPDX-License-Identifier: Apache-2.0 */
/* See event_arguments.h. A value is its Lua type in one byte, then its contents. END follows the
 * pairs of a table, and the last argument. */
#include "sim/hosts/lua/event_arguments.h"
#include "sim/hosts/lua/member.h"

#include <string.h>

#define END       UINT8_MAX
#define DEPTH_MAX 32

static void write_byte(lua_State *l, int byte)
{
    (void)script_room_add(l, &(uint8_t){(uint8_t)byte}, 1);
}

static void write_value(lua_State *l, int index, int depth)
{
    const int type = lua_type(l, index);
    write_byte(l, type);
    if (type == LUA_TBOOLEAN) {
        write_byte(l, lua_toboolean(l, index));
    } else if (type == LUA_TNUMBER) {
        const lua_Number number = lua_tonumber(l, index);
        (void)script_room_add(l, &number, sizeof number);
    } else if (type == LUA_TSTRING) {
        const uint32_t size = (uint32_t)lua_objlen(l, index);
        (void)script_room_add(l, &size, sizeof size);
        (void)script_room_add(l, lua_tostring(l, index), size);
    } else if (type == LUA_TTABLE) {
        if (depth == DEPTH_MAX)
            (void)script_fail(
                l, "an event cannot carry a table that is cyclic or more than %d levels deep",
                DEPTH_MAX);
        luaL_checkstack(l, 4, "event");
        for (lua_pushnil(l); lua_next(l, index); lua_pop(l, 1)) {
            if (lua_istable(l, -2)) /* its position would depend on an address */
                (void)script_fail(l, "an event cannot carry a table that has a table as key");
            write_value(l, lua_gettop(l) - 1, depth + 1);
            write_value(l, lua_gettop(l), depth + 1);
        }
        write_byte(l, END);
    } else if (type != LUA_TNIL && type != LUA_TLIGHTUSERDATA) {
        (void)script_fail(l, "an event cannot carry a %s", lua_typename(l, type));
    }
}

void script_arguments_write(lua_State *l)
{
    for (int i = 1; i <= lua_gettop(l); i++)
        write_value(l, i, 0);
    write_byte(l, END);
}

/* Push one value, and return the position after it. */
static const uint8_t *read_value(lua_State *l, const uint8_t *at)
{
    lua_Number number;
    uint32_t size;
    luaL_checkstack(l, 4, "event");
    switch (*at++) {
    case LUA_TBOOLEAN:
        lua_pushboolean(l, *at);
        return at + 1;
    case LUA_TNUMBER:
        memcpy(&number, at, sizeof number);
        lua_pushnumber(l, number);
        return at + sizeof number;
    case LUA_TSTRING:
        memcpy(&size, at, sizeof size);
        lua_pushlstring(l, (const char *)at + sizeof size, size);
        return at + sizeof size + size;
    case LUA_TTABLE:
        for (lua_newtable(l); *at != END; lua_rawset(l, -3))
            at = read_value(l, read_value(l, at));
        return at + 1;
    case LUA_TLIGHTUSERDATA: /* cjson.null */
        lua_pushlightuserdata(l, NULL);
        return at;
    default:
        lua_pushnil(l);
        return at;
    }
}

/* Redis and datagrams deliver numbers as strings. Long IDs and "nan" must stay strings, or
 * comparisons would go wrong. */
static bool spells_number(lua_State *l)
{
    const lua_Number number = lua_tonumber(l, -1), most = (lua_Number)MUSTER_INTEGER_MAX;
    return lua_type(l, -1) == LUA_TSTRING && lua_isnumber(l, -1) && number >= -most &&
           number <= most && strcspn(lua_tostring(l, -1), " \t\r\n") == lua_objlen(l, -1);
}

/* Pop a value into the table below it. */
static void set_argument(lua_State *l, int i)
{
    if (spells_number(l)) {
        lua_pushnumber(l, lua_tonumber(l, -1));
        lua_remove(l, -2);
    }
    lua_rawseti(l, -2, i);
}

void script_arguments_read(lua_State *l, struct muster_bytes text)
{
    const uint8_t *at = text.at + text.size;
    for (int i = 1; *at != END; i++) {
        at = read_value(l, at);
        set_argument(l, i);
    }
}

void script_arguments_split(lua_State *l, struct muster_bytes text)
{
    int i = 1;
    for (size_t start = 0, end = 0; text.size > 0 && end <= text.size; end++) {
        if (end < text.size && text.at[end] != '\t')
            continue;
        lua_pushlstring(l, (const char *)text.at + start, end - start);
        set_argument(l, i++);
        start = end + 1;
    }
}
