# SPDX-License-Identifier: Apache-2.0
# The production daemon in virtual time: see tests/README.md.
production_tests = {
  'production': ['slow', []],
  'production-sample': ['subset', ['one-address', 'several-addresses', 'dns-failover', 'sentinel',
    'cluster', 'cases/failing-disk', 'cases/slow-lookups', 'cases/once-member-without-redis',
    'cases/once-member-restarts',
    'cases/stalled-reaper', 'cases/stalled-guard']],
}
foreach name, entry : production_tests
  test(name, find_program('run-production'), args: [meson.project_build_root(), entry[1]],
    suite: ['production', 'ci', entry[0]], timeout: 300,
    depends: [muster_exe, musterd_exe, musterctl_exe, guard_exe, fence_exe])
endforeach
test('production-bugs', find_program('planted-bugs'), args: muster_exe,
  suite: ['production', 'release', 'tooling'], timeout: 1800)
# A campaign keeps copies of its programs, so each build needs a new directory.
test('production-fuzzing', find_program('sh'), suite: ['production', 'release', 'tooling'],
  args: ['-c', 'exec "$0" "$1" "$(mktemp -d "$1/campaign.XXXXXX")" --seconds 420',
    files('fuzz-production'), meson.project_build_root()], timeout: 1800)
