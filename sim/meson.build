# SPDX-License-Identifier: Apache-2.0
# The virtual world. Its state lives in one arena; scenarios and traces live outside of it.
lua_dep = dependency('lua5.1', 'lua-5.1', 'lua51')
jansson_dep = dependency('jansson')

sim_sources = files()
runner_sources = files()
subdir('builtin')
subdir('campaign')
subdir('check')
subdir('os')
subdir('search')
subdir('musterd')
subdir('musterd/check')
subdir('musterd/check/anomalies')
subdir('musterd/check/consensus')
subdir('musterd/check/lease')
subdir('musterd/check/legacy_wire')
subdir('musterd/check/member')
subdir('musterd/check/recovery')
subdir('musterd/check/situation')
subdir('musterd/check/work')
subdir('musterd/check/delegation')
subdir('musterd/check/duty')
sim_sources += files(
  'hosts/command/config/command_cluster.c',
  'hosts/command/config/command_config.c',
  'hosts/command/config/command_daemon.c',
  'hosts/command/config/command_directory.c',
  'hosts/command/config/command_elections.c',
  'hosts/command/config/command_image.c',
  'hosts/command/config/command_lifecycle.c',
  'hosts/command/config/command_mounts.c',
  'hosts/command/command_recovery.c',
  'hosts/command/config/command_expectations.c',
  'hosts/command/config/command_files.c',
  'hosts/command/output/command_exit_quote.c',
  'hosts/command/output/crash_identity.c',
  'hosts/command/output/command_failed_tests.c',
  'hosts/command/output/test_totals.c',
  'hosts/command/output/forbidden_lines.c',
  'hosts/command/config/shell_operator.c',
  'hosts/command/output/command_junit.c',
  'hosts/command/output/test_identity.c',
  'hosts/command/output/test_outcome.c',
  'hosts/command/test_runners/cargo_output.c',
  'hosts/command/test_runners/go_test_output.c',
  'hosts/command/test_runners/google_test_output.c',
  'hosts/command/test_runners/jest_output.c',
  'hosts/command/test_runners/junit_output.c',
  'hosts/command/test_runners/mocha_output.c',
  'hosts/command/test_runners/node_test_output.c',
  'hosts/command/test_runners/pytest_output.c',
  'hosts/command/test_runners/test_events.c',
  'hosts/command/test_runners/test_output.c',
  'hosts/command/test_runners/unittest_output.c',
  'hosts/command/output/command_excerpt.c',
  'hosts/command/output/command_output.c',
  'hosts/command/output/command_matches.c',
  'hosts/command/command_verdicts.c',
  'hosts/command/command_process.c',
  'hosts/command/command_late_jobs.c',
  'hosts/command/command_overlap.c',
  'hosts/command/command_stale_holder.c',
  'hosts/command/config/command_variables.c',
  'hosts/command/output/go_source.c',
  'hosts/command/output/python_group.c',
  'hosts/command/output/stack_trace.c',
  'hosts/command/config/stop_signals.c',
  'hosts/command/output/thread_death.c',
  'hosts/command/output/thread_dump.c',
  'hosts/command/output/uncaught_report.c',
)
subdir('coverage')
subdir('document')
subdir('explore')
subdir('fuzz')
subdir('history')
subdir('judge')
subdir('match')
subdir('musterd/coverage')
subdir('musterd/stories')
subdir('lua')
subdir('memory')
subdir('redis')
subdir('run')
subdir('scenario')
subdir('secrets')
subdir('hosts/lua')
subdir('shrink')
subdir('trace')
subdir('verbs')
subdir('wire')
subdir('world')
sim_lib = static_library('muster-sim', sim_sources,
  include_directories: root_inc,
  c_args: [library_args, '-include', 'core/banned.h', '-DMUSTER_BANNED_SIM'],
  dependencies: [trace_dep, lua_dep, jansson_dep, xxhash_dep])
sim_dep = declare_dependency(link_with: sim_lib, include_directories: root_inc,
  dependencies: [trace_dep, lua_dep, jansson_dep])
