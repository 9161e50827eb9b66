/* SPDX-License-Identifier: Apache-2.0 */
/* The Redis faults, defined once for the simulator, `muster redis` and real servers.
 *
 * A group is one primary and its replicas; independent masters are separate groups. Each lasting
 * fault is a layer, and the state of an instance is derived from the layers on it. Where several
 * set the same parameter, the latest applies. A backend does the work on its kind of server. */
#ifndef MUSTER_SIM_REDIS_FAULT_MODEL_H
#define MUSTER_SIM_REDIS_FAULT_MODEL_H

#include "sim/redis/redis.h"
#include "sim/scenario.h"

#define STORE_PATTERN_MAX  1024 /* bytes; a longer `key` of `evict` matches only literally */
#define STORE_CLIENT_WORDS (MUSTER_PROCESSES_MAX / 64 + 1)
/* A client that is affected only by faults without `on`. */
#define STORE_ANY_CLIENT MUSTER_PROCESSES_MAX

/* An active fault. */
struct store_layer {
    uint32_t id; /* of the fault, not 0: the number of its timeline entry */
    enum muster_store_fault fault;
    uint32_t instance;                   /* within the group; MUSTER_ANY: all */
    enum muster_redis_mode mode;         /* answer */
    muster_dur latency;                  /* slow */
    muster_dur lasts;                    /* the caller ends it after this time; 0: it has no end */
    uint64_t spared[STORE_CLIENT_WORDS]; /* a bit for each client that it does not affect */
};

/* A fault to inject. */
struct store_fault {
    struct store_layer layer; /* `instance` is the replica that it names, or MUSTER_ANY */
    const char *key, *value;  /* evict, set */
    bool survives_failover;   /* answer: later primaries give the error, too */
};

/* Plain data, for snapshots. Set the first three fields and zero the rest. */
struct store_group {
    uint32_t instances;
    uint32_t capacity;
    struct store_layer *layer; /* oldest first; owned by the caller */
    uint32_t layers;
    uint32_t primary;
    uint32_t address;   /* the instance that new connections reach */
    uint32_t restoring; /* a bit for each instance whose next start loads the dump */
    bool is_operated;   /* the fault's own commands run, which no `answer` refuses */
};

/* Operations on the servers of a group. The last three may be null. */
struct store_backend {
    /* The derived state may have changed: apply it. */
    void (*refresh)(void *self);
    /* Execute a command on the primary. Returns the flat reply, or nothing if there is none. It is
     * valid until the next call, whose arguments may point into it. */
    struct muster_bytes (*command)(void *self, const struct muster_bytes *argv, uint32_t argc);
    bool (*has_scripts)(void *self);
    /* Kill an instance, which may be down already. Its connections break. */
    void (*stop)(void *self, uint32_t instance);
    /* Start it with the last dump (empty if there is none), or with what its persistence kept. */
    void (*start)(void *self, uint32_t instance, bool from_dump);
    void (*dump)(void *self);
    /* The primary has changed. The clients of the old one reconnect, unless it is demoted. */
    void (*promote)(void *self, uint32_t old, bool is_demoted);
    /* Former primaries have become replicas. Clients of replicas reconnect. */
    void (*rejoin)(void *self);
    /* Reset the connections of the clients that a fault affects. */
    void (*reset)(void *self, const struct store_layer *fault);
};

/* A group and its servers. */
struct store_target {
    struct store_group *group;
    const struct store_backend *backend; /* null: only the state is tracked */
    void *self;
};

/* ---- fault_model.c ---- */

/* The fault of a `store` entry of the scenario, for all clients. */
struct store_fault store_fault_of(const struct muster_scenario *s, const struct muster_entry *e);
/* Whether its `on` is anything but `all`. */
bool store_entry_names_clients(const struct muster_entry *e);
/* The `capacity` that a group needs for the scenario's timeline. */
uint32_t store_layers_needed(const struct muster_scenario *s);
/* The instance that a fault would hit, and the one that it would promote (MUSTER_ANY: none). */
uint32_t store_fault_victim(const struct store_group *g, const struct store_fault *f);
uint32_t store_fault_successor(const struct store_group *g, const struct store_fault *f);

/* Inject a fault. Returns whether it has changed keys, scripts or roles, or started a server. */
bool store_fault_begin(const struct store_target *t, const struct store_fault *f);
/* End one fault, or all of a kind. Others remain. */
void store_fault_end(const struct store_target *t, uint32_t id);
void store_faults_end(const struct store_target *t, enum muster_store_fault fault);

/* ---- fault_commands.c: faults that are commands. Returns whether it has changed anything. ---- */

bool store_fault_operate(const struct store_target *t, const struct store_fault *f);

/* ---- fault_layers.c: the layers, and the state that follows from them ---- */

/* Add a layer on top. It absorbs an earlier one of the same id and instance. */
void store_layer_add(struct store_group *g, struct store_layer layer);
void store_layer_remove(struct store_group *g, const struct store_layer *layer);
/* The latest layer of a kind that affects a client of an instance; null: none. Valid until the
 * layers change. */
const struct store_layer *store_layer_find(const struct store_group *g,
                                           enum muster_store_fault fault, uint32_t instance,
                                           uint32_t client);

static inline bool store_layer_affects(const struct store_layer *l, uint32_t client)
{
    return !(l->spared[client / 64] >> client % 64 & 1);
}

bool store_is_up(const struct store_group *g, uint32_t instance);
/* Whether it is a replica, rather than the primary or a former one that has not rejoined. */
bool store_follows(const struct store_group *g, uint32_t instance);
enum muster_redis_mode store_mode(const struct store_group *g, uint32_t instance, uint32_t client);
/* SCRIPT KILL has ended the BUSY state that a client saw. */
void store_script_killed(struct store_group *g, uint32_t instance, uint32_t client);
/* A reply to a client is due. Returns the id of the fault that loses it, or 0. A fault without an
 * end loses one reply of each client. */
uint32_t store_lose_reply(struct store_group *g, uint32_t client);

#endif
