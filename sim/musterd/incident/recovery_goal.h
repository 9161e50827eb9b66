/* SPDX-License-Identifier: Apache-2.0 */
/* The recovery that a scenario must repeat: the actions that were started, for their subjects, and
 * the commands that the policy accepted. All counts are minimums, so that a fixed policy may retry
 * an action. */
#ifndef MUSTER_TOOLS_INCIDENT_RECOVERY_GOAL_H
#define MUSTER_TOOLS_INCIDENT_RECOVERY_GOAL_H

#include "sim/musterd/incident/findings.h"
#include "sim/musterd/incident/trial.h"

struct goal_step {
    const char *action; /* empty: accepted commands */
    uint16_t subject;
    uint32_t count;
};

struct recovery_goal {
    LIST_OF(struct goal_step) steps; /* the caller frees it */
};

/* How a run compares with the goal. */
struct goal_fit {
    uint32_t missing;              /* steps that come too seldom */
    const struct goal_step *first; /* of those; null: there is none */
    muster_time reached;           /* when the last of the others was complete */
};

/* left_out: the spans of the incident that the scenario skips. */
void recovery_goal_make(struct recovery_goal *g, const struct findings *f,
                        const struct span *left_out, size_t left_out_count);
struct goal_fit recovery_goal_fit(const struct recovery_goal *g, const struct trial_outcome *o);
/* "drain for n2 (2 times)", "3 accepted commands" */
const char *recovery_goal_text(struct evidence *e, const struct goal_step *step);
/* Write it as items of `expect`. */
void recovery_goal_write(const struct recovery_goal *g, const struct evidence *e, FILE *out);

#endif
