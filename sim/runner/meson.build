# SPDX-License-Identifier: Apache-2.0
# Runs seeds in worker processes. The library also has sim/os, sim/search and sim/campaign.
runner_sources += files(
  'budget.c',
  'changed_files.c',
  'control_run.c',
  'differing_call.c',
  'divergence.c',
  'experiment.c',
  'guards.c',
  'jobs.c',
  'lone_run.c',
  'outside_state.c',
  'run_cache.c',
  'run_costs.c',
  'run_judge.c',
  'run_key.c',
  'run_scenario.c',
  'shrink_pool.c',
  'shrink_snapshots.c',
  'snapshots.c',
  'trace_run.c',
  'watchdog.c',
)
runner_lib = static_library('muster-runner', runner_sources, c_args: library_args,
  dependencies: [wrap_dep, xxhash_dep])
runner_dep = declare_dependency(link_with: runner_lib, dependencies: wrap_dep)
