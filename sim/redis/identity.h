/* SPDX-License-Identifier: Apache-2.0 */
/* What tells a client that Redis has restarted, or that another server answers. */
#ifndef MUSTER_SIM_REDIS_IDENTITY_H
#define MUSTER_SIM_REDIS_IDENTITY_H

#include "sim/redis/redis.h"

/* Set the `run_id` of INFO, which is 0 until then. */
void muster_redis_set_run_id(struct muster_redis *r, uint64_t run_id);
/* Count the uptime and the commands from now on; LASTSAVE is now, too. Keys and clients stay. */
void muster_redis_reset_uptime(struct muster_redis *r, uint64_t now_ms);

#endif
