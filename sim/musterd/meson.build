# SPDX-License-Identifier: Apache-2.0
# musterd as a system under test.
sim_sources += files(
  'anomaly_verb.c',
  'changed_settings.c',
  'order_verbs.c',
  'program_verb.c',
  'work_verb.c',
)
