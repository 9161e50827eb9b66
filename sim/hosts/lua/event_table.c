/* SPDX-License-Identifier: Apache-2.0 */
/* See event_table.h. */
#include "sim/hosts/lua/event_arguments.h"
#include "sim/hosts/lua/event_table.h"
#include "sim/hosts/lua/member.h"
#include "sim/hosts/lua/value_text.h"
#include "sim/world.h"
#include "sim/world/observe/observed.h"
#include "trace/words.h"

#include <string.h>

#define FIRST_CUSTOM   (MUSTER_EVENT_NOTE + MUSTER_NOTE_CUSTOM)
#define FIRST_DECLARED (MUSTER_EVENT_NOTE + MUSTER_SCRIPT_EVENT)

const char *const script_event_fields[] = {
    "event",  "at",   "member",   "action",     "subject", "data", "target_name",
    "thread", "path", "old_path", "connection", "offset",  NULL};

/* A built-in event gets a prefix if the script has declared one of the same name. */
static void push_name(lua_State *l, const char *const *custom, const struct muster_record *r)
{
    const char *own = NULL;
    bool is_hidden = false;
    for (int i = 0; r && custom && custom[i]; i++)
        own = r->kind == FIRST_CUSTOM + i ? custom[i] : own;
    const char *name = !r ? "end" : own ? own : muster_event_type(r->kind)->name;
    for (int i = 0; custom && custom[i]; i++)
        is_hidden |= FIRST_CUSTOM + i >= FIRST_DECLARED && strcmp(custom[i], name) == 0;
    if (is_hidden && (!r || r->kind < FIRST_DECLARED))
        lua_pushfstring(l, "muster.%s", name);
    else
        lua_pushstring(l, name);
}

static void add_arguments(lua_State *l, const struct muster_scenario *s,
                          const struct muster_record *r, struct muster_memory *scratch)
{
    const struct muster_event_type *type = muster_event_type(r->kind);
    struct muster_words words = {.members = s->names, .member_count = s->members};
    if (r->kind == MUSTER_EVENT_PARTITION || r->kind == MUSTER_EVENT_HEAL ||
        r->kind == MUSTER_EVENT_RESET || muster_event_is_net(r->kind))
        words.endpoints = muster_world_endpoints(s, scratch, &words.endpoint_count);
    for (int i = 0; i < 4 && type->arg[i][0]; i++) {
        const char *name = type->arg[i], *word = muster_word_of(r, name, r->arg[i], &words);
        lua_pushlstring(l, name, strcspn(name, ":"));
        if (word)
            lua_pushstring(l, word);
        else if (r->arg[i] > INT64_MAX && muster_word_is_signed(name))
            lua_pushnumber(l, (lua_Number)(int64_t)r->arg[i]);
        else
            lua_pushnumber(l, (lua_Number)r->arg[i]);
        lua_rawset(l, -3);
        if (r->arg[i] < s->target_count && strcmp(name, "target") == 0) {
            lua_pushstring(l, s->target[r->arg[i]].name);
            lua_setfield(l, -2, "target_name");
        }
    }
}

static void add_data(lua_State *l, const struct muster_record *r)
{
    struct muster_flat_reader reader = muster_flat_reader_of(r->data);
    if (muster_event_type(r->kind)->form == MUSTER_DATA_FLAT)
        script_push_flat(l, &reader, false);
    else if ((r->kind == MUSTER_IN_MESSAGE || r->kind == MUSTER_EVENT_EFFECT + MUSTER_OUT_SEND) &&
             r->out_send.type == SCRIPT_TABLE_MESSAGE)
        script_value_read(l, r->data);
    else
        lua_pushlstring(l, (const char *)r->data.at, r->data.size);
    lua_setfield(l, -2, "data");
}

static void set_number(lua_State *l, const char *key, uint64_t value)
{
    lua_pushnumber(l, (lua_Number)value);
    lua_setfield(l, -2, key);
}

/* Payloads are left out, so that no verdict depends on `trace_payloads`. */
static void add_activity(lua_State *l, const struct muster_record *r)
{
    size_t start = 0;
    if (r->thread)
        set_number(l, "thread", r->thread);
    if (r->kind == MUSTER_EVENT_FILE_RENAMED) {
        lua_pushlstring(l, (const char *)r->data.at, r->file_renamed.old_length);
        lua_setfield(l, -2, "old_path");
        start = r->file_renamed.old_length + strlen(" -> ");
    }
    if (muster_event_is_net(r->kind)) {
        set_number(l, "connection", r->connection);
        set_number(l, "offset", r->offset);
    } else if (r->kind == MUSTER_EVENT_DNS_LOOKUP) {
        add_data(l, r);
    } else if (r->data.size > start) {
        lua_pushlstring(l, (const char *)r->data.at + start, r->data.size - start);
        lua_setfield(l, -2, "path");
    }
}

void script_push_event(lua_State *l, const struct muster_world *w, const struct muster_record *r,
                       struct muster_memory *scratch)
{
    const struct muster_scenario *s = muster_world_scenario(w);
    const uint64_t milliseconds = muster_world_now(w) / MUSTER_MILLISECOND;
    lua_createtable(l, 0, 8);
    lua_pushnumber(l, (lua_Number)milliseconds);
    lua_setfield(l, -2, "at");
    push_name(l, s->process->note_names, r);
    lua_setfield(l, -2, "event");
    if (!r)
        return;
    if (r->process != MUSTER_NOBODY) {
        lua_pushstring(l, muster_world_name(w, r->process));
        lua_setfield(l, -2, "member");
    }
    const bool has_c_notes = !muster_world_host(w)->properties; /* integers and a text */
    if (r->kind < FIRST_CUSTOM || has_c_notes)
        add_arguments(l, s, r, scratch);
    if (r->action) {
        lua_pushstring(l, r->action->name);
        lua_setfield(l, -2, "action");
        lua_pushstring(l, r->action->subject);
        lua_setfield(l, -2, "subject");
    }
    if (muster_event_is_activity(r->kind))
        add_activity(l, r);
    else if (r->kind >= FIRST_CUSTOM && has_c_notes)
        add_data(l, r);
    else if (r->kind >= FIRST_DECLARED && !muster_process_is_script(s->process))
        script_arguments_split(l, r->data);
    else if (r->kind >= FIRST_DECLARED)
        script_arguments_read(l, r->data);
    else if (r->data.size > 0 || r->kind >= MUSTER_EVENT_NOTE + MUSTER_NOTE_CUSTOM)
        add_data(l, r);
}
