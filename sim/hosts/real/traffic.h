/* SPDX-License-Identifier: Apache-2.0 */
/* Listens in on one connection of a member to Redis, and shows its commands and replies to the
 * members' kind. */
#ifndef MUSTER_REAL_TRAFFIC_H
#define MUSTER_REAL_TRAFFIC_H

#include "sim/hosts/command/redis_commands.h"
#include "sim/hosts/real/real_run.h"
#include "sim/redis/server/resp.h"

struct overheard {
    struct real_run *run;
    uint32_t member, master;
    bool subscribes;  /* it has sent SUBSCRIBE or its kind */
    bool is_given_up; /* it has carried something that is too large, or not RESP */
    struct muster_resp_reader reader;
    struct muster_buffer shown; /* for traffic_command and traffic_reply */
    struct muster_buffer commands, replies; /* bytes that are not understood yet */
    struct muster_buffer asked;             /* the requests without a reply */
    size_t answered;                        /* bytes at the beginning of that which have one */
};

void overheard_open(struct overheard *o, struct real_run *run, uint32_t member, uint32_t master);
void overheard_close(struct overheard *o);
/* The member has sent these bytes, or is about to get them. */
void overhear_commands(struct overheard *o, struct muster_bytes bytes);
void overhear_replies(struct overheard *o, struct muster_bytes bytes);

#endif
