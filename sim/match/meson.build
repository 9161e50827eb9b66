# SPDX-License-Identifier: Apache-2.0
# Patterns of lines, calls and names.
sim_sources += files(
  'call_patterns.c',
  'call_stack.c',
  'event_names.c',
  'letter_case.c',
  'pattern_compile.c',
  'pattern_lines.c',
  'pattern_match.c',
)
