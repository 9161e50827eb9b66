/* SPDX-License-Identifier: Apache-2.0 */
/* Coverage goals: conditions that at least one of many runs should reach. A goal is identified by
 * its text, and does not affect the verdict or hash of a run.
 *
 * A message for the user can be such a goal, too: it holds unless some run of the command refutes
 * it. Choose its level by docs/troubleshooting.md. A note is never evidence of a defect, and a
 * guess is no message at all. */
#ifndef MUSTER_SIM_WORLD_OBSERVE_GOALS_H
#define MUSTER_SIM_WORLD_OBSERVE_GOALS_H

#include "sim/world.h"

#define MUSTER_GOALS_MAX 1024

enum muster_goal_kind : uint8_t {
    MUSTER_GOAL_CONDITION,
    MUSTER_GOAL_PATTERN, /* that a pattern for a program's output matches */
    MUSTER_GOAL_NOTE,    /* from here on, `reached` means refuted */
    MUSTER_GOAL_FACT,    /* a note that is printed as a part of the summary */
    MUSTER_GOAL_DETAIL,  /* a fact that only verbose output shows */
    MUSTER_GOAL_WARNING,
    MUSTER_GOAL_FAILURE, /* shards store these numbers, so only append */
};

struct muster_goal {
    struct muster_goal *next;
    uint64_t hash; /* of the whole text; never 0 */
    bool reached;
    bool is_shown;  /* a note that the log of its run explains */
    enum muster_goal_kind kind;
    char text[237]; /* a longer one ends in "…" */
};

/* Declare a goal, and record whether it is reached now. The text is copied. More than
 * MUSTER_GOALS_MAX goals end the run with a resource limit. */
void muster_goal(struct muster_world *w, const char *text, bool reached);
void muster_pattern_goal(struct muster_world *w, const char *text, bool has_matched);
/* Declare a note, and whether this run refutes it. It never ends the run, and adds no record. */
void muster_remark(struct muster_world *w, bool is_refuted, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* The same for a note that the log of the run explains. A search saves such an input. */
void muster_remark_shown(struct muster_world *w, bool is_refuted, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* The same for a warning. */
void muster_warn_unless(struct muster_world *w, bool is_refuted, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* The same for a failure of the whole command, such as a check that never ran. The text ends with
 * the remedy or the waiver. It does not fail a finding, which has only the faults of one bug. */
void muster_fail_unless(struct muster_world *w, bool is_refuted, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* Whether the run has had a record of this kind so far. */
bool muster_world_has_emitted(const struct muster_world *w, uint16_t kind);
/* The goals of a run so far, as a list in its arena. */
const struct muster_goal *muster_world_goals(const struct muster_world *w);

#define MUSTER_EXAMPLES_MAX 16

/* The goals of many runs. Empty when zeroed. */
struct muster_goals {
    bool overflowed; /* some did not fit */
    struct muster_goal_example {
        uint64_t hash;  /* of a note that `is_shown`; 0: unused */
        char path[512]; /* of a scenario that shows it */
    } example[MUSTER_EXAMPLES_MAX];
    struct muster_goal at[MUSTER_GOALS_MAX];
};

/* Add the goals of the world in an arena. Several processes may add to one set in shared memory. */
void muster_goals_add(struct muster_goals *all, const struct muster_arena *a);
void muster_goals_add_one(struct muster_goals *all, const struct muster_goal *g);
/* Add a message that no single run declares. */
void muster_goals_remark(struct muster_goals *all, enum muster_goal_kind kind, bool is_refuted,
                         const char *format, ...) __attribute__((format(printf, 4, 5)));
/* The next goal in alphabetical order that no run has reached, or null. Start with null. */
const struct muster_goal *muster_goals_next_missed(const struct muster_goals *all,
                                                   const struct muster_goal *previous);

#endif
