version: 2
name: power-fault-safe-mode
description: in safe mode a fault is logged, and that is all
seeds: 1..5
include: phases.inc.yaml
cluster: {config: {initial_phase: SAFE_MODE}}
timeline:
  - {at: 30s, anomaly: {type: power_fault, severity: 0.75, confidence: 0.9}}
expect:
  - {result: success, action: log_detailed_state, count: 1}
  - {target: log, accepted: 1}
  - {target: power, at_most: 0}
  - {target: safety, at_most: 0}
  - {target: ground, at_most: 0}
always: [limits_kept]
