/* SPDX-License-Identifier: Apache-2.0 */
/* A second copy of the served keys that gets later what is written: a replica, or what the
 * persistence would give back. It takes memory from its first use on. */
#ifndef MUSTER_SERVE_FOLLOWER_H
#define MUSTER_SERVE_FOLLOWER_H

#include "sim/redis/durability.h"
#include "sim/redis/server/resp.h"

enum muster_follower_pace {
    MUSTER_FOLLOWS_LATER, /* by lag_ms */
    MUSTER_FOLLOWS_EACH_SECOND,
    MUSTER_STAYS, /* as it was copied */
};

struct muster_follower {
    bool exists; /* it has been copied, and not been given up since */
    enum muster_follower_pace pace;
    uint64_t lag_ms;
    struct muster_arena arena;
    struct muster_redis *redis; /* null until it is first used */
    struct muster_buffer queue; /* when, how many bytes, the entries of a replication stream */
    size_t applied;             /* bytes of the queue */
    struct muster_copy_progress progress;
};

/* Copy all keys as they are now. Returns 0, or -1 when the system gives no address space. */
int muster_follower_copy(struct muster_follower *f, const struct muster_redis_limits *limits,
                         struct muster_redis *primary);
/* Give it the entries that a command has left; the last one has this offset. */
void muster_follower_feed(struct muster_follower *f, uint64_t now_ms, struct muster_bytes stream,
                          uint64_t offset);
/* How far it has come at this time. */
const struct muster_copy_progress *muster_follower_progress(struct muster_follower *f,
                                                            uint64_t now_ms);
/* Its keys at this time. */
const struct muster_keyspace *muster_follower_keys(struct muster_follower *f, uint64_t now_ms);
/* Drop the entries that have not reached it by this time. */
void muster_follower_cut(struct muster_follower *f, uint64_t now_ms);
void muster_follower_close(struct muster_follower *f);

#endif
