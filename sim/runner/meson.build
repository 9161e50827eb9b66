# SPDX-License-Identifier: Apache-2.0
# Worker processes and fuzzing campaigns.
runner_sources = files(
  'divergence.c',
  'explore_workers.c',
  'fuzz.c',
  'fuzz_confirm.c',
  'fuzz_files.c',
  'fuzz_frames.c',
  'fuzz_run.c',
  'fuzz_shrink.c',
  'guards.c',
  'jobs.c',
  'outside_state.c',
  'run_scenario.c',
  'shrink_pool.c',
  'temporary_file.c',
  'watchdog.c',
)
