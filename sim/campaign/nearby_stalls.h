/* SPDX-License-Identifier: Apache-2.0 */
/* Scenarios that run one test with sampled stalls. An edit can rename the places in a finding of
 * such a scenario, so the search around it samples new ones. The same search by seeds serves
 * findings from another architecture. */
#ifndef MUSTER_SIM_CAMPAIGN_NEARBY_STALLS_H
#define MUSTER_SIM_CAMPAIGN_NEARBY_STALLS_H

#include "sim/campaign/nearby_search.h"

#define MUSTER_USUAL_STALL (10 * MUSTER_MILLISECOND)

/* Append a `timeline` that stalls all nodes at random places from a time on, each time for up to
 * `longest`. */
void muster_append_random_stalls(struct muster_doc *root, muster_time from, muster_dur longest,
                                 struct muster_memory *m);

/* Whether a scenario runs a test, and has no other faults than stalls at places. */
bool muster_nearby_stalls_apply(const struct muster_scenario *s);
/* As muster_nearby_search_run, for such a finding, or for a model's without faults, which only gets
 * other seeds. */
enum muster_jobs_end muster_nearby_stalls_run(struct muster_nearby_search *n);
/* Likewise for any finding, with its saved faults, but without its seeds and its schedule. */
enum muster_jobs_end muster_nearby_seeds_run(struct muster_nearby_search *n);

#endif
