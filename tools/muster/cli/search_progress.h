/* SPDX-License-Identifier: Apache-2.0 */
/* The progress of `fuzz` and `shrink` on standard error: one changing line on a terminal, else a
 * new line every ten seconds, if it has changed. Each begins with the time that the command has
 * taken. */
#ifndef MUSTER_TOOLS_MUSTER_CLI_SEARCH_PROGRESS_H
#define MUSTER_TOOLS_MUSTER_CLI_SEARCH_PROGRESS_H

#include "sim/campaign/fuzz.h"

/* For `progress` in struct muster_fuzz, and `on_run` in struct muster_shrink_pool. */
void muster_search_progress_fuzz(const struct muster_fuzz *x,
                                 const struct muster_shrink_pool *shrinking);
void muster_search_progress_shrink(const struct muster_shrink_pool *pool);
void muster_search_progress_test(uint64_t runs, uint64_t seed);
/* What a campaign is doing before or after its search. */
void muster_search_progress_step(const char *format, ...) __attribute__((format(printf, 1, 2)));
/* Erase the line from a terminal. */
void muster_search_progress_clear(void);
/* The simulations so far that were no first run of an input. */
uint64_t muster_search_other_runs(const struct muster_fuzz *x);

#endif
