/* SPDX-License-Identifier: Apache-2.0 */
/* Deals with programs that flood themselves, as in a message loop, so that their run hardly ends.
 *
 * Work is the number of records and of calls that have blocked. Each time it doubles, any run
 * checks its history so far. Only a search then stops a run that is far busier than its baseline.
 * So a violation that it finds in this way shows at the same point under `muster run`. */
#ifndef MUSTER_SIM_JUDGE_RECOVERY_FLOOD_GUARD_H
#define MUSTER_SIM_JUDGE_RECOVERY_FLOOD_GUARD_H

#include "sim/world.h"
#include "sim/world/world_parts.h"

/* That of a run so far; no units if it has no programs in virtual time. */
struct muster_run_work muster_world_work(const struct muster_world *w);
/* The host calls this between the turns of its programs. It may end the run. */
void flood_guard_poll(struct muster_world *w);

#endif
