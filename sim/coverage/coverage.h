/* SPDX-License-Identifier: Apache-2.0 */
/* Scenario coverage: which rules fired, in which state of the protocol, under which fault.
 *
 * A cell is (fault, moment, state, rule). A fault is `active` while it lasts, and `after` for some
 * time after its end; a crash, stop, pause or partition without `for` lasts until it is undone. A
 * record under several faults counts for each of them. The state is what the records so far tell:
 * the role of the process, the number of leaders, whether the process is behind the highest epoch
 * that was won, and whether an action is running. A rule is a note, with its reason or result if it
 * has one, or an answer of a target or the executor.
 *
 * All sets have the same size, so that any two can be merged.
 */
#ifndef MUSTER_SIM_COVERAGE_COVERAGE_H
#define MUSTER_SIM_COVERAGE_COVERAGE_H

#include "sim/fault_kinds.h"
#include "sim/world.h"

#define MUSTER_COVERAGE_MOMENTS(X) X(ACTIVE, "active") X(AFTER, "after")
#define MUSTER_COVERAGE_ROLES(X)                                                                   \
    X(NEW, "new")             /* started, but not joined yet */                                    \
    X(FOLLOWER, "follower")   /* joined */                                                         \
    X(CANDIDATE, "candidate") /* tries to become leader */                                         \
    X(LEADER, "leader")                                                                            \
    X(FORMER, "former") /* was leader, and has done nothing since */
#define MUSTER_COVERAGE_LEADERS(X) X(NONE, "no_leader") X(ONE, "one_leader") X(MORE, "two_leaders")
#define MUSTER_COVERAGE_EPOCHS(X)  X(LEVEL, "level") X(BEHIND, "behind")
#define MUSTER_COVERAGE_ACTING(X)  X(IDLE, "idle") X(ACTING, "acting")

#define X(id, name) MUSTER_COVERED_##id,
enum muster_coverage_moment { MUSTER_COVERAGE_MOMENTS(X) MUSTER_COVERED_MOMENTS };
#undef X
#define X(id, name) MUSTER_ROLE_##id,
enum muster_coverage_role { MUSTER_COVERAGE_ROLES(X) MUSTER_COVERED_ROLES };
#undef X

#define MUSTER_COVERED_STATES (MUSTER_COVERED_ROLES * 3 * 2 * 2)
#define MUSTER_COVERED_RULES  256
#define MUSTER_COVERED_CELLS                                                                       \
    (MUSTER_FAULT_COUNT * MUSTER_COVERED_MOMENTS * MUSTER_COVERED_STATES * MUSTER_COVERED_RULES)

/* A set of cells. Empty when zeroed. */
struct muster_coverage {
    uint64_t bits[(MUSTER_COVERED_CELLS + 63) / 64];
    union {
        muster_fault_set tried; /* the kinds of fault that had an effect, even without a cell */
        uint64_t tried_words[sizeof(muster_fault_set) / 8]; /* for atomic access */
    };
};

struct muster_cell {
    uint32_t fault, moment, state, rule;
};
uint32_t muster_cell_index(struct muster_cell cell);

bool muster_coverage_has(const struct muster_coverage *c, uint32_t cell);
/* Add a cell. True if it is new. Several processes may add to one set in shared memory. */
bool muster_coverage_add(struct muster_coverage *c, uint32_t cell);
/* Add to c->tried, which may be shared in the same way. */
void muster_coverage_add_tried(struct muster_coverage *c, muster_fault_set kinds);
uint32_t muster_coverage_count(const struct muster_coverage *c);

/* The kinds of faults that had an effect in the finished run in an arena. */
muster_fault_set muster_coverage_tried(const struct muster_arena *a,
                                       const struct muster_scenario *s);

/* Names. A state is "follower no_leader behind acting". Notes of other processes than `muster` are
 * "note.0" … */
void muster_coverage_state_name(uint32_t state, char *text, size_t size);
/* Find a state or rule by its name; MUSTER_ANY if there is none. */
uint32_t muster_coverage_state_by_name(const char *name);
/* Null if the number is not used. */
const char *muster_coverage_rule_name(uint32_t rule);
uint32_t muster_coverage_rule_by_name(const char *name);
extern const char *const muster_coverage_moment_names[MUSTER_COVERED_MOMENTS + 1];
extern const char *const muster_coverage_role_names[MUSTER_COVERED_ROLES + 1];
enum muster_coverage_role muster_coverage_role_of(uint32_t state);

/* The observer of one run. Zero it, set `seen`, and pass it to muster_coverage_record with every
 * record. */
struct muster_coverage_watch {
    struct muster_coverage *seen; /* gets the cells of the run */
    uint32_t *fresh; /* gets the cells that were new to `seen`, in order; may be null */
    uint32_t fresh_count, fresh_most;

    /* The observer's own state: */
    muster_fault_set active, after;               /* faults that are active, or ended recently */
    uint32_t lasting[MUSTER_FAULT_COUNT]; /* number of active entries, by fault */
    muster_time over[MUSTER_FAULT_COUNT]; /* when the last one ended, by fault */
    uint64_t highest;                     /* highest epoch that was won */
    uint32_t leaders, acting;
    uint32_t cuts[2]; /* partitions until a heal: [0] in both directions, [1] in one */
    uint8_t begun; /* the last crash or pause without `for`; the next records name its processes */
    bool stays_stopped; /* the last stop had no `for` */
    struct {
        uint8_t fault; /* the fault that lasts until its restart or resume */
        uint8_t role;
        uint64_t epoch; /* the highest one that it promised or won */
        uint32_t actions;
    } process[MUSTER_PROCESSES_MAX];
};
/* Take a record into account. A muster_record_sink; its cookie is the observer. */
void muster_coverage_record(void *watch, const struct muster_world *w,
                            const struct muster_record *r);

#endif
