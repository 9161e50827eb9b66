version: 2
name: condition-not-met
description: each step whose condition does not hold is recorded
seeds: 1..5
include: policies.inc.yaml
timeline:
  - {at: 30s, anomaly: {type: power_fault, severity: 0.75}}
expect:
  - {result: success, action: reduce_power_load, count: 1}
  - {result: condition_not_met, action: alert_ground, count: 1}
  - {result: condition_not_met, action: enter_safe_mode, count: 1}
