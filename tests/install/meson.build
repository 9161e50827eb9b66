# SPDX-License-Identifier: Apache-2.0
test('library-names', find_program('../../tools/library-names'), args: muster_archive,
  suite: 'style')
if live_dep.found()
  test('daemon-library-names', find_program('../../tools/library-names'), args: musterd_archive,
    suite: 'style')
endif
if has_supervisor
  test('more-fault-kinds', find_program('test-more-fault-kinds'), args: meson.project_build_root(),
    suite: 'ci', timeout: 240)
endif
