/* SPDX-License-Identifier: Apache-2.0 */
/* The state of the simulated Redis servers. Part of struct muster_world. */
#ifndef MUSTER_SIM_WORLD_STORE_STATE_H
#define MUSTER_SIM_WORLD_STORE_STATE_H

#include "sim/redis/redis.h"
#include "sim/scenario.h"
#include "sim/world/virtual_clock.h"

#define STORES_MAX (1 + MUSTER_REPLICAS_MAX) /* or MUSTER_MASTERS_MAX */

struct store_instance {
    struct muster_redis *redis;
    bool up;
    bool detached;                /* a former master that has not rejoined: it has no replicas */
    uint32_t down_by, answers_by; /* numbers of the entries that let it crash or answer errors */
    muster_time applied_until;    /* keeps the order of its replication stream */
};

struct store {
    uint8_t *stream; /* scratch space, not part of a snapshot */
    struct muster_lua *lua;
    struct store_instance at[STORES_MAX];
    uint32_t count, master;
    uint32_t address; /* the instance that new connections reach; the master, unless stale */
    uint32_t stale;   /* number of faults that keep the address stale */
    struct muster_clock clock;
    struct muster_redis *image; /* the keys in an AOF with appendfsync everysec; may be null */
    muster_time image_until;
    uint32_t generation; /* of the replication stream: parts of an earlier stream are dropped */
    struct muster_keyspace *dump;  /* a copy of the keys for `dump`; null: no entry needs it */
    struct muster_keyspace *spare; /* temporary copy for a restart; null: no entry needs it */
    bool has_dump;
    uint32_t dump_by, slowed_by, stale_by; /* numbers of the entries that did it */
    muster_dur slow;
    uint64_t next_sweep;
};

#endif
