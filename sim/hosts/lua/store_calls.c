/* SPDX-License-Identifier: Apache-2.0 */
/* redis(…): a command of the store, and its answer as a value of Lua. */
#include "core/flat.h"
#include "sim/hosts/lua/member.h"

#include <stdio.h>

#define COMMAND_MAX (MUSTER_EFFECTS_ROOM / 2) /* bytes of one command */

/* A whole number as Redis wants it: Lua would write 1e+15. */
static const char *argument(lua_State *l, int i, char room[24], size_t *ret_size)
{
    lua_Number n = lua_tonumber(l, i);
    const lua_Number most = (lua_Number)MUSTER_INTEGER_MAX;
    if (lua_type(l, i) != LUA_TNUMBER || !(n >= -most && n <= most) || n != (lua_Number)(int64_t)n)
        return lua_tolstring(l, i, ret_size);
    *ret_size = (size_t)snprintf(room, 24, "%" PRId64, (int64_t)n);
    return room;
}

/* A command to a master of the store, whose answer may take so long. */
static int request(lua_State *l, uint64_t master, muster_dur timeout)
{
    struct script_member *m = script_member_of(l);
    size_t left = MUSTER_EFFECTS_ROOM - sizeof m->machine.error - m->out->used;
    struct muster_flat_writer w =
        muster_flat_writer_in(m->out->room + m->out->used, left < COMMAND_MAX ? left : COMMAND_MAX);
    muster_flat_array(&w, (uint32_t)lua_gettop(l));
    for (int i = 1; i <= lua_gettop(l); i++) {
        char room[24];
        size_t size;
        const char *text = argument(l, i, room, &size);
        if (!text)
            return script_fail(l, "argument %d of redis() is a %s; it takes texts and numbers", i,
                               luaL_typename(l, i));
        muster_flat_bytes(&w, MUSTER_FLAT_BULK, text, size);
    }
    if (lua_gettop(l) == 0 || w.full)
        return script_fail(w.full ? script_at_limit(l, SCRIPT_FIXED) : l,
                           "redis() takes a command of at most %d KiB", COMMAND_MAX / 1024);
    struct muster_effect *e = script_effect(l, MUSTER_OUT_REQUEST);
    e->tag = ++m->tags;
    e->request.endpoint = MUSTER_ENDPOINT_STORE;
    e->request.timeout = timeout;
    e->request.master = master;
    e->data = muster_flat_written(&w);
    m->out->used += (uint32_t)w.used;
    return script_task_wait(l, SCRIPT_REPLY, e->tag, MUSTER_NEVER);
}

static int call_redis(lua_State *l)
{
    return request(l, 0, script_member_of(l)->config->request_timeout);
}

static int call_master(lua_State *l)
{
    return request(l, (uint64_t)lua_tointeger(l, lua_upvalueindex(1)),
                   (muster_dur)lua_tonumber(l, lua_upvalueindex(2)));
}

/* store(2, 50): a redis() for the second master, which waits for 50 ms at most. */
static int call_store(lua_State *l)
{
    const struct muster_script_config *c = script_member_of(l)->config;
    lua_Number number = lua_tonumber(l, 1);
    if (!(number >= 1 && number <= c->masters))
        return script_fail(l, "store() takes the number of a master; there %s %u",
                           c->masters == 1 ? "is" : "are", (unsigned)c->masters);
    muster_dur timeout = lua_isnoneornil(l, 2) ? c->request_timeout : script_length(l, 2, "store");
    lua_pushinteger(l, (lua_Integer)number - 1);
    lua_pushnumber(l, (lua_Number)(timeout > 0 ? timeout : 1));
    lua_pushcclosure(l, call_master, 2);
    return 1;
}

/* ---- answers ---- */

/* One value; nil in a list is false, as in Redis's own scripts, so that the list has no holes. */
void script_push_flat(lua_State *l, struct muster_flat_reader *r, bool is_inside)
{
    struct muster_flat_value v;
    luaL_checkstack(l, 4, "an answer that is nested too deep");
    if (muster_flat_next(r, &v) != 0 || v.type == MUSTER_FLAT_NIL) {
        if (is_inside)
            lua_pushboolean(l, 0);
        else
            lua_pushnil(l);
    } else if (v.type == MUSTER_FLAT_INTEGER) {
        lua_pushnumber(l, (lua_Number)v.integer);
    } else if (v.type != MUSTER_FLAT_ARRAY) {
        lua_pushlstring(l, (const char *)v.bytes.at, v.bytes.size);
    } else {
        lua_createtable(l, (int)v.count, 0);
        for (uint32_t i = 0; i < v.count; i++) {
            script_push_flat(l, r, true);
            lua_rawseti(l, -2, (int)i + 1);
        }
    }
}

int script_push_reply(lua_State *l, const struct muster_input *in)
{
    struct muster_flat_value v;
    struct muster_flat_reader r = muster_flat_reader_of(in->data);
    if (in->status != MUSTER_STATUS_OK) {
        lua_pushnil(l);
        lua_pushstring(l, in->status == MUSTER_STATUS_REFUSED ? "connection refused" : "timeout");
        return 2;
    }
    if (muster_flat_next(&r, &v) == 0 && v.type == MUSTER_FLAT_ERROR) {
        lua_pushnil(l);
        lua_pushlstring(l, (const char *)v.bytes.at, v.bytes.size);
        return 2;
    }
    r = muster_flat_reader_of(in->data);
    script_push_flat(l, &r, false);
    return 1;
}

void script_add_store_calls(lua_State *l)
{
    muster_lua_set_function(l, "redis", call_redis);
    muster_lua_set_function(l, "store", call_store);
}
