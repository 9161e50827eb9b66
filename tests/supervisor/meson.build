# SPDX-License-Identifier: Apache-2.0
if not has_supervisor
  subdir_done()
endif
supervise = executable('supervise', 'supervise.c', dependencies: supervisor_dep,
  c_args: '-Wno-unused-parameter')
contained = executable('contained', 'contained.c')
