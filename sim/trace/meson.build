# SPDX-License-Identifier: Apache-2.0
# Reading traces, replaying them forwards and backwards, comparing two.
sim_sources += files(
  'checkpoints.c',
  'compare_traces.c',
  'old_failures.c',
  'old_recordings.c',
  'old_secrets.c',
  'originals.c',
  'pages.c',
  'past.c',
  'player.c',
  'read_ends.c',
  'read_record.c',
  'reader.c',
  'replay_trace.c',
  'run_trace.c',
  'scan_record.c',
  'stored_failure.c',
  'trace_lines.c',
  'trace_scenario.c',
  'unflat.c',
  'unline.c',
)
