version: 2
name: limits-after-a-leader-change
description: R16, a leader's limits are its successor's, too
seeds: 1..5
include: policies.inc.yaml
cluster: {config: {advanced: {max_actions_per_hour: 1, verify_recovery_success: false}, cooldowns: {reduce_power_load: 1}}}
targets: {power: {runs: reduce_power_load}}
timeline:
  - {at: 30s, anomaly: {type: power_fault, severity: 0.75}}
  - {at: 40s, crash: leader}
  - {at: 90s, anomaly: {type: power_fault, severity: 0.75}}
expect:
  - {target: power, accepted: 1}
  - {result: skipped_rate_limit, action: reduce_power_load, count: 1}
always: [limits_kept]
