/* SPDX-License-Identifier: Apache-2.0 */
/* What a Lua property reports besides its own result: invariants that share its state, notes, and
 * lines for the trace. */
#ifndef MUSTER_SIM_HOSTS_LUA_SHARED_INVARIANTS_H
#define MUSTER_SIM_HOSTS_LUA_SHARED_INVARIANTS_H

#include "sim/hosts/lua/machine.h"

/* Push the result of invariant(), whose name is argument 1: check(holds, message, line, …).
 * Returns 1. Outside a property, that function raises an error. */
int script_invariant_push(lua_State *l);
/* remark(text, is_refuted): see muster_remark. Outside a property, it raises an error. */
int script_call_remark(lua_State *l);
/* Add a line to the trace. Properties are in the middle of another record, and do not see it. */
void script_property_print(struct muster_world *w, const char *text, size_t size);

#endif
