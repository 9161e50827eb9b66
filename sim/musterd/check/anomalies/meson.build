# SPDX-License-Identifier: Apache-2.0
# Answers to anomalies, phases, dry run, standing orders.
sim_sources += files(
  'anomalies_answered.c',
  'anomalies_forwarded.c',
  'blocked_steps_return.c',
  'chains_followed.c',
  'dry_run_ends.c',
  'dry_run_runs_nothing.c',
  'metadata_passed_on.c',
  'orders_found.c',
  'orders_stand_twice.c',
  'phase_answers.c',
  'phase_reaches_all.c',
  'phase_restrictions_kept.c',
  'recurrence_counted.c',
  'steps_called_for.c',
)
