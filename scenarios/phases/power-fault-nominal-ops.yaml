version: 2
name: power-fault-nominal-ops
description: nominal operations leave a fault to its policy
seeds: 1..5
include: phases.inc.yaml
cluster: {config: {initial_phase: NOMINAL_OPS}}
timeline:
  - {at: 30s, anomaly: {type: power_fault, severity: 0.75, confidence: 0.9}}
expect:
  - {result: success, action: reduce_power_load, count: 1}
  - {target: power, accepted: 1}
  - {target: safety, at_most: 0}
  - {target: ground, at_most: 0}
  - {target: log, at_most: 0}
always: [limits_kept]
