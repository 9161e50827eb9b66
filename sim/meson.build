# SPDX-License-Identifier: Apache-2.0
# The virtual world. Its state lives in one arena; scenarios and traces live outside of it.
# A disabler leaves out every target that depends on it.
lua_dep = has_simulator ? dependency('lua5.1', 'lua-5.1', 'lua51') : disabler()
jansson_dep = dependency('jansson')

sim_sources = files()
subdir('builtin')
subdir('check')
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
  'hosts/command/command_cluster.c',
  'hosts/command/command_config.c',
  'hosts/command/command_daemon.c',
  'hosts/command/command_directory.c',
  'hosts/command/command_elections.c',
  'hosts/command/command_image.c',
  'hosts/command/command_lifecycle.c',
  'hosts/command/command_mounts.c',
  'hosts/command/command_recovery.c',
  'hosts/command/command_expectations.c',
  'hosts/command/command_files.c',
  'hosts/command/command_exit_quote.c',
  'hosts/command/crash_identity.c',
  'hosts/command/command_failed_tests.c',
  'hosts/command/test_totals.c',
  'hosts/command/forbidden_lines.c',
  'hosts/command/pattern_lines.c',
  'hosts/command/shell_operator.c',
  'hosts/command/command_junit.c',
  'hosts/command/test_identity.c',
  'hosts/command/test_outcome.c',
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
  'hosts/command/command_excerpt.c',
  'hosts/command/command_output.c',
  'hosts/command/command_matches.c',
  'hosts/command/command_verdicts.c',
  'hosts/command/pattern_compile.c',
  'hosts/command/pattern_match.c',
  'hosts/command/command_process.c',
  'hosts/command/command_late_jobs.c',
  'hosts/command/command_overlap.c',
  'hosts/command/command_stale_holder.c',
  'hosts/command/command_variables.c',
  'hosts/command/stack_trace.c',
  'hosts/command/stop_signals.c',
  'hosts/command/thread_death.c',
  'hosts/command/thread_dump.c',
)
subdir('coverage')
subdir('explore')
subdir('fuzz')
subdir('history')
subdir('musterd/coverage')
subdir('musterd/stories')
subdir('lua')
subdir('memory')
subdir('redis')
subdir('scenario')
subdir('hosts/lua')
subdir('shrink')
subdir('trace')
subdir('verbs')
subdir('world')
sim_lib = static_library('muster-sim', sim_sources,
  include_directories: root_inc,
  c_args: [library_args, tuned_args, '-include', 'core/banned.h', '-DMUSTER_BANNED_SIM'],
  dependencies: [trace_dep, lua_dep, jansson_dep, xxhash_dep])
sim_dep = declare_dependency(link_with: sim_lib, include_directories: root_inc,
  dependencies: [trace_dep, lua_dep, jansson_dep])
