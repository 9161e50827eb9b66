# The command line as a library, for programs with processes of their own, and ours.
stock_names = ['absent-voter', 'all-bridges', 'astra', 'at-once', 'blank-disks', 'bridges',
  'changed-authority',
  'changing-leaders', 'claims', 'detector', 'electorate', 'emptied-store', 'far-candidate',
  'far-store', 'forgetful-store',
  'forgotten-lease', 'founding', 'handover', 'hour-and-a-half', 'joining-voter', 'lasting-faults',
  'lasting-storm', 'leaving-voter', 'legacy-twins', 'limits', 'lone-member', 'long-actions',
  'long-attempts', 'lost-disk', 'lost-journal', 'migration', 'mixed-leases',
  'older-config', 'operator', 'orders', 'past-store', 'phases', 'policies', 'program', 'quiet-day',
  'rare-polls', 'rebuilt-cluster', 'replaced-voter', 'restored-record',
  'subject-actions', 'subject-twins',
  'self-test', 'self-test-orders', 'several-at-once', 'slow-work', 'smaller-electorate',
  'rare-cycles', 'shared-cooldown', 'staging-voter',
  'stalls', 'storms', 'stuck-leader', 'trusted-lease', 'trusted-operator', 'trusted-store',
  'twin', 'unhealthy-node', 'unhealthy-program', 'unseen-authority',
  'votes', 'wider-drift', 'without-vote', 'work', 'work-load', 'zones']
stock_rows = ''
foreach name : stock_names
  stock_rows += '{"@0@", (const char[]){\n#embed "scenarios/stock/@0@.yaml"\n, 0}},\n'.format(name)
endforeach
stock_source = configure_file(input: 'stock.c.in', output: 'stock.c',
  configuration: {'ROWS': stock_rows})
muster_lib = static_library('muster-tool', stock_source, incident_sources,
  files(
    'muster/results/all_seeds.c',
    'muster/results/check_list.c',
    'muster/results/fuzz_notes.c',
    'muster/results/written_run.c',
    'muster/results/code_coverage.c',
    'muster/results/config_coverage_files.c',
    'muster/cli/command_examples.c',
    'muster/completion.c',
    'muster/new/compose_host_files.c',
    'muster/new/compose_mounts.c',
    'muster/new/compose_scenario.c',
    'muster/new/compose_tests.c',
    'muster/new/compose_tmpfs.c',
    'muster/new/compose_secrets.c',
    'muster/new/compose_service.c',
    'muster/new/compose_words.c',
    'muster/new/outside_values.c',
    'muster/diff.c',
    'muster/explain.c',
    'muster/fault_guide.c',
    'muster/summary_names.c',
    'muster/explore/explore.c',
    'muster/explore/explore_options.c',
    'muster/explore/explore_progress.c',
    'muster/explore/explore_crashes.c',
    'muster/explore/explore_results.c',
    'muster/results/disk_damage.c',
    'muster/check_command.c',
    'muster/export.c',
    'muster/results/failure.c',
    'muster/results/found_warnings.c',
    'muster/fuzz/fuzz_checks.c',
    'muster/fuzz/fuzz_command.c',
    'muster/fuzz/finding_faults.c',
  'muster/fuzz/fuzz_exclusion.c',
    'muster/fuzz/fuzz_frames.c',
    'muster/fuzz/fuzz_matrix.c',
    'muster/fuzz/fuzz_merge.c',
    'muster/fuzz/fuzz_options.c',
    'muster/fuzz/fuzz_patterns.c',
    'muster/fuzz/fuzz_reports.c',
    'muster/fuzz/fuzz_summary.c',
    'muster/fuzz/fuzz_rules.c',
    'muster/fuzz/fuzz_untried.c',
    'muster/fuzz/rule_scenario.c',
    'muster/fuzz/fuzz_written.c',
    'muster/cli/search_progress.c',
    'muster/results/last_failed.c',
    'muster/lint.c',
    'muster/lint_config.c',
    'muster/list.c',
    'muster/cli/lost_reader.c',
    'muster/muster.c',
    'muster/new/new.c',
    'muster/new/new_compose.c',
    'muster/new/new_deployment.c',
    'muster/new/deployed_config.c',
    'muster/new/new_example.c',
    'muster/new/new_program.c',
    'muster/new/procfile.c',
    'muster/new/program_declared.c',
    'muster/new/program_procfile.c',
    'muster/new/program_processes.c',
    'muster/new/new_client.c',
    'muster/new/compose_client.c',
    'muster/new/known_servers.c',
    'muster/new/program_report.c',
    'muster/new/program_servers.c',
    'muster/new/program_survey.c',
    'muster/new/trial_run.c',
    'muster/cli/options.c',
    'muster/cli/output_checks.c',
    'muster/cli/paths.c',
    'muster/results/result_files.c',
    'muster/cli/shared_options.c',
    'muster/logs_command.c',
    'muster/run/run_progress.c',
    'muster/results/program_obstacles.c',
    'muster/results/repeat_run.c',
    'muster/replay/replay.c',
    'muster/replay/replay_differences.c',
    'muster/replay/replay_instant.c',
    'muster/replay/replay_options.c',
    'muster/replay/replay_backtrace.c',
    'muster/replay/replay_inspect.c',
    'muster/replay/replay_rerun.c',
    'muster/replay/replay_source.c',
    'muster/replay/replay_step.c',
    'muster/replay/replay_store.c',
    'muster/report_traces.c',
    'muster/run/run.c',
    'muster/run/run_collect.c',
    'muster/run/run_finding.c',
    'muster/run/run_html.c',
    'muster/run/run_state.c',
    'muster/run/run_traces.c',
    'muster/run/run_options.c',
    'muster/run/run_real.c',
    'muster/cli/scenario_file.c',
    'muster/schema.c',
    'muster/schema_json.c',
    'muster/schema_page.c',
    'muster/shrink.c',
    'muster/cli/standard_input.c',
    'muster/cli/suite.c',
    'muster/test/command_cases.c',
    'muster/test/command_findings.c',
    'muster/test/command_runs.c',
    'muster/test/first_run.c',
    'muster/test/host_servers.c',
    'muster/test/needed_variables.c',
  'muster/test/test_command.c',
    'muster/test/test_request.c',
    'muster/test/written_files.c',
    'muster/cli/growing_trace.c',
    'muster/cli/trace_file.c',
    'muster/results/warning_list.c',
  ),
  c_args: [library_args, embed_args],
  include_directories: root_inc, dependencies: [wrap_dep, reports_dep, jansson_dep, xxhash_dep])
# Only our own program serves the fake Redis and runs real processes: the library needs no libuv.
main_files = files('muster/main.c', 'muster/embedded/docs_command.c',
  'muster/embedded/docs_search.c')
main_files += custom_target('embedded-files', output: 'embedded_files.c',
  depfile: 'embedded_files.d', command: [find_program('muster/embedded/embed-files'),
    meson.project_source_root(), '@OUTPUT@', '@DEPFILE@'])
main_args = []
if serve_dep.found()
  main_files += files('muster/redis.c')
  main_args += '-DMUSTER_SERVES'
endif
if has_images
  main_files += files('muster/cache_command.c')
  main_args += '-DMUSTER_HAS_IMAGES'
endif
if real_dep.found()
  main_args += '-DMUSTER_RUNS_REAL'
endif
# What `muster schema` prints is made of the loaders' tables; a test looks at it.
schema_dep = declare_dependency(link_with: muster_lib,
  dependencies: [sim_dep, reports_dep, jansson_dep])
muster_exe = executable('muster', main_files, install: standalone, build_by_default: standalone,
  include_directories: root_inc,
  link_with: muster_lib, c_args: main_args,
  dependencies: [sim_dep, reports_dep, serve_dep, real_dep, native_dep])
meson.override_find_program('muster', muster_exe)

# The same for programs with processes of their own: of all its names only muster_* are to be seen.
library_parts = [muster_lib, reports_lib, runner_lib, wrap_lib,
  sim_lib, trace_lib, config_lib, core_lib]
library_deps = [yaml_dep, lua_dep, jansson_dep, cc.find_library('m', required: false)]
zlib_archive = ''
if get_option('bundle_zlib').allowed()
  zlib_archive = run_command(cc.cmd_array(), '-print-file-name=libz.a', check: false).stdout()
  zlib_archive = zlib_archive.strip()
endif
bundles_zlib = import('fs').is_absolute(zlib_archive)
if get_option('bundle_zlib').enabled() and not bundles_zlib
  error('the compiler finds no libz.a: install it, or configure with -Dbundle_zlib=disabled')
endif
objcopy = host_machine.system() == 'darwin' ? '' : find_program('objcopy')
muster_archive = custom_target('muster-library', output: 'libmuster.a', input: library_parts,
  install: standalone, install_dir: get_option('libdir'),
  command: [find_program('library.sh'), '@OUTPUT@', find_program('ar'), objcopy, cc.cmd_array(),
    '--', '@INPUT@', bundles_zlib ? zlib_archive : []])
muster_dep = declare_dependency(link_with: muster_archive, include_directories: root_inc,
  dependencies: [library_deps, bundles_zlib ? [] : zlib_dep])
meson.override_dependency('muster', muster_dep)

# The daemon, and what makes any command a target that fences.
hardened = {'c_args': hardened_args, 'link_args': hardened_args}
if live_dep.found()
  guard_exe = executable('muster-guard', files('guard/main.c', 'guard/process_tree.c'),
    dependencies: fence_dep, install: true, kwargs: hardened)
  # link_depends: neither member starts without the guard.
  musterd_exe = executable('musterd', 'musterd/main.c', dependencies: live_dep, install: true,
    link_depends: guard_exe, kwargs: hardened)
  fence_exe = executable('muster-fence', files('fence/command.c', 'fence/main.c'),
    dependencies: fence_dep, install: true, kwargs: hardened)
  lead_exe = executable('muster-lead', 'lead/main.c', dependencies: live_dep, install: true,
    link_depends: guard_exe, kwargs: hardened)

  # For custom daemons. It is static only, so that a package upgrade cannot change the core under a
  # policy that was simulated with another.
  musterd_archive = custom_target('musterd-library', output: 'libmusterd.a',
    input: [live_lib, trace_lib, config_lib, core_lib], depends: guard_exe,
    install: standalone, install_dir: get_option('libdir'),
    command: [find_program('library.sh'), '@OUTPUT@', find_program('ar'), objcopy, cc.cmd_array(),
      '--', '@INPUT@'])
  musterd_dep = declare_dependency(link_with: musterd_archive, include_directories: root_inc,
    dependencies: daemon_deps, link_args: ['-lm', '-pthread'])
  meson.override_dependency('musterd', musterd_dep)
endif

# The client of musterd's admin API.
if live_dep.found()
  musterctl_exe = executable('musterctl', admin_client_sources,
    files('musterctl/api_client.c', 'musterctl/ask_questions.c', 'musterctl/cluster_survey.c',
      'musterctl/cluster_view.c', 'musterctl/ctl_arguments.c', 'musterctl/give_commands.c',
      'musterctl/ledger_jobs.c', 'musterctl/main.c', 'musterctl/merged_history.c',
      'musterctl/run_once.c',
      'musterctl/terminal_text.c', 'musterctl/top.c'),
    dependencies: [config_dep, jansson_dep, curl_dep], install: true, kwargs: hardened)
endif
