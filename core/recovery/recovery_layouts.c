/* SPDX-License-Identifier: Apache-2.0 */
/* The fields of recovery that the text of a state has. */
#include "core/recovery/recovery_layouts.h"

#include "core/health/health_layouts.h"
#include "core/recovery/basic_state.h"

static const struct muster_layout muster_restrictions_layout =
    MUSTER_LAYOUT(struct muster_restrictions,
                  KEPT(struct muster_restrictions, unread, none_given, dry_run, forbidden));

static const struct muster_layout muster_history_record_layout =
    MUSTER_LAYOUT(struct muster_history_record,
                  KEPT(struct muster_history_record, intent, epoch, value, began, ended, result,
                       cause, attempts, text),
                  INDEX(struct muster_history_record, action, MUSTER_ACTIONS_MAX),
                  INDEX(struct muster_history_record, subject, MUSTER_MEMBERS_MAX));

static const struct muster_layout muster_run_layout =
    MUSTER_LAYOUT(struct muster_run,
                  KEPT(struct muster_run, state, due, params, metadata, timeout, since,
                       ledger_version, counted, ticket, probe, cancelled, looks),
                  KEPT(struct muster_run, is_cause_dropped),
                  PART(struct muster_run, record, muster_history_record_layout),
                  PART(struct muster_run, retry, muster_retry_layout));

static const struct muster_layout muster_cooldowns_layout =
    MUSTER_LAYOUT(struct muster_cooldowns, KEPT(struct muster_cooldowns, until));

static const struct muster_layout muster_limits_layout =
    MUSTER_LAYOUT(struct muster_limits, LEFT_OUT(struct muster_limits, cfg),
                  NUMBERS(struct muster_limits, until, muster_time));

static const struct muster_layout muster_assumed_runs_layout =
    MUSTER_LAYOUT(struct muster_assumed_runs, KEPT(struct muster_assumed_runs, actions),
                  PART(struct muster_assumed_runs, cooldowns, muster_cooldowns_layout),
                  PART(struct muster_assumed_runs, limits, muster_limits_layout));

static const struct muster_layout muster_blast_layout =
    MUSTER_LAYOUT(struct muster_blast, LEFT_OUT(struct muster_blast, cfg),
                  KEPT(struct muster_blast, count, seen, healthy, storm, acknowledged, calm_since,
                       fewest, fell_at, zone, running));

const struct muster_layout muster_why_not_layout =
    MUSTER_LAYOUT(struct muster_why_not, KEPT(struct muster_why_not, until, result, subject));

static const struct muster_layout muster_history_layout =
    MUSTER_LAYOUT(struct muster_history, LEFT_OUT(struct muster_history, bounds),
                  KEPT(struct muster_history, trim_at, next, dropped, unsaved, durable, looked,
                       batches, batch_intent, batch_number, batch_failed, torn),
                  INDEX(struct muster_history, batch_count, MUSTER_HISTORY_BATCH),
                  PART(struct muster_history, at, muster_history_record_layout));

static const struct muster_layout muster_recent_run_layout =
    MUSTER_LAYOUT(struct muster_recent_run, KEPT(struct muster_recent_run, ended, subject),
                  KEPT(struct muster_recent_run, never_started),
                  INDEX(struct muster_recent_run, action, MUSTER_ACTIONS_MAX - 1),
                  INDEX(struct muster_recent_run, result, MUSTER_RESULT_UNKNOWN));

static const struct muster_layout muster_recent_runs_layout =
    MUSTER_LAYOUT(struct muster_recent_runs,
                  KEPT(struct muster_recent_runs, clock_offset, epoch, horizon),
                  INDEX(struct muster_recent_runs, count, MUSTER_RECENT_RUNS_MAX),
                  PART(struct muster_recent_runs, at, muster_recent_run_layout));

static const struct muster_layout muster_policy_state_layout =
    MUSTER_LAYOUT(struct muster_policy_state, KEPT(struct muster_policy_state, is_lost, text));

static const struct muster_layout muster_queued_command_layout =
    MUSTER_LAYOUT(struct muster_queued_command,
                  KEPT(struct muster_queued_command, verb, number, line));

static const struct muster_layout muster_policy_inbox_layout =
    MUSTER_LAYOUT(struct muster_policy_inbox,
                  KEPT(struct muster_policy_inbox, verb, line, epoch, version),
                  KEPT(struct muster_policy_inbox, number, is_due, awaited_until, received),
                  INDEX(struct muster_policy_inbox, queued, MUSTER_COMMANDS_WAITING_MAX - 1),
                  PART(struct muster_policy_inbox, queue, muster_queued_command_layout));

static const struct muster_layout muster_claimed_period_layout =
    MUSTER_LAYOUT(struct muster_claimed_period,
                  KEPT(struct muster_claimed_period, job, period, holder, until, version, closes,
                       length, name));

static const struct muster_layout muster_claimed_periods_layout =
    MUSTER_LAYOUT(struct muster_claimed_periods,
                  KEPT(struct muster_claimed_periods, news, doubt_until, was_written, removal),
                  INDEX(struct muster_claimed_periods, count, MUSTER_PERIODS_MAX),
                  PART(struct muster_claimed_periods, at, muster_claimed_period_layout));

static const struct muster_layout muster_intents_layout =
    MUSTER_LAYOUT(struct muster_intents,
                  LEFT_OUT(struct muster_intents, cfg, place, options, is_empty),
                  LEFT_OUT(struct muster_intents, policy, policy_settings, labels, handover_wait),
                  LEFT_OUT(struct muster_intents, clock_save_every, observer),
                  KEPT(struct muster_intents, clock_saved),
                  KEPT(struct muster_intents, next_intent, news, withdrawn, unstored_epoch,
                       unstored, local_version, cooling, counts),
                  PART(struct muster_intents, restrictions, muster_restrictions_layout),
                  PART(struct muster_intents, run, muster_run_layout),
                  PART(struct muster_intents, cooldowns, muster_cooldowns_layout),
                  PART(struct muster_intents, limits, muster_limits_layout),
                  PART(struct muster_intents, local_runs, muster_limits_layout),
                  PART(struct muster_intents, assumed, muster_assumed_runs_layout),
                  PART(struct muster_intents, blast, muster_blast_layout),
                  PART(struct muster_intents, breaker, muster_breaker_layout),
                  PART(struct muster_intents, latest, muster_why_not_layout),
                  PART(struct muster_intents, recent, muster_recent_runs_layout),
                  PART(struct muster_intents, policy_state, muster_policy_state_layout),
                  PART(struct muster_intents, inbox, muster_policy_inbox_layout),
                  PART(struct muster_intents, periods, muster_claimed_periods_layout),
                  PART(struct muster_intents, history, muster_history_layout));

const struct muster_layout muster_basic_recovery_layout =
    MUSTER_LAYOUT(struct muster_basic_recovery, LEFT_OUT(struct muster_basic_recovery, cfg, place),
                  KEPT(struct muster_basic_recovery, next_poll, is_blocked, looks_again, again_at),
                  PART(struct muster_basic_recovery, intents, muster_intents_layout),
                  PART(struct muster_basic_recovery, fallback, muster_fallback_layout),
                  PART(struct muster_basic_recovery, own, muster_why_not_layout),
                  PART(struct muster_basic_recovery, subject, muster_why_not_layout),
                  INDEX(struct muster_basic_recovery, first_subject, MUSTER_MEMBERS_MAX));

void muster_basic_recovery_state(void *self, struct muster_state *s)
{
    muster_state_add(s, "recovery", &muster_basic_recovery_layout, self, 1);
}
