/* SPDX-License-Identifier: Apache-2.0 */
/* The library struct of scripts: values as the fields of a C struct, and back.
 *
 * A format is a row of options: > < the order of bytes, !n alignment, x a byte of padding, b h l T
 * in (and their capitals) whole numbers, f d others, s text with a zero behind it, cn n bytes. */
#include "sim/redis/lua/lua_library.h"

#include <ctype.h>
#include <limits.h>
#include <string.h>

#define INTEGER_MOST  32 /* bytes */
#define ALIGN_DEFAULT 8

struct format {
    lua_State *l;
    const char *at;
    bool big; /* the highest byte comes first */
    size_t align;
    size_t size; /* of the option read last */
};

static int read_size(struct format *f, int otherwise)
{
    int64_t v = 0;
    if (!isdigit((unsigned char)*f->at))
        return otherwise;
    for (; isdigit((unsigned char)*f->at); f->at++) {
        v = v * 10 + *f->at - '0';
        if (v > INT_MAX)
            (void)luaL_error(f->l, "integral size overflow");
    }
    return (int)v;
}

static size_t size_of(struct format *f, char option)
{
    int size;
    switch (option) {
    case 'B':
    case 'b':
    case 'x':
        return 1;
    case 'H':
    case 'h':
        return 2;
    case 'L':
    case 'l':
    case 'T':
    case 'd':
        return 8;
    case 'f':
        return 4;
    case 'c':
        return (size_t)read_size(f, 1);
    case 'I':
    case 'i':
        size = read_size(f, 4);
        if (size > INTEGER_MOST)
            (void)luaL_error(f->l, "integral size %d is larger than limit of %d", size,
                             INTEGER_MOST);
        return (size_t)size;
    default:
        return 0;
    }
}

static void control(struct format *f, char option)
{
    if (option == ' ')
        return;
    if (option == '>' || option == '<') {
        f->big = option == '>';
    } else if (option == '!') {
        int align = read_size(f, ALIGN_DEFAULT);
        if (align <= 0 || align & (align - 1))
            (void)luaL_error(f->l, "alignment %d is not a power of 2", align);
        f->align = (size_t)align;
    } else {
        (void)luaL_argerror(f->l, 1, lua_pushfstring(f->l, "invalid format option '%c'", option));
    }
}

/* The next option, or 0 at the end; `padding`: bytes in front of it when it stands at `offset`. */
static char next(struct format *f, size_t offset, size_t *padding)
{
    char option = *f->at;
    *padding = 0;
    if (!option)
        return 0;
    f->at++;
    f->size = size_of(f, option);
    size_t align = f->size < f->align ? f->size : f->align;
    if (align > 0 && option != 'c')
        *padding = (align - (offset & (align - 1))) & (align - 1);
    return option;
}

static void put_integer(struct muster_lua_text *t, const struct format *f, lua_Number v)
{
    uint64_t left = v < 0 ? (uint64_t)(int64_t)v : (uint64_t)v;
    char *at = muster_lua_text_grow(t, f->size);
    for (size_t i = 0; i < f->size; i++, left >>= 8)
        at[f->big ? f->size - 1 - i : i] = (char)(left & 0xff);
}

static void put_float(struct muster_lua_text *t, const struct format *f, double v)
{
    char *at = muster_lua_text_grow(t, f->size);
    float small = (float)v;
    uint32_t bits;
    uint64_t left;
    memcpy(&bits, &small, sizeof(bits));
    memcpy(&left, &v, sizeof(left));
    left = f->size == 4 ? bits : left;
    for (size_t i = 0; i < f->size; i++, left >>= 8)
        at[f->big ? f->size - 1 - i : i] = (char)(left & 0xff);
}

static void put_string(struct muster_lua_text *t, struct format *f, char option, int argument)
{
    size_t size;
    const char *at = luaL_checklstring(f->l, argument, &size);
    if (f->size == 0)
        f->size = size;
    luaL_argcheck(f->l, size >= f->size, argument + 1, "string too short");
    muster_lua_text_add(t, at, f->size);
    if (option == 's')
        muster_lua_text_add(t, "", 1);
}

static int pack(lua_State *l)
{
    struct format f = {.l = l, .at = luaL_checkstring(l, 1), .align = 1};
    struct muster_lua_text t;
    size_t padding;
    int argument = 2;
    lua_pushnil(l); /* so that a missing argument is not the text */
    muster_lua_text_open(&t, l);
    for (char option; (option = next(&f, t.used, &padding));) {
        memset(muster_lua_text_grow(&t, padding), 0, padding);
        if (option == 'x')
            muster_lua_text_add(&t, "", 1);
        else if (option == 'f' || option == 'd')
            put_float(&t, &f, luaL_checknumber(l, argument++));
        else if (option == 'c' || option == 's')
            put_string(&t, &f, option, argument++);
        else if (isalpha((unsigned char)option) && strchr("bBhHlLTiI", option))
            put_integer(&t, &f, luaL_checknumber(l, argument++));
        else
            control(&f, option);
    }
    lua_pushlstring(l, t.at, t.used);
    return 1;
}

static uint64_t bits_at(const struct format *f, const char *at)
{
    uint64_t v = 0;
    for (size_t i = 0; i < f->size; i++)
        v = v << 8 | (uint8_t)at[f->big ? i : f->size - 1 - i];
    return v;
}

static void push_integer(const struct format *f, const char *at, bool has_sign)
{
    uint64_t v = bits_at(f, at);
    size_t unused = f->size < 8 ? 64 - 8 * f->size : 0;
    if (has_sign && f->size > 0)
        lua_pushnumber(f->l, (lua_Number)((int64_t)(v << unused) >> unused));
    else
        lua_pushnumber(f->l, (lua_Number)v);
}

static void push_float(const struct format *f, const char *at)
{
    uint64_t bits = bits_at(f, at);
    uint32_t few = (uint32_t)bits;
    double v;
    float small;
    memcpy(&v, &bits, sizeof(v));
    memcpy(&small, &few, sizeof(small));
    lua_pushnumber(f->l, f->size == 4 ? small : v);
}

struct data {
    const char *at;
    size_t size, offset;
    int results;
};

static void check_room(const struct format *f, const struct data *d)
{
    luaL_argcheck(f->l, f->size <= d->size && d->offset <= d->size - f->size, 2,
                  "data string too short");
}

/* c0: as many bytes as the number read before says, which goes. */
static void push_bytes(struct format *f, struct data *d)
{
    if (f->size == 0) {
        if (d->results == 1 || !lua_isnumber(f->l, -1))
            (void)luaL_error(f->l, "format 'c0' needs a previous size");
        lua_Number size = lua_tonumber(f->l, -1);
        f->size = size >= 0 && size < 9e15 ? (size_t)size : SIZE_MAX;
        lua_pop(f->l, 1);
        d->results--;
        check_room(f, d);
    }
    lua_pushlstring(f->l, d->at + d->offset, f->size);
}

static void push_text(struct format *f, const struct data *d)
{
    const char *end = memchr(d->at + d->offset, 0, d->size - d->offset);
    if (!end)
        (void)luaL_error(f->l, "unfinished string in data");
    f->size = (size_t)(end - d->at) - d->offset + 1;
    lua_pushlstring(f->l, d->at + d->offset, f->size - 1);
}

static int unpack(lua_State *l)
{
    struct format f = {.l = l, .at = luaL_checkstring(l, 1), .align = 1};
    struct data d = {0};
    size_t padding;
    d.at = luaL_checklstring(l, 2, &d.size);
    lua_Integer from = luaL_optinteger(l, 3, 1);
    luaL_argcheck(l, from > 0, 3, "offset must be 1 or greater");
    d.offset = (size_t)from - 1;
    for (char option; (option = next(&f, d.offset, &padding)); d.offset += f.size) {
        d.offset += padding;
        check_room(&f, &d);
        luaL_checkstack(l, 2, "too many results");
        d.results++;
        if (option == 'f' || option == 'd') {
            push_float(&f, d.at + d.offset);
        } else if (option == 'c') {
            push_bytes(&f, &d);
        } else if (option == 's') {
            push_text(&f, &d);
        } else if (isalpha((unsigned char)option) && strchr("bBhHlLTiI", option)) {
            push_integer(&f, d.at + d.offset, islower((unsigned char)option));
        } else {
            d.results--;
            if (option != 'x')
                control(&f, option);
        }
    }
    lua_pushinteger(l, (lua_Integer)d.offset + 1);
    return d.results + 1;
}

static int size(lua_State *l)
{
    struct format f = {.l = l, .at = luaL_checkstring(l, 1), .align = 1};
    size_t total = 0, padding;
    for (char option; (option = next(&f, total, &padding)); total += f.size) {
        total += padding;
        if (option == 's')
            return luaL_argerror(l, 1, "option 's' has no fixed size");
        if (option == 'c' && f.size == 0)
            return luaL_argerror(l, 1, "option 'c0' has no fixed size");
        if (!isalnum((unsigned char)option))
            control(&f, option);
    }
    lua_pushinteger(l, (lua_Integer)total);
    return 1;
}

int muster_lua_open_struct(lua_State *l)
{
    static const luaL_Reg functions[] = {{"pack", pack},
                                         {"unpack", unpack},
                                         {"size", size},
                                         {NULL, NULL}};
    lua_newtable(l);
    luaL_register(l, NULL, functions);
    return 1;
}
