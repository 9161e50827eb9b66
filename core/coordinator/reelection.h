/* SPDX-License-Identifier: Apache-2.0 */
/* A leader takes a new epoch when a voter cannot back its present one (R19).
 *
 * Promises only rise, so a voter that has promised a failed attempt, or has a high floor, is
 * stranded until the next election. The leader holds one by a planned handover to itself. Echoes
 * need no disk but promises do, so it first has the voters test theirs (stuck_leader.h). */
#ifndef MUSTER_CORE_COORDINATOR_REELECTION_H
#define MUSTER_CORE_COORDINATOR_REELECTION_H

#include "core/coordinator/redis_state.h"

/* Whether this leader hears a stranded voter. */
bool reelection_is_needed(const struct muster_redis_coordinator *c, muster_time now);
/* Whether such a voter, this leader and a majority that backs it have answered its question. */
bool reelection_would_succeed(const struct muster_redis_coordinator *c, muster_time now);

#endif
