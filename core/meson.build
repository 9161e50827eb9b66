# The product's brain: pure, links nothing but libc's memory and string functions.
# For base/configured.h.
configure_file(output: 'build_options.h',
  configuration: {'MUSTER_LEGACY_WIRE': get_option('legacy_wire').to_int()})

core_sources = files()
subdir('anomalies')
subdir('base')
subdir('coordinator')
subdir('duty')
subdir('health')
subdir('lease')
if get_option('legacy_wire')
  subdir('legacy_wire')
endif
subdir('node')
subdir('orders')
subdir('records')
subdir('recovery')
subdir('work')
core_lib = static_library('muster-core', core_sources,
  include_directories: root_inc,
  c_args: [library_args, tuned_args, '-include', 'core/banned.h'])
if tuning == 'apply' # optimised alone, so that muster and musterd still run the same object code
  core_lib = custom_target(input: core_lib, output: 'libmuster-core-whole.a',
    command: [find_program('../tools/library.sh'), '@OUTPUT@', find_program('ar'),
      find_program('objcopy'), cc.cmd_array(), to_machine_code, '--', '@INPUT@'])
endif
core_dep = declare_dependency(link_with: core_lib, include_directories: root_inc)
