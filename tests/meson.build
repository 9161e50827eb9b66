# SPDX-License-Identifier: Apache-2.0
# Suites by subject: unit, fuzz (stored inputs of the parsers), style, cli, sim (scenarios),
# conformance, wrap, install, live (real processes) and admin. These decide when a test runs:
#   lint, ci, browser, sanitizers, slow, release   its part in README.md; without one, `short`
#   gate        also runs in the release gate
#   realtime    mostly sleeps, so tools/test runs several at once, beside the other tests
#   subset      is contained in a larger test, which the full check runs instead
#   release-files   needs the files that the test build-release makes
#   tooling     installs packages or makes another build, so `meson test` needs --setup=all for it
# Test names must be unique. Python modules need no entry: pytest finds them.
# Long tests have a priority, so that they start first. Timeouts assume an idle machine.
add_test_setup('plain', exclude_suites: ['tooling', 'subset'], is_default: true)
add_test_setup('all', timeout_multiplier: 3)
pytest = find_program('../tools/pytest')
pytest_programs = [programs, installed_targets, get_variable('libraft_exe', [])]

subdir('unit')
subdir('fuzz')

test('style', find_program('style/check-style'), args: [meson.project_source_root()],
  suite: 'style')
test('layouts', find_program('style/check-layouts'), args: [meson.project_source_root()],
  suite: 'style')
test('framework-links', find_program('style/check-framework-links'), suite: 'style',
  args: [sim_lib, trace_lib, config_lib, core_lib])
test('style-selftest', find_program('style/selftest'), suite: ['style', 'ci'])

subdir('musterd/conformance')
subdir('wrap')
subdir('supervisor')
subdir('install')

subdir('cli')

if serve_dep.found()
  subdir('redis/live-redis')
endif

if real_dep.found()
  subdir('programs')
endif

if live_dep.found()
  subdir('musterd/embed')
  subdir('musterd/live')
  if curl_dep.found()
    if has_supervisor and get_option('b_sanitize') == 'none'
      subdir('musterd/production')
    endif
  endif
  # A build for coverage counts in every function, at places that a linker fills in.
  if not get_option('b_coverage')
    test('one-core', find_program('musterd/one-core/compare-instructions'),
      suite: ['style', 'ci'], args: [core_lib, muster_exe, musterd_exe])
  endif
endif

if is_variable('muster_exe')
  subdir('musterd/policy')
  subdir('musterd/reloading')
  subdir('musterd/resting')
  subdir('long-traces')
  test('scenarios', muster_exe, args: ['run', 'scenarios', '--strict', '--jobs', '2'],
    workdir: meson.project_source_root(), suite: ['sim', 'ci'], timeout: 600, priority: 2)
  test('scenarios-one-seed', muster_exe, args: ['run', 'scenarios', '--seed', '1', '--jobs', '1'],
    workdir: meson.project_source_root(), suite: ['sim', 'subset'], timeout: 120, priority: 2)
  # What a script can call, in scripts that check it themselves.
  test('scripts', muster_exe, args: ['run', 'tests/scripts', '--check-determinism'],
    workdir: meson.project_source_root(), suite: 'sim', timeout: 60)
  # What muster fuzz has found and only its own seed shows.
  test('findings', muster_exe, args: ['run', 'tests/findings', '--strict'],
    workdir: meson.project_source_root(), suite: ['sim', 'ci'], timeout: 60)
endif

# For a plain `meson test`. In tools/test, pytest runs Meson's tests instead: see meson_cases.py.
test('pytest', pytest, args: ['-n4', '-m', 'not tooling and not release'],
  workdir: meson.project_source_root(), env: {'MUSTER_TEST_BUILD': meson.project_build_root()},
  depends: pytest_programs, suite: 'pytest', timeout: 7200, priority: 3)

# By name: the suites, the script, and its arguments.
tooling_tests = {
  'lint-c': [['lint', 'subset'], '../tools/tidy', '--latest'],
  'lint-all-changed-c': ['slow', '../tools/tidy', []],
  'lint-changed-scripts': [['lint', 'subset'], '../tools/lint-scripts', '--changed'],
  'lint-scripts': ['slow', '../tools/lint-scripts', []],
  'report': ['browser', '../tools/test-report', []],
  'clang-sanitizers': ['sanitizers', '../tools/test-sanitizers', []],
  'changed-known-bugs': [['ci', 'subset'], '../tools/known-bugs', ['--changed', '--jobs=1']],
  'all-known-bugs': ['slow', '../tools/known-bugs', '--jobs=1'],
  'fuzzed-known-bugs': ['slow', '../tools/known-bugs', ['--full', '--rounds=1', '--every=12',
    '--cpu-seconds=300', '--jobs=1']],
  'explored-known-bugs': ['slow', 'known-bugs/find-by-exploring', '--jobs=1'],
  'shrunk-known-bugs': ['slow', 'shrink/shrink-known-bugs', ['--every=12', '--jobs=1']],
  # Its short finding would reorder the phases, and pass.
  'shrunk-reordered-keys': ['slow', 'shrink/shrink-known-bugs', '--only=orders-not-read'],
  # A fixed sample, so that mutants are tried whatever the last commit has changed.
  'mutation': ['slow', '../tools/mutate', ['core/health/breaker.c', 'core/health/retry.c',
    'core/lease/voter.c', '--sample', '12', '--build', meson.project_build_root()]],
  'mutation-changed': ['slow', '../tools/mutate', ['--changed', '--build',
    meson.project_build_root(), '--work', meson.project_build_root() / 'mutate-changed']],
  'upgrade': [['slow', 'gate', 'realtime'], '../tools/upgrade', []],
}
release_files = meson.project_build_root() / 'release-files'
tooling_tests += {
  'compilers': [['release', 'gate'], 'matrix/compare-builds', ['--seeds=1..1', '--every=4']],
  'compilers-all-scenarios': ['release', 'matrix/compare-builds', ['--seeds', '1..3']],
  'without-legacy-wire': ['release', 'matrix/without-legacy-wire', []],
  'mutation-tool': ['release', '../tools/test-mutate', []],
  'clients': [['release', 'realtime'], '../tools/test-clients', []],
  'monitoring': [['release', 'realtime'], '../tools/test-monitoring', []],
  'services': [['release', 'realtime'], '../tools/test-services', []],
  'power-loss-stores': ['release', '../tools/test-power-loss', []],
  'redis-8': [['release', 'realtime'], '../tools/test-servers', 'redis'],
  'valkey': [['release', 'realtime'], '../tools/test-servers', 'valkey'],
  'kubernetes': [['release', 'realtime'], '../tools/test-kubernetes', []],
  'coverage-floors': ['release', '../tools/coverage', []],
  'fuzzed-parsers': ['release', '../tools/fuzz', '10'],
  'idle-daemon': ['release', '../tools/pytest', ['-m', 'tooling',
    meson.current_source_dir() / 'musterd/live/test_health_probes.py']],
  'build-release': [['release', 'gate', 'release-files'], '../tools/release', release_files],
  'release-files': [['release', 'gate', 'release-files'], '../tools/test-release',
    [release_files, '-k', 'not compiles']],
  'packages': [['release', 'gate', 'release-files'], '../tools/package',
    ['--test-only', release_files]],
  'release-rebuilds': [['release', 'release-files'], '../tools/test-release',
    [release_files, '-k', 'compiles']],
  'machine': [['release', 'release-files'], '../tools/test-machine', release_files],
  'dependents': [['release', 'release-files'], '../tools/test-dependents', []],
  'arm64-supervisor': ['release', '../tools/test-arm64', []],
}
if has_supervisor
  tooling_tests += {
    'framework-bugs': ['slow', '../tools/known-bugs', '--framework'],
    'changed-framework-bugs': [['ci', 'subset'], '../tools/known-bugs',
      ['--framework', '--changed']],
    'slurm': ['release', '../tools/test-slurm', []],
    'known-servers': ['release', '../tools/test-known-servers', []],
    'runtimes': ['release', '../tools/test-runtimes', []],
    'sanitized-units': ['release', '../tools/test-sanitizers', ['--units']],
    'sanitized-supervisor': ['release', '../tools/test-sanitizers', ['--all', 'supervisor/test_*']],
  }
  foreach letters : ['a-c', 'd-e', 'f-h', 'i-q', 'r-s', 't-z'] # so that a fix repeats only some
    tooling_tests += {'sanitized-programs-' + letters: ['release', '../tools/test-sanitizers',
      ['--all', 'programs/test_[@0@]*'.format(letters)]]}
  endforeach
endif
foreach system : ['debian12', 'debian13', 'flags', 'musl', 'arm64', 'macos']
  extent = system == 'debian12' ? '--run-only' : '--quick' # the check itself runs on Debian 12
  tooling_tests += {'system-' + system: ['release', '../tools/test-systems', [extent, system]]}
endforeach
foreach name, entry : tooling_tests
  test(name, find_program(entry[1]), args: entry[2], suite: ['tooling', entry[0]],
    timeout: 3600,
    env: {'MUSTER_TEST_BUILD': meson.project_build_root(), 'MUSTER_RELEASE': release_files,
      'MALLOC_PERTURB_': '0'}) # it would slow down the compilers; the parts short and ci have it
endforeach
