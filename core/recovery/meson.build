# SPDX-License-Identifier: Apache-2.0
# When an action may run, its attempts, cooldowns, limits, history.
core_sources += files(
  'attempts.c',
  'basic_recovery.c',
  'blast_radius.c',
  'claimed_periods.c',
  'cooldown.c',
  'decisions.c',
  'history.c',
  'intents.c',
  'intents_under_way.c',
  'ledger_contents.c',
  'limits.c',
  'policy_commands.c',
  'policy_decision.c',
  'policy_numbers.c',
  'policy_state.c',
  'recent_runs.c',
  'recovery_adapt.c',
  'rules.c',
  'recovery_layouts.c',
)
