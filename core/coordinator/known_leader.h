/* SPDX-License-Identifier: Apache-2.0 */
/* Which member leads, as far as this one knows. */
#ifndef MUSTER_CORE_COORDINATOR_KNOWN_LEADER_H
#define MUSTER_CORE_COORDINATOR_KNOWN_LEADER_H

#include "core/coordinator/coordinator.h"

/* For the table of a coordinator (coordinator.h). Another member counts as the leader when the last
 * poll has shown its record, and a majority of the voters that has promised it. The record alone
 * may be a candidate's, unless the store is the authority. */
struct muster_leadership known_leader(const void *self);
/* The epoch below which this member takes no leader's word. Where voters elect, that is its
 * promise: the highest epoch heard of may be a failed candidate's, or only the store's counter. */
uint64_t known_leader_floor(const void *self);

#endif
