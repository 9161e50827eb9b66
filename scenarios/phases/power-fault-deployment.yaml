version: 2
name: power-fault-deployment
description: a fault that comes back during deployment ends in safe mode
seeds: 1..5
include: phases.inc.yaml
cluster: {config: {initial_phase: DEPLOYMENT}}
timeline:
  - {at: 30s, anomaly: {type: power_fault, severity: 0.75, confidence: 0.9}}
  - {at: 60s, anomaly: {type: power_fault, severity: 0.75, confidence: 0.9}}
expect:
  - {result: success, action: enter_safe_mode, count: 1}
  - {target: safety, accepted: 1}
  - {target: power, at_most: 0}
  - {target: ground, at_most: 1}
  - {target: log, at_most: 0}
  - {event: phase, count: 3}
always: [limits_kept]
