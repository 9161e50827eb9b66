/* SPDX-License-Identifier: Apache-2.0 */
/* The state of the simulated Redis servers. Part of struct muster_world. */
#ifndef MUSTER_SIM_WORLD_MACHINES_STORE_STATE_H
#define MUSTER_SIM_WORLD_MACHINES_STORE_STATE_H

#include "sim/redis/durability.h"
#include "sim/redis/fault_model.h"
#include "sim/world/machines/virtual_clock.h"

#define STORES_MAX (1 + MUSTER_REPLICAS_MAX) /* or MUSTER_MASTERS_MAX */

/* store_refresh derives `up`, `detached`, `master`, `address` and the modes from `group`. */
struct store_instance {
    struct muster_redis *redis;
    bool up;
    bool detached;             /* a former master that has not rejoined: it has no replicas */
    muster_time applied_until; /* keeps the order of its replication stream */
    bool needs_resync;         /* a partition has kept it from connecting to the primary */
    struct muster_copy_progress progress; /* in the primary's stream, by true time */
    uint64_t acknowledged; /* the last offset that arrived while the way back was open */
};

struct store {
    uint8_t *stream; /* scratch space, not part of a snapshot */
    struct muster_lua *lua;
    struct store_instance at[STORES_MAX];
    uint32_t count, master;
    uint32_t address; /* the instance that new connections reach; the master, unless stale */
    struct muster_redis *image; /* the keys in an AOF with appendfsync everysec; may be null */
    muster_time image_until;
    uint64_t image_offset;
    /* Of the stream to each instance, and last to the AOF. Parts of an earlier one are dropped. */
    uint32_t generation[STORES_MAX + 1];
    uint64_t next_sweep;                      /* on the first master's clock */
    uint8_t unobserved, *unobserved_by_entry; /* a bit for each master (store_changed) */
    /* By master: */
    struct muster_clock clock[MUSTER_MASTERS_MAX]; /* its replicas share it */
    struct store_group group[MUSTER_MASTERS_MAX];
    struct muster_keyspace *dump[MUSTER_MASTERS_MAX]; /* null: no entry needs it */
    uint32_t dump_by[MUSTER_MASTERS_MAX];             /* number of the entry that made it */
};

struct muster_scenario;
struct muster_world;
bool store_needs_image(const struct muster_scenario *s);
/* Make room for the faults of the timeline, and keep the state of so many earlier entries. */
bool store_fit_timeline(struct muster_world *w, uint32_t kept);

#endif
