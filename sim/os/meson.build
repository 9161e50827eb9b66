# SPDX-License-Identifier: Apache-2.0
# Processes and files of the machine that runs the simulation.
runner_sources += files(
  'atomic_file.c',
  'cache_directory.c',
  'crash_site.c',
  'external_tool.c',
  'host_capacity.c',
  'outcome.c',
  'subprocess.c',
  'temporary_file.c',
)
