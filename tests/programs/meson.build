# SPDX-License-Identifier: Apache-2.0
# Scenarios over real processes. tools/test-services has those that need clients of Redis.
real_tests = find_program('run-real-tests')
test('real-services', real_tests, suite: ['live', 'realtime'], timeout: 240,
  args: [muster_exe, 'test_service_faults', 'test_service_files', 'test_clearing_up',
    'test_redis_conformance'])
if has_supervisor
  test('virtual-network', real_tests, suite: 'live', timeout: 240,
    args: [muster_exe, 'test_virtual_network', 'test_dns'])
  test('verdicts', real_tests, suite: 'live', timeout: 240, args: [muster_exe, 'test_verdicts'])
  test('program-findings', real_tests, suite: 'live', timeout: 240,
    args: [muster_exe, 'test_regressions.Regression'])
  test('program-finding-variants', real_tests, suite: ['live', 'slow'], timeout: 400,
    args: [muster_exe, 'test_regressions.Variants'])
  test('search', real_tests, suite: 'live', timeout: 240, args: [muster_exe, 'test_search'])
  test('collect', real_tests, suite: 'live', timeout: 240,
    args: [muster_exe, 'test_collect.Collect'])
  test('stalls', real_tests, suite: 'live', timeout: 240, args: [muster_exe, 'test_stalls'])
  test('program-activity', real_tests, suite: 'live', timeout: 240,
    args: [muster_exe, 'test_activity'])
  test('machine', real_tests, suite: 'live', timeout: 240, args: [muster_exe, 'test_machine'])
  test('server-needs', real_tests, suite: 'live', timeout: 240,
    args: [muster_exe, 'test_server_needs'])
  test('portable-hashes', real_tests, suite: ['live', 'slow'], timeout: 900,
    args: [muster_exe, 'test_portable_hashes'])
  test('disk', real_tests, suite: 'live', timeout: 240, args: [muster_exe, 'test_disk.Crashes',
    'test_disk.Faults', 'test_disk.CrashPoints', 'test_power_loss.Sample', 'test_kernel_aio'])
  test('power-loss', real_tests, suite: ['live', 'slow'], timeout: 1800,
    args: [muster_exe, 'test_disk.Searches', 'test_power_loss.Models'])
  test('program-traffic', real_tests, suite: 'live', timeout: 240,
    args: [muster_exe, 'test_traffic'])
  test('compose', real_tests, suite: 'live', timeout: 240, args: [muster_exe, 'test_compose'])
  if has_images
    test('images', real_tests, suite: 'live', timeout: 480, args: [muster_exe, 'test_images'])
    test('image-tools', real_tests, suite: ['live', 'slow'], timeout: 1800,
      args: [muster_exe, 'test_image_tools'], depends: contained)
  endif
  test('program-keys', real_tests, suite: 'live', timeout: 240,
    args: [muster_exe, 'test_program_keys'])
  test('virtual-time', real_tests, suite: 'live', timeout: 240,
    args: [muster_exe, 'test_virtual_time', 'test_program_workloads'])
endif
if live_dep.found()
  test('real-daemons', real_tests, suite: ['live', 'realtime'], timeout: 240,
    args: [muster_exe, 'test_daemons'], depends: [musterd_exe, fence_exe])
endif
if live_dep.found() and has_supervisor and get_option('b_sanitize') == 'none'
  no_timer = shared_library('no_timer', 'no_timer.c', name_prefix: '')
  foreach part, suites : {'Quick': 'live', 'Slow': ['live', 'slow']}
    test('virtual-daemons-' + part.to_lower(), real_tests, suite: suites, timeout: 400,
      args: [muster_exe, 'test_virtual_daemons.' + part], env: {'NO_TIMER': no_timer.full_path()},
      depends: [musterd_exe, fence_exe, guard_exe, no_timer])
  endforeach
endif
if has_supervisor
  test('debugging', real_tests, suite: 'live', timeout: 240, args: [muster_exe, 'test_debugging'])
endif
