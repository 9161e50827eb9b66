/* SPDX-License-Identifier: Apache-2.0 */
/* What the processes of one command remember about its runs: answers, outcomes and traces. It is
 * an unnamed temporary file. An entry that does not fit is left out, which costs another run. */
#ifndef MUSTER_SIM_RUNNER_RUN_CACHE_H
#define MUSTER_SIM_RUNNER_RUN_CACHE_H

#include "sim/os/temporary_file.h"
#include "sim/trace/trace.h"

/* Call this before the first fork. Further calls have no effect. Until then nothing is cached. */
void muster_cache_open(void);

/* The data is copied. `find` fills *ret if there is an entry of that size. */
void muster_cache_add(uint64_t key, const void *data, size_t size);
bool muster_cache_find(uint64_t key, void *ret, size_t size);

/* ---- traces, by scenario and seed ---- */

/* Whether a trace is worth writing for the cache, and its limit in bytes; 0 if not. Each call
 * counts towards a limit for the scenario, so that its failures leave space for others. */
uint64_t muster_cache_reserve_trace(const struct muster_scenario *s);
/* Copy a trace file, which may be truncated, but not cut at its limit. */
void muster_cache_add_trace(const struct muster_scenario *s, uint64_t seed,
                            const struct muster_temporary_file *file);
/* Let `to` have the trace of `from`, which is the same run. False if that has none. */
bool muster_cache_share_trace(const struct muster_scenario *from, const struct muster_scenario *to,
                              uint64_t seed);
/* The verified trace, or null. Its header may be that of an equivalent scenario. The caller frees
 * it. */
struct muster_trace *muster_cache_find_trace(const struct muster_scenario *s, uint64_t seed);

#endif
