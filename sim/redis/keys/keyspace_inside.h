/* SPDX-License-Identifier: Apache-2.0 */
/* One mechanism with keyspace.h: what the files of the keyspace share. */
#ifndef MUSTER_SIM_REDIS_KEYS_KEYSPACE_INSIDE_H
#define MUSTER_SIM_REDIS_KEYS_KEYSPACE_INSIDE_H

#include "sim/redis/keys/keyspace.h"

/* Take an entry out of the table, forget its record, and free it. It has no place any more. */
void muster_entry_drop(struct muster_keyspace *k, uint32_t n);

/* keyspace_memory.c: make room for so many slots, so many bytes of live records, or for entry n.
 * Slots and records may move. False if the keyspace cannot grow. */
bool muster_keyspace_reserve_slots(struct muster_keyspace *k, uint32_t slots);
bool muster_keyspace_reserve_data(struct muster_keyspace *k, uint64_t bytes);
bool muster_keyspace_reserve_entry(struct muster_keyspace *k, uint32_t n);

#endif
