/* SPDX-License-Identifier: Apache-2.0 */
/* The files of the Redis coordinator: the voter's state (voter_state.h), the ledger
 * (ledger_replication.h), and the memory of the cluster (memory_file.h). */
#ifndef MUSTER_CORE_COORDINATOR_REDIS_DISK_H
#define MUSTER_CORE_COORDINATOR_REDIS_DISK_H

#include "core/coordinator/redis_state.h"

void redis_disk_init(struct muster_redis_coordinator *c);

/* Begin the disk effects that are due: reading at the start, then writes. */
void redis_disk_advance(struct muster_redis_coordinator *c, muster_time now,
                        struct muster_effects *out);
muster_time redis_disk_deadline(const struct muster_redis_coordinator *c);

/* A DISK input for one of these files, and what follows from it. LOADING ends when everything that
 * was read is durable, or when the disk fails: then the member goes on without a vote until the
 * disk works. */
bool redis_disk_owns(const struct muster_redis_coordinator *c, uint64_t tag);
void redis_disk_ended(struct muster_redis_coordinator *c, const struct muster_input *in,
                      struct muster_effects *out);
/* Whether a voter's last write failed, as far as it has said. self: the coordinator. */
bool redis_disk_fails(const void *self, uint32_t voter);

#endif
