/* SPDX-License-Identifier: Apache-2.0 */
/* Points in compiled code at which the caller gets MUSTER_SV_ENTERED. The thread has yet to execute
 * the instruction, and the callback `stall` is asked there as for MUSTER_CALL_OTHER. */
#ifndef MUSTER_SIM_SUPERVISOR_CODE_FAILPOINTS_H
#define MUSTER_SIM_SUPERVISOR_CODE_FAILPOINTS_H

#include "sim/supervisor/symbols/code_map.h"

#define MUSTER_SUPERVISOR_FAILPOINT 1

/* Choose the node's failpoints again, in present and future processes. `choose` gets the run's
 * cookie, and is called for each executable and library before it next runs. It adds the bit above
 * to marks[i] for points that have flags. Maps last as long as this process. */
void muster_supervisor_watch_failpoints(int node, void (*choose)(void *cookie, int node,
                                                                 const struct sv_code_map *map,
                                                                 uint8_t *marks));
/* Call `visit` for the code that the node runs now, or has run since it was first watched. */
void muster_supervisor_visit_code(int node,
                                  void (*visit)(void *cookie, const struct sv_code_map *map),
                                  void *cookie);

#endif
