# A fault stands and gets worse: it is answered anew, by what it calls for now. It has come once all the
# same, and what answers a second one is not done.
include: phases.inc.yaml
name: fault-gets-worse
description: a fault that stands and gets worse is no recurrence
tags: [phases, anomalies]
seeds: 1..5
cluster: {config: {initial_phase: DEPLOYMENT}}
timeline:
  - {at: 30s, anomaly: {type: power_fault, severity: 0.65, confidence: 0.9}}
  - {at: 45s, anomaly: {type: power_fault, severity: 0.75, confidence: 0.9, stands: true}}
  - {at: 60s, anomaly: {type: power_fault, severity: 0.75, confidence: 0.9, stands: true}}
expect:
  - {target: ground, accepted: 1}
  - {target: safety, accepted: 0}
