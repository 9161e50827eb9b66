/* SPDX-License-Identifier: Apache-2.0 */
/* All that the rules (rule.h) know about a run. The judge gathers these facts from the world, and
 * the host of real programs adds its own. Pointers are valid while a rule runs. */
#ifndef MUSTER_SIM_JUDGE_FACTS_H
#define MUSTER_SIM_JUDGE_FACTS_H

#include "sim/judge/programs/program_facts.h"
#include "sim/judge/recovery/recovery_wait.h"
#include "sim/world/failures.h"
#include "sim/world/timeline/entry_state.h"
#include "sim/world/timeline/preparation.h"

/* What has become of the faults. */
struct fault_facts {
    bool has_had_any;
    muster_time ended;         /* see muster_world_calm_since */
    muster_time requests_from; /* see requests_last_fault_end */
    bool excuse_system;        /* see recovery_wait_excuse */
    bool has_recovered; /* no fault is in effect, no node stays changed, and the wait has passed */
    bool is_restored;   /* see recovery_wait_is_restored */
};

struct property_facts {
    const struct muster_property *property;
    bool is_named, is_in_force, was_judged;
    /* If it was not: why, or null; else a suffix that says what it lacked, which may be empty. */
    const char *reason, *lack;
};

struct judge_facts {
    const struct muster_scenario *scenario;
    muster_time now;
    bool is_complete; /* the run has reached its end */
    bool is_stopped;  /* by a failure, or because it only answers a question */
    const struct world_failure *failure; /* the worst so far; null: none */
    uint8_t shortcuts, shortcuts_taken;  /* enum muster_shortcut */
    const struct recovery_wait *wait;    /* null: the scenario cannot wait */

    /* Only in runs of real programs: */
    const struct program_facts *programs;
    const struct node_facts *node; /* the one that a rule about a single node judges */
    struct fault_facts faults;
    enum preparation_stage preparation;
    const struct request_table *requests;
    uint32_t spent_commands; /* a bit for each that stopped succeeding before the first fault */
    bool has_open_failure;   /* one that only the end of the run will report */

    /* Only once the properties have ended: */
    bool is_disturbed; /* a fault is still in effect */
    const struct property_facts *properties;
    uint32_t property_count;
    const struct entry_state *entries; /* of the timeline */
    const struct muster_mistakes *mistakes;
    const char *machine_problem; /* as the host's function of that name says */
};

/* These fill the three parts. The judge keeps `is_stopped`, `failure`, `shortcuts_taken` and
 * `has_open_failure` current, because each rule may change them. */
struct judge_facts judge_facts_of(const struct muster_world *w);
void judge_facts_add_programs(struct judge_facts *f, const struct muster_world *w,
                              const struct program_facts *programs);
void judge_facts_add_end(struct judge_facts *f, const struct muster_world *w,
                         struct property_facts properties[static MUSTER_JUDGED_MAX]);

#endif
