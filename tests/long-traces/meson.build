# SPDX-License-Identifier: Apache-2.0
# Commands that read traces need no more memory for a long one. A sanitizer keeps freed memory for a
# while, so under one every program grows.
if get_option('b_sanitize') == 'none'
  test('long-traces', find_program('trace-costs'), args: [muster_exe, cost_of_exe],
    suite: ['cli', 'slow'], timeout: 900)
endif
