/* SPDX-License-Identifier: Apache-2.0 */
/* Runs a scenario with one seed in a child process, and tells its elections and actions. An
 * incident may be a bug that ends the core with an assert; then only the child dies. */
#ifndef MUSTER_TOOLS_INCIDENT_TRIAL_H
#define MUSTER_TOOLS_INCIDENT_TRIAL_H

#include "sim/world.h"

#define TRIAL_ELECTIONS_MAX 256  /* further ones are not noted */
#define TRIAL_STEPS_MAX     1024 /* likewise */
#define TRIAL_ENTRIES_MAX   4096 /* as many as a scenario can have */

struct trial_election {
    muster_time at;
    muster_time campaign; /* when the winner asked for the leader record */
    uint16_t member;
};

/* A step of the recovery: an action starts, or the policy accepts a command. */
struct trial_step {
    muster_time at;
    char action[MUSTER_NAME_MAX + 1]; /* empty: a command */
    uint16_t subject;
};

/* It has no pointers: the child writes it while it runs. */
struct trial_outcome {
    bool passed;
    char property[64], text[512]; /* of a failure */
    muster_time ended;
    uint64_t events;
    muster_dur leaderless_longest;
    uint32_t elections;
    struct trial_election election[TRIAL_ELECTIONS_MAX];
    uint32_t steps;
    struct trial_step step[TRIAL_STEPS_MAX];
    uint32_t results[MUSTER_RESULT_COUNT]; /* attempts of actions, by how they ended */
    uint8_t deeds[TRIAL_ENTRIES_MAX];      /* by entry: enum muster_entry_deed */
};

/* Empty when zeroed. */
struct trials {
    struct trial_outcome last;
    uint64_t runs, events; /* so far */
    int error;             /* an errno: no child process could be made; else 0 */
};

/* Load the text of a scenario, which has no includes. Null if it is invalid; then *ret_error,
 * unless that is null, is the first error; its mark has no source. */
struct muster_scenario *trial_load(const char *text, const struct muster_registry *registry,
                                   struct muster_diagnostic *ret_error);
/* The outcome is valid until the next run. A run is given up soon after an election that the
 * scenario's `leaders` rules out. */
const struct trial_outcome *trial_run(struct trials *t, const struct muster_scenario *s,
                                      uint64_t seed);

#endif
