/* SPDX-License-Identifier: Apache-2.0 */
/* Copies the arguments of a script's event from the node's Lua state to that of a property.
 *
 * The event's record has only their text, which is what traces store and replays compare. If the
 * script has properties, the typed values follow that text in the room of the node's effects. */
#ifndef MUSTER_SIM_SCRIPT_EVENT_ARGUMENTS_H
#define MUSTER_SIM_SCRIPT_EVENT_ARGUMENTS_H

#include "sim/hosts/lua/machine.h"

/* Append all values on a node's stack to the room of its effects. Raises errors. */
void script_arguments_write(lua_State *l);
/* Store the values as elements 1, 2, … of the table on top of the stack. `text` is the data of the
 * record that the world is emitting, not a copy. Raises errors. */
void script_arguments_read(lua_State *l, struct muster_bytes text);
/* The same for an event of a real program, whose text is its captures with tabs between them. */
void script_arguments_split(lua_State *l, struct muster_bytes text);

#endif
