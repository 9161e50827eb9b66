# SPDX-License-Identifier: Apache-2.0
# The process and the properties that ship with muster.
sim_sources += files(
  'builtin.c',
  'host_list.c',
  'registry.c',
  'system_list.c',
  'users_code.c',
  'verb_list.c',
)
