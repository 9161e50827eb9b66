/* SPDX-License-Identifier: Apache-2.0 */
/* Shows what a key contains, without a command and without any effect on the server. A key is named
 * by the number of its entry. */
#ifndef MUSTER_SIM_REDIS_KEYS_KEY_PARTS_H
#define MUSTER_SIM_REDIS_KEYS_KEY_PARTS_H

#include "sim/redis/keys/keyspace.h"

/* The type of a key, as the command TYPE names it. */
const char *muster_key_type(const struct muster_redis *r, uint32_t n);

/* Call `see` for each part of a key, in order. value: of a field, or the score in a sorted set;
 * null in a set or a list. A string and a stream show no parts. */
void muster_key_parts(const struct muster_keyspace *k, uint32_t n,
                      void (*see)(void *cookie, struct muster_bytes name,
                                  const struct muster_bytes *value),
                      void *cookie);

#endif
