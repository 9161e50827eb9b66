/* SPDX-License-Identifier: Apache-2.0 */
/* Resolves a host name on a thread of its own. A lookup cannot be interrupted, so nothing waits
 * for that thread. */
#ifndef MUSTER_LIVE_REDIS_NAME_LOOKUP_H
#define MUSTER_LIVE_REDIS_NAME_LOOKUP_H

#include "live/redis/store.h"

struct name_lookup;

/* Gets either the addresses or why there are none; both are valid during the call. */
typedef void name_lookup_done(void *cookie, const struct name_lookup *lookup,
                              const struct addrinfo *list, const char *error);

/* Copies *name. The loop later calls `done` once, and then frees the lookup. Never null. */
struct name_lookup *name_lookup_start(uv_loop_t *loop, const struct muster_store_place *name,
                                      name_lookup_done *done, void *cookie);

/* Have `done` called in this turn of the loop, with an error, without waiting for the thread. */
void name_lookup_abandon(struct name_lookup *lookup);

#endif
