# SPDX-License-Identifier: Apache-2.0
# The rules of a musterd config: which there are, which take effect, and how to reach one.
sim_sources += files(
  'condition_parts.c',
  'config_rules.c',
  'rule_situations.c',
  'rule_timeline.c',
  'rule_watch.c',
)
