# SPDX-License-Identifier: Apache-2.0
# From the recordings of an incident to a scenario: `muster new --from`.
incident_sources = files(
  'align_clocks.c',
  'cluster_section.c',
  'draft.c',
  'evidence.c',
  'find_action_results.c',
  'find_disk_trouble.c',
  'find_health.c',
  'find_leaders.c',
  'find_lost_keys.c',
  'find_orders.c',
  'find_process_faults.c',
  'find_slow_links.c',
  'find_split_store.c',
  'find_store_trouble.c',
  'findings.c',
  'incident.c',
  'needed_faults.c',
  'read_recording.c',
  'reproduce.c',
  'trial.c',
)
