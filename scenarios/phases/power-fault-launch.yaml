version: 2
name: power-fault-launch
description: a launch alerts and touches nothing
seeds: 1..5
include: phases.inc.yaml
cluster: {config: {initial_phase: LAUNCH}}
timeline:
  - {at: 30s, anomaly: {type: power_fault, severity: 0.75, confidence: 0.9}}
expect:
  - {result: success, action: alert_ground, count: 1}
  - {target: ground, accepted: 1}
  - {target: power, at_most: 0}
  - {target: safety, at_most: 0}
  - {target: log, at_most: 0}
always: [limits_kept]
