/* SPDX-License-Identifier: Apache-2.0 */
/* A leader that cannot act hands over to a voter that can (R12).
 *
 * A leader is stuck when its own disk has not taken the ledger for a renew_deadline, so that no
 * cluster action starts, or when a target has not answered it for so long. Actions that fail,
 * breakers and limits are no reason: they would stop any other leader as well.
 *
 *   leader     asks its targets whether they answer, when a seal or an action had no answer. Once
 *              it is stuck it publishes a question in its settings (records/member_settings.h)
 *   voters     read the question. Each one writes its state to its own disk once more, asks the
 *              targets, and publishes an answer when both have ended: the targets that it does not
 *              reach. One whose disk refuses the write does not answer
 *   leader     asks its targets once more, as one may have been busy or cut off only until now.
 *              Then it hands over, by name, as for an operator's switchover (operator_commands.h)
 *
 * It hands over only if a majority of the voters has answered, so that the successor gets its
 * promises. Where the store is the authority it needs none. And the successor must be able to do
 * more: its disk takes writes and the leader's does not, or it reaches all targets that the leader
 * reaches, and another one. "More" is an order, so no two members hand over back and forth. If
 * nobody can do more, the leader leads on, and asks again after two lease_ttl.
 *
 * Nothing about the end of the lease is new, so there are never two leaders. A successor that does
 * not lead within a confirm_timeout is followed by any other voter. The former leader campaigns
 * after the others until its disk takes a write (core/lease/candidate.c). */
#ifndef MUSTER_CORE_COORDINATOR_STUCK_LEADER_H
#define MUSTER_CORE_COORDINATOR_STUCK_LEADER_H

#include "core/coordinator/redis_state.h"

/* This member has read the question of another one: answer it, unless it is an old one. */
void stuck_leader_asked(struct muster_redis_coordinator *c, struct muster_question question);
/* Answer, ask, or hand over, when it is due. Call it at any time. */
void stuck_leader_advance(struct muster_redis_coordinator *c, muster_time now,
                          struct muster_effects *out);
/* This leader waits for answers: read the settings more often. */
bool stuck_leader_waits(const struct muster_redis_coordinator *c);
/* True if stuck_leader_advance has nothing to do, however much time passes. */
bool stuck_leader_rests(const struct muster_redis_coordinator *c);

#endif
