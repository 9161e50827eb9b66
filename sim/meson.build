# SPDX-License-Identifier: Apache-2.0
# The virtual world. Its state lives in one arena; scenarios and traces live outside of it.
lua_dep = dependency('lua5.1', 'lua-5.1', 'lua51')
jansson_dep = dependency('jansson')

sim_sources = files()
subdir('builtin')
subdir('check')
subdir('check/anomalies')
subdir('check/consensus')
subdir('check/lease')
subdir('check/legacy_wire')
subdir('check/member')
subdir('check/recovery')
subdir('check/work')
subdir('check/duty')
subdir('command')
subdir('coverage')
subdir('explore')
subdir('fuzz')
subdir('fuzz/stories')
subdir('lua')
subdir('memory')
subdir('redis')
subdir('scenario')
subdir('script')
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
