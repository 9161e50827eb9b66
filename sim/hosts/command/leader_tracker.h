/* SPDX-License-Identifier: Apache-2.0 */
/* Tracks which programs believe that they lead, and tells the world. Both hosts feed it with
 * matches in the output, answers to `leads.url` and the owner of `leads.key`. */
#ifndef MUSTER_SIM_HOSTS_COMMAND_LEADER_TRACKER_H
#define MUSTER_SIM_HOSTS_COMMAND_LEADER_TRACKER_H

#include "sim/hosts/command/output/command_matches.h"

struct leader_belief {
    bool leads;     /* as the world has been told */
    bool is_waking; /* set by the host at a pause; the node has not had a chance to notice */
    uint64_t term;
    muster_time first_yes; /* when the current series of positive answers began; 0: there is none */
    muster_time yes_asked; /* when the last of them was requested */
};

/* The host sets the first three fields, and zeroes the rest. */
struct leader_tracker {
    struct muster_world *world;
    muster_time (*now)(void *cookie);
    void *cookie;
    struct leader_belief node[MUSTER_MEMBERS_MAX];
    struct service_matches matches;
    struct {
        bool leads, until, acts;
    } has_matched; /* a line of any node */
};

/* Record a node's belief if it is new. Another term is another election. */
void leader_set(struct leader_tracker *t, uint32_t node, bool leads, uint64_t term);
/* A resumed node has shown what it believes, so `one_leader` counts it again. */
void leader_set_awake(struct leader_tracker *t, uint32_t node);
/* The node's processes have ended. Adds no record. */
void leader_forget(struct leader_tracker *t, uint32_t node);
/* Record a note that service_matcher_read has found. */
void leader_take_match(struct leader_tracker *t, uint32_t node, const struct muster_record *r);
/* Take the start of the response, which may be empty, to a request that was sent at `asked`. */
void leader_take_answer(struct leader_tracker *t, uint32_t node, const char *response,
                        muster_time asked);

#endif
