# SPDX-License-Identifier: Apache-2.0
# Members that are real programs: their config and their properties.
sim_sources += files(
  'command_config.c',
  'command_process.c',
)
