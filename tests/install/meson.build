# SPDX-License-Identifier: Apache-2.0
test('library-names', find_program('../../tools/library-names'), args: muster_archive,
  suite: 'style')
