# SPDX-License-Identifier: Apache-2.0
# Drawing, mutating and branching scenarios.
sim_sources += files('branch_plan.c', 'changed_settings.c', 'draw.c', 'drawn_config.c',
  'drawn_values.c', 'entry.c', 'fault_limits.c', 'fault_series.c', 'moment.c', 'mutate.c', 'plan.c',
  'repair_plan.c', 'series.c', 'series_clock.c', 'series_election.c', 'series_founding.c',
  'series_ledger.c', 'series_machine.c', 'series_neighbour.c', 'series_often.c',
  'series_operator.c', 'series_recovery.c', 'series_restart.c', 'series_rules.c',
  'series_settings.c', 'series_store.c', 'series_storm.c', 'series_voter_init.c', 'series_work.c',
  'turns.c')
