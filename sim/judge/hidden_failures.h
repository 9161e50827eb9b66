/* SPDX-License-Identifier: Apache-2.0 */
/* A run has one verdict, but several checks can fail at its end. This names the others, so that a
 * known or excused failure hides none. A run with `finding.hidden` judges one of them first. */
#ifndef MUSTER_SIM_JUDGE_HIDDEN_FAILURES_H
#define MUSTER_SIM_JUDGE_HIDDEN_FAILURES_H

#include "sim/world.h"

#define MUSTER_HIDDEN_FAILURES_MAX 16

struct muster_hidden_failure {
    char property[64]; /* empty: none */
    uint32_t from;     /* its first final check or source of requests that counts, from 1 */
};

struct muster_hidden_failures {
    uint32_t count;
    struct muster_hidden_failure at[MUSTER_HIDDEN_FAILURES_MAX];
};

/* For a finished run that has failed: what fails besides, or may, because its verdict has kept that
 * from being checked. The verdict stays, but those checks count as judged, also in its copy *v. */
struct muster_hidden_failures muster_world_hidden_failures(struct muster_world *w,
                                                           struct muster_verdict *v);
/* Whether a run looks past a failure of a property's final check or source with this index. */
bool judge_looks_past(const struct muster_scenario *s, const char *property, uint32_t index);
/* The failure that a scenario's `finding.hidden` names; its `from` is 0 if there is none. */
struct muster_hidden_failure judge_sought_failure(const struct muster_scenario *s);

#endif
