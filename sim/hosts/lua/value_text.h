/* SPDX-License-Identifier: Apache-2.0 */
/* Lua values as Lua source text: {type="vote",term=3,log={1,2}}. */
#ifndef MUSTER_SIM_SCRIPT_VALUE_TEXT_H
#define MUSTER_SIM_SCRIPT_VALUE_TEXT_H

#include "core/base/text.h"

#include <lua.h>

#define SCRIPT_VALUE_DEPTH 32
#define SCRIPT_VALUE_SLOTS (2 * SCRIPT_VALUE_DEPTH + 16)

/* Append the value on top of the stack, which needs SCRIPT_VALUE_SLOTS free slots. Neither
 * allocates nor raises errors. Returns null if the text evaluates to an equal value; otherwise a
 * description of the part that was replaced by a placeholder, such as "a function". */
const char *script_value_write(lua_State *l, struct muster_text *t);
/* The same for display: a text that does not fit ends in "...". size: at least 4. Returns room. */
const char *script_value_show(lua_State *l, char *room, size_t size);
/* Push the value of such a text. Raises errors. */
void script_value_read(lua_State *l, struct muster_bytes text);

#endif
