# SPDX-License-Identifier: Apache-2.0
# One program a module: test_NAME.c, linked with the room it tests.
cmocka = dependency('cmocka', required: false)
if not cmocka.found()
  message('cmocka is not installed: no unit tests')
  subdir_done()
endif
# Has main(), for programs without one of their own.
cmocka_dep = declare_dependency(dependencies: cmocka,
  link_with: static_library('unit_test', '../lib/unit_test.c', dependencies: cmocka,
    include_directories: root_inc))

unit_tests = {
  'text': core_dep,
  'digits': core_dep,
  'layout': core_dep,
  'random': core_dep,
  'member_set': core_dep,
  'config': core_dep,
  'lease_times': core_dep,
  'condition': core_dep,
  'condition_errors': core_dep,
  'condition_write': core_dep,
  'phase': core_dep,
  'recurrence': core_dep,
  'response': core_dep,
  'health': core_dep,
  'fallback': core_dep,
  'breaker': core_dep,
  'retry': core_dep,
  'reconnect': core_dep,
  'store_errors': core_dep,
  'blast_radius': core_dep,
  'limits': core_dep,
  'limits_model': core_dep,
  'history': core_dep,
  'rules': core_dep,
  'ledger_contents': core_dep,
  'intents': core_dep,
  'attempts': core_dep,
  'enhanced_recovery': core_dep,
  'standing_orders': core_dep,
  'standing_orders_late': core_dep,
  'anomaly_chain': core_dep,
  'anomaly_escalation': core_dep,
  'basic_recovery': core_dep,
  'basic_recovery_ends': core_dep,
  'flat': core_dep,
  'json': core_dep,
  'astra_wire': core_dep,
  'astra_lock': core_dep,
  'outside_parts': core_dep,
  'durable': core_dep,
  'voter_state': core_dep,
  'bulk_traffic': core_dep,
  'votes': core_dep,
  'members': core_dep,
  'ledger': core_dep,
  'member_settings': core_dep,
  'lease': core_dep,
  'lease_rests': core_dep,
  'electorate': config_dep,
  'reload_rules': config_dep,
  'work_choose': core_dep,
  'work_record': core_dep,
  'work_cache': core_dep,
  'work_glance': core_dep,
  'work_submitter': core_dep,
  'work_board': core_dep,
  'work_assignment': core_dep,
  'work_random': core_dep,
  'ledger_replication': core_dep,
  'local_epoch': core_dep,
  'local_leadership': core_dep,
  'member_liveness': core_dep,
  'memory_file': core_dep,
  'neighbours_messages': core_dep,
  'newcomer_admission': core_dep,
  'old_lease_measuring': core_dep,
  'redis_disk': core_dep,
  'settings_differences': core_dep,
  'settings_of_others': core_dep,
  'settings_publishing': core_dep,
  'stuck_leader_questions': core_dep,
  'subscription': core_dep,
  'wrapped_errors': core_dep,
  'anomaly_answers': core_dep,
  'anomaly_blocked_steps': core_dep,
  'anomaly_facts': core_dep,
  'anomaly_places': core_dep,
  'anomaly_reports': core_dep,
  'astra_leadership': core_dep,
  'astra_lock_races': core_dep,
  'astra_requests': core_dep,
  'astra_scripts': sim_dep,
  'astra_timestamps': core_dep,
  'astra_votes': core_dep,
  'condition_tokens': core_dep,
  'config_check': core_dep,
  'durable_places': core_dep,
  'duty': core_dep,
  'enhanced_orders': core_dep,
  'enhanced_reload': core_dep,
  'enhanced_storm': core_dep,
  'fingerprint': core_dep,
  'flat_reader': core_dep,
  'health_bounds': core_dep,
  'history_unsaved': core_dep,
  'json_grammar': core_dep,
  'layout_bounds': core_dep,
  'lease_attempt': core_dep,
  'lease_campaign': core_dep,
  'lease_majority': core_dep,
  'lease_promise': core_dep,
  'lease_release': core_dep,
  'lease_renewal': core_dep,
  'lease_times_room': core_dep,
  'lease_voter_writes': core_dep,
  'limits_undo': core_dep,
  'local_ledger_file': core_dep,
  'phase_defaults': core_dep,
  'recovery_cycles': core_dep,
  'recovery_ledger_versions': core_dep,
  'recovery_options': core_dep,
  'recovery_remedies': core_dep,
  'recovery_trigger': core_dep,
  'seal': core_dep,
  'standing_orders_file': core_dep,
  'store_errors_replies': core_dep,
  'storm_handover': core_dep,
  'text_milliseconds': core_dep,
  'record_fields': core_dep,
  'settings_text': core_dep,
  'store_scripts': sim_dep,
  'work_bounds': core_dep,
  'work_grants': core_dep,
  'work_journal': core_dep,
  'work_local': core_dep,
  'work_members': core_dep,
  'work_notes': core_dep,
  'work_requests': core_dep,
  'work_runs': core_dep,
  'work_shutdown': core_dep,
  'work_new_disk': core_dep,
  'records': sim_dep,
  'member_names': config_dep,
  'document': config_dep,
  'document_hostile': config_dep,
  'core_config': config_dep,
  'duty_config': config_dep,
  'document_write': sim_dep,
  'change_luck': sim_dep,
  'explore': sim_dep,
  'explore_names': sim_dep,
  'shrink': sim_dep,
  'shrink_configs': sim_dep,
  'shrink_signature': sim_dep,
  'node_config': config_dep,
  'node_config_errors': config_dep,
  'node_config_hostile': config_dep,
  'config_include': config_dep,
  'scenario_action_names': sim_dep,
  'scenario_load': sim_dep,
  'scenario_errors': sim_dep,
  'scenario_operator_verbs': sim_dep,
  'schema': schema_dep,
  'recordings': schema_dep,
  'arena': sim_dep,
  'parsed_records': sim_dep,
  'queue': sim_dep,
  'redis': sim_dep,
  'redis_garbage': sim_dep,
  'redis_shortcuts': sim_dep,
  'record': [sim_dep, xxhash_dep],
  'state_text': sim_dep,
  'line': sim_dep,
  'trace': sim_dep,
  'trace_stream': sim_dep,
  'world': sim_dep,
  'store_failover': sim_dep,
  'virtual_clock': sim_dep,
  'virtual_disk': sim_dep,
  'check': sim_dep,
  'check_ledger': sim_dep,
  'check_history': sim_dep,
  'check_lease': sim_dep,
  'check_one_leader': sim_dep,
  'check_liveness': sim_dep,
  'check_anomalies': sim_dep,
  'check_chains': sim_dep,
  'check_store': sim_dep,
  'check_stuck': sim_dep,
  'check_records': sim_dep,
  'check_blocks': sim_dep,
  'check_successors': sim_dep,
  'check_refusals': sim_dep,
  'check_silences': sim_dep,
  'check_starts': sim_dep,
  'check_worse_storm': sim_dep,
  'reports': reports_dep,
  'resp_text': reports_dep,
  'story': reports_dep,
  'check_operator': sim_dep,
  'check_operator_orders': sim_dep,
  'check_work': sim_dep,
  'plan': sim_dep,
  'turns': sim_dep,
  'numbers': sim_dep,
  'comparison': reports_dep,
}

foreach name, dependency : unit_tests
  if import('fs').is_file('test_' + name + '.c')
    program = executable('test_' + name, 'test_' + name + '.c',
      dependencies: [dependency, cmocka_dep])
    test(name, program, suite: 'unit', timeout: 120, workdir: meson.project_source_root())
  endif
endforeach

# The example that is not ours, without its main.
raft_dep = declare_dependency(dependencies: sim_dep,
  sources: files('../../examples/raft/raft.c', '../../examples/raft/process.c'))
test('raft', executable('test_raft', 'test_raft.c', dependencies: [raft_dep, cmocka_dep]),
  suite: 'unit')
test('html_report', executable('test_html_report', 'test_html_report.c',
    dependencies: [reports_dep, cmocka_dep]), suite: 'unit')
# Coverage watches runs of a scenario that is the test's own.
test('coverage', executable('test_coverage', 'test_coverage.c',
    dependencies: [reports_dep, cmocka_dep], link_args: '-Wl,--wrap=muster_world_scenario'),
  suite: 'unit', timeout: 60)

# Memory that runs out: the C library's, and the arena's. Blocks are counted, and a child that ends
# with exit 70 leaves some behind.
short_memory_tests = {
  'short_memory': [sim_dep, reports_dep],
  'short_memory_config': [config_dep],
}
if live_dep.found()
  short_memory_tests += {'short_memory_live': [live_dep]}
endif
foreach name, dependencies : short_memory_tests
  program = executable('test_' + name, 'test_' + name + '.c', '../lib/short_memory.c',
    dependencies: [dependencies, cmocka_dep, cc.find_library('dl', required: false)],
    link_args: ['-Wl,--wrap=exit', '-Wl,--wrap=muster_arena_take',
                '-Wl,--wrap=muster_arena_reserve'])
  test(name, program, suite: 'unit', timeout: 120, env: {'ASAN_OPTIONS': 'detect_leaks=0'})
endforeach

# One real member, with a store, a disk and other members that the test plays.
scripted_node_dep = declare_dependency(dependencies: core_dep,
  link_with: static_library('scripted_node', '../lib/scripted_node.c',
    dependencies: [core_dep, cmocka]))
foreach name : ['node', 'node_start', 'node_voter_init', 'node_electorate', 'node_store',
    'node_leave', 'node_local', 'node_operator', 'node_parts', 'node_pause', 'node_seal',
    'node_frozen', 'node_work', 'node_astra', 'node_bridge', 'node_ledger', 'node_fuzz',
    'node_twin', 'node_voter', 'node_neighbours', 'node_local_ledger', 'node_stuck',
    'node_settings', 'node_duty', 'node_report', 'coordinator_channel', 'coordinator_decisions',
    'coordinator_first_state', 'coordinator_life', 'coordinator_outage', 'coordinator_polls',
    'coordinator_requests', 'known_leader', 'node_first_state', 'node_handover', 'node_ledger_keys',
    'twin_questions', 'twin_record', 'bridge_lock', 'bridge_settling', 'node_authority',
    'node_health_samples', 'node_local_ledger_times', 'node_report_members', 'node_routing',
    'node_rest']
  program = executable('test_' + name, 'test_' + name + '.c',
    dependencies: [scripted_node_dep, cmocka_dep])
  test(name, program, suite: 'unit', timeout: 300, workdir: meson.project_source_root())
endforeach

foreach name : ['node_reconfigure', 'node_report_recovery', 'node_saved_state']
  program = executable('test_' + name, 'test_' + name + '.c', '../lib/next_config.c',
    dependencies: [scripted_node_dep, config_dep, cmocka_dep])
  test(name, program, suite: 'unit', timeout: 120)
endforeach

# The ports of a real machine, on loops of their own.
if live_dep.found()
  live_tests = {
    'action_output': live_dep,
    'fence': fence_dep,
    'live_action': live_dep,
    'live_action_stop': live_dep,
    'live_daemon_config': live_dep,
    'live_recorder': live_dep,
    'log_repeats': live_dep,
  }
  foreach name, dependency : live_tests
    program = executable('test_' + name, 'test_' + name + '.c',
      dependencies: [dependency, cmocka_dep])
    test(name, program, suite: ['unit', 'live'], timeout: 120, depends: fence_exe,
      env: {'MUSTER_FENCE': fence_exe.full_path()}, workdir: meson.project_source_root())
  endforeach

  store_dep = declare_dependency(dependencies: live_dep,
    sources: files('../lib/store_host.c', '../lib/store_peer.c', '../lib/redis_server.c'))
  foreach name : ['live_store', 'live_store_failover', 'live_store_setup', 'live_store_name',
      'live_store_reply', 'live_store_random', 'live_store_redis', 'live_store_sentinel']
    program = executable('test_' + name, 'test_' + name + '.c',
      dependencies: [store_dep, cmocka_dep])
    test(name, program, suite: 'unit', timeout: 120, workdir: meson.project_source_root())
  endforeach

  program = executable('test_redis_refusals', 'test_redis_refusals.c', '../lib/redis_server.c',
    dependencies: [sim_dep, hiredis_dep, cmocka_dep])
  test('redis_refusals', program, suite: 'unit', timeout: 120)

  # A disk that fails when a test wants it to.
  faulty_dep = declare_dependency(sources: files('../lib/faulty_io.c'),
    dependencies: live_dep)
  foreach name, dependency : {
    'live_disk': faulty_dep,
    'live_disk_faults': faulty_dep,
    'live_history': faulty_dep,
    'live_history_faults': faulty_dep,
    'live_health_anomalies': live_dep,
    'live_health_file': live_dep,
    'live_health_json': live_dep,
    'live_operator_fifo': live_dep,
  }
    program = executable('test_' + name, 'test_' + name + '.c',
      dependencies: [dependency, cmocka_dep])
    test(name, program, suite: 'unit', timeout: 120, workdir: meson.project_source_root())
  endforeach
  program = executable('test_recording_ring', 'test_recording_ring.c',
    dependencies: [faulty_dep, sim_dep, cmocka_dep], link_args: '-Wl,--wrap=muster_segments_open')
  test('recording_ring', program, suite: 'unit', timeout: 300)
  test('state_folder', executable('test_state_folder', 'test_state_folder.c',
      dependencies: [live_dep, sim_dep, cmocka_dep]), suite: 'unit', timeout: 300)
endif
