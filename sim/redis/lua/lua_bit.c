/* SPDX-License-Identifier: Apache-2.0 */
/* The library bit of scripts: whole numbers of 32 bits. */
#include "sim/redis/lua/lua_library.h"

#include <string.h>

/* Modulo 2^32, rounded to the nearest, half to even: where a double has no room for a fraction, its
 * low bits are the number. */
static uint32_t number_at(lua_State *l, int at)
{
    lua_Number v = luaL_checknumber(l, at);
    uint64_t bits;
    v += 6755399441055744.0; /* 2^52 + 2^51 */
    memcpy(&bits, &v, sizeof(bits));
    return (uint32_t)bits;
}

static int push(lua_State *l, uint32_t v)
{
    lua_pushnumber(l, (int32_t)v);
    return 1;
}

static int to_bit(lua_State *l)
{
    return push(l, number_at(l, 1));
}

static int bit_not(lua_State *l)
{
    return push(l, ~number_at(l, 1));
}

static int bit_and(lua_State *l)
{
    uint32_t v = number_at(l, 1);
    for (int i = lua_gettop(l); i > 1; i--)
        v &= number_at(l, i);
    return push(l, v);
}

static int bit_or(lua_State *l)
{
    uint32_t v = number_at(l, 1);
    for (int i = lua_gettop(l); i > 1; i--)
        v |= number_at(l, i);
    return push(l, v);
}

static int bit_xor(lua_State *l)
{
    uint32_t v = number_at(l, 1);
    for (int i = lua_gettop(l); i > 1; i--)
        v ^= number_at(l, i);
    return push(l, v);
}

static int shift_left(lua_State *l)
{
    uint32_t v = number_at(l, 1);
    return push(l, v << (number_at(l, 2) & 31));
}

static int shift_right(lua_State *l)
{
    uint32_t v = number_at(l, 1);
    return push(l, v >> (number_at(l, 2) & 31));
}

static int shift_right_signed(lua_State *l)
{
    int32_t v = (int32_t)number_at(l, 1);
    return push(l, (uint32_t)(v >> (number_at(l, 2) & 31)));
}

static uint32_t rotated(uint32_t v, uint32_t n)
{
    return v << (n & 31) | v >> (-n & 31);
}

static int rotate_left(lua_State *l)
{
    uint32_t v = number_at(l, 1);
    return push(l, rotated(v, number_at(l, 2)));
}

static int rotate_right(lua_State *l)
{
    uint32_t v = number_at(l, 1);
    return push(l, rotated(v, -number_at(l, 2)));
}

static int swap_bytes(lua_State *l)
{
    uint32_t v = number_at(l, 1);
    return push(l, v >> 24 | (v >> 8 & 0xff00) | (v & 0xff00) << 8 | v << 24);
}

/* tohex(v, digits = 8): fewer than none means capital letters. */
static int to_hex(lua_State *l)
{
    uint32_t v = number_at(l, 1);
    int32_t digits = lua_isnone(l, 2) ? 8 : (int32_t)number_at(l, 2);
    const char *signs = digits < 0 ? "0123456789ABCDEF" : "0123456789abcdef";
    char text[8];
    uint32_t count = digits < 0 ? 0 - (uint32_t)digits : (uint32_t)digits;
    count = count > 8 ? 8 : count;
    for (uint32_t i = count; i > 0; i--, v >>= 4)
        text[i - 1] = signs[v & 15];
    lua_pushlstring(l, text, count);
    return 1;
}

int muster_lua_open_bit(lua_State *l)
{
    static const luaL_Reg functions[] = {{"tobit", to_bit},
                                         {"bnot", bit_not},
                                         {"band", bit_and},
                                         {"bor", bit_or},
                                         {"bxor", bit_xor},
                                         {"lshift", shift_left},
                                         {"rshift", shift_right},
                                         {"arshift", shift_right_signed},
                                         {"rol", rotate_left},
                                         {"ror", rotate_right},
                                         {"bswap", swap_bytes},
                                         {"tohex", to_hex},
                                         {NULL, NULL}};
    lua_newtable(l);
    luaL_register(l, NULL, functions);
    return 1;
}
