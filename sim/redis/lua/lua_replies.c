/* SPDX-License-Identifier: Apache-2.0 */
/* Lua values as replies, and replies as Lua values. */
#include "sim/redis/lua/lua_state.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#define NESTING_SIMULATED 6 /* flat.h bounds what simulated readers must follow */
/* For a table under way (4) and a value that holds no others (4). A C function begins with more. */
#define STACK_OF_LEVEL 8

void muster_lua_push_tagged(lua_State *l, const char *tag, const char *text, size_t size)
{
    lua_createtable(l, 0, 1);
    lua_pushstring(l, tag);
    lua_pushlstring(l, text, size);
    lua_rawset(l, -3);
}

/* --- from Lua to replies --- */

/* Towards zero; what has no 64-bit value becomes the least one, as on the processors Redis runs
 * on. */
static int64_t to_integer(lua_Number n)
{
    if (n >= -9223372036854775808.0 && n < 9223372036854775808.0)
        return (int64_t)n;
    return INT64_MIN;
}

/* A line ends where C's would, and must not be broken by what a script put into it. An error's line
 * breaks at the end go. */
static void reply_line(struct muster_call *c, uint32_t type, const char *text)
{
    size_t size = strlen(text);
    while (type == MUSTER_FLAT_ERROR && size > 0 && strchr("\r\n", text[size - 1]))
        size--;
    size_t mark = muster_reply_begin(c, type);
    muster_reply_print(c, "%.*s", (int)size, text);
    for (size_t i = mark + MUSTER_FLAT_HEAD; !c->reply->full && i < c->reply->used; i++)
        if (c->reply->at[i] == '\r' || c->reply->at[i] == '\n')
            c->reply->at[i] = ' ';
    muster_reply_end(c, mark, (uint32_t)size);
}

/* Leaves the field on the stack when it is of the type. */
static bool has_field(lua_State *l, const char *name, int type)
{
    lua_pushstring(l, name);
    lua_rawget(l, -2);
    if (lua_type(l, -1) == type)
        return true;
    lua_pop(l, 1);
    return false;
}

static void reply_value(lua_State *l, struct muster_call *c, uint32_t depth);

/* {map={…}} and {set={…}}: the table is on top. */
static void reply_pairs(lua_State *l, struct muster_call *c, uint32_t depth, bool is_map)
{
    uint32_t type = is_map ? MUSTER_REPLY_MAP : MUSTER_REPLY_SET, count = 0;
    size_t mark = muster_reply_begin(c, c->protocol == 3 ? type : (uint32_t)MUSTER_FLAT_ARRAY);
    for (lua_pushnil(l); lua_next(l, -2); lua_pop(l, 1)) {
        lua_pushvalue(l, -2);
        reply_value(l, c, depth + 1);
        lua_pop(l, 1);
        if (is_map)
            reply_value(l, c, depth + 1);
        count += is_map ? 2 : 1;
    }
    muster_reply_end(c, mark, count);
}

/* {verbatim_string={format=…, string=…}}: the inner table is on top. */
static bool reply_verbatim(lua_State *l, struct muster_call *c)
{
    size_t size;
    if (!has_field(l, "format", LUA_TSTRING))
        return false;
    lua_insert(l, -2);
    bool found = has_field(l, "string", LUA_TSTRING);
    if (found) {
        const char *text = lua_tolstring(l, -1, &size);
        size_t mark = muster_reply_begin(c, c->protocol == 3 ? MUSTER_REPLY_VERBATIM
                                                             : (uint32_t)MUSTER_FLAT_BULK);
        if (c->protocol == 3)
            muster_reply_print(c, "%-3.3s:", lua_tostring(l, -3));
        muster_reply_flat(c, (struct muster_bytes){(const uint8_t *)text, size});
        muster_reply_end_text(c, mark);
        lua_pop(l, 1);
    }
    lua_remove(l, -2);
    return found;
}

/* The kinds of RESP3, told by the name of a field. Pops what has_field leaves. */
static bool reply_marked(lua_State *l, struct muster_call *c, uint32_t depth)
{
    bool done = true;
    if (has_field(l, "double", LUA_TNUMBER))
        muster_reply_decimal(c, lua_tonumber(l, -1));
    else if (has_field(l, "big_number", LUA_TSTRING))
        reply_line(c, c->protocol == 3 ? MUSTER_REPLY_BIG_NUMBER : (uint32_t)MUSTER_FLAT_BULK,
                   lua_tostring(l, -1));
    else if (has_field(l, "verbatim_string", LUA_TTABLE))
        done = reply_verbatim(l, c);
    else if (has_field(l, "map", LUA_TTABLE))
        reply_pairs(l, c, depth, true);
    else if (has_field(l, "set", LUA_TTABLE))
        reply_pairs(l, c, depth, false);
    else
        return false;
    lua_pop(l, 1);
    return done;
}

static void reply_table(lua_State *l, struct muster_call *c, uint32_t depth)
{
    if (has_field(l, "err", LUA_TSTRING)) {
        reply_line(c, MUSTER_FLAT_ERROR, lua_tostring(l, -1));
        lua_pop(l, 1);
        return;
    }
    if (has_field(l, "ok", LUA_TSTRING)) {
        reply_line(c, MUSTER_FLAT_STATUS, lua_tostring(l, -1));
        lua_pop(l, 1);
        return;
    }
    if (muster_error_if(c, depth == NESTING_SIMULATED && !c->protocol,
                        "ERR reached lua stack limit")) {
        c->r->limit_reached = "has a reply that is nested more than 6 levels deep";
        return;
    }
    if (reply_marked(l, c, depth))
        return;
    size_t mark = muster_reply_begin(c, MUSTER_FLAT_ARRAY);
    for (int i = 1; !c->reply->full; i++) {
        lua_rawgeti(l, -1, i);
        bool end = lua_isnil(l, -1);
        if (!end)
            reply_value(l, c, depth + 1);
        lua_pop(l, 1);
        if (end) {
            muster_reply_end(c, mark, (uint32_t)i - 1);
            return;
        }
    }
}

static void reply_value(lua_State *l, struct muster_call *c, uint32_t depth)
{
    size_t size;
    const char *text;
    if (muster_error_if(c, !lua_checkstack(l, 6), "ERR reached lua stack limit"))
        return;
    switch (lua_type(l, -1)) {
    case LUA_TSTRING:
        text = lua_tolstring(l, -1, &size);
        muster_flat_bytes(c->reply, MUSTER_FLAT_BULK, text, size);
        return;
    case LUA_TNUMBER:
        muster_reply_integer(c, to_integer(lua_tonumber(l, -1)));
        return;
    case LUA_TBOOLEAN:
        if (muster_lua_of(l)->run->protocol == 3)
            muster_reply_boolean(c, lua_toboolean(l, -1));
        else if (lua_toboolean(l, -1))
            muster_reply_integer(c, 1);
        else
            muster_flat_nil(c->reply);
        return;
    case LUA_TTABLE:
        reply_table(l, c, depth);
        return;
    default:
        muster_flat_nil(c->reply);
        return;
    }
}

void muster_lua_reply(lua_State *l, struct muster_call *c)
{
    reply_value(l, c, 0);
}

/* --- from replies to Lua --- */

/* Read the next value, or of one with several the head alone, whatever its type. */
static uint8_t next(struct muster_bytes *left, struct muster_bytes *content, uint32_t *count)
{
    uint8_t type = left->at[0];
    *count = muster_flat_u32(left->at + 1);
    bool many = type == MUSTER_FLAT_ARRAY || type == MUSTER_REPLY_MAP || type == MUSTER_REPLY_SET;
    *content = (struct muster_bytes){left->at + MUSTER_FLAT_HEAD, many ? 0 : *count};
    size_t size = MUSTER_FLAT_HEAD + content->size;
    assert(size <= left->size);
    left->at += size;
    left->size -= size;
    return type;
}

static void push_next(lua_State *l, struct muster_bytes *left);

static void push_array(lua_State *l, struct muster_bytes *left, uint32_t count)
{
    luaL_checkstack(l, STACK_OF_LEVEL, "reply");
    lua_createtable(l, (int)count, 0);
    for (uint32_t i = 0; i < count; i++) {
        push_next(l, left);
        lua_rawseti(l, -2, (int)i + 1);
    }
}

/* {map={key=value}} or {set={member=true}} */
static void push_pairs(lua_State *l, struct muster_bytes *left, uint32_t count, bool is_map)
{
    luaL_checkstack(l, STACK_OF_LEVEL, "reply");
    lua_newtable(l);
    lua_pushstring(l, is_map ? "map" : "set");
    lua_newtable(l);
    for (uint32_t i = 0; i < count; i += is_map ? 2 : 1) {
        push_next(l, left);
        if (is_map)
            push_next(l, left);
        else
            lua_pushboolean(l, 1);
        lua_settable(l, -3);
    }
    lua_settable(l, -3);
}

static void push_verbatim(lua_State *l, struct muster_bytes text)
{
    lua_newtable(l);
    lua_pushliteral(l, "verbatim_string");
    lua_newtable(l);
    lua_pushlstring(l, (const char *)text.at + 4, text.size - 4);
    lua_setfield(l, -2, "string");
    lua_pushlstring(l, (const char *)text.at, 3);
    lua_setfield(l, -2, "format");
    lua_settable(l, -3);
}

static void push_double(lua_State *l, struct muster_bytes text)
{
    char room[64], *end;
    (void)snprintf(room, sizeof(room), "%.*s", (int)text.size, (const char *)text.at);
    lua_newtable(l);
    lua_pushnumber(l, muster_text_begins_with(room, &end));
    lua_setfield(l, -2, "double");
}

static void push_integer(lua_State *l, const uint8_t *at)
{
    uint64_t v = (uint64_t)muster_flat_u32(at) | (uint64_t)muster_flat_u32(at + 4) << 32;
    lua_pushnumber(l, (lua_Number)(int64_t)v);
}

/* With the mark that Redis gives it, which scripts see when they go through the table. */
static void push_error(lua_State *l, struct muster_bytes text)
{
    lua_newtable(l);
    lua_pushlstring(l, (const char *)text.at, text.size);
    lua_setfield(l, -2, "err");
    lua_pushboolean(l, 1);
    lua_setfield(l, -2, "ignore_error_stats_update");
}

static void push_next(lua_State *l, struct muster_bytes *left)
{
    struct muster_bytes content;
    uint32_t count;
    uint8_t type = next(left, &content, &count);
    const char *text = (const char *)content.at;
    if (type == MUSTER_FLAT_BULK)
        lua_pushlstring(l, text, content.size);
    else if (type == MUSTER_FLAT_STATUS)
        muster_lua_push_tagged(l, "ok", text, content.size);
    else if (type == MUSTER_FLAT_ERROR)
        push_error(l, content);
    else if (type == MUSTER_FLAT_INTEGER)
        push_integer(l, content.at);
    else if (type == MUSTER_FLAT_ARRAY)
        push_array(l, left, count);
    else if (type == MUSTER_REPLY_MAP || type == MUSTER_REPLY_SET)
        push_pairs(l, left, count, type == MUSTER_REPLY_MAP);
    else if (type == MUSTER_REPLY_DOUBLE)
        push_double(l, content);
    else if (type == MUSTER_REPLY_VERBATIM)
        push_verbatim(l, content);
    else if (muster_lua_of(l)->run->protocol == 3)
        lua_pushnil(l);
    else
        lua_pushboolean(l, 0);
}

void muster_lua_push_reply(lua_State *l, struct muster_bytes flat)
{
    push_next(l, &flat);
}
