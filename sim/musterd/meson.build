# SPDX-License-Identifier: Apache-2.0
# musterd as a system under test.
sim_sources += files(
  'anomaly_verb.c',
  'changed_settings.c',
  'claims.c',
  'config_options.c',
  'config_samples.c',
  'custom_build.c',
  'fuzz_profile.c',
  'mixed_cluster.c',
  'musterd_system.c',
  'order_verbs.c',
  'policy_inputs.c',
  'policy_verbs.c',
  'program_verb.c',
  'random_cluster.c',
  'reload_verb.c',
  'work_verb.c',
)
