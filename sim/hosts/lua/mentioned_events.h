/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the events that a Lua property is about, by the strings in its code. */
#ifndef MUSTER_SIM_HOSTS_LUA_MENTIONED_EVENTS_H
#define MUSTER_SIM_HOSTS_LUA_MENTIONED_EVENTS_H

#include "sim/hosts/lua/script_top.h"

typedef void (*script_string_sink)(void *cookie, const char *text);

/* Report the string constants of the function on top of the stack. `follows`: also the strings in
 * the variables, tables and functions that it can reach. May raise a Lua error. */
void script_function_strings(lua_State *l, bool follows, script_string_sink sink, void *cookie);

/* Whether a string is an event's name, such as "file.synced", or a prefix or Lua pattern for it,
 * such as "file." or "^file%.". */
bool script_string_mentions(const char *text, const char *event);

#endif
