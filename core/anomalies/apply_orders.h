/* SPDX-License-Identifier: Apache-2.0 */
/* The enhanced orchestrator and its standing orders (standing_orders.h): it takes them from the
 * operator, the disk and the ledger, and applies them. Not for other folders. */
#ifndef MUSTER_CORE_ANOMALIES_APPLY_ORDERS_H
#define MUSTER_CORE_ANOMALIES_APPLY_ORDERS_H

#include "core/anomalies/enhanced_state.h"

/* Begin with the config's phase and dry run. No action starts until the disk has been read. */
void orders_init(struct muster_enhanced_recovery *e);
static inline bool orders_are_read(const struct muster_enhanced_recovery *e)
{
    return e->orders_file.read && !e->awaits_phase;
}
/* The config has been replaced: apply its restrictions, and its dry_run_mode if that is not
 * `dry_run_before`. */
void orders_adapt(struct muster_enhanced_recovery *e, bool dry_run_before);

/* ---- an operator's orders; each is noted, or its refusal ---- */

/* Enter a phase by its name. */
void orders_enter_phase(struct muster_enhanced_recovery *e, struct muster_bytes name,
                        struct muster_effects *out);
/* text: "on" or "off". */
void orders_set_dry_run(struct muster_enhanced_recovery *e, struct muster_turn *t,
                        struct muster_bytes text);

/* ---- the disk ---- */

/* Write new orders to the disk, and note when a majority has stored the ledger that has them. */
void orders_advance(struct muster_enhanced_recovery *e, struct muster_turn *t);
/* The input DISK, of the orders' file. */
void orders_disk_ended(struct muster_enhanced_recovery *e, const struct muster_input *in,
                       struct muster_effects *out);

/* ---- the ledger ---- */

/* The phase that enter_safe_mode enters, or MUSTER_NAME_NONE. */
static inline uint32_t orders_safe_mode_phase(const struct muster_enhanced_recovery *e)
{
    return muster_phase_find(&e->cfg->phases, muster_text_bytes("SAFE_MODE"));
}

/* Begin the ledger's text with the orders and a blank; nothing when there are none. While
 * enter_safe_mode runs, the orders say SAFE_MODE as well as the present phase: the next leader
 * would not hear that the action has succeeded. */
void orders_to_ledger(const struct muster_enhanced_recovery *e, struct muster_text *t);
/* That text was handed to the coordinator as this version. */
void orders_sent(struct muster_enhanced_recovery *e, uint64_t version);
/* Take the orders of the last leader off the beginning of its ledger, and join them with the
 * own. */
void orders_from_ledger(struct muster_enhanced_recovery *e, struct muster_turn *t,
                        struct muster_bytes *text);
void orders_lost_leadership(struct muster_enhanced_recovery *e);

/* " phase=SAFE_MODE besides=LAUNCH dry_run=off", for people. */
void orders_describe(const struct muster_enhanced_recovery *e, struct muster_text *t);

#endif
