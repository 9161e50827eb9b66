version: 2
name: no-escalation-when-off
description: auto_escalate_on_failure can be switched off
seeds: 1..5
include: policies.inc.yaml
cluster: {config: {advanced: {auto_escalate_on_failure: false}}}
targets:
  power: {runs: reduce_power_load, result: fail}
  ground: {runs: alert_ground, result: fail}
timeline:
  - {at: 30s, anomaly: {type: power_fault, severity: 0.85}}
expect:
  - {result: condition_not_met, action: enter_safe_mode, count: 1}
  - {event: phase, at_most: 0}
