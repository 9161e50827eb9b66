version: 2
name: actions-an-hour
description: max_actions_per_hour is applied, and clears when the hour has passed
seeds: 1..5
include: policies.inc.yaml
duration: 70m
cluster:
  config:
    advanced: {max_actions_per_hour: 2, verify_recovery_success: false}
    cooldowns: {reduce_power_load: 1}
timeline:
  - {at: 60s, anomaly: {type: power_fault, severity: 0.75}}
  - {at: 70s, anomaly: {type: power_fault, severity: 0.75}}
  - {at: 80s, anomaly: {type: power_fault, severity: 0.75}}
  - {at: 3662s, anomaly: {type: power_fault, severity: 0.75}, on: all}   # whoever leads by now
expect:
  - {at: 5m, result: skipped_rate_limit, action: reduce_power_load, count: 1}
  - {at: 5m, result: success, action: reduce_power_load, count: 2}
  - {result: success, action: reduce_power_load, count: 3}
always: [limits_kept]
