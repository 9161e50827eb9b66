/* SPDX-License-Identifier: Apache-2.0 */
/* Anomalies and their escalation chains. enhanced_recovery.c calls report.c and chain.c, and
 * report.c calls chain.c. Not for other folders. */
#ifndef MUSTER_CORE_ANOMALIES_CHAIN_H
#define MUSTER_CORE_ANOMALIES_CHAIN_H

#include "core/anomalies/enhanced_state.h"

/* ---- report.c ---- */

/* An anomaly was reported, with the text of MUSTER_VERB_ANOMALY. Malformed parts are unknown; a
 * type that is missing or malformed is unknown_anomaly. */
void chain_report(struct muster_enhanced_recovery *e, struct muster_turn *t,
                  struct muster_bytes text);

/* An own anomaly was withdrawn, with the text of MUSTER_VERB_ANOMALY_OVER. */
void chain_withdraw(struct muster_enhanced_recovery *e, struct muster_bytes text);

/* Answer what is new about the anomalies of the other members. */
void chain_forward(struct muster_enhanced_recovery *e, struct muster_turn *t,
                   const struct muster_sight *sight);

/* The index of the policy for a type of anomaly; MUSTER_POLICIES_MAX: there is none. */
uint32_t chain_find_policy(const struct muster_enhanced_config *cfg, struct muster_bytes type);

/* ---- chain.c ---- */

/* Take the steps, and try the answers again, that are due. */
void chain_advance(struct muster_enhanced_recovery *e, struct muster_turn *t);
/* Give up each prepared action whose anomaly has ended while the voters stored the ledger. */
void chain_cancel_outdated(struct muster_enhanced_recovery *e, muster_time now);
bool chain_has_anomalies(const struct muster_enhanced_recovery *e);
/* When chain_advance has something to do next. That may be now if the last call has used up the
 * notes of its turn. */
muster_time chain_deadline(const struct muster_enhanced_recovery *e);
/* An action succeeded and is being verified: its chain goes on. */
void chain_done(struct muster_enhanced_recovery *e, struct muster_turn *t,
                const struct muster_end *end);
/* An intent ended. */
void chain_ended(struct muster_enhanced_recovery *e, struct muster_turn *t,
                 const struct muster_end *end);
/* The anomaly is dropped to make room, so the actions that it called for cannot be verified. */
void chain_mark_dropped(struct muster_enhanced_recovery *e, const struct muster_anomaly *x);
/* Whether the anomaly that called for this action is still there. system: of its subject. */
enum muster_look chain_look(const struct muster_enhanced_recovery *e, const struct muster_run *run,
                            enum muster_system_status system);
/* " anomaly=power_fault step=2 …" for people; step 0: at rest. */
void chain_describe(const struct muster_enhanced_recovery *e, struct muster_text *t);

/* Run the action that the phase-aware handler has decided on, now or when an obstacle has gone. */
void chain_answer(struct muster_enhanced_recovery *e, struct muster_turn *t,
                  struct muster_anomaly *x, uint32_t action, enum muster_decision decision);

static inline bool chain_is_taken(const struct muster_anomaly *x)
{
    return x->policy != MUSTER_NAME_NONE;
}

/* The member that has the anomaly. */
static inline uint32_t chain_subject(const struct muster_enhanced_recovery *r,
                                     const struct muster_anomaly *x)
{
    return x->origin > 0 ? x->origin - 1 : r->base.place->index;
}

bool chain_is_active(const struct muster_enhanced_recovery *e, const struct muster_anomaly *x,
                     muster_time now);
/* The policy of an anomaly that has one (asserted). */
const struct muster_chain_policy *chain_policy(const struct muster_enhanced_recovery *e,
                                               const struct muster_anomaly *x);
/* The facts that conditions of this anomaly's chain refer to, as they are now. */
const struct muster_condition_facts *chain_facts(struct muster_enhanced_recovery *e,
                                                 struct muster_anomaly *x, muster_time now);
/* The trigger by which the anomaly calls for an action. */
struct muster_trigger chain_trigger(const struct muster_enhanced_recovery *e,
                                    const struct muster_anomaly *x, uint32_t action);
/* Note the values in a compound condition that was tested with x's facts. step, rule: its place
 * among all of the config, from 1; the other is 0. intent: of the step's action; 0: none. */
void chain_note_condition(struct muster_turn *t, const struct muster_anomaly *x,
                          const struct muster_condition *c, uint32_t step, uint32_t rule,
                          uint64_t intent);

#endif
