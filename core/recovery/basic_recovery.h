/* SPDX-License-Identifier: Apache-2.0 */
/* The basic orchestrator: an action for each condition on health.
 *
 *   condition                                                action
 *   circuit OPEN for more than circuit_open_duration         circuit_restart
 *   more than retry_failures_1h                              cache_purge
 *   failed_components reached, accuracy below its minimum    safe_mode
 *   the same number, published by another member             safe_mode for it, by the leader
 *
 * Each cycle evaluates the conditions and hands a trigger for each to intents.h. A condition on an
 * unknown value is false: an action answers a fault that was seen, never the lack of news. A cycle
 * is due every poll_interval, and as soon as nothing stops an action any more that a rule has
 * stopped in the last one.
 */
#ifndef MUSTER_CORE_RECOVERY_BASIC_RECOVERY_H
#define MUSTER_CORE_RECOVERY_BASIC_RECOVERY_H

#include "core/recovery/basic_state.h"
#include "core/recovery/orchestrator.h"

/* cfg and place outlive r; intent_base as in muster_intents_init. The first poll is due at once. */
void muster_basic_recovery_init(struct muster_basic_recovery *r,
                                const struct muster_recovery_config *cfg,
                                const struct muster_place *place,
                                const struct muster_intents_options *options, uint64_t intent_base);
/* Let the config's policy decide in place of the thresholds, if it has one. cfg outlives r. */
void muster_basic_recovery_use_policy(struct muster_basic_recovery *r,
                                      const struct muster_config *cfg);

/* An operator's trigger, "<action> [reason…]", for this member. It needs no condition and obeys
 * every rule. 31 printable characters of the reason are kept. */
void muster_basic_recovery_trigger(struct muster_basic_recovery *r, struct muster_turn *t,
                                   struct muster_bytes text);
/* A trigger, or a request or message to the policy. Other verbs are ignored. */
void muster_basic_recovery_command(struct muster_basic_recovery *r, struct muster_turn *t,
                                   uint64_t verb, struct muster_bytes text);
/* An action has ended at its target. A success of safe_mode for this member sets its mode SAFE. */
void muster_basic_recovery_follow_action(struct muster_basic_recovery *r, struct muster_turn *t,
                                         const struct muster_end *end);

/* ---- entries of its table (orchestrator.h) ----
 *
 * self is a struct muster_basic_recovery, or begins with one: the enhanced orchestrator uses them,
 * too. */

/* True once in each poll_interval. Polls that were missed are not made up for. */
bool muster_basic_recovery_poll(void *self, muster_time now);
void muster_basic_recovery_cycle(void *self, struct muster_turn *t,
                                 const struct muster_sight *sight);
void muster_basic_recovery_ended(void *self, struct muster_turn *t, const struct muster_input *in);
void muster_basic_recovery_lost(void *self, struct muster_turn *t);
void muster_basic_recovery_entrusted(void *self, uint64_t version);
bool muster_basic_recovery_saved(const void *self);
void muster_basic_recovery_disk(void *self, const struct muster_input *in,
                                struct muster_effects *out);
bool muster_basic_recovery_owns(const void *self, uint64_t tag);
bool muster_basic_recovery_agreed(void *self, struct muster_turn *t,
                                  enum muster_fallback_mode mode);
/* At the end of `advance`: ask the rules again about what they have stopped. */
void muster_basic_recovery_look_again(struct muster_basic_recovery *r, const struct muster_turn *t);
/* True if `advance` has nothing to do and no ledger has news, whatever the time and the authority,
 * until the next call that may change the orchestrator. */
bool muster_basic_recovery_rests(void *self, muster_time now);
void muster_basic_recovery_drain(void *self, struct muster_turn *t);
bool muster_basic_recovery_idle(const void *self);
bool muster_basic_recovery_drained(const void *self);
uint64_t muster_basic_recovery_local_ledger(const void *self, muster_time now,
                                            struct muster_text *t);
bool muster_basic_recovery_recall(void *self, muster_time now, struct muster_bytes text,
                                  muster_dur passed);
void muster_basic_recovery_describe(const void *self, struct muster_text *t);
const uint64_t *muster_basic_recovery_metrics(const void *self);

#endif
