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
  c_args: [library_args, '-include', 'core/banned.h'])
core_dep = declare_dependency(link_with: core_lib, include_directories: root_inc)
