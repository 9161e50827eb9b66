/* SPDX-License-Identifier: Apache-2.0 */
/* What the fuzzer learns by watching runs: the resources of each, and the events and timing of
 * the baseline, a run without added faults. Results hold no pointers and are valid after each
 * record, so they can be shared with a worker that may crash. */
#ifndef MUSTER_SIM_FUZZ_BASELINE_H
#define MUSTER_SIM_FUZZ_BASELINE_H

#include "core/random.h"
#include "sim/fuzz/first_start.h"
#include "sim/supervisor/wait_counts.h"
#include "sim/world.h"

#define MUSTER_SAMPLE_CLASSES   32 /* further classes share these places */
#define MUSTER_SAMPLE_PER_CLASS 6
#define MUSTER_BASELINE_KEYS    8

struct muster_sampled_event {
    muster_time at;
    uint16_t kind, node;
    uint16_t peer; /* the other end of a message, or MUSTER_NOBODY */
};

/* A reservoir sample for each muster_event_class, so that heartbeats do not crowd out rare events.
 * Empty when zeroed. */
struct muster_event_sample {
    struct muster_random random;
    uint32_t count;
    struct {
        uint32_t class, seen;
        struct muster_sampled_event event[MUSTER_SAMPLE_PER_CLASS];
    } at[MUSTER_SAMPLE_CLASSES];
};

void muster_sample_add(struct muster_event_sample *s, const struct muster_record *r,
                       uint32_t class);
/* A random event of a random class; null if the sample is empty. */
const struct muster_sampled_event *muster_sample_pick(const struct muster_event_sample *s,
                                                      struct muster_random *r);

/* A histogram with a bucket for each power of two. */
struct muster_durations {
    uint64_t used; /* a bit for each bucket */
    uint32_t count[64];
    muster_dur longest[64];
};

void muster_durations_add(struct muster_durations *d, muster_dur value);
/* The longest value in the median's bucket, and the longest of all; 0 if there are none. */
muster_dur muster_durations_median(const struct muster_durations *d);
muster_dur muster_durations_longest(const struct muster_durations *d);

/* The DNS queries of a baseline that returned an address. */
struct muster_lookups {
    struct muster_member_set clients;
    struct muster_member_set found; /* by another node */
    uint32_t alias_count;
    struct {
        char name[256];
        uint32_t node;
    } alias[MUSTER_BASELINE_KEYS];
};

/* Take a `dns.lookup` record into account. */
void muster_lookups_add(struct muster_lookups *l, const struct muster_scenario *s,
                        const struct muster_record *r);

struct muster_baseline {
    struct muster_event_sample events;
    struct muster_event_sample file_events; /* by kind */
    struct muster_durations round_trips;
    /* Timers that were set, whether or not they fired, and TTLs in Redis. For real programs,
     * their silences stand in. */
    struct muster_durations timeouts;
    muster_time settled; /* when start-up was over */
    muster_time last_traffic;
    bool sends, uses_store, uses_disk, uses_health, has_leader;
    struct muster_member_set talkers; /* real programs that use the network */
    struct muster_member_set partners[MUSTER_MEMBERS_MAX]; /* with which each does */
    struct muster_member_set syncers; /* real programs that sync files */
    struct muster_member_set writers, routine_writers; /* that change files: ever, after start-up */
    struct muster_member_set connected; /* those that routinely use a connection */
    uint64_t places[MUSTER_MEMBERS_MAX]; /* in the compiled code of each, for `stall` */
    uint32_t rate[MUSTER_MEMBERS_MAX]; /* bytes a second that each program sends and receives */
    uint16_t leader;                  /* with `has_leader`: the last one */
    struct muster_lookups lookups;
    /* Of real programs, for services.h: */
    struct muster_first_start first_start;
    struct muster_waits waits; /* with the timeouts of later runs */
    uint64_t waits_until_first, waits_until_calm; /* the ends of the period for faults */
    muster_dur stretch_max; /* lowered by runs that cost too much or fail; 0: none is allowed */
    bool fails_in_bursts;
    uint32_t failed_size; /* of the smallest write that has failed a run without faults; 0: none */
    uint32_t key_count;
    char key[MUSTER_BASELINE_KEYS][48]; /* prefixes of Redis keys; need no escaping in YAML */
};

/* Note whether a record of a node uses the network, the disk, Redis or the health endpoint. */
void muster_baseline_record_use(struct muster_baseline *b, const struct muster_record *r);
/* Add the resources of a later run: a system may use some only after a fault. */
void muster_baseline_merge_use(struct muster_baseline *b, const struct muster_baseline *run);

/* The observer of a baseline. Zero it and *result, and set the first four fields. */
struct muster_baseline_watch {
    struct muster_baseline *result; /* all but `events` and the use of resources is filled */
    muster_time until;              /* the end of the period for faults */
    muster_time set_up;             /* the end of `setup`, if faults wait for it; else 0 */
    bool real_programs;

    uint32_t replies;
    struct {
        muster_time last_step, asked; /* asked: 1 + the time of an unanswered send; 0: none */
        uint64_t notes;               /* the kinds that it has emitted, modulo 64 */
        bool answers;                 /* it is reacting to a message, so it may expect no reply */
    } node[MUSTER_PROCESSES_MAX];
};

/* Take a record of a node into account. */
void muster_baseline_record(struct muster_baseline_watch *x, const struct muster_world *w,
                            const struct muster_record *r);

#endif
