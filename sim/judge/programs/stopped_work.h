/* SPDX-License-Identifier: Apache-2.0 */
/* Whether the work that recurs without faults still happens. Work is a kind of call or log line,
 * whichever node shows it. A node that has shown it in the control run, and no longer does, has
 * stopped that work in two cases:
 *
 *   - No other node has taken it over, nothing has taken its place, and whatever did it has all
 *     but stopped: the node, or a thread that did nothing else.
 *   - Fewer nodes make the call, and this one, which is no server, no longer contacts anybody. */
#ifndef MUSTER_SIM_JUDGE_PROGRAMS_STOPPED_WORK_H
#define MUSTER_SIM_JUDGE_PROGRAMS_STOPPED_WORK_H

#include "sim/judge/programs/program_facts.h"

/* A run, for comparisons with another. */
struct sign_facts {
    const struct muster_scenario *scenario;
    const struct census *census;
    const struct node_kin *kin; /* by node */
    muster_time faults_ended;
    enum sign_stage : uint8_t {
        SIGNS_SUSPECTED, /* the run has just ended, so its rates are rough */
        SIGNS_WATCHED,   /* it goes on, and what was missing must be seen to recur */
        SIGNS_DECIDED,   /* its wait is over */
    } stage;
};

enum work_state : uint8_t {
    WORK_GOES_ON,
    WORK_IS_UNCLEAR, /* no node shows it, but its node is busy, as when a pool pings less */
    WORK_HAS_STOPPED,
};

/* Whether a habit of the census *usual, which belongs to a run without faults, is regular work. */
bool work_recurs(const struct sign_facts *run, const struct census *usual,
                 const struct census_habit *h);
/* What has become of such a habit. Unclear work has stopped if the scenario's `recurs` names it. */
enum work_state work_state_of(const struct sign_facts *run, const struct census *usual,
                             const struct census_habit *h);
/* Without another run: whether anything is missing that may be such work. */
bool work_is_in_doubt(const struct sign_facts *run);
/* Whether work has ended that a baseline knows nothing of, as if its config had other values. */
bool work_is_unknown_to(const struct sign_facts *run, const struct census *baseline);
/* Whether any pattern of `recurs` names a habit, and whether this one does. */
bool work_is_demanded(const struct muster_scenario *s, const struct census_habit *h);
bool work_is_named(const char *pattern, const struct census_habit *h);

#endif
