# SPDX-License-Identifier: Apache-2.0
# Suites: unit (one program a module), fuzz (inputs that fuzzers know), style (rules a machine can
# check), cli (the command line as a user meets it), sim (every scenario). Known bugs and the matrix
# of compilers build trees of their own; tools/test runs them.
python = find_program('python3')

subdir('unit')
subdir('fuzz')

test('style', find_program('style/check-style'), args: [meson.project_source_root()],
  suite: 'style')
test('layouts', find_program('style/check-layouts'), args: [meson.project_source_root()],
  suite: 'style')
test('style-selftest', find_program('style/selftest'), suite: 'style')

subdir('conformance')
subdir('wrap')
subdir('install')

fs = import('fs')
if fs.exists('cli/meson.build')
  subdir('cli')
endif

if serve_dep.found()
  subdir('serve')
  subdir('live-redis')
endif

if real_dep.found()
  subdir('real')
endif

if live_dep.found()
  subdir('fence')
  subdir('live')
  if curl_dep.found()
    subdir('admin')
  endif
  # A build for coverage counts in every function, at places that a linker fills in.
  if not get_option('b_coverage')
    test('one-core', find_program('one-core/compare-instructions'), suite: 'style',
      args: [core_lib, muster_exe, musterd_exe])
  endif
endif

if is_variable('muster_exe')
  subdir('reloading')
  subdir('resting')
  subdir('long-traces')
  test('saved-files', find_program('saved/saved-files'), suite: 'cli', timeout: 600,
    args: [muster_exe, get_variable('musterd_exe', [])])
  test('incident', find_program('incident/known-faults'), args: muster_exe, suite: 'sim',
    timeout: 900)
  test('scenarios', muster_exe, args: ['run', 'scenarios', '--strict', '--jobs', '2'],
    workdir: meson.project_source_root(), suite: 'sim', timeout: 600, is_parallel: false)
  # What a script can call, in scripts that check it themselves.
  test('scripts', muster_exe, args: ['run', 'tests/scripts', '--check-determinism'],
    workdir: meson.project_source_root(), suite: 'sim', timeout: 60)
  # What muster fuzz has found and only its own seed shows.
  test('findings', muster_exe, args: ['run', 'tests/findings', '--strict'],
    workdir: meson.project_source_root(), suite: 'sim', timeout: 60)
endif
