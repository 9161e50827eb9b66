version: 2
name: power-fault-payload-ops
description: payload operations end where power fails
seeds: 1..5
include: phases.inc.yaml
cluster: {config: {initial_phase: PAYLOAD_OPS}}
timeline:
  - {at: 30s, anomaly: {type: power_fault, severity: 0.75, confidence: 0.9}}
expect:
  - {result: success, action: enter_safe_mode, count: 1}
  - {target: safety, accepted: 1}
  - {target: power, at_most: 0}
  - {target: ground, at_most: 0}
  - {target: log, at_most: 0}
  - {event: phase, count: 3}
always: [limits_kept]
