/* SPDX-License-Identifier: Apache-2.0 */
/* Notices when a program exits soon after it has met a feature that the simulation lacks. A program
 * that has outlived the feature once can do without it, so later failures are its own.
 *
 * native_missing.h and native_run.h are one mechanism. */
#ifndef MUSTER_SIM_HOSTS_NATIVE_WATCH_NATIVE_MISSING_H
#define MUSTER_SIM_HOSTS_NATIVE_WATCH_NATIVE_MISSING_H

#include "core/types.h"

struct muster_supervisor_event;
struct native_node;
struct native_run;

/* A part of struct native_node. Zeroed at first. */
struct native_missing {
    char feature[256]; /* a sentence about the latest; empty: the node has met none */
    muster_time met_at;
    bool is_of_redis;
    bool has_ended_program, has_ended_command;
};

/* Call this for each event, before the node reacts to it. */
void native_missing_see(struct native_run *run, const struct muster_supervisor_event *e);
/* The simulated Redis has answered the node. command: its name; reply: in the flat encoding. */
void native_missing_see_reply(struct native_node *n, struct muster_bytes command,
                              struct muster_bytes reply);

#endif
