/* SPDX-License-Identifier: Apache-2.0 */
/* Listens in on one connection of a member to Redis, and shows its commands and replies to the
 * members' kind. */
#ifndef MUSTER_REAL_TRAFFIC_H
#define MUSTER_REAL_TRAFFIC_H

#include "sim/hosts/real/real_run.h"
#include "sim/redis/server/resp.h"

#define TRAFFIC_ROOM 8192

/* A command as traces show it: flat, and shortened to fit into `room`. */
struct muster_bytes traffic_command(const struct muster_bytes *word, uint32_t count,
                                    uint8_t room[TRAFFIC_ROOM]);
/* SUBSCRIBE, PSUBSCRIBE or SSUBSCRIBE */
bool traffic_is_subscription(struct muster_bytes name);

struct overheard {
    struct real_run *run;
    uint32_t member, master;
    bool subscribes;  /* it has sent SUBSCRIBE or its kind */
    bool is_given_up; /* it has carried something that is too large, or not RESP */
    struct muster_resp_reader reader;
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
