# The YAML edge: documents with positions, units, the core's config from files.
yaml_dep = dependency('yaml-0.1')
config_sources = files('process_digest.c')
subdir('daemon')
subdir('node')
subdir('yaml')
config_lib = static_library('muster-config', config_sources, c_args: library_args,
  include_directories: root_inc, dependencies: [core_dep, yaml_dep])
config_dep = declare_dependency(link_with: config_lib, dependencies: [core_dep, yaml_dep],
  include_directories: root_inc)
