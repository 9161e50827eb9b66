/* SPDX-License-Identifier: Apache-2.0 */
/* Finds a function or a line in compiled code, or says what comes close. */
#ifndef MUSTER_SIM_HOSTS_NATIVE_FAULTS_NATIVE_CODE_SEARCH_H
#define MUSTER_SIM_HOSTS_NATIVE_FAULTS_NATIVE_CODE_SEARCH_H

#include "sim/hosts/native/native_run.h"
#include "sim/match/call_stack.h"
#include "sim/supervisor/symbols/code_map.h"

/* Append to *points, as uint32_t and in order, the place's first point in each copy of its code. */
void native_find_place(const struct sv_code_map *map, const struct muster_code_place *place,
                       struct muster_buffer *points);
/* Whether the code of any node has the place. If not, it writes why, with near matches. */
bool native_has_place(const struct native_run *run, const struct muster_code_place *place,
                      struct muster_text *problem, bool *ret_is_uncertain);
/* It is uncertain if a runtime might load the code later. This tests a place of such a runtime. */
struct muster_supervisor_place;
bool native_is_hooked_place(const struct muster_code_place *place,
                            const struct muster_supervisor_place *p);

#endif
