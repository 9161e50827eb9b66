/* SPDX-License-Identifier: Apache-2.0 */
/* The simulated world: one scenario, one seed, one total order of events, one block of memory.
 *
 * Events are ordered by time, then by class (faults and timeline, deliveries, timers,
 * expectations), then by the order of scheduling. Nothing else has an effect on the order.
 */
#ifndef MUSTER_SIM_WORLD_H
#define MUSTER_SIM_WORLD_H

#include "sim/arena.h"
#include "sim/cause.h"
#include "sim/numbers.h"
#include "sim/scenario.h"
#include "trace/reasons.h"

#ifdef __cplusplus
extern "C" {
#endif

enum muster_outcome_code { /* The result of a run. The values are exit codes of the program. */
                           MUSTER_RUN_PASSED = 0,
                           MUSTER_RUN_SAFETY = 1,
                           MUSTER_RUN_UNMET = 2, /* an expectation or a liveness property */
                           MUSTER_RUN_INTERNAL = 70,
};

/* In place of a property: the run has reached a limit of the simulator (sim/world/run_limits.h). */
#define MUSTER_LIMITS "limits"

/* The verdict on a run. */
/* What members do that is likely a typing mistake, though the run goes on. */
enum muster_mistake_kind {
    MUSTER_MISTAKE_COMMAND, /* Redis refuses it, and always will; text: the error */
    MUSTER_MISTAKE_ACTION,  /* an action that no target names, which succeeds; text: its name */
    /* Of a property that a script declares; text: its name. */
    MUSTER_MISTAKE_BARE_FALSE,  /* it returned false without a message */
    MUSTER_MISTAKE_RESULT_TYPE, /* it returned a table, a number or a function */
    MUSTER_MISTAKE_READS_ME,    /* it read `me` */
    MUSTER_MISTAKE_UNEXERCISED, /* it only returned nil; a mistake if that is so in every run */
    /* Of unmodified programs. */
    MUSTER_MISTAKE_UNMATCHED,   /* a key never matched, likewise; text: `leads` or `acts` */
    MUSTER_MISTAKE_UNSUPPORTED, /* text: the beginning of the supervisor's warning */
    /* A Lua property reads its own copy of a variable that nodes change; text: the variable. */
    MUSTER_MISTAKE_OWN_COPY,
};

struct muster_mistake {
    uint32_t kind;  /* enum muster_mistake_kind */
    uint32_t line;  /* of the script where it was first made; 0: unknown */
    uint64_t count; /* how often */
    struct muster_member_set made_by;
    char text[112];
};

#define MUSTER_MISTAKES_MAX 4 /* with different texts; further ones are not kept */

struct muster_mistakes {
    uint32_t count;
    struct muster_mistake at[MUSTER_MISTAKES_MAX];
};

struct muster_verdict {
    enum muster_outcome_code code;
    uint64_t hash;   /* the run hash */
    uint64_t events; /* steps of the event loop */
    uint64_t records;
    muster_time ended;       /* virtual time */
    bool expected_failure;   /* it failed as `expect_failure` demands, so it passed */
    bool never_judged;       /* the failed property was never judged, not violated */
    const char *property;    /* the property that failed first, or "expect"; null: none */
    char text[512];          /* the reason */
    struct muster_mark mark; /* of a failed expectation */
    muster_time failed_at;
    uint64_t failed_record; /* number of the record at which the run failed */
    uint32_t not_judged;    /* properties not judged because the scenario drops an assumption */
    uint64_t judged[MUSTER_JUDGED_MAX / 64]; /* a bit for each property that was judged */
    struct muster_numbers numbers;
    struct muster_mistakes mistakes;
    struct muster_evidence evidence;
    bool cannot_start; /* a program did not even start, although no fault had been injected */
    enum muster_failure_cause cause;
    char identity[MUSTER_IDENTITY_SIZE]; /* of a failure; may be empty */
};

/* Like muster_violated, with evidence. If that has a reason, it tells this failure from others.
 * Otherwise the message does, as the quote. */
void muster_violated_with(struct muster_world *w, const struct muster_evidence *evidence,
                          const char *format, ...) __attribute__((format(printf, 3, 4)));

/* The names of endpoints in this scenario's worlds, by their number in records: members, twins,
 * instances of Redis, targets. The names live in *m. */
const char *const *muster_world_endpoints(const struct muster_scenario *s, struct muster_memory *m,
                                          uint32_t *ret_count);

/* Receives every record, for example to write a trace. Must not change the world. */
typedef void (*muster_record_sink)(void *cookie, const struct muster_world *w,
                                   const struct muster_record *r);

/* Create the world of a scenario in an empty arena. Null if the arena is too small. */
struct muster_world *muster_world_create(struct muster_arena *a, const struct muster_scenario *s,
                                         uint64_t seed);

/* Set the sink. It has no effect on the run hash and is not part of snapshots. */
void muster_world_sink(struct muster_world *w, muster_record_sink sink, void *cookie);

/* Run until virtual time `until`, the end of the scenario, or a failure. True if the run can go on.
 */
bool muster_world_run(struct muster_world *w, muster_time until);

/* Finish the run: judge liveness, and fail named properties that were never judged. Can be called
 * again. */
void muster_world_finish(struct muster_world *w, struct muster_verdict *verdict);

/* What an entry of the timeline did in a run. Bits. */
enum muster_entry_deed {
    MUSTER_ENTRY_FIRED = 1,
    MUSTER_ENTRY_ACTED = 2,     /* it had an effect: it stopped a packet, killed a process … */
    MUSTER_ENTRY_CUT_SHORT = 4, /* a later fault replaced it before its end */
    MUSTER_ENTRY_SKIPPED = 8,   /* it was triggered again during its `for`, and did not fire */
    MUSTER_ENTRY_REPEATED = 16, /* with `when` and `count`: it fired that many times */
};
/* Add what each entry did in the world of an arena to `deeds`, which has a byte for each entry and
 * may be shared with other processes. */
void muster_world_entries(const struct muster_arena *a, uint8_t *deeds);
/* Why an entry had no effect, such as "nothing was cut off"; null if entries of its kind always
 * have one. fired: whether it fired at all. */
const char *muster_entry_idle(const struct muster_scenario *s, uint32_t entry, bool fired);
/* How an entry with these deeds did less than the scenario says; null if it did not. */
const char *muster_entry_shortfall(const struct muster_entry *e, uint8_t deeds);

/* A snapshot is a copy of the used part of the arena. It is valid in this process and its forks. */
size_t muster_world_snapshot_size(const struct muster_world *w);
void muster_world_snapshot(const struct muster_world *w, void *copy);
void muster_world_restore(struct muster_world *w, const void *copy);

/* A key in an instance of Redis, for display. Its texts are valid during the call. */
struct muster_world_key {
    uint32_t instance;
    bool up, master;                /* of the instance */
    struct muster_bytes key, value; /* value: of a string */
    uint32_t parts;                 /* number of fields or elements of any other type; else 0 */
    uint64_t expires_ms;            /* from now; 0: never */
    const char *type;               /* as the command TYPE names it */
    uint32_t entry;                 /* its number in the instance, for muster_world_key_parts */
};
/* Call `see` for every key that has not expired, by instance, in the order of entries. */
void muster_world_keys(const struct muster_world *w,
                       void (*see)(void *cookie, const struct muster_world_key *key), void *cookie);
/* Call `see` for each part of a key that muster_world_keys is showing: a field of a hash with its
 * value, a member of a sorted set with its score, a member of a set, an element of a list. The last
 * two have a null value. The entries of a stream are left out. */
void muster_world_key_parts(const struct muster_world *w, const struct muster_world_key *key,
                            void (*see)(void *cookie, struct muster_bytes name,
                                        const struct muster_bytes *value),
                            void *cookie);

/* The current activity of a world, for a watchdog. */
struct muster_world_moment {
    uint64_t records; /* number of records so far; constant while a member's code runs */
    muster_time now;
    const char *member, *input; /* the member whose code runs, and its input; null: none */
    char place[96];             /* the line of a script, such as "lock.lua:6"; else empty */
};
/* Read the state of the world in an arena. Safe in a signal handler. False: the arena has no world.
 */
bool muster_world_look(const struct muster_arena *a, struct muster_world_moment *ret);

uint64_t muster_world_hash(const struct muster_world *w);
uint64_t muster_world_seed(const struct muster_world *w);
const struct muster_scenario *muster_world_scenario(const struct muster_world *w);

#ifdef __cplusplus
}
#endif

#endif
