/* SPDX-License-Identifier: Apache-2.0 */
/* One run over real processes, as all its parts see it. The run has a process to itself, which ends
 * with it, so nothing here is freed. Times are the world's, unless a comment says otherwise. */
#ifndef MUSTER_REAL_REAL_RUN_H
#define MUSTER_REAL_REAL_RUN_H

#include "sim/hosts/command/child.h"
#include "sim/redis/fault_model.h"
#include "sim/world/outside.h"

#define STORES_MAX (1 + MUSTER_REPLICAS_MAX)
static_assert(MUSTER_MASTERS_MAX <= STORES_MAX, "each master is an instance");

/* A list of texts that ends with null. */
#define WORDS(...) ((const char *const[]){__VA_ARGS__, NULL})

struct real_run;

/* What the members are: programs of the user's, or musterd. `self` is what `open` has returned. */
struct member_kind {
    /* The reason why such members cannot run a scenario; null: they can. */
    const char *(*why_not)(const struct muster_scenario *s);
    /* Whether a property cannot be checked over such members. May be null. */
    bool (*needs_simulator)(const struct muster_scenario *s, const struct muster_property *p);
    /* Prepare what all members need. May fail the run. */
    void *(*open)(struct real_run *run);
    /* Start run->member[p]. flags: MUSTER_START_*. */
    void (*start)(void *self, uint32_t p, uint64_t flags);
    /* Return when the members that start at time 0 are about to begin. May be null. */
    void (*wait_for_start)(void *self);
    /* An operator's command other than SHUTDOWN; or that one, after SIGTERM was sent. */
    void (*command)(void *self, uint32_t p, const struct muster_input *in);
    /* Tell the world all that the members have done so far. */
    void (*observe)(void *self);
    /* Do what is due. Returns when it wants to be called again at the latest. */
    muster_time (*tend)(void *self);
    /* A member has ended, and all its output has been observed. status: of wait(). */
    void (*ended)(void *self, uint32_t p, int status);
    /* The run has reached its end without a failure. May be null. */
    void (*finish)(void *self);
    /* The world has done something to a member. Must not add records. */
    void (*on_record)(void *self, const struct muster_record *r);
    /* A member has sent a command to Redis, or is about to get a reply. Each gets a record with
     * flat data; on_request returns its number in the trace, or 0. Both may be null. */
    uint64_t (*on_request)(void *self, struct muster_record *r);
    void (*on_reply)(void *self, struct muster_record *r, uint32_t master);
};

/* Null if the process exists only in the simulator. Defined in sim/builtin. */
const struct member_kind *member_kind_of(const struct muster_scenario *s);

/* What Redis is: the fake, or redis-server. Instances are numbered as in the world. */
struct store_kind {
    /* Start the instances. May fail the run. */
    void *(*open)(struct real_run *run);
    uint16_t (*port)(void *self, uint32_t instance);
    /* Execute a command, whose words end with null. The flat reply is valid until the next call;
     * empty if the instance does not answer. */
    struct muster_bytes (*ask)(void *self, uint32_t instance, const char *const *words);
    /* A master and its replicas, to inject faults into. */
    struct store_target (*target)(void *self, uint32_t master);
    /* Keep the instances running, on the world's clock. Called at every turn. */
    void (*follow)(void *self);
};

struct real_member {
    struct child child;
    const char *folder;                      /* its disk */
    uint16_t store_port[MUSTER_MASTERS_MAX]; /* where it finds each master */
    bool paused;
    bool is_stopping; /* it has got SIGTERM; a second one would hurry it */
};

struct real_run {
    const struct muster_scenario *scenario;
    uint64_t seed;
    struct muster_world *world;
    uv_loop_t loop;
    struct muster_memory memory;
    const char *folder;
    muster_time began;      /* CLOCK_BOOTTIME at time 0 */
    uint64_t began_wall_ms; /* and the time of day */
    uint32_t speed;         /* the world's time passes so many times faster than the real one */
    uint64_t messages;      /* numbers given to requests so far */
    struct real_member member[MUSTER_MEMBERS_MAX];
    const struct member_kind *member_kind;
    void *members;
    const struct store_kind *store_kind;
    void *store;
    bool is_used[MUSTER_MASTERS_MAX]; /* a member has connected to it */
    struct relay *relays; /* a list */
};

/* The time that the world is to have now. */
muster_time run_now(const struct real_run *run);
/* Tell the world what has happened just now. Returns the record's number; 0: the run has failed. */
uint64_t run_record(struct real_run *run, struct muster_record *r);
/* Tell the world that Redis has executed the command that `reply` answers, and make that the
 * reply's cause. Nobody knows when it did, so the record has the time of the reply. */
void run_record_executed(struct real_run *run, struct muster_record *reply, uint32_t instance);
/* End the run without a verdict on the members, because the machine lacks something. */
void run_give_up(struct real_run *run, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
/* End the run with a violated property. */
void run_fail(struct real_run *run, const char *property, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* A text that lives as long as the run. */
const char *run_text(struct real_run *run, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
/* Replace a file at once, so that no reader sees half of it. Gives up the run if that fails. */
void run_write_file(struct real_run *run, const char *path, const char *text);
/* Create a folder, or reserve a port. Each gives up the run if that fails. */
void run_make_folder(struct real_run *run, const char *path);
uint16_t run_reserve_port(struct real_run *run);
/* The folder in which a file lies. */
const char *run_folder_of(struct real_run *run, const char *file);

#endif
