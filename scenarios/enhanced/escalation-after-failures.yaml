version: 2
name: escalation-after-failures
description: after two failed steps the next one is taken whatever it says
seeds: 1..5
include: policies.inc.yaml
targets:
  power: {runs: reduce_power_load, result: fail}
  ground: {runs: alert_ground, result: fail}
  safety: {runs: enter_safe_mode}
timeline:
  - {at: 30s, anomaly: {type: power_fault, severity: 0.85}}      # below CRITICAL
expect:
  - {result: failed, action: reduce_power_load, count: 1}
  - {result: failed, action: alert_ground, count: 1}
  - {target: safety, accepted: 1}
