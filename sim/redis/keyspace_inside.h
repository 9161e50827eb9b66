/* SPDX-License-Identifier: Apache-2.0 */
/* One mechanism with keyspace.h: what the files of the keyspace share. */
#ifndef MUSTER_SIM_REDIS_KEYSPACE_INSIDE_H
#define MUSTER_SIM_REDIS_KEYSPACE_INSIDE_H

#include "sim/redis/keyspace.h"

/* Take an entry out of the table, forget its record, and free it. It has no place any more. */
void muster_entry_drop(struct muster_keyspace *k, uint32_t n);

#endif
