# SPDX-License-Identifier: Apache-2.0
# The property that compares what a policy is told with what has happened.
sim_sources += files(
  'situation_clock.c',
  'situation_health.c',
  'situation_history.c',
  'situation_is_true.c',
  'situation_members.c',
)
