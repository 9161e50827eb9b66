/* SPDX-License-Identifier: Apache-2.0 */
/* The global `workload` of scripts: it receives operations and records the history. */
#ifndef MUSTER_SIM_HOSTS_LUA_WORKLOAD_CALLS_H
#define MUSTER_SIM_HOSTS_LUA_WORKLOAD_CALLS_H

#include "sim/hosts/lua/member.h"

/* Add it to the table on top of the stack. Raises errors. */
void script_add_workload_calls(lua_State *l);
/* Give the operation in m->in to a waiting task, or queue it. */
void script_hear_operation(struct script_member *m);

#endif
