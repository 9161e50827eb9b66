/* SPDX-License-Identifier: Apache-2.0 */
/* Two processes with the same id (R9).
 *
 * If a member finds a record under its own id that another incarnation wrote, a second process may
 * be running with that id: a twin. Or the record is of the member's former life, whose last
 * commands may still arrive and make the record advance. So the member asks on the channel, and a
 * process with that id and another incarnation answers:
 *
 *   question  Q <id> <asking incarnation>
 *   answer    A <id> <asking incarnation> <own incarnation> <J: joining, A: has joined>
 *
 * Every process draws a new incarnation, so no old message can pass for an answer. After an answer,
 * the process that is joining refuses to start. If both are joining, or both have joined, the one
 * with the higher incarnation refuses. Messages can be lost, so every advance of the foreign record
 * repeats the question, and no process joins before that record has stood still for two heartbeats.
 *
 * If the channel does not work, the member does not hear its own questions either. It then takes a
 * foreign record that has advanced for a whole vote_ttl for a twin's. That is no proof: the member
 * that must go reports a twin and takes no part, but joins again once the foreign record stands
 * still.
 *
 * Two twins that write and read at the same pace may each read only their own record. So a process
 * that stalled or lost the store asks for a vote_ttl even if it sees no foreign record. One that
 * had lost its subscription asks once, as soon as it hears the channel again. */
#ifndef MUSTER_CORE_COORDINATOR_TWIN_H
#define MUSTER_CORE_COORDINATOR_TWIN_H

#include "core/coordinator/redis_state.h"

/* This process stalled, or has found the store again: a twin may have come meanwhile. */
void twin_was_away(struct muster_redis_coordinator *c, muster_time now);

/* Another cluster uses this Redis: take no more part. The caller reports the reason. */
void twin_refuse(struct muster_redis_coordinator *c, muster_time now, struct muster_effects *out);

/* A poll has shown the record under the own id: ask, refuse, or join if the watch is over. */
void twin_check(struct muster_redis_coordinator *c, muster_time now, struct muster_effects *out);

/* Handles a question or an answer from the channel; ignores other messages. */
void twin_on_message(struct muster_redis_coordinator *c, muster_time now,
                     struct muster_bytes message, struct muster_effects *out);

/* Append the message to send now, an answer first. There must be one (asserted). */
void twin_write_message(struct muster_redis_coordinator *c, struct muster_text *t);

#endif
