/* SPDX-License-Identifier: Apache-2.0 */
/* Reading MessagePack into Lua values. */
#include "sim/redis/lua/lua_msgpack.h"

#include <limits.h>
#include <string.h>

struct cursor {
    lua_State *l;
    const uint8_t *at;
    size_t left;
};

static void need(const struct cursor *c, size_t size)
{
    if (size > c->left)
        (void)luaL_error(c->l, "Missing bytes in input.");
}

static void skip(struct cursor *c, size_t size)
{
    c->at += size;
    c->left -= size;
}

/* A number of so many bytes, the highest first. */
static uint64_t take_number(struct cursor *c, size_t size)
{
    uint64_t v = 0;
    need(c, size);
    for (size_t i = 0; i < size; i++)
        v = v << 8 | c->at[i];
    skip(c, size);
    return v;
}

/* The signed number in the lowest 8, 16, 32 or 64 bits: `order` is 0 to 3. */
static int64_t extend_sign(uint64_t bits, unsigned order)
{
    static const uint8_t unused[] = {56, 48, 32, 0};
    return (int64_t)(bits << unused[order]) >> unused[order];
}

static void push_string(struct cursor *c, size_t size)
{
    need(c, size);
    lua_pushlstring(c->l, (const char *)c->at, size);
    skip(c, size);
}

static void push_value(struct cursor *c);

static void push_array(struct cursor *c, size_t count)
{
    lua_newtable(c->l);
    for (size_t i = 1; i <= count; i++) {
        lua_pushnumber(c->l, (lua_Number)i);
        push_value(c);
        lua_settable(c->l, -3);
    }
}

static void push_map(struct cursor *c, size_t count)
{
    lua_newtable(c->l);
    for (; count > 0; count--) {
        push_value(c);
        push_value(c);
        lua_settable(c->l, -3);
    }
}

static void push_float(struct cursor *c)
{
    uint32_t bits = (uint32_t)take_number(c, 4);
    float v;
    memcpy(&v, &bits, sizeof(v));
    lua_pushnumber(c->l, v);
}

static void push_double(struct cursor *c)
{
    uint64_t bits = take_number(c, 8);
    double v;
    memcpy(&v, &bits, sizeof(v));
    lua_pushnumber(c->l, v);
}

/* Types that are the head's upper bits. */
static void push_short(struct cursor *c, uint8_t head)
{
    if (head < 0x80)
        lua_pushnumber(c->l, head);
    else if (head >= 0xe0)
        lua_pushnumber(c->l, (int8_t)head);
    else if (head >= 0xa0 && head < 0xc0)
        push_string(c, head & 0x1f);
    else if (head >= 0x90 && head < 0xa0)
        push_array(c, head & 0xf);
    else if (head < 0x90)
        push_map(c, head & 0xf);
    else
        (void)luaL_error(c->l, "Bad data format in input.");
}

static void push_value(struct cursor *c)
{
    need(c, 1);
    uint8_t head = *c->at;
    luaL_checkstack(c->l, 1,
                    "too many return values at once; use unpack_one or unpack_limit instead.");
    skip(c, 1);
    const unsigned size = 1u << (head & 3); /* of most numbers */
    if (head == 0xc0)
        lua_pushnil(c->l);
    else if (head == 0xc2 || head == 0xc3)
        lua_pushboolean(c->l, head & 1);
    else if (head == 0xca)
        push_float(c);
    else if (head == 0xcb)
        push_double(c);
    else if (head >= 0xcc && head <= 0xcf) /* Redis reads 64 bits without a sign as with one */
        lua_pushnumber(c->l, (lua_Number)(int64_t)take_number(c, size));
    else if (head >= 0xd0 && head <= 0xd3)
        lua_pushnumber(c->l, (lua_Number)extend_sign(take_number(c, size), head & 3));
    else if (head >= 0xd9 && head <= 0xdb)
        push_string(c, take_number(c, (size_t)1 << (head - 0xd9)));
    else if (head == 0xdc || head == 0xdd)
        push_array(c, take_number(c, head == 0xdc ? 2 : 4));
    else if (head == 0xde || head == 0xdf)
        push_map(c, take_number(c, head == 0xde ? 2 : 4));
    else
        push_short(c, head);
}

static int unpack(lua_State *l, lua_Integer most, lua_Integer offset, bool tells_next)
{
    size_t size;
    const char *text = luaL_checklstring(l, 1, &size);
    int count = 0;
    if (offset < 0 || most < 0)
        return luaL_error(l, "Invalid request to unpack with offset of %d and limit of %d.",
                          (int)offset, (int)size);
    if ((size_t)offset > size)
        return luaL_error(l, "Start offset %d greater than input length %d.", (int)offset,
                          (int)size);
    struct cursor c = {l, (const uint8_t *)text + offset, size - (size_t)offset};
    for (; c.left > 0 && count < most; count++)
        push_value(&c);
    if (!tells_next)
        return count;
    luaL_checkstack(l, 1, "in function mp_unpack_full");
    lua_pushinteger(l, c.left == 0 ? -1 : (lua_Integer)(size - c.left));
    lua_insert(l, 2);
    return count + 1;
}

int muster_msgpack_unpack(lua_State *l)
{
    return unpack(l, INT_MAX, 0, false);
}

int muster_msgpack_unpack_one(lua_State *l)
{
    lua_Integer offset = luaL_optinteger(l, 2, 0);
    lua_settop(l, 1);
    return unpack(l, 1, offset, true);
}

int muster_msgpack_unpack_limit(lua_State *l)
{
    lua_Integer most = luaL_checkinteger(l, 2);
    lua_Integer offset = luaL_optinteger(l, 3, 0);
    lua_settop(l, 1);
    /* Nothing asked of the whole text means all of it, as in Redis. */
    return unpack(l, most || offset ? most : INT_MAX, offset, most || offset);
}
