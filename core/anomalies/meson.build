# SPDX-License-Identifier: Apache-2.0
# Reports of anomalies, escalation chains, mission phases, standing orders.
core_sources += files(
  'anomalies_layouts.c',
  'anomaly_report.c',
  'apply_orders.c',
  'chain.c',
  'condition.c',
  'condition_compile.c',
  'condition_token.c',
  'condition_write.c',
  'enhanced_adapt.c',
  'enhanced_config.c',
  'enhanced_recovery.c',
  'phase.c',
  'phase_config.c',
  'recurrence.c',
  'report.c',
  'response.c',
)
