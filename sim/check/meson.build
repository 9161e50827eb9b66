# SPDX-License-Identifier: Apache-2.0
# Properties that apply to any system.
sim_sources += files(
  'effect_once.c',
  'handlers.c',
  'memory_bounded.c',
  'no_late_effect.c',
  'no_stale_effect.c',
  'one_leader.c',
  'one_leader_at_target.c',
  'one_leader_per_epoch.c',
  'one_terminal_record.c',
  'one_valid_lease.c',
  'table.c',
)
