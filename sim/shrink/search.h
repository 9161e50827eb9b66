/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the smallest scenario that fails in the same way as a given run.
 *
 * The search changes the scenario, not its trace: it writes a smaller scenario, loads and runs it,
 * and keeps it if it fails with the same symptom. Every step makes the scenario smaller or simpler,
 * so the search ends. It stops when a whole round finds nothing, or when the budget is spent.
 *
 * The result does not depend on the number of jobs, as long as the budget lasts, because the first
 * successful try in order counts, not the one that ends first.
 *
 * The result must pass once the bug is fixed, so steps only remove or weaken faults (adversity.c),
 * and each result is also run without its faults, as a control.
 *
 * A system with `bounded_liveness` and `shrink_constraints` (sim/system.h), such as musterd, says
 * that its properties hold in any scenario within its constraints. If one of them fails, steps may
 * also cut the duration, remove nodes and reset any key, and only the property must stay the same.
 * That does not apply if the scenario has a user's rule, or to a crash with a user's policy.
 *
 * In either case:
 *
 * - a clock may not exceed `max_clock_drift_ppm` while `drift` is assumed, unless it did before;
 * - Redis may not become the authority because fewer than three voters are left;
 * - while Redis is the authority, `consistent_store: false` must stay;
 * - no fault may move into the preparation, and those in it move behind it if they can;
 * - a link that was slow for some time may not stay slow;
 * - `muster lint` may not have more warnings than before;
 * - for liveness properties, a restart with the next electorate and a voter_init must stay, because
 *   operators finish what they begin;
 * - for liveness of another process than muster's, whose properties may take a calm end for
 *   granted, the end stays calm for as long, no larger share of the members is down, and without
 *   any entry of the timeline the property must hold, if it did in the first scenario;
 * - a key that gives the members more memory or larger files must stay;
 * - for expectations, no more processes may be down or cut off than in the first run, the same must
 *   be seen instead ("the leader is n2" does not become "there is no leader"), the same decides who
 *   leads, the voters or Redis, and without any entry of the timeline the expectation must hold. If
 *   it did not in the first scenario, that is not shrunk.
 */
#ifndef MUSTER_SIM_SHRINK_SEARCH_H
#define MUSTER_SIM_SHRINK_SEARCH_H

#include "sim/arena.h"
#include "sim/shrink/signature.h"
#include "sim/world.h"
#include "sim/shortcuts.h"

#ifdef __cplusplus
extern "C" {
#endif

#define MUSTER_SHRINK_ITEMS_MAX 256 /* the most items of a timeline whose effects are recorded */
#define MUSTER_SHRINK_PATH      "shrunk.yaml" /* what messages of a try call its file */
#define MUSTER_SHRINK_BATCH_MAX 64            /* the most tries in one batch */

/* Features of a scenario with which a system guarantees less. */
enum muster_shrink_limit {
    MUSTER_SHRINK_DRIFTS = 1, /* a clock exceeds the drift that the scenario assumes */
    MUSTER_SHRINK_LINKS = 2,  /* a link stays changed until the end */
    MUSTER_SHRINK_POWER = 4,  /* a crash loses a program's unsynced writes */
    MUSTER_SHRINK_MODEL = 8,  /* this and the next bits: each disk model that can lose them */
    /* The next two bytes are the system's struct muster_shrink_constraints. */
    MUSTER_SHRINK_NEVER_CHANGE = 0xff0000,
    MUSTER_SHRINK_ANY = 0xffffff,
};

#define MUSTER_SHRINK_CONTEXTS_MAX 16

/* An event trigger that would have fired at the same instant as an item of the timeline. */
struct muster_shrink_trigger {
    char event[64]; /* empty: there is none */
    uint16_t process;
    muster_time after;
    muster_dur then;
};

/* What preceded the first firing of an item. Its processes have a `name` in the outcome. */
struct muster_shrink_context {
    struct muster_shrink_trigger note;     /* the last election, or event of the scenario */
    struct muster_shrink_trigger activity; /* the last output, packet or file operation */
    bool has_leader;
    uint16_t leader; /* the process that was elected last */
    struct muster_shrink_trigger file; /* the last file operation */
    char file_name[64];                /* its file, without the directory; empty: unusable */
    uint32_t file_nth;                 /* among those of its kind, node and name */
};

/* The outcome of one try. It has no pointers, so that it can be passed between processes. */
struct muster_shrink_outcome {
    bool loaded;       /* false: the other fields have no meaning */
    bool never_judged; /* it failed because the property was never put to the test */
    uint32_t limits;   /* MUSTER_SHRINK_*: the features of this scenario */
    uint32_t warnings; /* number of warnings of `muster lint` */
    int32_t code;      /* enum muster_outcome_code; 0 passed */
    uint64_t events;
    uint32_t members;
    uint32_t down, cut; /* processes that are down, and partitions, at the end */
    bool at_end;        /* a property of liveness of another process failed at the end of the run */
    muster_dur quiet;   /* from the end of the last fault to the end of the run */
    uint32_t changes;   /* restarts with the next electorate, and voter_inits */
    uint32_t expectation; /* index of the expectation that failed */
    char way[80];         /* what was seen instead, without names and numbers */
    char property[64], text[512];
    muster_time failed_at;
    char signature[MUSTER_SIGNATURE_SIZE];
    uint32_t items; /* number of items in the timeline, in the order of the file */
    struct {
        muster_time at; /* when it was first triggered; MUSTER_NEVER: never */
        uint64_t hit[(MUSTER_PROCESSES_MAX + 63) / 64]; /* a bit for each process it hit */
    } item[MUSTER_SHRINK_ITEMS_MAX];
    char name[MUSTER_PROCESSES_MAX]
             [MUSTER_NODE_NAME_MAX + 5]; /* of nodes, and of twins that were hit */
    bool is_property; /* the scenario checks `property`; false for `expect` or a crash */
    bool idle[MUSTER_SHRINK_ITEMS_MAX]; /* the item had no effect */
    struct muster_shrink_context context[MUSTER_SHRINK_CONTEXTS_MAX]; /* for real programs */
    uint32_t symptom;       /* a checksum of the property, and of the evidence without its data */
    bool knows_its_limits; /* any scenario within the system's constraints should pass */
    /* The stalls at sampled places, as far as they fit: "ITEM NODE DELAY PASS PLACE" per line. */
    char stalls[32768];
    enum muster_failure_cause cause;
    char identity[MUSTER_IDENTITY_SIZE];
    uint32_t traits; /* of the property */
    bool has_hung;   /* the run failed after a long wait */
    uint64_t hash;   /* of the run */
    bool hits_first_start; /* a fault came before the end of `prepare` */
    muster_time prepared;  /* that end; 0: there was none */
    muster_time set_up;    /* when all setups were done, if fresh seeds may share them; else 0 */
    uint64_t work;   /* records and waits of real programs: a cost that no machine changes */
    struct muster_evidence evidence;
};

/* A scenario and a seed to run it with. */
struct muster_shrink_try {
    const char *text; /* YAML without includes */
    size_t size;
    uint64_t seed;
    uint64_t events_max; /* a run stops after so many; 0: the scenario's own limit */
    uint32_t limits; /* MUSTER_SHRINK_*: the features that it may have; with others it is not run */
    muster_time until; /* a run that has not failed by then counts as passed; 0: it runs on */
    uint8_t shortcuts; /* that its run may take: enum muster_shortcut */
    bool is_control;     /* it runs without the faults that are not among `finding.own_entries` */
    bool shares_setup;   /* in a sample: its fresh seed is in its `schedule` */
};

/* Load and run a try in the arena, which is reset before. If the code under test crashes, so does
 * the calling process: run it in a child process. *o is written during the run, so after a crash
 * the parent has what is known so far; `loaded` is true from the start of the run. */
void muster_shrink_run(const struct muster_shrink_try *t, const struct muster_registry *registry,
                       struct muster_arena *a, struct muster_shrink_outcome *o);
/* Set the outcome of a try whose child process died: a violation of no_crash. text: its last
 * words, such as a failed assertion. */
void muster_shrink_crashed(struct muster_shrink_outcome *o, const char *text);

/* The progress of the search. */
struct muster_shrink_stats {
    uint64_t runs, accepted;
    uint32_t entries_before, entries; /* entries of the timeline */
    uint32_t nodes_before, nodes;
    bool complete; /* a whole round found nothing more; false: the budget was spent */
};

/* A sample is decided once so many tries were wanted, or so many were not. Both are above 0. */
struct muster_shrink_quota {
    uint32_t hits, misses;
};

/* Functions that the caller provides to run tries. */
struct muster_shrink_ops {
    void *cookie;
    /* Run 1..MUSTER_SHRINK_BATCH_MAX tries, in any order and several at a time. Returns the index
     * of the first one, in the given order, whose outcome is `wanted`, with *ret its outcome, or
     * `count` if there is none. Tries after that one need not run, and none must run after the
     * budget is spent, except a try that is alone. Adds the number of runs to *runs. */
    uint32_t (*run)(void *cookie, const struct muster_shrink_try *tries, uint32_t count,
                    bool (*wanted)(const void *goal, const struct muster_shrink_outcome *o),
                    const void *goal, struct muster_shrink_outcome *ret, uint64_t *runs);
    bool (*over)(void *cookie); /* whether the budget is spent */
    /* Called after each successful step; may be null. */
    void (*progress)(void *cookie, const struct muster_shrink_stats *stats);
    /* Run tries, which may take longer than the budget, and set hits[i] if try i is `wanted`.
     * Returns how many count: those up to the one that fills the quota, in the given order, or
     * fewer if time ran out. Time must be kept for the calls with `is_final`. Null: failure rates
     * are not measured. */
    uint32_t (*sample)(void *cookie, const struct muster_shrink_try *tries, uint32_t count,
                       bool (*wanted)(const void *goal, const struct muster_shrink_outcome *o),
                       const void *goal, struct muster_shrink_quota quota, bool is_final,
                       bool *hits);
};

struct muster_shrink_result;

struct muster_shrink_request {
    const struct muster_doc *root; /* the scenario, from muster_scenario_resolve */
    const char *path;              /* path of the scenario, for comments */
    const char *output;            /* path of the result; null: unknown */
    const char *program;           /* path of the program that runs it; null: muster */
    uint64_t seed;
    const char *property; /* the property that must fail; null: any */
    const struct muster_registry *registry;
    const struct muster_shrink_ops *ops;
    /* Signatures of results that the caller will discard, so that their rate is not measured. Ends
     * with null; may be null. */
    const char *const *duplicates;
    /* Tries of real programs may give up early and skip their controls. The caller must then
     * confirm the result with a whole run, whose message may differ in its times. */
    bool takes_shortcuts;
    bool is_patient; /* they wait in full nevertheless */
    /* Receives the result before its rate is measured, which may still change it. The result is
     * valid during the call. Returns whether to measure. May be null. */
    bool (*on_shrunk)(void *cookie, const struct muster_shrink_result *result);
    void *cookie;
};

/* How often a scenario with real programs fails. All zero for other scenarios. */
struct muster_shrink_rate {
    uint32_t failed, runs; /* on seeds that played no part in finding it */
    uint32_t seeds;        /* that the result lists */
    uint32_t percent;      /* probability that one of so many fresh seeds fails; at most 99 */
    bool shares_setup;     /* the fresh seeds took over when the setups were done */
};

struct muster_shrink_result {
    const char *text; /* the scenario with comments, in `memory` */
    size_t size;
    uint64_t seed;
    struct muster_shrink_outcome outcome; /* outcome of the last run */
    struct muster_shrink_stats stats;
    struct muster_shrink_rate rate;
    uint8_t shortcuts; /* of the try that `outcome` is from */
    bool needs_first_start; /* the same faults do not cause this failure after the preparation */
};

/* What reports say of such a result. */
#define MUSTER_NEEDS_FIRST_START                                                                   \
    "needs a first start: the same faults did not cause this once the system was prepared"

/* Shrink a scenario. Returns 0, also if the budget was spent; the result is then the best one so
 * far. Returns MUSTER_E_INVALID if the scenario does not load or does not fail, if another property
 * fails than requested, or if the failure does not tell anything about the code (an entry that hit
 * no process, a property that was never judged). Then ret->outcome is the outcome of the first run.
 * *memory owns the result. */
int muster_shrink(const struct muster_shrink_request *request, struct muster_memory *memory,
                  struct muster_shrink_result *ret);

/* Whether a scenario with this outcome can be shrunk. */
bool muster_shrink_fails(const struct muster_shrink_outcome *o);

#ifdef __cplusplus
}
#endif

#endif
