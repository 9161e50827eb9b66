/* SPDX-License-Identifier: Apache-2.0 */
/* See value_text.h. */
#include "sim/hosts/lua/value_text.h"

#include <lauxlib.h>
#include <math.h>
#include <stdio.h>

/* Lua's compiler keeps up to 50 list items per level in its 250 registers. Below this level, only
 * the first few items are written without their index. */
#define LIST_DEPTH 3

struct writer {
    lua_State *l;
    struct muster_text *t;
    const char *problem;
    int depth;
    const void *path[SCRIPT_VALUE_DEPTH];
};

static void write_value(struct writer *x, int index);

static void write_placeholder(struct writer *x, const char *text, const char *problem)
{
    muster_text_add(x->t, text);
    x->problem = problem;
}

static void write_number(struct muster_text *t, lua_Number n)
{
    char text[32];
    if (n >= 0 && n <= (lua_Number)MUSTER_INTEGER_MAX && n == (lua_Number)(uint64_t)n) {
        muster_text_add_u64(t, (uint64_t)n);
    } else if (isfinite(n)) {
        snprintf(text, sizeof text, "%.17g", n);
        muster_text_add(t, text);
    } else {
        muster_text_add(t, isnan(n) ? "0/0" : n > 0 ? "1/0" : "-1/0");
    }
}

static void write_string(struct muster_text *t, const char *text, size_t size)
{
    muster_text_add(t, "\"");
    for (size_t i = 0; i < size && !muster_text_is_cut(t); i++) {
        char one[8] = {text[i]};
        if (text[i] == '"' || text[i] == '\\')
            snprintf(one, sizeof one, "\\%c", text[i]);
        else if ((uint8_t)text[i] < ' ')
            snprintf(one, sizeof one, "\\%03d", text[i]);
        muster_text_add(t, one);
    }
    muster_text_add(t, "\"");
}

static bool is_identifier(lua_State *l, int index)
{
    static const char *const keywords[] = {"and",    "break",  "do",   "else",     "elseif",
                                           "end",    "false",  "for",  "function", "if",
                                           "in",     "local",  "nil",  "not",      "or",
                                           "repeat", "return", "then", "true",     "until",
                                           "while"};
    size_t size = 0;
    const char *name = lua_type(l, index) == LUA_TSTRING ? lua_tolstring(l, index, &size) : "";
    for (size_t i = 0; i < sizeof keywords / sizeof *keywords; i++)
        if (name[0] == keywords[i][0] && strcmp(name, keywords[i]) == 0)
            return false;
    return name[0] > '9' &&
           strspn(name, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_0123456789") == size;
}

/* Write elements 1, 2, … without their keys. Returns how many. */
static int write_items(struct writer *x)
{
    int count = 0;
    for (; !muster_text_is_cut(x->t) && (x->depth <= LIST_DEPTH || count < 3); count++) {
        lua_rawgeti(x->l, -1, count + 1);
        const bool exists = !lua_isnil(x->l, -1);
        if (exists) {
            muster_text_add(x->t, count > 0 ? "," : "");
            write_value(x, -1);
        }
        lua_pop(x->l, 1);
        if (!exists)
            break;
    }
    return count;
}

/* Write the field `type`, or all other fields. start: the text's length after the brace. */
static void write_fields(struct writer *x, int items, size_t start, bool type)
{
    lua_State *l = x->l;
    for (lua_pushnil(l); lua_next(l, -2); lua_pop(l, 1)) {
        const lua_Number n = lua_type(l, -2) == LUA_TNUMBER ? lua_tonumber(l, -2) : 0;
        if ((n >= 1 && n <= items && n == (lua_Number)(int)n) || muster_text_is_cut(x->t) ||
            type != (lua_type(l, -2) == LUA_TSTRING && strcmp(lua_tostring(l, -2), "type") == 0))
            continue;
        muster_text_add(x->t, x->t->length > start ? "," : "");
        if (is_identifier(l, -2)) {
            muster_text_add(x->t, lua_tostring(l, -2));
        } else {
            muster_text_add(x->t, "[");
            write_value(x, -2);
            muster_text_add(x->t, "]");
        }
        muster_text_add(x->t, "=");
        write_value(x, -1);
    }
}

static const char *table_problem(const struct writer *x)
{
    for (int i = 0; i < x->depth; i++)
        if (x->path[i] == lua_topointer(x->l, -1))
            return "a cyclic table";
    for (lua_pushnil(x->l); lua_next(x->l, -2); lua_pop(x->l, 1)) {
        if (lua_type(x->l, -2) >= LUA_TTABLE) { /* the order would depend on an address */
            lua_pop(x->l, 2);
            return "a table or function as a key";
        }
    }
    return x->depth == SCRIPT_VALUE_DEPTH ? "more than 32 levels of tables" : NULL;
}

/* The table is on top of the stack. */
static void write_table(struct writer *x)
{
    const char *problem = table_problem(x);
    if (problem) {
        write_placeholder(x, "{...}", problem);
        return;
    }
    x->path[x->depth++] = lua_topointer(x->l, -1);
    muster_text_add(x->t, "{");
    const size_t start = x->t->length;
    const int items = write_items(x);
    write_fields(x, items, start, true);
    write_fields(x, items, start, false);
    muster_text_add(x->t, "}");
    x->depth--;
}

static void write_value(struct writer *x, int index)
{
    switch (lua_type(x->l, index)) {
    case LUA_TNIL:
        muster_text_add(x->t, "nil");
        break;
    case LUA_TBOOLEAN:
        muster_text_add(x->t, lua_toboolean(x->l, index) ? "true" : "false");
        break;
    case LUA_TLIGHTUSERDATA:
        muster_text_add(x->t, "null"); /* cjson.null is the only one */
        break;
    case LUA_TNUMBER:
        write_number(x->t, lua_tonumber(x->l, index));
        break;
    case LUA_TSTRING:
        write_string(x->t, lua_tostring(x->l, index), lua_objlen(x->l, index));
        break;
    case LUA_TTABLE:
        write_table(x);
        break;
    default:
        write_placeholder(x, "function", "a function");
    }
}

const char *script_value_write(lua_State *l, struct muster_text *t)
{
    struct writer x = {.l = l, .t = t};
    write_value(&x, -1);
    return x.problem;
}

const char *script_value_show(lua_State *l, char *room, size_t size)
{
    struct muster_text t = muster_text_in(room, size);
    (void)script_value_write(l, &t);
    if (muster_text_is_cut(&t))
        memcpy(room + size - sizeof "...", "...", sizeof "...");
    return room;
}

static const char *read_part(lua_State *, void *cookie, size_t *ret_size)
{
    struct muster_bytes *parts = cookie;
    const struct muster_bytes part = parts[0];
    parts[0] = parts[1];
    parts[1].size = 0;
    *ret_size = part.size;
    return (const char *)part.at;
}

void script_value_read(lua_State *l, struct muster_bytes text)
{
    struct muster_bytes parts[] = {muster_text_bytes("local null=... return "), text};
    if (lua_load(l, read_part, parts, "=message"))
        (void)lua_error(l);
    lua_pushlightuserdata(l, NULL);
    lua_call(l, 1, 1);
}
