/* SPDX-License-Identifier: Apache-2.0 */
/* Tells who sends the requests of a source (a workload command, or a function of the history; see
 * requests.h), and how those have fared. The scenario must have a workload.
 * This is one mechanism with request_wait.h. */
#ifndef MUSTER_SIM_JUDGE_RECOVERY_REQUEST_SOURCES_H
#define MUSTER_SIM_JUDGE_RECOVERY_REQUEST_SOURCES_H

#include "sim/world/observe/requests.h"

bool source_is_command(uint32_t source);
/* Of the requests that those nodes have sent since `from`. */
struct request_tally source_tally(const struct muster_world *w, uint32_t source,
                                  struct muster_member_set nodes, muster_time from);
/* Those that send a source's requests, and must recover. */
struct muster_member_set source_senders(const struct muster_world *w, uint32_t source);
/* How many nodes must get answers. Followers may refuse everything, so one suffices unless the
 * source has shown that it needs no such role. */
uint32_t source_count_peers(const struct muster_world *w, uint32_t source);
/* Whether its requests may move the leader even without faults, as those of a Lua model may. One
 * node's success rate under such a load says nothing. */
bool source_may_move_leader(const struct muster_world *w, uint32_t source);
/* MUSTER_ANY stands for all those, or for the one that answers: the leader if the source may move
 * that and it has answered its latest request, and otherwise the node with the latest answer. */
struct request_query source_query(const struct muster_world *w, uint32_t source, uint32_t node,
                                  muster_time from, muster_time until);
/* The same for the requests that tell whether it has recovered: those since the last fault, except
 * what that leader has refused before the written load made it the leader. */
struct request_query source_query_after_faults(const struct muster_world *w, uint32_t source,
                                               uint32_t node);
/* The tally of that query. */
struct request_tally source_tally_on(const struct muster_world *w, uint32_t source, uint32_t node,
                                     muster_time from, muster_time until);
/* The same for MUSTER_ANY, up to the first fault. */
struct request_tally source_before_faults(const struct muster_world *w, uint32_t source);

#endif
