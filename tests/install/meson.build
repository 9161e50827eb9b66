# SPDX-License-Identifier: Apache-2.0
test('library-names', find_program('../../tools/library-names'), args: muster_archive,
  suite: 'style')
if live_dep.found()
  test('daemon-library-names', find_program('../../tools/library-names'), args: musterd_archive,
    suite: 'style')
endif
test('released-headers', find_program('compile-released-headers'),
  args: ['-I', meson.project_source_root()], suite: ['install', 'ci'], timeout: 120)
if has_supervisor and host_machine.cpu_family() == 'x86_64' # where it was recorded
  test('abi', find_program('check-abi'), args: abi_version, suite: ['install', 'ci'], timeout: 120)
endif
if has_supervisor # GNU linker flags
  test('more-fault-kinds', find_program('test-more-fault-kinds'), args: meson.project_build_root(),
    suite: 'ci', timeout: 240)
endif
