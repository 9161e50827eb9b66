# SPDX-License-Identifier: Apache-2.0
if live_dep.found() and has_supervisor and get_option('b_sanitize') == 'none'
  pytest_programs += shared_library('no_timer', 'no_timer.c', name_prefix: '')
endif
