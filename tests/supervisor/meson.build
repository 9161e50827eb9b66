# SPDX-License-Identifier: Apache-2.0
if not has_supervisor
  subdir_done()
endif
supervise = executable('supervise', 'supervise.c', dependencies: supervisor_dep,
  c_args: '-Wno-unused-parameter')
# Not an executable(): sanitizers cannot be linked statically.
static_probe = custom_target('static-probe', input: 'static_probe.c', output: 'static-probe',
  command: [cc.cmd_array(), '-D_GNU_SOURCE', '-static', '-pthread', '-o', '@OUTPUT@', '@INPUT@'],
  build_by_default: true)
test('supervisor', python, args: ['-B', files('test_supervisor.py')], suite: 'sim', timeout: 300,
  env: {'SUPERVISE': supervise.full_path(), 'STATIC_PROBE': static_probe.full_path()},
  depends: [supervise, static_probe])
