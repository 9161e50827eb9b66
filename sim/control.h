/* SPDX-License-Identifier: Apache-2.0 */
/* The one definition of "without faults": which timeline entries are faults, and the scenario that
 * remains without them. A run of that scenario is a control run. */
#ifndef MUSTER_SIM_CONTROL_H
#define MUSTER_SIM_CONTROL_H

#include "config/yaml/memory.h"
#include "sim/scenario.h"

enum muster_entry_role {
    MUSTER_ROLE_NAME,    /* it only names nodes */
    /* An `exec`, or an input of a model. Before the first request succeeds, it sets the system up.
     * A later one may do harm, but a control run keeps it, because the load may depend on it. */
    MUSTER_ROLE_COMMAND,
    MUSTER_ROLE_REQUEST, /* an extra request of the workload, as in a burst */
    MUSTER_ROLE_FAULT,   /* or the end of one */
};

enum muster_entry_role muster_entry_role(const struct muster_scenario *s,
                                         const struct muster_entry *e);

/* A copy of *s without its faults and its checks, for observing what its programs normally do. It
 * points into *s and *m, and must not be passed to muster_scenario_free. */
struct muster_scenario muster_without_faults(const struct muster_scenario *s,
                                             struct muster_memory *m);
/* Likewise, but with its `link` entries that have no `for`. */
struct muster_scenario muster_with_lasting_links(const struct muster_scenario *s,
                                                 struct muster_memory *m);
/* Likewise, but with its checks, and without only the faults and requests that a search has added.
 * own: the timeline to which they were added; may be null. */
struct muster_scenario muster_without_added_faults(const struct muster_scenario *s,
                                                   const struct muster_doc *own,
                                                   struct muster_memory *m);
/* Make the bursts in the result of muster_without_faults single requests, one after another, which
 * follow the load. Returns whether it has any. */
bool muster_spread_bursts(struct muster_scenario *control, struct muster_memory *m);
/* Whether a control run would differ from a run of *s in more than its checks. */
bool muster_has_faults(const struct muster_scenario *s);

#endif
