/* SPDX-License-Identifier: Apache-2.0 */
/* The store that is served: the fake Redis with a real clock and as much room as it needs. */
#ifndef MUSTER_SERVE_SERVED_STORE_H
#define MUSTER_SERVE_SERVED_STORE_H

#include "sim/redis/server/follower.h"

#define MUSTER_CLIENTS_MAX 10000 /* as Redis's maxclients */
#define MUSTER_SERVED_OPERATOR MUSTER_CLIENTS_MAX /* a client without a connection */

/* What else there is of the keys, for faults. */
enum muster_served_copy {
    MUSTER_COPY_OF_REPLICA,
    MUSTER_COPY_ON_DISK, /* what the persistence would give back */
    MUSTER_COPY_ASIDE,   /* a dump */
    MUSTER_COPIES,
    MUSTER_COPY_NONE, /* in place of one: no keys at all */
    MUSTER_COPY_SAME, /* the keys as they are */
};

struct muster_served_store {
    struct muster_arena arena;
    struct muster_redis *redis;
    struct muster_redis_out out; /* of the last command */
    uint64_t started_ms;         /* wall time, to which the monotonic clock is added */
    uint64_t started_ns;         /* the monotonic clock then */
    int64_t offset_ms;           /* what has been skipped */
    uint64_t given_ms;           /* the wall time, if its owner sets it; 0: it is the machine's */
    struct muster_redis_limits limits;
    struct muster_follower copy[MUSTER_COPIES];
};

/* Returns 0, or -1 when the system gives no address space. */
int muster_served_open(struct muster_served_store *s);
void muster_served_close(struct muster_served_store *s);
/* Wall time; never goes back, whatever the system's clock does. */
uint64_t muster_served_now(const struct muster_served_store *s);
/* Execute a client's command; s->out is what came of it. */
void muster_served_execute(struct muster_served_store *s, uint32_t client,
                           const struct muster_bytes *argv, uint32_t argc);
/* Serve the next client that need not wait any more; s->out is what came of it. False when there is
 * none. */
bool muster_served_next(struct muster_served_store *s, uint32_t *client);
/* Execute a command that no client has sent, such as {"DEL", "key", NULL}, whatever errors the
 * store answers to others; s->out is what came of it. */
void muster_served_operate(struct muster_served_store *s, const char *const *words);
/* Copy the keys; from now on the copy follows at its pace. Returns 0, or -1 when the system gives
 * no address space. */
int muster_served_copy(struct muster_served_store *s, enum muster_served_copy which,
                       enum muster_follower_pace pace, uint64_t lag_ms);
/* Another process serves from now on: it has the keys of a copy, or all keys if there is no such
 * copy, and no scripts. */
void muster_served_replace(struct muster_served_store *s, enum muster_served_copy which);
/* The server has died: what has not reached the copies by now never will. */
void muster_served_cut_copies(struct muster_served_store *s);
/* The clock jumps; what has expired by then is gone. */
void muster_served_jump(struct muster_served_store *s, int64_t by_ms);
/* Remove some of what has expired; to be called every now and then. */
void muster_served_sweep(struct muster_served_store *s);

#endif
