/* SPDX-License-Identifier: Apache-2.0 */
/* One mechanism with node.h: learns which actions have `runs_on: subject` at the other members, and
 * logs the differences. Private to core/node.
 *
 * A member lists those actions in the state that it publishes with every heartbeat:
 *
 *   S <id> … on_subject=<action>,… [database=<number>]
 */
#ifndef MUSTER_CORE_NODE_RUNS_ON_H
#define MUSTER_CORE_NODE_RUNS_ON_H

#include "core/node/node.h"

/* Arrays are by member, and sets of actions have a bit for each index in the own config. All zero
 * at the start. What is known of a member stays while it is down. */
struct muster_runs_on_survey {
    uint32_t on_subject[MUSTER_MEMBERS_MAX];
    uint32_t told[MUSTER_MEMBERS_MAX]; /* differences that are in the log */
    bool has_seen_any;                 /* false: all of on_subject has always been 0 */
};

extern const struct muster_layout muster_runs_on_survey_layout;

/* Show it the data of each PUSH. Appends at most two notes. */
void node_survey_runs_on(struct muster_node *n, struct muster_bytes push,
                         struct muster_effects *out);

#endif
