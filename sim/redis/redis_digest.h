/* SPDX-License-Identifier: Apache-2.0 */
/* One number for what a keyspace or a server holds, whatever the order in which it came there. */
#ifndef MUSTER_SIM_REDIS_REDIS_DIGEST_H
#define MUSTER_SIM_REDIS_REDIS_DIGEST_H

#include "sim/redis/redis.h"

/* Of keys, values and expiries, the latter relative to now_ms (0: absolute). */
uint64_t muster_keyspace_digest(const struct muster_keyspace *k, uint64_t now_ms);

/* The same with the server's mode, scripts, subscriptions and open transactions. What only its
 * statistics show does not count. */
uint64_t muster_redis_digest(const struct muster_redis *r, uint64_t now_ms);

#endif
