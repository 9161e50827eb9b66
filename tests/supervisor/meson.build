# SPDX-License-Identifier: Apache-2.0
if not has_supervisor
  subdir_done()
endif
pytest_programs += executable('supervise', 'supervise.c', dependencies: supervisor_dep,
  c_args: '-Wno-unused-parameter')
pytest_programs += executable('contained', 'contained.c')
