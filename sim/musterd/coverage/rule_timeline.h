/* SPDX-License-Identifier: Apache-2.0 */
/* Writes a timeline that is meant to make a rule of a config take effect, and an expectation. */
#ifndef MUSTER_SIM_MUSTERD_COVERAGE_RULE_TIMELINE_H
#define MUSTER_SIM_MUSTERD_COVERAGE_RULE_TIMELINE_H

#include "sim/musterd/coverage/rule_situations.h"

#define MUSTER_RULE_ATTEMPTS 24

struct muster_rule_timeline {
    const char *text;    /* the keys `targets` and `timeline`, as far as they are needed */
    muster_time prepared; /* the rule's own entries begin here, after changes of the phase */
    muster_time last;     /* of the last entry */
    muster_dur patience;  /* how much later the rule may take effect */
};

/* attempt: below MUSTER_RULE_ATTEMPTS; later ones try other values, and repeat the report. from:
 * no entry is earlier. False if there is no such attempt. The text lives in *m. */
bool muster_rule_timeline(const struct muster_config *c, struct muster_rule_id rule,
                          uint32_t attempt, muster_time from, struct muster_memory *m,
                          struct muster_rule_timeline *ret);

/* What a scenario should do to bring a rule's situation about, as an imperative clause in *m. */
const char *muster_rule_advice(const struct muster_config *c, struct muster_rule_id rule,
                               const struct muster_rule_situation *s, struct muster_memory *m);

/* The key `expect`, in *m, which asserts what a rule has done from the time `after` on. r: the
 * record that shows its effect. action: the action_started that has followed; null: none has. */
const char *muster_rule_expectation(const struct muster_config *c, const struct muster_record *r,
                                    const struct muster_record *action, muster_time after,
                                    struct muster_memory *m);

#endif
