/* SPDX-License-Identifier: Apache-2.0 */
/* What a script calls for messages to other members, its disk, and targets. */
#include "core/flat.h"
#include "sim/hosts/lua/member.h"
#include "sim/hosts/lua/value_text.h"

#include <string.h>

#define MESSAGE_MAX 8192
#define FILE_NUMBER 0
#define FILE_HEAD   4 /* bytes: how long the text is, so that a shorter one replaces a longer one */
#define FILE_MAX    ((2 << 20) - FILE_HEAD) /* the world's largest buffer */
#define NOT_AFTER   (UINT64_C(4000) * 86400 * MUSTER_SECOND) /* whoever has no lease: never */
#define ACTION_TIME (30 * MUSTER_SECOND)

/* ---- messages ---- */

/* The text of the message in argument 2. *ret_size exceeds MESSAGE_MAX if it does not fit. */
static const char *encode_message(lua_State *l, char room[MESSAGE_MAX + 1], size_t *ret_size)
{
    if (!lua_istable(l, 2))
        return luaL_checklstring(l, 2, ret_size);
    struct muster_text t = muster_text_in(room, MESSAGE_MAX + 1);
    lua_settop(l, 2);
    luaL_checkstack(l, SCRIPT_VALUE_SLOTS, "message");
    const char *problem = script_value_write(l, &t);
    if (problem)
        (void)script_fail(l, "a message cannot carry %s", problem);
    *ret_size = t.length;
    return room;
}

static int call_send(lua_State *l)
{
    char room[MESSAGE_MAX + 1];
    size_t size;
    const struct muster_place *place = &script_member_of(l)->place;
    const char *name = luaL_checkstring(l, 1);
    const char *text = encode_message(l, room, &size);
    uint32_t to = 0;
    while (to < place->count && strcmp(place->names[to], name) != 0)
        to++;
    if (to == place->count)
        return script_fail(l, "send() to '%.40s', who is no member", name);
    if (size > MESSAGE_MAX)
        return script_fail(script_at_limit(l, SCRIPT_FIXED), "a message of more than %d KiB",
                           MESSAGE_MAX / 1024);
    struct muster_effect *e = script_effect(l, MUSTER_OUT_SEND);
    e->send.to = to;
    e->send.type = lua_istable(l, 2) ? SCRIPT_TABLE_MESSAGE : 0;
    script_effect_data(l, e, text, size);
    return 0;
}

/* Text and sender of an input: an operator's `command` is a message, too. */
static int push_text(lua_State *l, const struct muster_input *in)
{
    const struct muster_place *place = &script_member_of(l)->place;
    bool told = in->kind == MUSTER_IN_COMMAND;
    if (!told && in->message.type == SCRIPT_TABLE_MESSAGE)
        script_value_read(l, in->data);
    else
        lua_pushlstring(l, (const char *)in->data.at, in->data.size);
    lua_pushstring(l, told ? "operator" : place->names[in->message.from]);
    return 2;
}

int script_push_message(lua_State *l, const struct muster_input *in)
{
    if (in->kind != MUSTER_IN_TIMER)
        return push_text(l, in);
    lua_pushnil(l);
    lua_pushliteral(l, "timeout");
    return 2;
}

/* Nobody waits for it: keep it until somebody does. Called protected. */
int script_keep_message(lua_State *l)
{
    struct script_member *m = script_member_of(l);
    if (!m->config->script->receives)
        return 0;
    lua_getfield(l, LUA_REGISTRYINDEX, "inbox");
    (void)push_text(l, m->in);
    int place = (int)(m->taken + m->kept++) * 2;
    lua_rawseti(l, -3, place + 2);
    lua_rawseti(l, -2, place + 1);
    return 0;
}

static int call_receive(lua_State *l)
{
    struct script_member *m = script_member_of(l);
    muster_time wake = MUSTER_NEVER;
    if (!lua_isnoneornil(l, 1))
        wake = muster_time_add(m->in->now, script_length(l, 1, "receive"));
    if (m->kept == 0)
        return script_task_wait(l, SCRIPT_MESSAGE, 0, wake);
    int place = (int)m->taken++ * 2;
    if (--m->kept == 0)
        m->taken = 0;
    lua_getfield(l, LUA_REGISTRYINDEX, "inbox");
    for (int i = 1; i <= 2; i++) {
        lua_rawgeti(l, -i, place + i);
        lua_pushnil(l);
        lua_rawseti(l, -i - 2, place + i);
    }
    return 2;
}

/* ---- the disk ---- */

static int begin_disk(lua_State *l, enum muster_disk_operation operation, const void *data,
                      size_t size)
{
    struct muster_effect *e = script_effect(l, MUSTER_OUT_DISK);
    e->tag = ++script_member_of(l)->tags;
    e->disk.operation = operation;
    e->disk.file = FILE_NUMBER;
    if (size > MUSTER_DISK_READ_MAX) /* see call_disk_write */
        e->data = (struct muster_bytes){data, size};
    else if (size > 0)
        script_effect_data(l, e, data, size);
    return script_task_wait(l, SCRIPT_DISK, e->tag, MUSTER_NEVER);
}

static int call_disk_write(lua_State *l)
{
    size_t size;
    uint8_t small[MUSTER_DISK_READ_MAX];
    const char *text = luaL_checklstring(l, 1, &size);
    if (size > FILE_MAX)
        return script_fail(script_at_limit(l, SCRIPT_FIXED), "disk.write() takes at most %d bytes",
                           FILE_MAX);
    /* A large file does not fit into the effects, so the waiting task's stack keeps it. */
    uint8_t *bytes = FILE_HEAD + size > sizeof small ? lua_newuserdata(l, FILE_HEAD + size) : small;
    muster_flat_put_u32(bytes, (uint32_t)size);
    memcpy(bytes + FILE_HEAD, text, size);
    return begin_disk(l, MUSTER_DISK_WRITE, bytes, FILE_HEAD + size);
}

static int call_disk_read(lua_State *l)
{
    return begin_disk(l, MUSTER_DISK_READ, NULL, 0);
}

static int call_disk_sync(lua_State *l)
{
    return begin_disk(l, MUSTER_DISK_SYNC, NULL, 0);
}

int script_push_disk(lua_State *l, const struct muster_input *in)
{
    if (in->status != MUSTER_STATUS_OK) {
        lua_pushnil(l);
        lua_pushstring(l, in->status == MUSTER_STATUS_NOSPACE ? "no space left" : "I/O error");
        return 2;
    }
    if (in->disk.operation != MUSTER_DISK_READ) {
        lua_pushboolean(l, 1);
    } else if (in->data.size < FILE_HEAD) {
        lua_pushnil(l); /* nothing has been written */
    } else {
        size_t size = muster_flat_u32(in->data.at), there = in->data.size - FILE_HEAD;
        lua_pushlstring(l, (const char *)in->data.at + FILE_HEAD, size < there ? size : there);
    }
    return 1;
}

/* ---- targets ---- */

static int call_act(lua_State *l)
{
    struct script_member *m = script_member_of(l);
    uint8_t room[128];
    const char *action = luaL_checkstring(l, 1);
    uint64_t token = script_token(l, 2, 0);
    struct muster_flat_writer w = muster_flat_writer_in(room, sizeof room);
    muster_flat_array(&w, 3);
    muster_flat_text(&w, MUSTER_FLAT_BULK, action);
    muster_flat_text(&w, MUSTER_FLAT_BULK, "");
    muster_flat_text(&w, MUSTER_FLAT_BULK, "script");
    if (w.full)
        return script_fail(l, "the name of an action is shorter");
    struct muster_effect *e = script_effect(l, MUSTER_OUT_ACTION);
    e->tag = ++m->tags;
    m->running->has_token = lua_gettop(l) >= 2;
    e->action.epoch = token;
    e->action.attempt = 1;
    e->action.not_after = NOT_AFTER;
    e->action.timeout = ACTION_TIME;
    script_effect_data(l, e, room, w.used);
    return script_task_wait(l, SCRIPT_ACTION, e->tag, MUSTER_NEVER);
}

int script_push_action(lua_State *l, const struct muster_input *in)
{
    if (in->action.result == MUSTER_RESULT_SUCCESS) {
        lua_pushboolean(l, 1);
        return 1;
    }
    lua_pushnil(l);
    lua_pushstring(l, muster_result_text(in->action.result));
    return 2;
}

void script_add_member_calls(lua_State *l)
{
    muster_lua_set_function(l, "send", call_send);
    muster_lua_set_function(l, "receive", call_receive);
    muster_lua_set_function(l, "act", call_act);
    lua_createtable(l, 0, 3);
    muster_lua_set_function(l, "read", call_disk_read);
    muster_lua_set_function(l, "write", call_disk_write);
    muster_lua_set_function(l, "sync", call_disk_sync);
    lua_setfield(l, -2, "disk");
    lua_newtable(l);
    lua_setfield(l, LUA_REGISTRYINDEX, "inbox");
}
