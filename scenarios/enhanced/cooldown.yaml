version: 2
name: cooldown
description: an action does not run again before its cooldown is over
seeds: 1..5
include: policies.inc.yaml
targets: {power: {runs: reduce_power_load}}
timeline:
  - {at: 30s, anomaly: {type: power_fault, severity: 0.75}}
  - {at: 80s, anomaly: {type: power_fault, severity: 0.75}}
  - {at: 150s, anomaly: {type: power_fault, severity: 0.75}}
expect:
  - {result: skipped_cooldown, action: reduce_power_load, count: 1}
  - {target: power, accepted: 2}
always: [cooldown_kept]
