/* SPDX-License-Identifier: Apache-2.0 */
/* The limits that `--time` and `--cpu-time` set for a whole command. A search ends at the limit.
 * Its last findings may take a tenth more, or five seconds if that is longer.
 *
 * A command has one budget, which the processes that it forks share. Each duration is that of the
 * clock, real or CPU, that is nearer its limit.
 *
 * Workers and their runs consult it, so budget.h and jobs.h are one mechanism. */
#ifndef MUSTER_SIM_RUNNER_BUDGET_H
#define MUSTER_SIM_RUNNER_BUDGET_H

#include "sim/runner/jobs.h"

/* For the last run of a finding, and for its control or its reports. */
#define MUSTER_RESERVED_RUNS 2

/* Real time and CPU time, in ns. */
struct muster_expense {
    muster_dur time, cpu;
};

/* Set the limits; 0 and MUSTER_NEVER are none. The clocks run from the first call that has one.
 * Call this before the first fork. */
void muster_budget_set(muster_dur time, muster_dur cpu_time);
/* Say if the command has exceeded its budget, and remove that. work: what could not be stopped. */
void muster_budget_close(muster_message_sink say, const char *work);

/* Like muster_jobs_cpu, but with the runs in progress. It is slow. */
muster_dur muster_budget_own_cpu(void);
/* The kernel charges nobody for the children of a killed process. So call this after a kill, with
 * the result of muster_budget_own_cpu from before it. */
void muster_budget_keep_cpu(muster_dur before);

/* The resident size in bytes of the largest process below this one; 0 without /proc. */
uint64_t muster_budget_largest_process(void);

/* A reading of both clocks, and what this process and its finished runs have spent since one.
 * Neither includes one-time costs. */
struct muster_expense muster_budget_mark(void);
struct muster_expense muster_budget_since(struct muster_expense mark);
/* In any process: the work since `mark` is free, as when it has filled a cache. */
void muster_budget_exempt(struct muster_expense mark);

/* The work before and after a search may begin until it has taken half of the first limits, unless
 * the search has clearly exceeded them. */
bool muster_budget_is_half_spent(void);
/* What is spent between these two belongs to the search. The last `begin` counts. */
void muster_budget_begin_search(void);
void muster_budget_end_search(void);
/* Until the search ends, lower the limits for the work that follows it: `divisible`, as far as it
 * fits into that half, and then `whole`. Replaces an earlier call. */
void muster_budget_reserve(struct muster_expense divisible, struct muster_expense whole);

/* The lower of the limits, in ns; MUSTER_NEVER without any. */
muster_dur muster_budget_limit(void);
/* Whether some work takes at most one part in `parts` of each limit. */
bool muster_budget_affords(struct muster_expense work, uint32_t parts);
/* Whether a limit is exceeded, whatever is reserved. */
bool muster_budget_is_spent(void);

/* How far a limit is exceeded; 0 if none is. */
muster_dur muster_budget_overrun(void);
/* What is left for findings; MUSTER_NEVER without limits. */
muster_dur muster_budget_left(void);

#endif
