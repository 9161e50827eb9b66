/* SPDX-License-Identifier: Apache-2.0 */
/* Messages about keys that change, for those who want them: notify-keyspace-events. */
#ifndef MUSTER_SERVE_KEY_EVENTS_H
#define MUSTER_SERVE_KEY_EVENTS_H

#include "sim/redis/redis.h"

/* Publish what the entries of a replication stream have done to keys, as far as the setting asks
 * for it. */
void muster_key_events(struct muster_redis *r, struct muster_bytes stream,
                       struct muster_flat_writer *pushes);

#endif
