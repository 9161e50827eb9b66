/* SPDX-License-Identifier: Apache-2.0 */
/* Steers inputs around shallow bugs. A run ends at its first failure, so a fault that mostly fails
 * hides whatever the other faults of its input would have shown. A value of `fuzz.config` that
 * fails during start-up hides them all.
 *
 * This learns from the verdicts of runs alone. Shrinking would name the cause more precisely, but
 * it may be switched off or cut short by a clock. */
#ifndef MUSTER_SIM_FUZZ_AVOIDANCE_H
#define MUSTER_SIM_FUZZ_AVOIDANCE_H

#include "sim/fuzz/plan/plan.h"

#define MUSTER_AVOIDANCE_RUNS 64 /* that it remembers, as the bits of a word */
/* A setting is a key of `fuzz.config` with a class of values: an item of a list, or an end or a
 * part of a range. Classes count from 1. */
#define MUSTER_SETTING_CLASSES 32

/* For one frame. Empty when zeroed. A victim is the first node that an entry names; two more
 * follow the last node: none, and any. */
struct muster_avoidance {
    uint64_t runs, failed; /* in total, and the remembered ones that failed */
    uint64_t had[MUSTER_MEMBERS_MAX + 2][MUSTER_FAULT_COUNT]; /* runs, by victim and kind */
    muster_fault_set suspects[MUSTER_MEMBERS_MAX + 2];        /* by victim */
    /* A false start is a run that failed before any generated fault had an effect. */
    uint64_t false_starts;
    struct muster_setting_runs {
        uint64_t false_starts, others;
    } settings[MUSTER_FUZZ_CHOICES_MAX][MUSTER_SETTING_CLASSES + 1]; /* by key and class */
};

/* Take a run into account. effective: a bit for each of p->entry that had an effect. */
void muster_avoidance_learn(struct muster_avoidance *a, const struct muster_plan *p,
                            const struct muster_plan_frame *f, uint64_t effective, bool failed);
/* Remove the entries that are suspects, and add others if the scenario's `count`
 * demands it. False if that spoils the plan: too few are left, or it repeats an earlier run. */
bool muster_avoidance_apply(const struct muster_avoidance *a, struct muster_plan *p,
                            const struct muster_plan_frame *f, struct muster_random *r);

/* Whether to draw another value instead of one of this class. key: an index in the bounds' choices.
 * This draws from *r only if the setting has had false starts. */
bool muster_avoidance_rejects(const struct muster_avoidance *a, uint32_t key, uint8_t class,
                              struct muster_random *r);
/* Whether the plan has a setting that is not known to get through start-up. */
bool muster_avoidance_doubts(const struct muster_avoidance *a, const struct muster_plan *p);

#endif
