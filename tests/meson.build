# SPDX-License-Identifier: Apache-2.0
# Suites by subject: unit, fuzz (stored inputs of the parsers), style, cli, sim (scenarios),
# conformance, wrap, install, live (real processes) and admin. These decide when a test runs:
#   realtime    mostly sleeps, so tools/test runs several at once, beside the other tests
#   ci, browser, sanitizers   the parts of .ci/run that tools/test leaves out
#   slow        in tools/test --all and --release; .ci/run takes a few
#   release     only in tools/test --release, which starts them in the order below
#   sample      a part of a slow test, so not in tools/test --all
#   conda       needs micromamba, without which .ci/run does not choose it
#   lint        only in tools/test --lint, which .ci/run calls
#   tooling     installs packages or makes another build, so `meson test` needs --setup=all for it
# Test names must be unique. Python modules need no entry: pytest finds them.
# Long tests have a priority, so that they start first. Timeouts assume an idle machine.
add_test_setup('plain', exclude_suites: ['tooling', 'sample'], is_default: true)
add_test_setup('all', timeout_multiplier: 3)
python = find_program('/usr/bin/python3', 'python3') # the first sees Debian's packages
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
    workdir: meson.project_source_root(), suite: ['sim', 'sample'], timeout: 120, priority: 2)
  # What a script can call, in scripts that check it themselves.
  test('scripts', muster_exe, args: ['run', 'tests/scripts', '--check-determinism'],
    workdir: meson.project_source_root(), suite: 'sim', timeout: 60)
  # What muster fuzz has found and only its own seed shows.
  test('findings', muster_exe, args: ['run', 'tests/findings', '--strict'],
    workdir: meson.project_source_root(), suite: ['sim', 'ci'], timeout: 60)
endif

# For a plain `meson test`. tools/test calls pytest itself, to report each test.
test('pytest', python, args: ['-m', 'pytest', '--numprocesses=4', '-m', 'not tooling'],
  workdir: meson.project_source_root(), env: {'MUSTER_TEST_BUILD': meson.project_build_root()},
  depends: pytest_programs, suite: 'pytest', timeout: 7200, priority: 3)

# By name: the suites, the script, and its arguments.
tooling_tests = {
  'report': ['browser', '../tools/test-report', []],
  'clang-sanitizers': [['sanitizers', 'sample'], '../tools/test-sanitizers', []],
  'compilers': ['slow', 'matrix/compare-builds', ['--seeds', '1..3']],
  'known-bugs': ['slow', 'known-bugs/find-with-scenarios', '--quick'],
  'without-legacy-wire': ['slow', 'matrix/without-legacy-wire', []],
  'mutation-tool': ['slow', '../tools/test-mutate', []],
  # A fixed sample, so that mutants are tried whatever the last commit has changed.
  'mutation': ['slow', '../tools/mutate', ['core/health/breaker.c', 'core/health/retry.c',
    'core/lease/voter.c', '--sample', '12', '--build', meson.project_build_root()]],
  'mutation-changed': ['slow', '../tools/mutate', ['--changed', '--build',
    meson.project_build_root(), '--work', meson.project_build_root() / 'mutate-changed']],
  'clients': [['slow', 'realtime'], '../tools/test-clients', []],
  'monitoring': [['slow', 'realtime'], '../tools/test-monitoring', []],
  'services': [['slow', 'realtime'], '../tools/test-services', []],
  'power-loss-stores': [['slow'], '../tools/test-power-loss', []],
  'redis-8': [['slow', 'realtime', 'conda'], '../tools/test-servers', 'redis'],
  'valkey': [['slow', 'realtime', 'conda'], '../tools/test-servers', 'valkey'],
  'upgrade': [['slow', 'realtime'], '../tools/upgrade', []],
  'kubernetes': [['slow', 'realtime', 'conda'], '../tools/test-kubernetes', []],
  'lint-c': ['lint', '../tools/tidy', []],
  'lint-scripts': ['lint', '../tools/lint-scripts', []],
}
if has_supervisor
  tooling_tests += {
    'slurm': ['slow', '../tools/test-slurm', []],
    'runtimes': [['slow', 'conda'], '../tools/test-runtimes', []],
    'sanitized-supervisor': ['slow', '../tools/test-sanitizers', ['--all', 'supervisor/test_*']],
    'framework-bugs': ['slow', '../tools/known-bugs', '--framework'],
    'framework-coverage': ['slow', '../tools/coverage', '--framework'],
  }
  foreach letters : ['a-c', 'd-e', 'f-h', 'i-q', 'r-s', 't-z'] # so that a fix repeats only some
    tooling_tests += {'sanitized-programs-' + letters: ['slow', '../tools/test-sanitizers',
      ['--all', 'programs/test_[@0@]*'.format(letters)]]}
  endforeach
endif
release_files = meson.project_build_root() / 'release-files'
tooling_tests += {
  'coverage-floors': ['release', '../tools/coverage', []],
  'all-known-bugs': ['release', '../tools/known-bugs', []],
  'fuzzed-known-bugs': ['release', '../tools/known-bugs', ['--full', '--rounds=1', '--every=12',
    '--cpu-seconds=300']],
  'explored-known-bugs': ['release', 'known-bugs/find-by-exploring', []],
  'shrunk-known-bugs': ['release', 'shrink/shrink-known-bugs', '--every=12'],
  # Its short finding would reorder the phases, and pass.
  'shrunk-reordered-keys': ['release', 'shrink/shrink-known-bugs', '--only=orders-not-read'],
  'fuzzed-parsers': ['release', '../tools/fuzz', '10'],
  'idle-daemon': ['release', python.full_path(), ['-m', 'pytest', '-m', 'tooling',
    meson.current_source_dir() / 'musterd/live/test_health_probes.py']],
  'build-release': ['release', '../tools/release', release_files],
  'release-files': ['release', '../tools/test-release', release_files],
  'packages': ['release', '../tools/package', ['--test-only', release_files]],
  'machine': ['release', '../tools/test-machine', release_files],
  'dependents': ['release', '../tools/test-dependents', []],
  'arm64-supervisor': ['release', '../tools/test-arm64', []],
}
foreach system : ['debian12', 'debian13', 'flags', 'musl', 'arm64', 'macos']
  extent = system == 'debian12' ? '--run-only' : '--quick' # the check itself runs on Debian 12
  tooling_tests += {'system-' + system: ['release', '../tools/test-systems', [extent, system]]}
endforeach
foreach name, entry : tooling_tests
  test(name, find_program(entry[1]), args: entry[2], suite: ['tooling', entry[0]],
    timeout: name == 'compilers' or 'release' in [entry[0]] ? 3600 : 1800,
    priority: name == 'without-legacy-wire' ? -1 : 3, # it reuses a build of `compilers`
    env: {'MUSTER_TEST_BUILD': meson.project_build_root(), 'MUSTER_RELEASE': release_files,
      'MALLOC_PERTURB_': '0'}) # it would slow down the compilers; the parts short and ci have it
endforeach
