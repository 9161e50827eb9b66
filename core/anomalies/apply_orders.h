/* SPDX-License-Identifier: Apache-2.0 */
/* How the enhanced orchestrator gives and obeys the orders (orders/standing_orders.h) that are its
 * own: the phase, the dry run and the acknowledgement of a storm. For this folder and core/node.
 *
 * The restrictions of all ordered phases apply. The main one, which answers anomalies, is SAFE_MODE
 * if that is among them, and otherwise the last in the config. The config's initial phase counts
 * until a phase is ordered. Transitions are checked only where the command is given.
 *
 * A member is in dry run for as long as one of these reasons lasts:
 *   - It was ordered.
 *   - The config asks for it, and this member has got no dry-run command since its start.
 *   - An ordered phase is missing from the config, so nobody here knows what it forbids.
 *   - The orders are lost.
 *
 * An acknowledgement is about one storm. A member therefore orders "blocks" when its block begins,
 * which no older acknowledgement can replace. */
#ifndef MUSTER_CORE_ANOMALIES_APPLY_ORDERS_H
#define MUSTER_CORE_ANOMALIES_APPLY_ORDERS_H

#include "core/anomalies/enhanced_state.h"

/* Begin with the config's phase and dry run. No action starts until the orders have been read. */
void orders_init(struct muster_enhanced_recovery *e);
static inline bool orders_are_read(const struct muster_enhanced_recovery *e)
{
    return !e->base.intents.restrictions.unread;
}
/* The config has been replaced: apply its restrictions, and its dry_run_mode if that is not
 * `dry_run_before`. */
void orders_adapt(struct muster_enhanced_recovery *e, bool dry_run_before);
/* Obey what has changed in the orders of t->authority, and note it. */
void orders_follow(struct muster_enhanced_recovery *e, struct muster_turn *t);

/* The main one of these phases, as an index; MUSTER_NAME_NONE: the config has none of them. */
uint32_t orders_main_phase(const struct muster_phase_config *phases, struct muster_bytes names);

/* ---- commands; each is noted, or its refusal ---- */

/* Enter a phase by its name. The present one is refused, but is still ordered for the cluster,
 * because this member may have missed a change. */
void orders_enter_phase(struct muster_enhanced_recovery *e, struct muster_turn *t,
                        struct muster_bytes name);
/* text: "on" or "off". */
void orders_set_dry_run(struct muster_enhanced_recovery *e, struct muster_turn *t,
                        struct muster_bytes text);
/* Notes nothing if no storm blocks recovery. */
void orders_acknowledge(struct muster_enhanced_recovery *e, struct muster_turn *t);
/* An attempt of this action has ended at its target. A success of enter_safe_mode orders SAFE_MODE,
 * whatever the transitions say. So does an unknown result, but the present phase also applies. */
void orders_follow_action(struct muster_enhanced_recovery *e, struct muster_turn *t,
                          const char *action, uint64_t result);

/* ---- the ledger ---- */

/* Begin the ledger's text with the phase, the dry run and a blank; nothing if neither was ordered.
 * While enter_safe_mode runs, SAFE_MODE is among the phases, because the next leader would not hear
 * that the action has succeeded. */
void orders_to_ledger(const struct muster_enhanced_recovery *e, struct muster_text *t);
/* Inherit a ledger that was read `passed` ago, and join its orders with the own ones. If it lists
 * an enter_safe_mode that had not ended, that counts as an unknown result. */
void orders_from_ledger(struct muster_enhanced_recovery *e, struct muster_turn *t,
                        struct muster_bytes text, muster_dur passed);

/* " phase=SAFE_MODE besides=LAUNCH dry_run=off", for people. */
void orders_describe(const struct muster_enhanced_recovery *e, struct muster_text *t);

#endif
