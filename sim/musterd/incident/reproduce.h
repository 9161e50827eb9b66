/* SPDX-License-Identifier: Apache-2.0 */
/* Searches the draft with which the simulator elects the leaders of the incident, in their order,
 * and repeats its recovery.
 *
 * The faults are known, the members' random waits are not. So seeds are tried first. With many
 * elections no seed wins them all by chance; then the search goes from one election to the next,
 * and adds a tie-break wherever the wrong candidate is first. The search counts simulated events,
 * not time, so the same recordings give the same scenario on every machine. */
#ifndef MUSTER_TOOLS_INCIDENT_REPRODUCE_H
#define MUSTER_TOOLS_INCIDENT_REPRODUCE_H

#include "sim/musterd/incident/draft.h"

struct reproduction {
    struct draft draft;
    struct trial_outcome outcome;         /* of that draft */
    uint32_t matched;                     /* so many of the incident's elections come as recorded */
    bool has_elections;                   /* all do, and there is no other */
    struct goal_fit recovery;
    bool is_complete;                     /* it has the elections and the recovery */
    uint32_t seeds_tried, seeds_complete; /* without tie-breaks */
};

/* Returns null, or why there is no scenario: a text of the evidence. */
const char *reproduce(const struct sketch *k, const struct muster_registry *registry,
                      struct reproduction *ret);

#endif
