/* SPDX-License-Identifier: Apache-2.0 */
/* WAIT and WAITAOF: clients that block until their writes have reached replicas or the disk.
 *
 * A server numbers the entries of its replication stream from 1; such a number is an offset. The
 * server's owner carries the stream, and so knows how far each copy has come. */
#ifndef MUSTER_SIM_REDIS_DURABILITY_H
#define MUSTER_SIM_REDIS_DURABILITY_H

#include "sim/redis/redis.h"

/* Where the stream up to some offset is stored. */
struct muster_durability {
    uint32_t connected;    /* replicas */
    uint32_t acknowledged; /* those that have it */
    uint32_t synced;       /* those that have it on disk */
    bool has_aof;
    bool is_synced; /* the server has it on its own disk */
};

struct muster_durability_source {
    struct muster_durability (*query)(void *self, const struct muster_redis *r, uint64_t offset);
    void *self; /* must outlive the server */
};

/* A client's WAIT or WAITAOF. All zero: it is not blocked in one. */
struct muster_durability_wait {
    uint64_t offset;
    uint64_t until_ms; /* wall time; 0: no timeout */
    int64_t replicas;
    bool is_pending, is_aof, needs_local;
};

/* How far a copy with `appendfsync everysec` has come. It syncs at each full second. */
struct muster_copy_progress {
    uint64_t received, synced; /* offsets; `synced` as of the last arrival */
    uint64_t sync_ms;          /* when `received` is on disk */
};

static inline uint64_t muster_copy_synced(const struct muster_copy_progress *p, uint64_t now_ms)
{
    return now_ms >= p->sync_ms ? p->received : p->synced;
}

static inline void muster_copy_advance(struct muster_copy_progress *p, uint64_t offset,
                                       uint64_t now_ms)
{
    p->synced = muster_copy_synced(p, now_ms);
    p->received = offset;
    p->sync_ms = (now_ms / 1000 + 1) * 1000;
}

/* Without a source, a server has neither replicas nor an AOF. */
void muster_redis_set_durability(struct muster_redis *r, struct muster_durability_source source);
struct muster_durability muster_redis_durability(const struct muster_redis *r, uint64_t offset);
/* The offset of the last entry, and that of a client's last write. A restart keeps the former. */
uint64_t muster_redis_offset(const struct muster_redis *r);
uint64_t muster_redis_client_offset(const struct muster_redis *r, uint32_t client);

/* Whether a connected client may be blocked. If so, call muster_redis_serve when copies advance. */
bool muster_redis_awaits_durability(const struct muster_redis *r);
/* A simulated client gets no reply while its wait is pending. Its owner polls instead; true means
 * that the wait is over and the reply is written. */
struct muster_durability_wait *muster_durability_wait_of(struct muster_redis *r, uint32_t client);
bool muster_durability_poll(struct muster_redis *r, uint64_t now_ms, uint32_t client,
                            struct muster_flat_writer *reply);

/* Whether a wait has all the copies that it asks for, and its reply if it ended now. */
bool muster_durability_is_met(const struct muster_redis *r, const struct muster_durability_wait *x);
void muster_durability_reply(const struct muster_redis *r, const struct muster_durability_wait *x,
                             struct muster_flat_writer *reply);

#endif
