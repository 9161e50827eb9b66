/* SPDX-License-Identifier: Apache-2.0 */
/* Coverage of compiled code. It does not change a run.
 *
 * Each executable and library gets two files in a directory: KEY-NAME.map, its code map, and
 * KEY-NAME.hits, which has a byte for each point. All processes of muster map and update
 * the second, so crashes lose nothing and a point that one has seen costs the others nothing. */
#ifndef MUSTER_SIM_SUPERVISOR_CODE_COVERED_CODE_H
#define MUSTER_SIM_SUPERVISOR_CODE_COVERED_CODE_H

#include <stddef.h>
#include <stdint.h>

struct sv_binary;

enum { REACHED_WITHOUT_FAULT = 1, REACHED_AFTER_FAULT = 2 };

/* Call this when a run opens, and at its first fault. The directory exists, and is the same for all
 * runs of this process. */
void muster_supervisor_cover(const char *directory, bool is_after_fault);

uint8_t sv_coverage_phase(void); /* what a hit counts as now; 0: coverage is off */
/* The path of a file in that directory, as scratch memory; and a lasting, shared mapping of one. */
const char *sv_coverage_path(const char *name);
void *sv_coverage_share(const char *name, size_t size);
/* Set and return b->hits, which stays null for code that is not covered. Its map must be loaded. */
const uint8_t *sv_coverage_of(struct sv_binary *b);
bool sv_coverage_count(const struct sv_binary *b, uint32_t point); /* returns whether it is news */
/* Whether many points were first reached without a fault since this last returned true. */
bool sv_coverage_has_grown(void);

#endif
