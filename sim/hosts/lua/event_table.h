/* SPDX-License-Identifier: Apache-2.0 */
/* The table `e` that a script's property gets for each record. */
#ifndef MUSTER_SIM_SCRIPT_EVENT_TABLE_H
#define MUSTER_SIM_SCRIPT_EVENT_TABLE_H

#include "sim/hosts/lua/machine.h"

/* The fields that it may have besides the arguments of its kind. The list ends with null. */
extern const char *const script_event_fields[];

/* Push the table for the record that the world is emitting; r is null at the end of the run. Raises
 * errors, so the caller frees *scratch afterwards. */
void script_push_event(lua_State *l, const struct muster_world *w, const struct muster_record *r,
                       struct muster_memory *scratch);

#endif
