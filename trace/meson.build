# SPDX-License-Identifier: Apache-2.0
# Records and the writing of traces: what a simulated run and a process in production share.
xxhash_dep = dependency('libxxhash').partial_dependency(compile_args: true, includes: true)
wide_hash = []
wide_hash_args = []
if host_machine.cpu_family() == 'x86_64' and host_machine.system() == 'linux'
  wide_hash = static_library('muster-wide-hash', 'wide_hash.c', include_directories: root_inc,
    c_args: [library_args, '-mavx2'], dependencies: xxhash_dep).extract_objects('wide_hash.c')
  wide_hash_args = '-DMUSTER_HAS_WIDE_HASH'
endif
trace_lib = static_library('muster-trace',
  files('flat_json.c', 'line.c', 'message_type.c', 'record.c', 'repeats.c', 'step.c', 'words.c',
    'failure_evidence.c', 'host_machine.c',
    'write.c'),
  objects: wide_hash, include_directories: root_inc,
  c_args: [library_args, wide_hash_args, '-include', 'core/banned.h', '-DMUSTER_BANNED_SIM'],
  dependencies: [config_dep, xxhash_dep])
trace_dep = declare_dependency(link_with: trace_lib, include_directories: root_inc,
  dependencies: config_dep)
