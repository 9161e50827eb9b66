# SPDX-License-Identifier: Apache-2.0
# Worker processes and fuzzing campaigns.
runner_sources = files(
  'atomic_file.c',
  'changed_files.c',
  'crash_points.c',
  'differing_call.c',
  'divergence.c',
  'explore_workers.c',
  'fuzz.c',
  'fuzz_confirm.c',
  'fuzz_files.c',
  'fuzz_findings.c',
  'fuzz_inputs.c',
  'fuzz_run.c',
  'fuzz_shrink.c',
  'fuzz_start.c',
  'guards.c',
  'jobs.c',
  'nearby_search.c',
  'outcome.c',
  'outside_state.c',
  'run_scenario.c',
  'shrink_pool.c',
  'shrink_snapshots.c',
  'snapshots.c',
  'external_tool.c',
  'subprocess.c',
  'temporary_file.c',
  'watchdog.c',
)
runner_lib = static_library('muster-runner', runner_sources, c_args: library_args,
  dependencies: [wrap_dep, xxhash_dep])
runner_dep = declare_dependency(link_with: runner_lib, dependencies: wrap_dep)
