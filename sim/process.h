/* SPDX-License-Identifier: Apache-2.0 */
/* The tables that a program adds to the simulation: processes (config/process.h), properties, and a
 * registry of both. */
#ifndef MUSTER_SIM_PROCESS_H
#define MUSTER_SIM_PROCESS_H

#include "config/process.h"
#include "trace/record.h"

#ifdef __cplusplus
extern "C" {
#endif

struct muster_world;

enum muster_property_class {
    MUSTER_SAFETY,   /* judged at every event; exit code 1 */
    MUSTER_LIVENESS, /* judged at the end or at its deadline; exit code 2 */
};

/* Assumptions of properties. If a scenario drops one, the properties that need it are not judged.
 */
#define MUSTER_ASSUMPTIONS(X)                                                                      \
    X(DRIFT, "drift", "every lease clock within max_clock_drift_ppm of true time")                 \
    X(DURABLE, "durable_voters", "a voter's disk keeps acknowledged writes")                       \
    X(UNIQUE, "unique_ids", "no two processes share an id")                                        \
    X(FENCING, "fencing_targets", "targets compare epochs and deduplicate")                        \
    X(STORE, "consistent_store",                                                                   \
      "under `authority: store`, Redis does not split, roll back or lose an unread epoch")

enum muster_assumption_index {
#define X(id, name, what) MUSTER_ASSUME_INDEX_##id,
    MUSTER_ASSUMPTIONS(X)
#undef X
};
enum muster_assumption {
#define X(id, name, what) MUSTER_ASSUME_##id = 1 << MUSTER_ASSUME_INDEX_##id,
    MUSTER_ASSUMPTIONS(X)
#undef X
};

/* A property's function for one kind of record. `own` is the state that the property keeps for the
 * record's process, and null if the record belongs to the world itself. A property without state
 * for processes gets its shared state. */
struct muster_on {
    uint16_t kind;
    void (*record)(void *own, struct muster_world *w, const struct muster_record *r);
};

/* A property that runs are judged by. It keeps a small state of its own, and sees each record once.
 * It judges by what really happened, as records and the queries below tell it, not by what a member
 * believes. */
struct muster_property {
    const char *name;
    const char *rule;    /* the rule, one sentence */
    const char *explain; /* for `muster explain`: the reason, its source, what a violation means */
    enum muster_property_class MUSTER_CLASS; /* write `.class` in C, `.class_` in C++ */
    uint32_t assumes;                        /* MUSTER_ASSUME_* */
    bool by_default;                         /* judged in every scenario, not only if named */
    const uint16_t *kinds;                   /* kinds of records it needs, ends with 0; null: all */
    /* Low bytes of the tags of requests and replies that it needs, ends with 0; null: all. This
     * only saves calls; it must not change the verdict. */
    const uint8_t *tags;
    size_t (*size)(const struct muster_world *w);
    void (*init)(void *self, const struct muster_world *w); /* memory is zeroed; may be null */
    void (*see)(void *self, struct muster_world *w,
                const struct muster_record *r);      /* may be null */
    void (*end)(void *self, struct muster_world *w); /* after the last event; may be null */

    /* Instead of `kinds` and `see`: a row for each kind that it wants to see, ends with {0}. Its
     * state then has `shared` bytes, which init and end get, `per_process` bytes for each process,
     * and behind them size() bytes. */
    const struct muster_on *on;
    size_t shared, per_process;
    /* Whether it has to do with the records of this process; null: with those of all. */
    bool (*applies)(const struct muster_world *w, uint32_t process);

    /* For `muster explore`: all that its later verdicts depend on, in a canonical form. d->now is
     * true time. Null: every byte of its state counts, and so does the time. */
    void (*digest)(const void *self, const struct muster_world *w, struct muster_digest *d);
    /* As `digest`, but of the state that it would have if each member i had the index renamed[i].
     * Null: members are not exchanged for each other once it remembers something. */
    void (*digest_renamed)(const void *self, const struct muster_world *w, const uint32_t *renamed,
                           struct muster_digest *d);
    uint32_t traits; /* enum muster_property_trait */
};

/* What a search may change in a scenario without causing a false violation. */
enum muster_property_trait {
    MUSTER_HOLDS_IN_SHORTER_RUN = 1, /* implied if the property has no `end` */
    MUSTER_HOLDS_IN_LONGER_RUN = 2,
    MUSTER_HOLDS_WITH_FEWER_NODES = 4, /* as long as they keep their disks */
};

/* The state of the property being judged: what it shares, what it keeps for a process, and the
 * bytes that its size() asked for. Each is aligned for its type. */
void *muster_shared(const struct muster_world *w);
void *muster_state_of(const struct muster_world *w, uint32_t process);
void *muster_room(const struct muster_world *w);
/* For muster_on: zero the state of the process, as after a restart. */
void muster_forget(void *own, struct muster_world *w, const struct muster_record *r);

/* A property calls this when a record has put it to the test … */
void muster_judged(struct muster_world *w);
/* … and this if the rule is violated. Only the first violation of a run counts; the run ends there.
 */
void muster_violated(struct muster_world *w, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* The run has just broken an assumption that its scenario drops: no property is judged any more. */
void muster_world_stop_checking(struct muster_world *w);

/* The property being judged, for functions that several properties share. */
const struct muster_property *muster_world_judging(const struct muster_world *w);
/* Its memory, from the first byte. */
void *muster_world_memory(const struct muster_world *w);

/* ---- queries for properties: the true state of the world ---- */
uint32_t muster_world_members(const struct muster_world *w); /* processes, including twins */
uint32_t muster_world_places(const struct muster_world *w);  /* the most, with all twins */
uint32_t muster_world_voters(const struct muster_world *w);  /* voters of all electorates */
/* The place, with the electorate, that a process was last started with. */
const struct muster_place *muster_world_place(const struct muster_world *w, uint32_t process);
const char *muster_world_name(const struct muster_world *w, uint32_t process);
muster_time muster_world_now(const struct muster_world *w);
/* The lease clock of a process, even while it is paused or down. */
muster_time muster_world_clock(const struct muster_world *w, uint32_t process);
bool muster_world_running(const struct muster_world *w,
                          uint32_t process); /* true if it is paused, too */
/* The config of the processes, filled by config_load of their table. */
const void *muster_world_config(const struct muster_world *w);
/* The config that a process was last started with. */
const void *muster_world_config_of(const struct muster_world *w, uint32_t process);
/* The memory of a process, for properties of your own processes. Null while it is down. */
const void *muster_world_state(const struct muster_world *w, uint32_t process);
/* False if a process has written to the bytes just before or after its memory. */
bool muster_world_bounded(const struct muster_world *w, uint32_t process);
/* Read a string from an instance of Redis. False if the key does not exist or has expired.
 * ret_left: time until it expires, on the clock of Redis; 0: never. *ret_value is valid during the
 * call. */
bool muster_world_stored(const struct muster_world *w, uint32_t instance, const char *key,
                         struct muster_bytes *ret_value, muster_dur *ret_left);
/* True if this instance of Redis is a replica. */
bool muster_world_follows(const struct muster_world *w, uint32_t instance);
/* Whether packets flow both ways between a process and a target of the scenario, by its index. */
bool muster_world_reaches(const struct muster_world *w, uint32_t process, uint32_t target);
/* The end of the last fault so far, and of its consequences; 0: no fault. Liveness counts from
 * here. */
muster_time muster_world_calm_since(const struct muster_world *w);
/* The longest time for a disk sync and a reply of Redis, with the current disk and links. Bounds on
 * failover assume that this is short. */
muster_dur muster_world_round_trip(const struct muster_world *w, uint32_t process);

/* The tables of a program. Both lists end with null. */
struct muster_registry {
    const struct muster_process *const *processes;
    const struct muster_property *const *properties;
};

/* The built-in tables: the process `muster` and its properties. */
extern const struct muster_registry muster_registry_builtin;

/* Run the command line of `muster`. registry: your own tables, added to the built-in ones; may be
 * null. Returns the exit code. */
int muster_main(int argc, char **argv, const struct muster_registry *registry);

#ifdef __cplusplus
}
#endif

#endif
