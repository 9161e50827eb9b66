version: 2
name: escalation-waits-for-an-action
description: an escalation that meets a running action is not lost
seeds: 1..5
include: phases.inc.yaml
cluster: {config: {initial_phase: NOMINAL_OPS}}
targets: {cooling: {runs: activate_cooling, takes: 20s}}
timeline:
  - {at: 30s, anomaly: {type: thermal_fault, severity: 0.75, confidence: 0.9}}
  - {at: 35s, anomaly: {type: thermal_fault, severity: 0.95, confidence: 0.9}}
expect:
  - {result: skipped_concurrency, action: enter_safe_mode, count: 1}
  - {at: 50s, target: safety, accepted: 0}
  - {at: 55s, target: safety, accepted: 1}
