/* SPDX-License-Identifier: Apache-2.0 */
/* The fields of anomalies and phases that the text of a state has. */
#include "core/anomalies/anomalies_layouts.h"

#include "core/anomalies/enhanced_state.h"
#include "core/base/base_layouts.h"
#include "core/health/health_layouts.h"
#include "core/recovery/recovery_layouts.h"

static const struct muster_layout muster_recurrence_slot_layout =
    MUSTER_LAYOUT(struct muster_recurrence_slot, KEPT(struct muster_recurrence_slot, type, at),
                  INDEX(struct muster_recurrence_slot, first, MUSTER_RECURRENCE_TIMES_MAX - 1),
                  INDEX(struct muster_recurrence_slot, count, MUSTER_RECURRENCE_TIMES_MAX));

const struct muster_layout muster_recurrence_layout =
    MUSTER_LAYOUT(struct muster_recurrence,
                  PART(struct muster_recurrence, slot, muster_recurrence_slot_layout));

static const struct muster_layout muster_phase_layout =
    MUSTER_LAYOUT(struct muster_phase, LEFT_OUT(struct muster_phase, cfg),
                  KEPT(struct muster_phase, reserved),
                  INDEX(struct muster_phase, current, MUSTER_PHASES_MAX - 1),
                  PART(struct muster_phase, recurrence, muster_recurrence_layout));

static const struct muster_layout muster_condition_facts_layout =
    MUSTER_LAYOUT(struct muster_condition_facts,
                  KEPT(struct muster_condition_facts, duration, failed, active, severity_ppm,
                       confidence_ppm, recurrence_count, step, simultaneous_faults));

static const struct muster_layout muster_answer_wait_layout =
    MUSTER_LAYOUT(struct muster_answer_wait,
                  KEPT(struct muster_answer_wait, action, phase, decision, due),
                  PART(struct muster_answer_wait, block, muster_why_not_layout));

static const struct muster_layout muster_anomaly_layout = MUSTER_LAYOUT(
    struct muster_anomaly,
    KEPT(struct muster_anomaly, policy, type, name, metadata, first_seen, last_seen, answered,
         strength, chain, step, phase, beyond, failures, blocked, comes_again, due),
    KEPT(struct muster_anomaly, intent, report_id, occurrence_id, is_over),
    INDEX(struct muster_anomaly, origin, MUSTER_MEMBERS_MAX),
    PART(struct muster_anomaly, facts, muster_condition_facts_layout),
    PART(struct muster_anomaly, block, muster_why_not_layout),
    PART(struct muster_anomaly, answer, muster_answer_wait_layout));

static const struct muster_layout muster_enhanced_recovery_layout =
    MUSTER_LAYOUT(struct muster_enhanced_recovery,
                  LEFT_OUT(struct muster_enhanced_recovery, cfg, node_cfg, orders),
                  KEPT(struct muster_enhanced_recovery, dry_run_ordered, changes, heard_from,
                       was_blind, vote_ttl, dry_run_by_config, asked_at, is_crowded,
                       count_suspended),
                  KEPT(struct muster_enhanced_recovery, orders_mark, phases, lacked_phases,
                       dry_run_by_orders, is_unkept, has_ordered_block, was_relieved),
                  PART(struct muster_enhanced_recovery, base, muster_basic_recovery_layout),
                  PART(struct muster_enhanced_recovery, phase, muster_phase_layout),
                  PART(struct muster_enhanced_recovery, anomaly, muster_anomaly_layout),
                  PART(struct muster_enhanced_recovery, health, muster_health_layout));

void muster_enhanced_recovery_state(void *self, struct muster_state *s)
{
    muster_state_add(s, "enhanced", &muster_enhanced_recovery_layout, self, 1);
}
