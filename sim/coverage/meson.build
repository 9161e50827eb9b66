# SPDX-License-Identifier: Apache-2.0
# Which rules fired, in which state, under which fault.
sim_sources += files(
  'coverage.c',
  'event_order.c',
  'operation_kinds.c',
  'reached_lines.c',
  'setup_progress.c',
  'word_class.c',
)
