# SPDX-License-Identifier: Apache-2.0
# The verbs of the timeline: how each is read, warned of, carried out and undone.
sim_sources += files(
  'clock_verb.c',
  'disk_verb.c',
  'dns_verb.c',
  'exec_verb.c',
  'health_verb.c',
  'idle_store_faults.c',
  'link_verbs.c',
  'partition_verbs.c',
  'process_verbs.c',
  'stall_verb.c',
  'store_verb.c',
  'stream_verbs.c',
  'target_verb.c',
  'verb_helpers.c',
)
