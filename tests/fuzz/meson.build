# SPDX-License-Identifier: Apache-2.0
# Readers of what others write, under any bytes. Always: the corpora are replayed by a plain main.
# With clang and -Dfuzz=enabled (tools/fuzz): libFuzzer programs; the whole tree is instrumented.
raft_parser = meson.project_source_root() / 'examples/consensus/raft/lines.lua'
fuzz_targets = {
  'board': core_dep,
  'certificate': sim_dep,
  'compose': schema_dep,
  'condition': core_dep,
  'core_config': config_dep,
  'delegation': core_dep,
  'document': config_dep,
  'env_file': schema_dep,
  'secrets': schema_dep,
  'exit_quote': sim_dep,
  'flat': sim_dep,
  'health': core_dep,
  'history': sim_dep,
  'java_class': java_rewriter_dep,
  'node_config': config_dep,
  'lcov': reports_dep,
  'call_stack': sim_dep,
  'ledger': core_dep,
  'known_server': schema_dep,
  'message_type': sim_dep,
  'pattern': sim_dep,
  'payload_label': reports_dep,
  'procfile': schema_dep,
  'policy_records': core_dep,
  'raft_line': [lua_dep, declare_dependency(include_directories: root_inc,
    compile_args: '-DPARSER_PATH="@0@"'.format(raft_parser))],
  'records': core_dep,
  'redis': sim_dep,
  'request_line': sim_dep,
  'scenario': sim_dep,
  'stack_trace': sim_dep,
  'stall_name': sim_dep,
  'shard_state': runner_dep,
  'thread_death': sim_dep,
  'thread_dump': sim_dep,
  'timestamp': config_dep,
  'trace': sim_dep,
  'uri_reference': sim_dep,
  'variables': sim_dep,
  'voter_state': core_dep,
  'work': core_dep,
}
if live_dep.found()
  fuzz_targets += {'health_json': live_dep, 'daemon_config': live_dep, 'store_reply': live_dep}
  fuzz_targets += {'reload_report': live_dep}
endif
if has_supervisor
  fuzz_targets += {'elf_summary': supervisor_dep, 'jar_file': jar_reader_dep}
  fuzz_targets += {'socket_messages': supervisor_dep, 'dns_query': supervisor_dep}
  fuzz_targets += {'http_stream': supervisor_dep, 'http_response': http_response_dep}
endif
if has_supervisor and real_dep.found()
  fuzz_targets += {'call_stream': native_dep}
  foreach name : ['amqp', 'kafka', 'mongodb', 'mqtt', 'nats']
    fuzz_targets += {name: [native_dep, reports_dep]}
  endforeach
endif
if has_images
  fuzz_targets += {'image_files': [images_dep, supervisor_dep]}
  fuzz_targets += {'image_layer': [images_dep, archive_dep]}
  fuzz_targets += {'image_manifest': images_dep}
endif

fuzz_programs = []
foreach name, dependency : fuzz_targets
  replay = executable('replay_' + name, 'fuzz_' + name + '.c', 'replay_main.c',
    dependencies: dependency)
  test('fuzz-' + name, replay, args: meson.current_source_dir() / 'corpus' / name, suite: 'fuzz')
  if get_option('fuzz').enabled()
    fuzz_programs += executable('fuzz_' + name, 'fuzz_' + name + '.c', dependencies: dependency,
      link_args: '-fsanitize=fuzzer', build_by_default: false)
  endif
endforeach
if get_option('fuzz').enabled()
  alias_target('fuzz', fuzz_programs)
endif
