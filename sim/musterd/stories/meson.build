# SPDX-License-Identifier: Apache-2.0
# Faults that do harm only one after the other, a file for each subject.
sim_sources += files(
  'action_stories.c',
  'choose_stories.c',
  'disk_stories.c',
  'election_stories.c',
  'ledger_stories.c',
  'machine_stories.c',
  'order_stories.c',
  'outsider_stories.c',
  'policy_stories.c',
  'policy_workload.c',
  'restart_stories.c',
  'settings_stories.c',
  'store_stories.c',
  'storm_stories.c',
  'voter_init_stories.c',
  'work_stories.c',
)
