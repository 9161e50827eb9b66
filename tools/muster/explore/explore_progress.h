/* SPDX-License-Identifier: Apache-2.0 */
/* How far a search has come: an estimate for people, and a file from which it goes on. */
#ifndef MUSTER_TOOLS_MUSTER_EXPLORE_EXPLORE_PROGRESS_H
#define MUSTER_TOOLS_MUSTER_EXPLORE_EXPLORE_PROGRESS_H

#include "sim/search/explore_workers.h"
#include "tools/muster/explore/explore_options.h"

/* The share of the present round that is done, from 0 to below 1. No worker may be busy. */
double muster_exploration_done(const struct muster_exploration *x);

/* All that the states of a search depend on. The number of faults is not among it. */
struct muster_search_identity {
    uint64_t program, scenario; /* hashes */
    char options[512];
};

/* scenario: its text. */
void muster_search_identify(struct muster_search_identity *ret,
                            const struct muster_explore_options *options, const char *scenario);

/* Replace the file, or leave it as it was. Returns 0, or an exit code after a message. */
int muster_exploration_save(const struct muster_exploration *x,
                            const struct muster_search_identity *identity, const char *path);
/* Fill an exploration that has an empty table and no trails. If the file does not exist, x stays as
 * it is. Returns 0, or an exit code after a message. */
int muster_exploration_load(struct muster_exploration *x,
                            const struct muster_search_identity *identity, const char *path);

#endif
