/* SPDX-License-Identifier: Apache-2.0 */
/* What every run is measured by: for how long nobody led, how often something happened.
 *
 * Somebody leads while a member runs, says that it leads, and has a lease that is valid on its own
 * clock (a process without leases leads until it says otherwise). A paused leader keeps its lease,
 * but does not count: nobody does the leader's work. Of several leaders at once the time counts
 * once. A run that fails ends there, and so do its numbers.
 */
#ifndef MUSTER_SIM_NUMBERS_H
#define MUSTER_SIM_NUMBERS_H

#include "config/process.h"

#ifdef __cplusplus
extern "C" {
#endif

/* A row: identifier, name, whether it is a time in ns, label in tables, definition. */
#define MUSTER_NUMBERS(X)                                                                          \
    X(FIRST_LEADER, "first_leader", true, "until the first leader",                                \
      "time from the start to the first leader; the whole run if nobody ever leads")               \
    X(LEADERLESS, "leaderless", true, "without a leader",                                          \
      "total time without a leader after the first election; the whole run if nobody ever leads")  \
    X(LEADERLESS_LONGEST, "leaderless_longest", true, "  the longest time",                        \
      "longest continuous part of `leaderless`")                                                   \
    X(RECOVERY_LONGEST, "recovery_longest", true, "unhealthy without recovery",                    \
      "longest time from a member turning unhealthy until it is healthy, an action for it "        \
      "succeeds, or the run ends")                                                                 \
    X(ELECTIONS, "elections", false, "elections",                                                  \
      "elections won, including re-elections")                                                     \
    X(HANDOVERS, "handovers", false, "hand-overs",                                                 \
      "handovers begun by an operator, or by failing health or programs")                          \
    X(STORE_COMMANDS, "store_commands", false, "Redis commands",                                   \
      "commands that Redis executed for the members; a script counts as one")                      \
    X(RECOVERIES, "recoveries", false, "recoveries started",                                       \
      "actions started, excluding retries and work items; for a custom process, every action "     \
      "dispatched")                                                                                \
    X(HELD_BACK, "held_back", false, "recoveries held back",                                       \
      "times that a rule blocked an action; automatic repeats of one block count once")

enum muster_number {
#define X(id, name, is_time, label, what) MUSTER_NUMBER_##id,
    MUSTER_NUMBERS(X)
#undef X
    /* How often each rule held a recovery back, from SKIPPED_COOLDOWN on. */
    MUSTER_NUMBER_RULES,
    /* The process's own counters (MUSTER_NOTE_COUNTED). */
    MUSTER_NUMBER_OWN = MUSTER_NUMBER_RULES + MUSTER_RESULT_COUNT - MUSTER_RESULT_SKIPPED_COOLDOWN,
    MUSTER_NUMBER_COUNT = MUSTER_NUMBER_OWN + MUSTER_COUNTERS_MAX,
};

struct muster_numbers {
    uint64_t value[MUSTER_NUMBER_COUNT]; /* by enum muster_number; times in ns */
};

/* How a number is shown. */
struct muster_number_type {
    const char *name;  /* in scenarios and JSON; a rule has that of its result */
    const char *label; /* in tables */
    const char *what;  /* its definition; null: a rule or a counter of the process */
    bool is_time;
};

/* The type of a number. own: the process's counter_names, may be null. False: it has none. */
bool muster_number_describe(uint32_t number, const char *const *own,
                            struct muster_number_type *ret_type);

#ifdef __cplusplus
}
#endif

#endif
