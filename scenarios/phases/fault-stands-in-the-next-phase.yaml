# A fault stands while the mission goes on to its next phase. The new phase is asked for its answer,
# which for a second fault would be safe mode; but this is still the first one.
include: phases.inc.yaml
name: fault-stands-in-the-next-phase
description: a change of phase makes no recurrence of a fault that stands
tags: [phases, anomalies]
seeds: 1..5
cluster: {config: {initial_phase: LAUNCH}}
timeline:
  - {at: 30s, anomaly: {type: power_fault, severity: 0.75, confidence: 0.9}}
  - {at: 60s, phase: DEPLOYMENT}
  - {at: 65s, anomaly: {type: power_fault, severity: 0.75, confidence: 0.9, stands: true}}
expect:
  - {at: 60s, target: ground, accepted: 1}
  - {target: ground, accepted: 2}
  - {target: safety, accepted: 0}
