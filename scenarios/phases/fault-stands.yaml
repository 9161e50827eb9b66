# A detector says every five seconds that a fault still stands. That is one fault and not many: what
# answers a second one is not done, until it comes again.
include: phases.inc.yaml
name: fault-stands
description: a fault that stands is no recurrence
tags: [phases, anomalies]
seeds: 1..5
cluster: {config: {initial_phase: DEPLOYMENT}}
timeline:
  - {at: 30s, anomaly: {type: power_fault, severity: 0.75, confidence: 0.9}}
  - {at: 35s, anomaly: {type: power_fault, severity: 0.75, confidence: 0.9, stands: true}}
  - {at: 40s, anomaly: {type: power_fault, severity: 0.75, confidence: 0.9, stands: true}}
  - {at: 90s, anomaly: {type: power_fault, severity: 0.75, confidence: 0.9}}
expect:
  - {at: 90s, target: safety, accepted: 0}
  - {by: 90s, target: ground, accepted: 1}
  - {target: safety, accepted: 1}
